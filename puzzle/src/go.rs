//! Writes a program as a controller-runtime reconciler. `cargo xtask conformance puzzles` compiles the result.

use crate::format::ChildKind;
use crate::level::Level;
use crate::program::{Condition, Exit, Line, Program, ReadSource, Statement, WriteMethod};
use serde_json::Value;

/// The Go code that follows `Reconcile`. The lines between `#if WORD` and `#end` are kept if `Reconcile` contains
/// `WORD`, or if `WORD` is a feature of the puzzle, such as `hasBucket`. Names that start with `$` are placeholders.
const TEMPLATE: &str = include_str!("go.template");

/// The imports, grouped and ordered as gofmt requires.
const IMPORTS: [&[&str]; 2] = [
    &[r#""context""#, r#""strings""#, r#""sync""#, r#""time""#],
    &[
        r#"corev1 "k8s.io/api/core/v1""#,
        r#"rbacv1 "k8s.io/api/rbac/v1""#,
        r#"apierrors "k8s.io/apimachinery/pkg/api/errors""#,
        r#"metav1 "k8s.io/apimachinery/pkg/apis/meta/v1""#,
        r#""k8s.io/apimachinery/pkg/runtime""#,
        r#""k8s.io/apimachinery/pkg/runtime/schema""#,
        r#"ctrl "sigs.k8s.io/controller-runtime""#,
        r#""sigs.k8s.io/controller-runtime/pkg/builder""#,
        r#""sigs.k8s.io/controller-runtime/pkg/client""#,
        r#""sigs.k8s.io/controller-runtime/pkg/controller/controllerutil""#,
        r#""sigs.k8s.io/controller-runtime/pkg/event""#,
        r#""sigs.k8s.io/controller-runtime/pkg/handler""#,
        r#""sigs.k8s.io/controller-runtime/pkg/predicate""#,
    ],
];

const KEYWORDS: &str = "break case chan const continue default defer else fallthrough for func go goto if import \
                        interface map package range return select struct switch type var";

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

/// Generates one gofmt-clean file: `Reconcile`, followed by only the declarations that it needs.
pub(crate) fn generate_source(level: &Level, program: &Program) -> String {
    let (cluster, child_kind) = (&level.cluster, level.vocabulary.child_kind);
    let reconcile_code = reconcile_function(program, child_kind);
    let has_feature = |word: &str| match word {
        "hasBucket" => level.vocabulary.has_bucket,
        "hasChild" => child_kind.is_some(),
        // A watch on the child's kind without the predicate that clears expectations.
        "plainWatch" => child_kind.is_some() && !contains_identifier(&reconcile_code, "expectations"),
        "newPod" => child_kind == Some(ChildKind::Pod) && contains_identifier(&reconcile_code, "newChild"),
        _ => contains_identifier(&reconcile_code, word),
    };
    let (mut code, mut keep_line) = (reconcile_code.clone(), true);
    for line in TEMPLATE.lines() {
        match line.strip_prefix('#') {
            Some(directive) => keep_line = directive.strip_prefix("if ").is_none_or(has_feature),
            None if keep_line => code.extend([line, "\n"]),
            None => {}
        }
    }
    let (package, namespace) = match child_kind {
        Some(ChildKind::ClusterRole) => ("rbacv1", r#""""#),
        _ => ("corev1", "req.Namespace"),
    };
    let code = code
        .replace(
            "$Child",
            &format!("{package}.{}", child_kind.map_or("", ChildKind::name)),
        )
        .replace("$childNamespace", namespace);

    let mut variable = level.vocabulary.variable.clone();
    if contains_identifier(KEYWORDS, &variable) || contains_identifier(&reconcile_code, &variable) {
        variable += "Object";
    }
    let api_version = Value::from(cluster.text(cluster.api_version(cluster.object_key)));
    // `Level::read` accepts only kinds that are exported identifiers in Go, so the kind needs no escaping.
    format!(
        "package controller\n\nimport (\n{})\n\n{code}",
        import_lines(&code)
    )
    .replace("$object", &variable)
    .replace("$Kind", &cluster.kind_name(cluster.object_key))
    .replace("$apiVersion", &api_version.to_string())
}

/// Whether the code has this identifier outside its comment lines.
fn contains_identifier(code: &str, identifier: &str) -> bool {
    let lines = code.lines().filter(|line| !line.trim_start().starts_with("//"));
    let mut words = lines.flat_map(|line| {
        line.split(|character: char| !character.is_ascii_alphanumeric() && character != '$')
    });
    words.any(|word| word == identifier)
}

fn import_lines(code: &str) -> String {
    let format_group = |imports: &[&str]| {
        let used_imports = imports.iter().filter(|import| {
            let name = import.split_once(' ').map(|(alias, _)| alias);
            contains_identifier(
                code,
                name.or(import.trim_matches('"').rsplit('/').next())
                    .unwrap_or_default(),
            )
        });
        used_imports
            .flat_map(|import| ["\t", import, "\n"])
            .collect::<String>()
    };
    IMPORTS.map(format_group).join("\n")
}

fn reconcile_function(program: &Program, child_kind: Option<ChildKind>) -> String {
    let lines = reachable_lines(program);
    let mut writer = FunctionWriter {
        is_cluster_scoped: child_kind == Some(ChildKind::ClusterRole),
        ..FunctionWriter::default()
    };
    let mut rest = &lines[..];
    while let [line, later_lines @ ..] = rest {
        rest = later_lines;
        if !line.nested {
            writer.close_block();
        }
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
        writer.write(return_statement(Exit::Return));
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
            (AddFinalizer(_) | RemoveFinalizer(_) | CreateChild { owned: true, .. } | DeleteBucket, _)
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
    is_cluster_scoped: bool,
    /// The `var` lines, for variables that are first used in a block or read before they are assigned.
    declarations: String,
    body: String,
    declared_variables: Vec<Variable>,
    /// The names that have certainly been assigned at this point.
    assigned_names: Vec<&'static str>,
    /// The length of `assigned_names` when the current block opened, or `None` outside a block.
    block_start: Option<usize>,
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
                &format!("findChild(ctx, {}, req)", reader_expression(reader)),
                later_lines,
            ),
            Statement::If(condition) => {
                self.write(&format!("if {} {{", condition_expression(condition)));
                self.block_start = Some(self.assigned_names.len());
            }
            Statement::ExitIf(condition, exit) => {
                self.write(&if_block(condition_expression(condition), return_statement(exit)))
            }
            Statement::Exit(exit) => self.write(return_statement(exit)),
            Statement::AddFinalizer(write_method) => self.write(&finalizer_change_code("Add", write_method)),
            Statement::RemoveFinalizer(write_method) => {
                self.write(&finalizer_change_code("Remove", write_method))
            }
            Statement::CreateChild { generate_name, owned } => {
                self.write_create_child(generate_name, owned, later_lines)
            }
            Statement::DeleteChild { by_uid: true } => {
                let call = "r.Delete(ctx, child, client.Preconditions{UID: &child.UID})";
                self.write(&if_block(
                    "child != nil",
                    &checked_call_ignoring(call, "NotFound"),
                ));
            }
            Statement::DeleteChild { by_uid: false } => {
                self.assign_local(
                    "named",
                    "&$Child{ObjectMeta: metav1.ObjectMeta{Namespace: $childNamespace, Name: req.Name}}",
                );
                self.write(&checked_call_ignoring("r.Delete(ctx, named)", "NotFound"));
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
                self.assign(
                    BUCKET,
                    r#"r.Cloud.EnsureBucket(ctx, req.Name+"-data")"#,
                    later_lines,
                );
            }
            Statement::CreateBucket { idempotent: false } => {
                self.assign(BUCKET, "r.Cloud.CreateBucket(ctx)", later_lines)
            }
            Statement::DeleteBucket => {
                self.write(&checked_call("r.Cloud.DeleteBucket(ctx, bucketID(req, $object))"))
            }
            Statement::ExpectChild => self.write("r.expectations.Store(req, true)"),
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
        self.write(if generate_name {
            r#"desired.GenerateName = req.Name + "-""#
        } else {
            "desired.Name = req.Name"
        });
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
        if CHILD.is_read_in(later_lines) {
            self.declare(CHILD);
            let else_branch = if_block("!apierrors.IsAlreadyExists(err)", RETURN_ERROR);
            let if_branch = if_block("err := r.Create(ctx, desired); err == nil", "child = desired");
            self.write(&format!("{if_branch} else {else_branch}"));
        } else {
            self.write(&checked_call_ignoring("r.Create(ctx, desired)", "AlreadyExists"));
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
            self.write("}");
        }
    }

    fn write(&mut self, code: &str) {
        let indent = if self.block_start.is_some() { "\t\t" } else { "\t" };
        self.body
            .extend(code.lines().flat_map(|line| [indent, line, "\n"]));
    }
}

const RETURN_ERROR: &str = "return ctrl.Result{}, err";

fn if_block(condition: &str, code: &str) -> String {
    format!("if {condition} {{\n\t{}\n}}", code.replace('\n', "\n\t"))
}

/// Go code that makes the call and returns its error, if any.
fn checked_call(call: &str) -> String {
    if_block(&format!("err := {call}; err != nil"), RETURN_ERROR)
}

/// Like [`checked_call`], but ignores an API error with this reason.
fn checked_call_ignoring(call: &str, reason: &str) -> String {
    if_block(
        &format!("err := {call}; client.Ignore{reason}(err) != nil"),
        RETURN_ERROR,
    )
}

fn finalizer_change_code(verb: &str, write_method: WriteMethod) -> String {
    let (copy_statement, call) = match write_method {
        WriteMethod::Update => ("", "r.Update(ctx, $object)"),
        WriteMethod::Patch => (
            "base := $object.DeepCopy(); ",
            "r.Patch(ctx, $object, client.MergeFrom(base))",
        ),
        WriteMethod::PatchWithLock => (
            "base := $object.DeepCopy(); ",
            "r.Patch(ctx, $object, client.MergeFromWithOptions(base, client.MergeFromWithOptimisticLock{}))",
        ),
    };
    if_block(
        &format!("{copy_statement}controllerutil.{verb}Finalizer($object, finalizer)"),
        &checked_call(call),
    )
}

fn reader_expression(reader: ReadSource) -> &'static str {
    match reader {
        ReadSource::Cache => "r.Client",
        ReadSource::Api => "r.APIReader",
    }
}

