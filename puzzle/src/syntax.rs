//! The text form of programs. A puzzle allows few distinct statements, so parsing is a lookup among them.

use crate::format::ChildKind;
use crate::program::{Condition, Exit, Line, MAX_LINES, Program, ReadSource, Statement, WriteMethod};
use kubeloupe_figures::lesson::LessonError;
use kubeloupe_formats::error::closest_match;
use kubeloupe_formats::text::Lang;
use std::mem::discriminant;

pub(crate) const INDENT: &str = "  ";

/// The names that appear in a puzzle's program, and the features that determine which statements it can use.
pub(crate) struct Vocabulary {
    /// The variable that holds the reconciled object.
    pub variable: String,
    /// The name of the reconciled object.
    pub object_name: String,
    pub child_kind: Option<ChildKind>,
    pub has_bucket: bool,
}

impl Vocabulary {
    /// The statements that the puzzle can use.
    pub(crate) fn statements(&self) -> Vec<Statement> {
        let mut statements = Statement::all();
        statements.retain(|statement| {
            (self.has_bucket || !statement.needs_bucket())
                && (self.child_kind.is_some() || !statement.needs_child())
        });
        statements
    }

    /// The statements that the learner can add if the puzzle lists none: one from each group of statements that differ only
    /// in their arguments.
    pub(crate) fn default_palette(&self) -> Vec<Statement> {
        let mut palette: Vec<Statement> = Vec::new();
        for statement in self.statements() {
            if !palette
                .iter()
                .any(|&existing| is_same_variant(existing, statement))
            {
                palette.push(statement);
            }
        }
        palette
    }

    /// The text of a statement, split around its arguments.
    pub(crate) fn statement_parts(&self, statement: Statement) -> Vec<String> {
        let (variable, child_kind) = (&self.variable, self.child_kind.map_or("", ChildKind::name));
        let choose = |flag, yes, no| if flag { yes } else { no };
        let reader_text = |reader| choose(reader == ReadSource::Cache, "cache", "api");
        let exit_text = |exit| choose(exit == Exit::Return, "return", "requeue");
        let finalizer_text = |write_method: WriteMethod, change| {
            format!("api.|{write_method:?}|({variable}, {change} finalizer)")
        };
        // `|` marks the boundaries between the parts.
        let text = match statement {
            Statement::Get(source) => {
                format!("{variable} = |{}|.Get({})", reader_text(source), self.object_name)
            }
            Statement::FindChild(source) => format!("child = |{}|.Find({child_kind})", reader_text(source)),
            Statement::If(condition) => format!("if |{}|:", self.condition_text(condition)),
            Statement::ExitIf(condition, exit_kind) => {
                format!(
                    "if |{}|: |{}",
                    self.condition_text(condition),
                    exit_text(exit_kind)
                )
            }
            Statement::Exit(exit_kind) => exit_text(exit_kind).to_owned(),
            Statement::AddFinalizer(write_method) => finalizer_text(write_method, "add"),
            Statement::RemoveFinalizer(write_method) => finalizer_text(write_method, "remove"),
            Statement::CreateChild { generate_name, owned } => format!(
                "api.Create({child_kind}, |{}|, |{}|)",
                choose(generate_name, "generateName", "fixedName"),
                choose(owned, "owned", "unowned")
            ),
            Statement::DeleteChild { by_uid } => {
                format!(
                    "api.Delete({child_kind}, |{}|)",
                    choose(by_uid, "byUID", "byName")
                )
            }
            Statement::UpdateStatus => format!("api.UpdateStatus({variable}, bucket)"),
            Statement::CreateBucket { idempotent } => {
                format!("cloud.|{}|(bucket)", choose(idempotent, "Ensure", "Create"))
            }
            Statement::DeleteBucket => "cloud.Delete(bucket)".to_owned(),
            Statement::ExpectChild => "expectations.Add()".to_owned(),
        };
        text.split('|').map(str::to_owned).collect()
    }

    fn condition_text(&self, condition: Condition) -> String {
        let variable = &self.variable;
        match condition {
            Condition::ObjectMissing => format!("{variable} is missing"),
            Condition::Terminating(true) => format!("{variable} is Terminating"),
            Condition::Terminating(false) => format!("{variable} is not Terminating"),
            Condition::HasFinalizer(true) => format!("{variable} has the finalizer"),
            Condition::HasFinalizer(false) => format!("{variable} lacks the finalizer"),
            Condition::HasStatusBucket(true) => format!("{variable}.status.bucket is set"),
            Condition::HasStatusBucket(false) => format!("{variable}.status.bucket is empty"),
            Condition::ChildExists(true) => "child exists".to_owned(),
            Condition::ChildExists(false) => "child is missing".to_owned(),
            Condition::ExpectationsPending => "expectations are pending".to_owned(),
        }
    }

    pub(crate) fn statement_text(&self, statement: Statement) -> String {
        self.statement_parts(statement).concat()
    }

    pub(crate) fn program_lines(&self, program: &Program) -> Vec<String> {
        let text = |line: &Line| INDENT.repeat(line.nested.into()) + &self.statement_text(line.statement);
        program.0.iter().map(text).collect()
    }

