//! Completion of commands, types, names, flags and their values.

use super::args::{Args, Flag, FlagType, Verb};
use super::client::Client;
use super::manifest::{array_items, manifest};
use super::shell::MAX_LINE_BYTES;
use super::{Context, create, events_command, field_selector, get, patch, select, taint, template};
use kubeloupe_core::Set;
use kubeloupe_core::object::{Name, Object};
use kubeloupe_formats::diagnosis::internal::shell_word;
use std::collections::BTreeSet;

/// The resource types that are listed first among the completions.
const COMMON_TYPES: [&str; 5] = ["deployment", "namespace", "node", "pod", "replicaset"];

/// One way to complete the last word of a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Completion {
    /// The completed word.
    pub word: String,
    /// The whole line with that word.
    pub line: String,
}

/// The completions of the last word, which is empty if the line ends with a space.
pub fn complete(context: Context<'_>, line: &str) -> Vec<Completion> {
    if line.len() > MAX_LINE_BYTES {
        return Vec::new();
    }
    let (head, partial_word) = line.split_at(line.rfind(' ').map_or(0, |space| space + 1));
    let line_prefix = if line.is_empty() { "kubectl " } else { head };
    let words = candidates(context, head, partial_word)
        .unwrap_or_default()
        .into_iter();
    let completion = |word: String| {
        let space = if word.ends_with(['=', '/']) { "" } else { " " };
        Completion {
            line: format!("{line_prefix}{word}{space}"),
            word,
        }
    };
    words
        .filter(|word| word.starts_with(partial_word))
        .map(completion)
        .collect()
}

/// The words that can follow `head`, the line up to its last word. `partial_word` is that last word, which selects
/// the kind of candidate. The caller filters the candidates by it.
fn candidates(context: Context<'_>, head: &str, partial_word: &str) -> Option<Vec<String>> {
    let parse = |suffix: &str| Args::parse(&format!("{head}{suffix}"));
    let Some(args) = parse("") else {
        // Either the last flag lacks its value, or the line lacks a verb. Append placeholders to find out which.
        if let Some(args) = parse("0").or_else(|| parse("0 get")) {
            let flag_text = head.split_whitespace().next_back()?;
            return Some(flag_values(
                context,
                &args,
                find_flag(&args, flag_text)?,
                partial_word,
            ));
        }
        let is_next = |rest: &&str| parse(rest).is_some();
        let names = Verb::ALL.map(Verb::name).into_iter();
        let subcommands = names.clone().filter_map(|name| Some(name.split_once(' ')?.1));
        let next_words = names
            .chain(subcommands)
            .filter(is_next)
            .filter_map(|rest| rest.split(' ').next());
        let program = (head.is_empty() && !partial_word.is_empty()).then_some("kubectl");
        let mut words = Vec::from_iter(next_words.chain(program).map(str::to_owned));
        words.dedup();
        return Some(words);
    };
    let with_prefix =
        |prefix: String, words: Vec<String>| words.iter().map(|word| format!("{prefix}{word}")).collect();
    let has_object_name =
        args.positionals.len() > 1 || args.positionals.iter().any(|word| word.contains('/'));
    let takes_changes = has_object_name && matches!(args.verb, Verb::Taint | Verb::SetImage);
    Some(if takes_changes && !partial_word.starts_with('-') {
        changes(context, &args, partial_word)?
    } else if let Some((flag_text, value)) = partial_word.split_once('=') {
        with_prefix(
            format!("{flag_text}="),
            flag_values(context, &args, find_flag(&args, flag_text)?, value),
        )
    } else if partial_word.starts_with('-')
        || matches!(args.verb, Verb::Events | Verb::ApiResources)
        || has_object_name && partial_word.is_empty()
    {
        let unused_flags = args
            .verb
            .flags()
            .filter(|flag| args.string_flag(flag.long).is_none());
        unused_flags
            .map(|flag| {
                format!(
                    "--{}{}",
                    flag.long,
                    if flag.value_type == FlagType::Bool {
                        ""
                    } else {
                        "="
                    }
                )
            })
            .collect()
    } else if let Some((kind, _)) = partial_word.split_once('/') {
        with_prefix(format!("{kind}/"), object_names(context, &args, kind))
    } else if args.verb == Verb::Config && args.positionals.is_empty() {
        ["set-context", "use-context", "current-context", "view"]
            .map(str::to_owned)
            .into()
    } else if let Some(kind) = args.positionals.first() {
        object_names(context, &args, kind)
    } else if args.verb == Verb::Taint {
        vec!["node".into()]
    } else if args.verb.is_for_deployments() {
        vec!["deployment".into()]
    } else if args.verb == Verb::Create {
        ["-f"]
            .into_iter()
            .chain(create::subcommands())
            .map(str::to_owned)
            .collect()
    } else if matches!(args.verb, Verb::Apply | Verb::Replace) {
        vec!["-f".into()]
    } else if args.verb == Verb::Run {
        Vec::new()
    } else {
        type_names(context, args.verb)
    })
}

