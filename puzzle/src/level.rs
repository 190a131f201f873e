//! Reads and validates a puzzle file.

use crate::cluster::{BACKUP_FINALIZER, Cluster};
use crate::failure::Failure;
use crate::format::{Action, BucketStart, ChildStart, Fault, Spec};
use crate::hazards::Hazards;
use crate::program::{Program, Statement};
use crate::state::State;
use crate::syntax::Vocabulary;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::{Object, ObjectMeta};
use kubeloupe_figures::lesson::{LessonError, parse_at};
use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::{ParsedScenario, has_section, locate, read_tree};
use kubeloupe_formats::text::Lang;
use serde_json::Value;

const MAX_FILE_KIB: usize = 64;
const MAX_ACTIONS: usize = 4;
/// The maximum length of `fixes`, and of `wrongFixes`.
const MAX_FIXES: usize = 10;
const MAX_PALETTE_LINES: usize = 20;
/// The top-level fields of a puzzle. The other scenario fields would have no effect.
const SCENARIO_FIELDS: [&str; 5] = ["kubeloupe", "kubernetes", "kinds", "objects", "puzzle"];
const RESERVED_WORDS: [&str; 6] = ["api", "bucket", "cache", "child", "cloud", "expectations"];

/// A validated puzzle file.
pub(crate) struct Level {
    pub spec: Spec,
    pub vocabulary: Vocabulary,
    pub cluster: Cluster,
    /// The state before the first move.
    pub initial_state: State,
    /// The reconciled object, as a user creates it again after it is gone.
    pub new_object: Object,
    pub hazards: Hazards,
    /// The faulty program that the learner starts with.
    pub program: Program,
    /// The statements that the learner can add to the program.
    pub palette: Vec<Statement>,
    /// The author's solutions, which must never fail.
    pub fixes: Vec<Program>,
    /// Programs that look like solutions, each with the failure that it still has.
    pub wrong_fixes: Vec<(Failure, Program)>,
}

/// Whether a file has a `puzzle` section. The file can still be invalid.
pub fn is_puzzle(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}');
    let has_key = |line: &str| ["puzzle", "\"puzzle\""].contains(&line.split(':').next().unwrap_or_default());
    let source = Source {
        name: "",
        bytes: text.as_bytes(),
    };
    text.contains("puzzle") && (text.split(['\n', '\r']).any(has_key) || has_section(source, "puzzle"))
}

impl Level {
    pub(crate) fn read(source: Source<'_>) -> Result<Self, LessonError> {
        Self::build(source).map_err(|error| locate_error(error, source))
    }

