//! Writes the `Reconcile` method. The parent module replaces the placeholders, which start with `$`.

use super::guard;
use super::snippets::{
    RETURN_ERROR, checked_call, checked_deletion, condition_expression, finalizer_change_code, if_block,
    reader_expression, return_statement,
};
use crate::program::{Condition, Exit, Line, Program, ReadSource, Statement};

const OBJECT: Variable = Variable {
    name: "$object",
    go_type: "*$Kind",
};
const CHILD: Variable = Variable {
    name: "child",
    go_type: "*$Child",
};
const BUCKET: Variable = Variable {
    name: "bucket",
    go_type: "string",
};
const ERROR: Variable = Variable {
    name: "err",
    go_type: "error",
};

pub(super) fn reconcile_function(program: &Program, is_cluster_scoped: bool, marks_children: bool) -> String {
    let lines = reachable_lines(program);
    let mut writer = FunctionWriter {
        is_cluster_scoped,
        marks_children,
        expects_children: lines.iter().any(|line| line.statement == Statement::ExpectChild),
        ..FunctionWriter::default()
    };
    let (mut rest, guard_position) = (&lines[..], guard::position(&lines));
    while let [line, later_lines @ ..] = rest {
        if !line.nested {
            writer.close_block();
        }
        if guard_position == Some(lines.len() - rest.len()) {
            writer.write(
                "// Without the finalizer, the cleanup is done, or a user wants to keep what is left.",
            );
            writer.write_statement(
                Statement::ExitIf(Condition::HasFinalizer(false), Exit::Return),
                rest,
            );
        }
        rest = later_lines;
        let return_if_missing = Statement::ExitIf(Condition::ObjectMissing, Exit::Return);
        match (line.statement, later_lines) {
            (Statement::Get(reader), [next_line, later_lines @ ..])
                if *next_line
                    == (Line {
                        statement: return_if_missing,
                        ..*line
                    }) =>
            {
                writer.write_get_or_return(reader);
                rest = later_lines;
            }
            (statement, _) => writer.write_statement(statement, later_lines),
        }
    }
    writer.close_block();
    if !matches!(
        lines.last(),
        Some(Line {
            statement: Statement::Exit(_),
            nested: false
        })
    ) {
        writer.write(return_statement(Exit::Return, None));
    }
    let header_comment = if lines.len() < program.0.len() {
        "// Lines that can never run are left out.\n"
    } else {
        ""
    };
    format!(
        "{header_comment}func (r *$KindReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {{\n{}{}}}\n",
        writer.declarations, writer.body
    )
}

/// The lines that do not follow an unconditional exit in their scope. `go vet` would report the others as unreachable.
fn reachable_lines(program: &Program) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    for &line in &program.0 {
        match lines.last() {
            Some(Line {
                statement: Statement::Exit(_),
                nested,
            }) if !nested || line.nested => {}
            _ => lines.push(line),
        }
    }
    lines
}

#[derive(Clone, Copy, PartialEq)]
struct Variable {
    name: &'static str,
    go_type: &'static str,
}

impl Variable {
    fn is_read_by(self, statement: Statement) -> bool {
        use Statement::*;
        match (statement, statement.condition()) {
            (_, Some(Condition::ExpectationsPending)) => false,
            (DeleteChild { by_uid: true }, _) | (_, Some(Condition::ChildExists(_))) => self == CHILD,
            (UpdateStatus, _) => self == OBJECT || self == BUCKET,
            (AddFinalizer(_) | RemoveFinalizer(_) | FindChild(_) | CreateChild { .. } | DeleteBucket, _)
            | (_, Some(_)) => self == OBJECT,
            _ => false,
        }
    }

    /// Go rejects a variable that is assigned but never read.
    fn is_read_in(self, lines: &[Line]) -> bool {
        lines.iter().any(|line| self.is_read_by(line.statement))
    }
}