    /// The statements that differ from `statement` at most in its part at `index`.
    pub(crate) fn alternatives(&self, statement: Statement, index: usize) -> Vec<Statement> {
        let other_parts = |statement| {
            let mut parts = self.statement_parts(statement);
            parts.remove(index);
            parts
        };
        let mut statements = self.statements();
        statements.retain(|&other| {
            is_same_variant(other, statement) && other_parts(other) == other_parts(statement)
        });
        statements
    }

    /// Parses one statement. `field_path` is its location in the puzzle file, for error messages.
    pub(crate) fn parse_statement(&self, text: &str, field_path: &str) -> Result<Statement, LessonError> {
        (self.find_statement(text))
            .ok_or_else(|| LessonError::new(field_path, |lang| self.unknown_line_message(text.trim(), lang)))
    }

    fn find_statement(&self, text: &str) -> Option<Statement> {
        let without_spaces = |text: &str| text.split_whitespace().collect::<String>();
        let normalized = without_spaces(text);
        self.statements()
            .into_iter()
            .find(|&statement| without_spaces(&self.statement_text(statement)) == normalized)
    }

    fn unknown_line_message(&self, line: &str, lang: Lang) -> String {
        let mentions = |words: &[&str]| words.iter().any(|word| line.contains(word));
        let texts: Vec<String> = self
            .statements()
            .into_iter()
            .map(|statement| self.statement_text(statement))
            .collect();
        let candidates: Vec<&str> = texts.iter().map(String::as_str).collect();
        let (before_colon, after_colon) = line.split_once(':').unwrap_or_default();
        let remedy = if !self.has_bucket && mentions(&["bucket"]) {
            tr!(lang, puzzle_needs_field, required_field = "puzzle.bucket")
        } else if self.child_kind.is_none()
            && mentions(&["child", "expectations", "api.Create", "api.Delete"])
        {
            tr!(lang, puzzle_needs_field, required_field = "puzzle.child")
        } else if self.find_statement(&format!("{before_colon}:")).is_some()
            && self.find_statement(after_colon).is_some()
        {
            tr!(lang, puzzle_needs_block).to_owned()
        } else if let Some(nearest) = closest_match(line, &candidates) {
            tr!(
                lang,
                puzzle_did_you_mean,
                nearest = nearest,
                variable = self.variable
            )
        } else {
            let examples: Vec<String> = self
                .default_palette()
                .into_iter()
                .map(|statement| self.statement_text(statement))
                .collect();
            tr!(lang, puzzle_examples, examples = examples.join("; "))
        };
        tr!(lang, puzzle_unknown_line, line = line, remedy = remedy)
    }

    /// Parses a program from the player UI, whose blocks can be empty. `field` is the path that errors report.
    pub(crate) fn parse(&self, lines: &[String], field: &str) -> Result<Program, LessonError> {
        self.parse_lines(
            &Vec::from_iter(lines.iter().map(String::as_str).enumerate()),
            field,
        )
    }

    /// Parses a program from a file, which can have comments and blank lines.
    pub(crate) fn parse_text(&self, text: &str, field: &str) -> Result<Program, LessonError> {
        let lines = text
            .lines()
            .map(|line| line.split('#').next().unwrap_or(line))
            .enumerate();
        let lines: Vec<_> = lines.filter(|(_, line)| !line.trim().is_empty()).collect();
        let program = self.parse_lines(&lines, field)?;
        let is_empty_block = |&index: &usize| {
            matches!(program.0[index].statement, Statement::If(_))
                && program.index_after_block(index) == index + 1
        };
        match (0..lines.len()).find(is_empty_block) {
            Some(index) => Err(LessonError::new(format!("{field}[{}]", lines[index].0), |lang| {
                tr!(lang, puzzle_empty_block).to_owned()
            })),
            None => Ok(program),
        }
    }

    /// Parses lines, each paired with the index that errors report for it. An indented line belongs to a block.
    fn parse_lines(&self, lines: &[(usize, &str)], field: &str) -> Result<Program, LessonError> {
        if lines.len() > MAX_LINES {
            return Err(LessonError::new(field, |lang| {
                tr!(lang, puzzle_too_many_lines, count = lines.len(), max = MAX_LINES)
            }));
        }
        let (mut program, mut is_in_block) = (Program::default(), false);
        for (index, text) in lines {
            let field = format!("{field}[{index}]");
            let statement = self.parse_statement(text, &field)?;
            let nested = text.starts_with(char::is_whitespace);
            let opens_block = matches!(statement, Statement::If(_));
            if nested && (opens_block || !is_in_block) {
                return Err(LessonError::new(field, |lang| {
                    tr!(lang, puzzle_bad_indentation, opens_block = opens_block)
                }));
            }
            is_in_block = nested || opens_block;
            program.0.push(Line { statement, nested });
        }
        Ok(program)
    }
}

/// Whether two statements differ only in their arguments.
pub(crate) fn is_same_variant(first: Statement, second: Statement) -> bool {
    discriminant(&first) == discriminant(&second)
}
