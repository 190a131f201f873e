//! Finds the objects that `TYPE NAME`, `TYPE/NAME`, `--selector` and `--all` select.

use super::args::{Args, Verb};
use super::client::{Client, type_name};
use super::{Context, Error, Result, invalid};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::kinds::NAMESPACE;
use kubeloupe_core::object::{KindId, Name, Object, ObjectKey};
use kubeloupe_core::sim::World;
use kubeloupe_core::sorted::sort_by_key;
use kubeloupe_formats::forecast::{Selector, kinds_named};
use kubeloupe_formats::reference::qualified;

/// The most objects that one command changes. Each change becomes a scenario action, which a shared link must include.
const MAX_CHANGED: usize = 200;
/// The resources of `kubectl get all`, in the order in which API discovery lists them.
const ALL: [&str; 10] = [
    "po", "rc", "svc", "ds", "deploy", "rs", "sts", "hpa", "cj", "jobs",
];

pub(super) struct Selection<'a> {
    pub(super) objects: Vec<&'a Object>,
    pub(super) kinds: Vec<KindId>,
    /// The number of objects that were requested by name.
    pub(super) named: usize,
}

/// The namespace of a command; `None` for all namespaces.
pub(super) fn namespace<'a>(context: Context<'a>, args: &'a Args) -> Option<&'a str> {
    (!args.is_on("all-namespaces")).then(|| args.text("namespace").unwrap_or(context.namespace))
}

/// Finds the objects that `words` and the flags select. Names that are not found are reported to `client`.
pub(super) fn select<'a>(client: &mut Client<'a>, args: &Args, words: &[String]) -> Result<Selection<'a>> {
    let Context { world, lang, .. } = client.context;
    let namespace = namespace(client.context, args);
    let selector = args.text("selector").map(Selector::parse).transpose();
    let selector =
        selector.map_err(|column| Error::Simulator(tr!(lang, kubectl_selector, column = column)))?;
    let is_list = selector.is_some() || args.is_on("all");
    if selector.is_some() && args.is_on("all") {
        return invalid("setting 'all' parameter but found a non empty selector. ");
    }
    let mut selection = Selection {
        objects: Vec::new(),
        kinds: Vec::new(),
        named: 0,
    };
    for (kind, name) in targets(world.cluster(), words)? {
        if !selection.kinds.contains(&kind) {
            selection.kinds.push(kind);
        }
        let Some(name) = name else {
            if !is_list && args.verb != Verb::Get {
                return invalid("resource(s) were provided, but no name was specified");
            }
            let matches = |object: &&Object| {
                selector
                    .as_ref()
                    .is_none_or(|selector| selector.matches(|key| label(world.cluster(), object, key)))
            };
            selection
                .objects
                .extend(list(world, kind, namespace).into_iter().filter(matches));
            continue;
        };
        if is_list {
            return invalid("name cannot be provided when a selector is specified");
        }
        let namespace = match namespace {
            _ if !world.cluster().kinds.get(kind).is_namespaced() => "",
            Some(namespace) => namespace,
            None => return invalid("a resource cannot be retrieved by name across all namespaces"),
        };
        selection.named += 1;
        match find(world, kind, namespace, name) {
            Some(object) => selection.objects.push(object),
            None if args.is_on("ignore-not-found") => {}
            None => client.report(Err(not_found(world, args.verb, kind, namespace, name))),
        }
    }
    let count = selection.objects.len();
    if args.verb != Verb::Get && count > MAX_CHANGED {
        return Err(Error::Simulator(tr!(
            lang,
            kubectl_too_many,
            limit = MAX_CHANGED,
            count = count
        )));
    }
    Ok(selection)
}