    fn build(source: Source<'_>) -> Result<Self, LessonError> {
        if source.bytes.len() > MAX_FILE_KIB * 1024 {
            return Err(LessonError::new("", |lang| {
                tr!(lang, puzzle_file_too_large, max = MAX_FILE_KIB)
            }));
        }
        let tree = read_tree(source, Limits::default())?;
        let mut fields = tree.as_object().into_iter().flat_map(|fields| fields.keys());
        if let Some(field) = fields.find(|field| !SCENARIO_FIELDS.contains(&field.as_str())) {
            let fields = SCENARIO_FIELDS.join(", ");
            return Err(LessonError::new(field, |lang| {
                tr!(lang, puzzle_unused_field, fields = &fields)
            }));
        }
        // A puzzle has its own controller, and exactly the objects that it lists.
        let mut parsed = ParsedScenario::parse(source, Limits::default())?;
        parsed.fields["start"] = "listed".into();
        parsed.fields["controllers"] = Value::from_iter(ControllerSet::BASIC.names());
        let scenario = parsed.load(&mut |_| Ok(Vec::new()), &Default::default())?;
        check_programs_are_strings(&tree["puzzle"])?;
        let spec: Spec = parse_at("puzzle", &tree["puzzle"])?;
        validate(&spec)?;
        let cluster = Cluster::new(&scenario, spec.child.map(|child| child.kind))?;
        let (object, has_bucket) = (&scenario.objects[0], spec.bucket == Some(BucketStart::Exists));
        let child = spec.child.map_or(ChildStart::Missing, |child| child.start);
        let initial_state = State::initial(&cluster, object, child, has_bucket)?;
        check_deletion_can_finish(&spec, &cluster, object)?;
        let hazards = Hazards::new(&spec, &cluster, object)?;
        let new_object = Object {
            meta: ObjectMeta {
                name: object.meta.name,
                namespace: object.meta.namespace,
                ..ObjectMeta::default()
            },
            ..Object::clone(object)
        };
        let vocabulary = Vocabulary {
            variable: spec.variable.clone().unwrap_or_else(|| "obj".to_owned()),
            object_name: cluster.text(cluster.object_key.name),
            child_kind: spec.child.map(|child| child.kind),
            has_bucket: spec.bucket.is_some(),
        };
        let parse = |text: &str, field: String| vocabulary.parse_text(text, &field);
        let program = parse(&spec.program, "puzzle.program".into())?;
        let palette = match &spec.palette {
            Some(lines) => (lines.iter().enumerate())
                .map(|(index, line)| vocabulary.parse_statement(line, &format!("puzzle.palette[{index}]")))
                .collect::<Result<_, _>>()?,
            None => vocabulary.default_palette(),
        };
        let fixes = (spec.fixes.iter().enumerate())
            .map(|(index, text)| parse(text, format!("puzzle.fixes[{index}]")))
            .collect::<Result<_, _>>()?;
        let wrong_fixes = (spec.wrong_fixes.iter().enumerate())
            .map(|(index, fix)| {
                Ok((
                    fix.failure,
                    parse(&fix.program, format!("puzzle.wrongFixes[{index}].program"))?,
                ))
            })
            .collect::<Result<_, LessonError>>()?;
        Ok(Level {
            spec,
            vocabulary,
            cluster,
            initial_state,
            new_object,
            hazards,
            program,
            palette,
            fixes,
            wrong_fixes,
        })
    }

    /// The failure that the learner must cause in `program`, or `None` if any failure counts. The file's `goal` applies
    /// only to the unedited program.
    pub(crate) fn goal(&self, program: &Program) -> Option<Failure> {
        self.spec.goal.filter(|_| *program == self.program)
    }
}

/// Rejects a program that is a list or a mapping. The deserializer's own error would wrongly suggest adding quotes.
fn check_programs_are_strings(section: &Value) -> Result<(), LessonError> {
    let entries = |field: &str| section[field].as_array().into_iter().flatten().enumerate();
    let fixes = entries("fixes").map(|(index, fix)| (format!("fixes[{index}]"), fix));
    let wrong_fixes =
        entries("wrongFixes").map(|(index, fix)| (format!("wrongFixes[{index}].program"), &fix["program"]));
    let mut programs = [("program".to_owned(), &section["program"])]
        .into_iter()
        .chain(fixes)
        .chain(wrong_fixes);
    match programs.find(|(_, program)| program.is_array() || program.is_object()) {
        Some((field, _)) => Err(LessonError::new(format!("puzzle.{field}"), |lang| {
            tr!(lang, puzzle_program_not_string).to_owned()
        })),
        None => Ok(()),
    }
}

/// Rejects a finalizer that nothing removes. It would block the object's deletion, and so hide every leak.
fn check_deletion_can_finish(spec: &Spec, cluster: &Cluster, object: &Object) -> Result<(), LessonError> {
    let mut other_finalizers: Vec<_> = object
        .meta
        .finalizers
        .iter()
        .filter(|&&name| name != cluster.finalizer)
        .collect();
    for action in &spec.actions {
        match action {
            Action::AddFinalizer => other_finalizers.push(&cluster.backup_finalizer),
            Action::RemoveFinalizer => other_finalizers.retain(|&&name| name != cluster.backup_finalizer),
            _ => {}
        }
    }
    match other_finalizers
        .first()
        .filter(|_| spec.actions.iter().any(|action| action.is_deletion()))
    {
        Some(&&name) => Err(LessonError::new("puzzle.actions", |lang| {
            tr!(
                lang,
                puzzle_finalizer_never_removed,
                finalizer = cluster.text(name),
                backup_finalizer = BACKUP_FINALIZER
            )
        })),
        None => Ok(()),
    }
}

