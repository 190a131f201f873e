//! The moves of a challenge: actions that the reader picks from a menu, mostly on the objects in the picture.

use super::action::{UserAction, short_name};
use super::attempt::wait_argument;
use super::compiled::{Move, RichText};
use super::error::{not_allowed, requires_error};
use super::format::OptionSpec;
use super::text::Language;
use super::{Attempt, LessonError, Text};
use crate::Lens;
use crate::events::matches_wildcard;
use crate::kubectl::{delete_command, patch_command, remove_finalizer_command};
use crate::text::format_duration;
use kubeloupe_core::apiserver::{Cluster, Policy};
use kubeloupe_core::object::{Duration, Facts, Name, Object, OwnerReference};
use kubeloupe_formats::reference::ObjectRef;
use kubeloupe_formats::scenario::parse_duration;
use serde_json::{Value, json};

/// A move that the author wrote.
#[derive(Clone)]
pub(super) struct AuthoredMove {
    pub name: String,
    pub label: Text,
    /// What the reader clicks in the picture to see the move, such as `Pod shop/web-1`. `*` is a wildcard.
    pub subject_pattern: Option<String>,
    pub action: UserAction,
}

impl AuthoredMove {
    pub(super) fn new(field: String, spec: &OptionSpec) -> Result<Self, LessonError> {
        for (key, is_set) in [("steps", spec.steps.is_some()), ("expect", spec.expect.is_some())] {
            if is_set {
                return Err(not_allowed(format!("{field}.{key}")));
            }
        }
        Ok(AuthoredMove {
            name: spec
                .name
                .clone()
                .ok_or_else(|| requires_error(field.clone(), "name"))?,
            label: spec.label.clone(),
            subject_pattern: spec.on.clone(),
            action: UserAction::new(field, spec)?,
        })
    }

    /// If `input` names this move, returns the move with `$name` filled in. `input` is the move's name, followed by a
    /// subject if `subject_pattern` has a wildcard.
    pub(super) fn resolve(&self, input: &str) -> Option<Self> {
        let pattern = self.subject_pattern.as_deref().unwrap_or_default();
        let subject = match input.strip_prefix(&self.name)? {
            "" if !pattern.contains('*') => pattern,
            rest => rest
                .strip_prefix(' ')
                .filter(|subject| pattern.contains('*') && matches_wildcard(pattern, subject))?,
        };
        Some(AuthoredMove {
            name: input.to_owned(),
            label: self.label.replace("$name", short_name(subject)),
            subject_pattern: self.subject_pattern.as_ref().map(|_| subject.to_owned()),
            action: self.action.for_subject(subject),
        })
    }
}

impl Attempt {
    /// The challenge's first right solution, as the reader would play it. `self` must be the initial state. Consecutive
    /// waits are merged into one.
    pub(super) fn solution(&self, language: &Language) -> Vec<RichText> {
        let (challenge, lang, mut attempt) = (&self.challenge, language.label_lang, self.clone());
        let generated = |text: &str| language.rich(&Text::generated(lang, text));
        if !challenge.settings.is_empty() {
            return challenge
                .solution(lang)
                .iter()
                .map(|line| generated(line))
                .collect();
        }
        let wait_duration = |input: &String| parse_duration(wait_argument(input)?).or(challenge.wait);
        let input_groups = challenge.right[0]
            .chunk_by(|first, second| wait_duration(first).and(wait_duration(second)).is_some());
        let lines = input_groups.map(|inputs| {
            let offered_move = attempt
                .moves(language)
                .into_iter()
                .find(|offered_move| offered_move.id == inputs[0]);
            inputs
                .iter()
                .for_each(|input| drop(attempt.apply_input(input, lang)));
            // Show the move's label, except for a delete command, which is short enough to show as it is typed.
            match offered_move.filter(|offered_move| {
                offered_move.group.is_some() || offered_move.command.as_ref() != Some(&offered_move.id)
            }) {
                Some(Move {
                    on: subject,
                    group,
                    mut label,
                    ..
                }) => {
                    let path = subject
                        .map(|subject| generated(&subject))
                        .into_iter()
                        .chain(group);
                    let spans = path.flat_map(|part| part.spans.into_iter().chain(generated(": ").spans));
                    label.spans.splice(0..0, spans);
                    label
                }
                None if wait_duration(&inputs[0]).is_some() => {
                    let total = Duration(inputs.iter().filter_map(wait_duration).map(|time| time.0).sum());
                    let text = tr!(lang, lesson_solution_wait, time = format_duration(lang, total));
                    language.replaceable(&text, Some("wait"), Some(total))
                }
                None => language.rich(&Text::code(&inputs[0])),
            }
        });
        lines.collect()
    }