/// Writes the body of `Reconcile`.
#[derive(Default)]
struct FunctionWriter {
    /// Whether the children are cluster-scoped.
    is_cluster_scoped: bool,
    /// Whether an annotation shows ownership, because not every child has a usable owner reference.
    marks_children: bool,
    expects_children: bool,
    /// The `var` lines, for variables that are first used in a block or read before they are assigned.
    declarations: String,
    body: String,
    declared_variables: Vec<Variable>,
    /// The names that have certainly been assigned at this point.
    assigned_names: Vec<&'static str>,
    /// The length of `assigned_names` when the current block opened, or `None` outside a block.
    block_start: Option<usize>,
    block_condition: Option<Condition>,
}

impl FunctionWriter {
    fn write_statement(&mut self, statement: Statement, later_lines: &[Line]) {
        for variable in [OBJECT, CHILD, BUCKET] {
            if variable.is_read_by(statement) {
                self.declare(variable);
            }
        }
        match statement {
            Statement::Get(reader) => self.assign(
                OBJECT,
                &format!("getOrNil(ctx, {}, req)", reader_expression(reader)),
                later_lines,
            ),
            Statement::FindChild(reader) => self.assign(
                CHILD,
                &format!("r.findChild(ctx, {}, req, $object)", reader_expression(reader)),
                later_lines,
            ),
            Statement::If(condition) => {
                self.write(&format!("if {} {{", condition_expression(condition)));
                self.block_start = Some(self.assigned_names.len());
                self.block_condition = Some(condition);
            }
            Statement::ExitIf(condition, exit) => self.write(&if_block(
                condition_expression(condition),
                return_statement(exit, Some(condition)),
            )),
            Statement::Exit(exit) => self.write(return_statement(exit, self.block_condition)),
            Statement::AddFinalizer(write_method) => self.write(&finalizer_change_code("Add", write_method)),
            Statement::RemoveFinalizer(write_method) => {
                self.write(&finalizer_change_code("Remove", write_method))
            }
            Statement::CreateChild { generate_name, owned } => {
                self.write_create_child(generate_name, owned, later_lines)
            }
            Statement::DeleteChild { by_uid: true } => {
                let call = "r.Delete(ctx, child, client.Preconditions{UID: &child.UID})";
                self.write(&if_block("child != nil", &checked_deletion(call)));
            }
            Statement::DeleteChild { by_uid: false } => {
                self.write(
                    "// Do not copy this: it deletes whatever has the name, even another owner's object.",
                );
                self.assign_local(
                    "named",
                    "&$Child{ObjectMeta: metav1.ObjectMeta{Namespace: $childNamespace, Name: $childName}}",
                );
                self.write(&checked_deletion("r.Delete(ctx, named)"));
            }
            Statement::UpdateStatus => {
                let update = format!(
                    "$object.Status.Bucket = bucket\n{}",
                    checked_call("r.Status().Update(ctx, $object)")
                );
                let has_bucket = self.assigned_names.contains(&BUCKET.name);
                self.write(&if has_bucket {
                    update
                } else {
                    if_block(r#"bucket != """#, &update)
                });
            }
            Statement::CreateBucket { idempotent: true } => {
                self.assign(BUCKET, "r.ensureBucket(ctx, req)", later_lines);
            }
            Statement::CreateBucket { idempotent: false } => self.assign(
                BUCKET,
                r#"r.Cloud.CreateBucket(ctx, "", ownerID(req))"#,
                later_lines,
            ),
            Statement::DeleteBucket => self.write(&checked_call("r.deleteBucket(ctx, req, $object)")),
            Statement::ExpectChild => self.write("r.expectations.Store(ownerID(req), time.Now())"),
        }
    }

    /// Writes the idiomatic `Get` with `client.IgnoreNotFound`, which returns if the object is missing.
    fn write_get_or_return(&mut self, reader: ReadSource) {
        let operator = if self.try_declare_here(OBJECT) { ":=" } else { "=" };
        let receiver = if reader == ReadSource::Cache {
            "r"
        } else {
            reader_expression(reader)
        };
        self.write(&format!("$object {operator} &$Kind{{}}"));
        self.write(&if_block(
            &format!("err := {receiver}.Get(ctx, req.NamespacedName, $object); err != nil"),
            "return ctrl.Result{}, client.IgnoreNotFound(err)",
        ));
    }

    fn write_create_child(&mut self, generate_name: bool, owned: bool, later_lines: &[Line]) {
        self.assign_local("desired", "newChild(req)");
        self.write(match (generate_name, self.marks_children) {
            (false, _) => "desired.Name = $childName",
            (true, false) => r#"desired.GenerateName = $childName + "-""#,
            (true, true) => {
                "// GenerateName would do the same, but markChild needs the name now.\n\
                 desired.Name = fmt.Sprintf(\"%.58s%s\", $childName+\"-\", rand.String(5))"
            }
        });
        if self.marks_children {
            self.write("markChild($object, desired)");
        }
        if owned && self.is_cluster_scoped {
            self.write(
                "// controllerutil.SetControllerReference returns an error here, because a cluster-scoped\n\
                 // object must not have a namespaced owner. The API server accepts the reference, but\n\
                 // the garbage collector cannot resolve it.\n\
                 desired.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef($object, gvk)}",
            );
        } else if owned {
            self.write(&checked_call(
                "controllerutil.SetControllerReference($object, desired, r.Scheme())",
            ));
        }
        self.write(&checked_call(if generate_name && !self.expects_children {
            "r.Create(ctx, desired)"
        } else {
            "r.createChild(ctx, req, $object, desired)"
        }));
        if CHILD.is_read_in(later_lines) {
            self.declare(CHILD);
            if generate_name {
                self.write("child = desired");
            } else {
                self.write("// The UID is empty if the child existed already.");
                self.write(&if_block(r#"desired.UID != """#, "child = desired"));
            }
        }
    }

    /// Writes a call that returns a value and an error.
    fn assign(&mut self, variable: Variable, call: &str, later_lines: &[Line]) {
        let name = variable.name;
        self.assigned_names.push(name);
        if !variable.is_read_in(later_lines) {
            self.write(&if_block(&format!("_, err := {call}; err != nil"), RETURN_ERROR));
        } else if self.try_declare_here(variable) {
            self.declared_variables.push(ERROR);
            self.write(&format!(
                "{name}, err := {call}\n{}",
                if_block("err != nil", RETURN_ERROR)
            ));
        } else {
            self.declare(ERROR);
            self.write(&if_block(
                &format!("{name}, err = {call}; err != nil"),
                RETURN_ERROR,
            ));
        }
    }

    /// Assigns a variable that only one statement uses.
    fn assign_local(&mut self, name: &'static str, value: &str) {
        let operator = if self.assigned_names.contains(&name) {
            "="
        } else {
            ":="
        };
        self.assigned_names.push(name);
        self.write(&format!("{name} {operator} {value}"));
    }

    /// Records the first use of `variable` outside a block and returns `true`; the caller must then use `:=`. Otherwise
    /// makes sure that the variable is declared in the function's scope, and returns `false`.
    fn try_declare_here(&mut self, variable: Variable) -> bool {
        let is_first_use = self.block_start.is_none() && !self.declared_variables.contains(&variable);
        self.declared_variables.extend(is_first_use.then_some(variable));
        self.declare(variable);
        is_first_use
    }

    fn declare(&mut self, variable: Variable) {
        if !self.declared_variables.contains(&variable) {
            self.declared_variables.push(variable);
            self.declarations += &format!("\tvar {} {}\n", variable.name, variable.go_type);
        }
    }

    fn close_block(&mut self) {
        if let Some(length) = self.block_start.take() {
            self.assigned_names.truncate(length);
            self.block_condition = None;
            self.write("}");
        }
    }

    fn write(&mut self, code: &str) {
        let indent = if self.block_start.is_some() { "\t\t" } else { "\t" };
        self.body
            .extend(code.lines().flat_map(|line| [indent, line, "\n"]));
    }
}