/// The types that have objects.
fn type_names(context: Context<'_>, verb: Verb) -> Vec<String> {
    let (cluster, api) = (context.world.cluster(), context.world.api());
    let kinds = cluster
        .kinds
        .ids()
        .filter(|kind| api.of_kind(*kind).next().is_some());
    let events = (verb == Verb::Get).then(|| "event".to_owned());
    let types = sorted_shell_words(
        kinds
            .map(|kind| select::short_type_name(cluster, kind))
            .chain(events),
    )
    .into_iter();
    let (common, other): (Vec<_>, _) = types.partition(|word| COMMON_TYPES.contains(&word.as_str()));
    [common, other].concat()
}

/// The containers for `set image`. For `taint`, the effects after a colon, and otherwise the node's taints to remove.
fn changes(context: Context<'_>, args: &Args, partial_word: &str) -> Option<Vec<String>> {
    if let Some((taint, _)) = partial_word.split_once(':').filter(|_| args.verb == Verb::Taint) {
        return Some(taint::EFFECTS.map(|effect| format!("{taint}:{effect}")).into());
    }
    let (client, object) = (Client::new(context), named_object(context, args)?);
    if args.verb == Verb::Taint {
        let node = manifest(&client, object);
        let keys = array_items(&node["spec"]["taints"])
            .iter()
            .filter_map(|taint| taint["key"].as_str());
        return Some(sorted_shell_words(keys.map(|key| format!("{key}-"))));
    }
    let spec = template::containers(&client, object)?;
    let containers = template::CONTAINER_LISTS
        .iter()
        .flat_map(|list| array_items(&spec[list]));
    Some(sorted_shell_words(containers.filter_map(|container| {
        Some(format!("{}=", container["name"].as_str()?))
    })))
}

/// The first object that the command names.
fn named_object<'a>(context: Context<'a>, args: &Args) -> Option<&'a Object> {
    let first = args.positionals.first()?;
    let (kind, name) = first
        .split_once('/')
        .or_else(|| Some((first, args.positionals.get(1)?)))?;
    let names = &context.world.cluster().names;
    objects(context, args, kind)
        .into_iter()
        .find(|object| names.text(object.meta.name) == name)
}

fn find_flag(args: &Args, flag_text: &str) -> Option<&'static Flag> {
    args.verb.flags().find(|flag| {
        flag_text.strip_prefix("--") == Some(flag.long)
            || flag.short.is_some_and(|short| flag_text == format!("-{short}"))
    })
}

fn objects<'a>(context: Context<'a>, args: &Args, kind: &str) -> Vec<&'a Object> {
    let kind = select::resolve_kind(context.world.cluster(), kind);
    kind.map(|kind| select::list(context.world, kind, select::namespace(context, args)))
        .unwrap_or_default()
}

fn object_names(context: Context<'_>, args: &Args, kind: &str) -> Vec<String> {
    let names = &context.world.cluster().names;
    sorted_shell_words(
        objects(context, args, kind)
            .iter()
            .map(|object| names.text(object.meta.name)),
    )
}

fn flag_values(context: Context<'_>, args: &Args, flag: &Flag, partial_value: &str) -> Vec<String> {
    let names = &context.world.cluster().names;
    let kind = args
        .positionals
        .first()
        .and_then(|word| word.split('/').next())
        .unwrap_or_default();
    match flag.long {
        "cascade" => sorted_shell_words(["background", "foreground", "orphan"]),
        "output" => get::FORMATS.map(str::to_owned).into(),
        "types" => sorted_shell_words(events_command::TYPES),
        "for" => match partial_value.split_once('/') {
            Some((kind, _)) => Vec::from_iter(
                object_names(context, args, kind)
                    .iter()
                    .map(|name| format!("{kind}/{name}")),
            ),
            None => Vec::from_iter(type_names(context, args.verb).into_iter().map(|kind| kind + "/")),
        },
        "type" => sorted_shell_words(patch::TYPES),
        "dry-run" => sorted_shell_words(["client", "server"]),
        "filename" => vec!["-".into()],
        "to-revision" | "revision" => {
            let revisions = named_object(context, args).map(|object| context.world.revisions(object));
            revisions
                .into_iter()
                .flatten()
                .map(|(revision, _)| revision.to_string())
                .collect()
        }
        "field-selector" => {
            let kind = select::resolve_kind(context.world.cluster(), kind).ok();
            let fields =
                kind.map(|kind| field_selector::selectable_fields(Client::new(context).group_kind(kind)));
            fields
                .into_iter()
                .flatten()
                .map(|field| format!("{field}="))
                .collect()
        }
        "patch" => {
            let object = objects(context, args, kind).pop();
            sorted_shell_words(
                object
                    .into_iter()
                    .flat_map(|object| patch::example_patches(context.world, object)),
            )
        }
        "namespace" => {
            let namespaces: Set<Name> = context
                .world
                .api()
                .objects()
                .map(|object| object.meta.namespace)
                .collect();
            sorted_shell_words(
                namespaces
                    .iter()
                    .filter(|name| **name != Name::EMPTY)
                    .map(|name| names.text(*name)),
            )
        }
        _ => Vec::new(),
    }
}

/// Sorts, deduplicates and quotes words.
fn sorted_shell_words(words: impl IntoIterator<Item = impl AsRef<str>>) -> Vec<String> {
    let words: BTreeSet<String> = words.into_iter().map(|word| shell_word(word.as_ref())).collect();
    words.iter().cloned().collect()
}
