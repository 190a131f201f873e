//! The moves of a challenge: actions that the reader picks from a menu, mostly on the objects in the picture.

use super::action::{UserAction, short_name};
use super::attempt::wait_argument;
use super::compiled::{Move, RichText};
use super::error::{not_allowed_error, requires_error};
use super::format::OptionSpec;
use super::text::ReaderLanguage;
use super::{Attempt, LessonError, Text};
use kubeloupe_core::apiserver::{Cluster, Policy};
use kubeloupe_core::object::{Duration, Facts, Name, Object, OwnerReference};
use kubeloupe_engine::kubectl::internal::{
    delete_command, patch_command, remove_finalizer_command, target_args,
};
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::events::matches_wildcard;
use kubeloupe_engine::text::format_duration;
use kubeloupe_formats::scenario::internal::parse_duration;
use kubeloupe_formats::wire::reference::ObjectRef;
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
                return Err(not_allowed_error(format!("{field}.{key}")));
            }
        }
        Ok(AuthoredMove {
            name: spec
                .name
                .clone()
                .ok_or_else(|| requires_error(field.clone(), "name"))?,
            label: spec.label.clone(),
            subject_pattern: spec.subject_pattern.clone(),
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
    /// The challenge's first correct solution, as the reader would play it. `self` must be the initial state.
    pub(super) fn solution(&self, language: &ReaderLanguage) -> Vec<RichText> {
        let (challenge, lang) = (&self.challenge, language.generated_text_lang);
        if challenge.settings.is_empty() {
            return self.describe_inputs(&challenge.right[0], language);
        }
        let lines = challenge.solution_for(language).into_iter();
        lines
            .map(|line| language.rich_text(&Text::generated(lang, &line)))
            .collect()
    }

    /// Describes inputs that start from this state, as the reader would play them. Consecutive waits are merged into one.
    pub(super) fn describe_inputs(&self, inputs: &[String], language: &ReaderLanguage) -> Vec<RichText> {
        let (challenge, lang, mut attempt) = (&self.challenge, language.generated_text_lang, self.clone());
        let generated_text = |text: &str| language.rich_text(&Text::generated(lang, text));
        let wait_duration = |input: &String| parse_duration(wait_argument(input)?).or(challenge.wait);
        let input_groups =
            inputs.chunk_by(|first, second| wait_duration(first).and(wait_duration(second)).is_some());
        let mut unplayed: &[String] = &[];
        let lines = input_groups.map(|inputs| {
            for input in std::mem::replace(&mut unplayed, inputs) {
                attempt.apply_input(input, lang);
            }
            let mut offered_moves = attempt.offered_moves(language).into_iter();
            let offered_move = offered_moves.find(|offered_move| offered_move.id == inputs[0]);
            // Show the move's label, except for a delete command, which is short enough to show as it is typed.
            match offered_move.filter(|offered_move| {
                offered_move.group.is_some() || offered_move.command.as_ref() != Some(&offered_move.id)
            }) {
                Some(Move {
                    subject,
                    group,
                    mut label,
                    ..
                }) => {
                    let menu_path = subject
                        .map(|subject| generated_text(&subject))
                        .into_iter()
                        .chain(group);
                    let spans =
                        menu_path.flat_map(|part| part.spans.into_iter().chain(generated_text(": ").spans));
                    label.spans.splice(0..0, spans);
                    label
                }
                None if wait_duration(&inputs[0]).is_some() => {
                    let total = Duration(inputs.iter().filter_map(wait_duration).map(|time| time.0).sum());
                    let text = tr!(lang, lesson_solution_wait, time = format_duration(lang, total));
                    language.replaceable_text(&text, Some("wait"), Some(total))
                }
                None => language.rich_text(&Text::code(&inputs[0])),
            }
        });
        lines.collect()
    }

    /// The moves in the reader's menus. In an incident, each object offers the commands that show it.
    pub(super) fn offered_moves(&self, language: &ReaderLanguage) -> Vec<Move> {
        let mut moves = self.moves(language, !self.challenge.is_incident);
        for subject in self
            .challenge
            .is_incident
            .then(|| self.cursor.subjects())
            .into_iter()
            .flatten()
        {
            let Some(object) = self.object(&subject) else {
                continue;
            };
            let target = target_args(self.world().cluster(), object.key());
            for (verb, flags) in [("describe", ""), ("get", " -o yaml")] {
                let command = format!("kubectl {verb} {target}{flags}");
                moves.push(Move {
                    id: command.clone(),
                    label: language.rich_text(&Text::code(&format!("{verb}{flags}"))),
                    subject: Some(subject.clone()),
                    command: Some(command),
                    group: None,
                    selected: None,
                });
            }
        }
        moves
    }

    /// The author's moves and settings, and with `includes_generic` those that every object has.
    pub(super) fn moves(&self, language: &ReaderLanguage, includes_generic: bool) -> Vec<Move> {
        let (challenge, subjects, mut moves) = (&self.challenge, self.cursor.subjects(), Vec::new());
        for (setting, &chosen_option) in challenge.settings.iter().zip(self.chosen_options()) {
            moves.extend(setting.options.iter().enumerate().map(|(index, option)| Move {
                id: option.name.clone(),
                label: language.rich_text(&option.label),
                subject: None,
                command: None,
                group: Some(language.rich_text(&setting.label)),
                selected: Some(index == chosen_option),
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
                label: language.rich_text(&offered_move.label),
                command: offered_move.action.command(),
                id: offered_move.name,
                subject: offered_move.subject_pattern,
                group: None,
                selected: None,
            }));
        }
        if includes_generic && challenge.has_kubectl && self.story().lens() == Lens::Deletion {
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
    language: &ReaderLanguage,
) {
    let (lang, name_text) = (language.generated_text_lang, |name| cluster.names.text(name));
    let generated_text = |text: &str| language.rich_text(&Text::generated(lang, text));
    let replaceable_text = |key, text: &str| language.replaceable_text(text, Some(key), None);
    let subject = ObjectRef::of(cluster, object).to_string();
    let mut add_move = |group: Option<RichText>, label: RichText, command: String| {
        moves.push(Move {
            id: command.clone(),
            label,
            subject: Some(subject.clone()),
            command: Some(command),
            group,
            selected: None,
        });
    };
    let delete_with_policy =
        |policy| delete_command(cluster, object.key(), Some(policy)).replace(" --cascade=background", "");
    add_move(
        None,
        replaceable_text("delete", tr!(lang, lesson_move_delete)),
        delete_with_policy(Policy::Background),
    );
    add_move(
        None,
        replaceable_text("deleteForeground", tr!(lang, lesson_move_delete_foreground)),
        delete_with_policy(Policy::Foreground),
    );
    add_move(
        None,
        replaceable_text("deleteOrphan", tr!(lang, lesson_move_delete_orphan)),
        delete_with_policy(Policy::Orphan),
    );
    if matches!(object.facts, Facts::Pod(_)) {
        add_move(
            None,
            replaceable_text("deleteForce", tr!(lang, lesson_move_force_delete)),
            delete_with_policy(Policy::Background) + " --force --grace-period=0",
        );
    }
    for &finalizer in object.meta.finalizers.iter() {
        let command = remove_finalizer_command(cluster, object, finalizer);
        add_move(
            Some(replaceable_text(
                "removeFinalizer",
                tr!(lang, lesson_move_remove_finalizer),
            )),
            generated_text(name_text(finalizer)),
            command,
        );
    }
    let owners = &object.meta.owner_references;
    let patch_owners_command = |removed_uid: Option<Name>, added_owner: Option<&OwnerReference>| {
        let references = owners
            .iter()
            .filter(|owner| Some(owner.uid) != removed_uid)
            .chain(added_owner);
        let list: Value = references.map(|owner| reference_json(cluster, owner)).collect();
        patch_command(
            cluster,
            object.key(),
            "merge",
            &json!({ "metadata": { "ownerReferences": list } }),
        )
    };
    let owner_label = |owner: &OwnerReference| format!("{} {}", name_text(owner.kind), name_text(owner.name));
    for owner in owners.iter() {
        add_move(
            Some(replaceable_text(
                "removeOwner",
                tr!(lang, lesson_move_remove_owner),
            )),
            generated_text(&owner_label(owner)),
            patch_owners_command(Some(owner.uid), None),
        );
    }
    for other in drawn_objects {
        let (kind, uid) = (cluster.kinds.get(other.kind), other.meta.uid);
        let owner = OwnerReference {
            api_version: kind.preferred_api_version(),
            kind: kind.kind,
            name: other.meta.name,
            uid,
            ..OwnerReference::default()
        };
        if uid != object.meta.uid && owners.iter().all(|existing| existing.uid != uid) {
            add_move(
                Some(replaceable_text("addOwner", tr!(lang, lesson_move_add_owner))),
                generated_text(&owner_label(&owner)),
                patch_owners_command(None, Some(&owner)),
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