fn validate(spec: &Spec) -> Result<(), LessonError> {
    let field_error = |field: &str, message: &dyn Fn(Lang) -> String| {
        Err(LessonError::new(format!("puzzle.{field}"), message))
    };
    let lengths = [
        ("actions", spec.actions.len(), MAX_ACTIONS),
        (
            "palette",
            spec.palette.as_ref().map_or(0, Vec::len),
            MAX_PALETTE_LINES,
        ),
        ("fixes", spec.fixes.len(), MAX_FIXES),
        ("wrongFixes", spec.wrong_fixes.len(), MAX_FIXES),
    ];
    if let Some(&(field, count, max)) = lengths.iter().find(|(_, count, max)| count > max) {
        return field_error(field, &|lang| {
            tr!(lang, puzzle_too_many_entries, count = count, max = max)
        });
    }
    if let Some(name) = &spec.variable
        && (!(1..=12).contains(&name.len())
            || !name.bytes().all(|byte| byte.is_ascii_lowercase())
            || RESERVED_WORDS.contains(&name.as_str()))
    {
        return field_error("variable", &|lang| {
            tr!(lang, puzzle_bad_variable, reserved = RESERVED_WORDS.join(", "))
        });
    }
    let needs_field_error = |field, required_field: &str| {
        field_error(field, &|lang| {
            tr!(lang, puzzle_needs_field, required_field = required_field)
        })
    };
    if spec.fault == Some(Fault::CloudError) && spec.bucket.is_none() {
        return needs_field_error("fault", "puzzle.bucket");
    }
    if spec.require_status && spec.bucket.is_none() {
        return needs_field_error("requireStatus", "puzzle.bucket");
    }
    if spec.separate_watches && spec.child.is_none() {
        return needs_field_error("separateWatches", "puzzle.child");
    }
    let needs_child = |action: &Action| matches!(action, Action::ReuseName | Action::DeleteChild);
    if spec.actions.iter().any(needs_child) && spec.child.is_none() {
        return needs_field_error("actions", "puzzle.child");
    }
    let deletion_index = spec.actions.iter().position(|action| action.is_deletion());
    let actions_before_deletion = &spec.actions[..deletion_index.unwrap_or(spec.actions.len())];
    for (action, name) in [(Action::ReuseName, "reuseName"), (Action::Recreate, "recreate")] {
        if actions_before_deletion.contains(&action) {
            return field_error("actions", &|lang| {
                tr!(lang, puzzle_action_before_deletion, action = name)
            });
        }
    }
    Ok(())
}

/// Adds the file name and line number to an error. A program is one YAML string, so a field such as `puzzle.program[2]`
/// means the third line of that string.
fn locate_error(error: LessonError, source: Source<'_>) -> LessonError {
    let mut error = error.locate(source);
    if let Some((program_field, index)) = error
        .field
        .strip_suffix(']')
        .and_then(|field| field.rsplit_once('['))
        && (program_field.ends_with("program") || program_field.ends_with(']'))
        && let Ok(index) = index.parse::<u64>()
    {
        let field_line = locate(source, program_field).line;
        let text = source.text().unwrap_or_default().replace("\r\n", "\n");
        let is_block_scalar_header = |line: u64| {
            let line = text
                .split(['\n', '\r'])
                .nth(line.saturating_sub(1) as usize)
                .unwrap_or_default();
            line.trim_end().trim_end_matches(['-', '+']).ends_with('|')
        };
        if let Some(header_line) = [field_line, field_line.saturating_sub(1)]
            .into_iter()
            .find(|&line| is_block_scalar_header(line))
        {
            error.line = header_line + 1 + index;
        }
        error.field = program_field.to_owned();
    }
    error
}