fn targets<'w>(cluster: &Cluster, words: &'w [String]) -> Result<Vec<(KindId, Option<&'w str>)>> {
    let Some((types, names)) = words.split_first() else {
        return invalid(
            "You must provide one or more resources by argument or filename.\nExample resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'",
        );
    };
    let mut targets = Vec::new();
    if !words.iter().any(|word| word.contains('/')) {
        for kind in kinds(cluster, types)? {
            targets.extend(names.is_empty().then_some((kind, None)));
            targets.extend(names.iter().map(|name| (kind, Some(name.as_str()))));
        }
        return Ok(targets);
    }
    for word in words {
        match word.split_once('/') {
            None => {
                return invalid(
                    "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
                );
            }
            Some((_, name)) if name.contains('/') => {
                return invalid("arguments in resource/name form may not have more than one slash");
            }
            Some(("", _) | (_, "")) => {
                return invalid("arguments in resource/name form must have a single resource and name");
            }
            Some((word, name)) => targets.push((kind(cluster, word)?, Some(name))),
        }
    }
    Ok(targets)
}

fn kinds(cluster: &Cluster, list: &str) -> Result<Vec<KindId>> {
    let mut kinds = Vec::new();
    for word in list.split(',') {
        let mut named = match word {
            "all" => ALL.iter().filter_map(|word| kind(cluster, word).ok()).collect(),
            _ => vec![kind(cluster, word)?],
        };
        named.retain(|kind| !kinds.contains(kind));
        kinds.extend(named);
    }
    Ok(kinds)
}

pub(super) fn kind(cluster: &Cluster, word: &str) -> Result<KindId> {
    let served = kinds_named(cluster, &[], word)
        .into_iter()
        .find(|kind| cluster.kinds.get(*kind).is_served());
    let resource = word.split('.').next().unwrap_or(word);
    served.map_or_else(
        || invalid(&format!("the server doesn't have a resource type {resource:?}")),
        Ok,
    )
}

/// The singular name of a kind, with its API group only if the name alone would not select this kind.
pub(super) fn type_word(cluster: &Cluster, id: KindId) -> String {
    let word = cluster.names.text(cluster.kinds.get(id).kind).to_lowercase();
    if kind(cluster, &word).ok() == Some(id) {
        word
    } else {
        type_name(cluster, id)
    }
}

/// The objects of a kind, sorted by namespace and name.
pub(super) fn list<'a>(world: &'a World, kind: KindId, namespace: Option<&str>) -> Vec<&'a Object> {
    let names = &world.cluster().names;
    let namespace = namespace.map(|namespace| names.find(namespace));
    let is_listed = |own| own == Name::EMPTY || namespace.is_none_or(|namespace| namespace == Some(own));
    let objects = world
        .api()
        .of_kind(kind)
        .filter(|object| is_listed(object.meta.namespace));
    let mut objects: Vec<&Object> = objects.map(|object| &**object).collect();
    sort_by_key(&mut objects, |object| {
        (names.text(object.meta.namespace), names.text(object.meta.name))
    });
    objects
}

pub(super) fn label<'a>(cluster: &'a Cluster, object: &Object, key: &str) -> Option<&'a str> {
    let (_, value) = object
        .meta
        .labels
        .iter()
        .find(|(own, _)| cluster.names.text(*own) == key)?;
    Some(cluster.names.text(*value))
}

fn find<'a>(world: &'a World, kind: KindId, namespace: &str, name: &str) -> Option<&'a Object> {
    let names = &world.cluster().names;
    let (namespace, name) = (names.find(namespace)?, names.find(name)?);
    Some(world.api().get(&ObjectKey {
        kind,
        namespace,
        name,
    })?)
}

/// The NotFound error for an object. If its namespace is missing, every command except `delete` reports the namespace
/// as not found instead. In a world without Namespace objects, all namespaces count as existing.
fn not_found(world: &World, verb: Verb, kind: KindId, namespace: &str, name: &str) -> Error {
    let cluster = world.cluster();
    let missing = cluster.kind_named(NAMESPACE).filter(|&kind| {
        verb != Verb::Delete
            && !namespace.is_empty()
            && world.api().of_kind(kind).next().is_some()
            && find(world, kind, "", namespace).is_none()
    });
    let (kind, name) = missing.map_or((kind, name), |kind| (kind, namespace));
    let kind = cluster.kinds.get(kind);
    let resource = qualified(cluster, kind.resource, kind.group);
    Error::Kubectl(format!(
        "Error from server (NotFound): {resource} {name:?} not found"
    ))
}