fn return_statement(exit: Exit) -> &'static str {
    match exit {
        Exit::Return => "return ctrl.Result{}, nil",
        Exit::Requeue => "return ctrl.Result{RequeueAfter: time.Second}, nil",
    }
}

fn condition_expression(condition: Condition) -> &'static str {
    match condition {
        Condition::ObjectMissing => "$object == nil",
        Condition::Terminating(true) => "!$object.DeletionTimestamp.IsZero()",
        Condition::Terminating(false) => "$object.DeletionTimestamp.IsZero()",
        Condition::HasFinalizer(true) => "controllerutil.ContainsFinalizer($object, finalizer)",
        Condition::HasFinalizer(false) => "!controllerutil.ContainsFinalizer($object, finalizer)",
        Condition::HasStatusBucket(true) => r#"$object.Status.Bucket != """#,
        Condition::HasStatusBucket(false) => r#"$object.Status.Bucket == """#,
        Condition::ChildExists(true) => "child != nil",
        Condition::ChildExists(false) => "child == nil",
        Condition::ExpectationsPending => "_, pending := r.expectations.Load(req); pending",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use expect_test::{expect, expect_file};
    use kubeloupe_formats::Source;
    use serde_json::json;

    fn generate_go(kind: &str, variable: &str, child_kind: &str, program: &[&str]) -> String {
        let file = json!({
            "kubeloupe": "v1",
            "kinds": [{ "apiVersion": "example.com/v1", "kind": kind }],
            "objects": [{ "apiVersion": "example.com/v1", "kind": kind, "metadata": { "name": "orders", "namespace": "shop" } }],
            "puzzle": { "title": "Test", "variable": variable, "bucket": "missing", "child": { "kind": child_kind }, "program": "return" },
        });
        let level = Level::read(Source {
            name: "test.json",
            bytes: file.to_string().as_bytes(),
        })
        .unwrap();
        let lines: Vec<String> = program.iter().map(|&line| line.to_owned()).collect();
        generate_source(&level, &level.vocabulary.parse(&lines, "").unwrap())
    }

    #[test]
    fn writes_a_whole_file() {
        let program = [
            "db = cache.Get(orders)",
            "if db is missing: return",
            "child = api.Find(Secret)",
            "if db is Terminating:",
            "  cloud.Delete(bucket)",
            "  api.Delete(Secret, byUID)",
            "  api.PatchWithLock(db, remove finalizer)",
            "  return",
            "api.Update(db, add finalizer)",
            "if db.status.bucket is empty:",
            "  cloud.Create(bucket)",
            "  api.UpdateStatus(db, bucket)",
            "if expectations are pending: requeue",
            "if child is missing:",
            "  expectations.Add()",
            "  api.Create(Secret, generateName, owned)",
        ];
        expect_file!["go.snapshot"].assert_eq(&generate_go("Database", "db", "Secret", &program));
    }

    #[test]
    fn handles_reserved_names_early_reads_and_unreachable_lines() {
        let program = [
            "if type is missing:",
            "api.UpdateStatus(type, bucket)",
            "type = api.Get(orders)",
            "api.Create(ClusterRole, fixedName, owned)",
            "child = cache.Find(ClusterRole)",
            "return",
            "if child exists: requeue",
        ];
        let source = generate_go("Team", "type", "ClusterRole", &program);
        let reconcile = source
            .split("\n\n")
            .find(|part| part.contains("Reconcile(ctx"))
            .unwrap();
        expect![[r#"
            // Lines that can never run are left out.
            func (r *TeamReconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
                var typeObject *Team
                var bucket string
                var err error
                if typeObject == nil {
                }
                if bucket != "" {
                    typeObject.Status.Bucket = bucket
                    if err := r.Status().Update(ctx, typeObject); err != nil {
                        return ctrl.Result{}, err
                    }
                }
                if typeObject, err = getOrNil(ctx, r.APIReader, req); err != nil {
                    return ctrl.Result{}, err
                }
                desired := newChild(req)
                desired.Name = req.Name
                // controllerutil.SetControllerReference returns an error here, because a cluster-scoped
                // object must not have a namespaced owner. The API server accepts the reference, but
                // the garbage collector cannot resolve it.
                desired.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(typeObject, gvk)}
                if err := r.Create(ctx, desired); client.IgnoreAlreadyExists(err) != nil {
                    return ctrl.Result{}, err
                }
                if _, err := findChild(ctx, r.Client, req); err != nil {
                    return ctrl.Result{}, err
                }
                return ctrl.Result{}, nil
            }"#]]
        .assert_eq(&reconcile.replace('\t', "    "));
    }
}