    pub(super) fn moves(&self, language: &Language) -> Vec<Move> {
        let (challenge, subjects, mut moves) = (&self.challenge, self.cursor.subjects(), Vec::new());
        for (setting, &chosen) in challenge.settings.iter().zip(self.chosen()) {
            moves.extend(setting.options.iter().enumerate().map(|(index, option)| Move {
                id: option.name.clone(),
                label: language.rich(&option.label),
                on: None,
                command: None,
                group: Some(language.rich(&setting.label)),
                selected: Some(index == chosen),
            }));
        }
        for authored_move in &challenge.moves {
            let inputs = subjects
                .iter()
                .map(|subject| format!("{} {subject}", authored_move.name));
            let offered_moves = inputs
                .chain([authored_move.name.clone()])
                .filter_map(|input| authored_move.resolve(&input));
            moves.extend(offered_moves.map(|offered_move| Move {
                label: language.rich(&offered_move.label),
                command: offered_move.action.command(),
                id: offered_move.name,
                on: offered_move.subject_pattern,
                group: None,
                selected: None,
            }));
        }
        if challenge.has_kubectl && self.story().lens() == Lens::Deletion {
            let objects: Vec<_> = subjects
                .iter()
                .filter_map(|subject| self.object(subject))
                .collect();
            for object in &objects {
                add_built_in_moves(&mut moves, self.world().cluster(), object, &objects, language);
            }
        }
        moves
    }
}

/// Adds the moves that every object has: delete it, remove a finalizer, and add or remove an owner.
fn add_built_in_moves(
    moves: &mut Vec<Move>,
    cluster: &Cluster,
    object: &Object,
    drawn_objects: &[&Object],
    language: &Language,
) {
    let (lang, text) = (language.label_lang, |name| cluster.names.text(name));
    let rich = |text: &str| language.rich(&Text::generated(lang, text));
    let replaceable = |key, text: &str| language.replaceable(text, Some(key), None);
    let subject = ObjectRef::of(cluster, object).to_string();
    let mut add = |group: Option<RichText>, label: RichText, command: String| {
        moves.push(Move {
            id: command.clone(),
            label,
            on: Some(subject.clone()),
            command: Some(command),
            group,
            selected: None,
        });
    };
    let delete =
        |policy| delete_command(cluster, object.key(), Some(policy)).replace(" --cascade=background", "");
    add(
        None,
        replaceable("delete", tr!(lang, lesson_move_delete)),
        delete(Policy::Background),
    );
    add(
        None,
        replaceable("deleteForeground", tr!(lang, lesson_move_foreground)),
        delete(Policy::Foreground),
    );
    add(
        None,
        replaceable("deleteOrphan", tr!(lang, lesson_move_orphan)),
        delete(Policy::Orphan),
    );
    if matches!(object.facts, Facts::Pod(_)) {
        add(
            None,
            replaceable("deleteForce", tr!(lang, lesson_move_force)),
            delete(Policy::Background) + " --force --grace-period=0",
        );
    }
    for &finalizer in object.meta.finalizers.iter() {
        let command = remove_finalizer_command(cluster, object, finalizer);
        add(
            Some(replaceable(
                "removeFinalizer",
                tr!(lang, lesson_move_remove_finalizer),
            )),
            rich(text(finalizer)),
            command,
        );
    }
    let owners = &object.meta.owner_references;
    let set_owners = |removed: Option<Name>, added: Option<&OwnerReference>| {
        let references = owners
            .iter()
            .filter(|owner| Some(owner.uid) != removed)
            .chain(added);
        let list: Value = references.map(|owner| reference_json(cluster, owner)).collect();
        patch_command(
            cluster,
            object.key(),
            "merge",
            &json!({ "metadata": { "ownerReferences": list } }),
        )
    };
    let label = |owner: &OwnerReference| format!("{} {}", text(owner.kind), text(owner.name));
    for owner in owners.iter() {
        add(
            Some(replaceable("removeOwner", tr!(lang, lesson_move_remove_owner))),
            rich(&label(owner)),
            set_owners(Some(owner.uid), None),
        );
    }
    for other in drawn_objects {
        let (kind, uid) = (cluster.kinds.get(other.kind), other.meta.uid);
        let owner = OwnerReference {
            api_version: kind.preferred(),
            kind: kind.kind,
            name: other.meta.name,
            uid,
            ..OwnerReference::default()
        };
        if uid != object.meta.uid && owners.iter().all(|existing| existing.uid != uid) {
            add(
                Some(replaceable("addOwner", tr!(lang, lesson_move_add_owner))),
                rich(&label(&owner)),
                set_owners(None, Some(&owner)),
            );
        }
    }
}

fn reference_json(cluster: &Cluster, owner: &OwnerReference) -> Value {
    let mut json = json!({});
    for (key, name) in [
        ("apiVersion", owner.api_version),
        ("kind", owner.kind),
        ("name", owner.name),
        ("uid", owner.uid),
    ] {
        json[key] = cluster.names.text(name).into();
    }
    for (key, flag) in [
        ("controller", owner.controller),
        ("blockOwnerDeletion", owner.block_owner_deletion),
    ] {
        if let Some(flag) = flag {
            json[key] = flag.into();
        }
    }
    json
}
