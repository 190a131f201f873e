//! `kubectl cordon`, `uncordon` and `drain`.
//!
//! A drain takes simulated time. Its output is what kubectl prints if nothing else happens meanwhile.

use super::args::{Args, Verb};
use super::client::Client;
use super::select::select;
use super::{Error, Result, usage_error};
use kubeloupe_core::controllers::eviction::{
    Drain, DrainEnd, DrainedPod, EvictionOutcome, PodFilter, PodState,
};
use kubeloupe_core::controllers::internal::kinds::NODE;
use kubeloupe_core::object::{Facts, Names, Object};
use kubeloupe_core::sim::Schedule;
use kubeloupe_formats::text::internal::describe_holds;
use serde_json::json;

/// The steps that are simulated for the output of one command.
const MAX_STEPS: usize = 20_000;
/// The requests for one pod that are printed.
const MAX_PRINTED_ATTEMPTS: usize = 12;

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    let verb = args.verb.name();
    let usage = |message: &str| {
        usage_error(&format!(
            "{message}\nSee 'kubectl {verb} -h' for help and examples"
        ))
    };
    match (args.positionals.is_empty(), args.string_flag("selector")) {
        (true, None) => return usage(&format!("USAGE: {verb} NODE [flags]")),
        (false, Some(_)) => return usage("cannot specify both a node name and a --selector option"),
        _ => {}
    }
    let is_dry_run = match args.string_flag("dry-run") {
        None | Some("none") => false,
        Some("client") => true,
        Some(other) => {
            return Err(super::args::unsupported_error(
                &format!("--dry-run={other}"),
                client.context.lang,
            ));
        }
    };
    super::clock::duration_flag(args, "timeout")?;
    let qualify = |word: &String| {
        if word.contains('/') {
            word.clone()
        } else {
            format!("node/{word}")
        }
    };
    let mut words = Vec::from_iter(args.positionals.iter().map(qualify));
    words.extend(words.is_empty().then(|| "nodes".to_owned()));
    let nodes = select(client, args, &words)?.objects;
    if client.has_failed() {
        return Ok(());
    }
    if let Some(other) = nodes.iter().find(|object| client.group_kind(object.kind) != NODE) {
        let kind = client.cluster().kinds.get(other.kind);
        let version = client.text(kind.preferred_api_version());
        let (separator, resource) = (
            if version.contains('/') { "" } else { "/" },
            client.text(kind.resource),
        );
        return usage_error(&format!(
            "expected resource of type node, got \"{separator}{version}, Resource={resource}\""
        ));
    }
    let (suffix, cordons) = (
        if is_dry_run { " (dry run)" } else { "" },
        args.verb != Verb::Uncordon,
    );
    for (index, node) in nodes.iter().enumerate() {
        let (name, action) = (
            client.text(node.meta.name),
            if cordons { "cordon" } else { "uncordon" },
        );
        let is_unchanged = matches!(&node.facts, Facts::Node(facts) if facts.unschedulable) == cordons;
        // The first drain cordons its node itself.
        if !is_unchanged && (args.verb != Verb::Drain || index > 0) {
            client.send_action(json!({ action: { "node": name } }), &[])?;
        }
        client.print(format!(
            "node/{name} {}{action}ed{suffix}",
            if is_unchanged { "already " } else { "" }
        ));
    }
    if args.verb == Verb::Drain {
        drain(client, args, &nodes, suffix)
    } else {
        Ok(())
    }
}

/// `dry_run_suffix` is empty for a real drain.
fn drain(client: &mut Client<'_>, args: &Args, nodes: &[&Object], dry_run_suffix: &str) -> Result {
    let (first, is_dry_run) = (client.updated_world.drains().len(), !dry_run_suffix.is_empty());
    for (index, node) in nodes.iter().enumerate() {
        let mut fields = json!({
            "node": client.text(node.meta.name),
            "ignoreDaemonSets": args.is_enabled("ignore-daemonsets"),
            "deleteEmptyDirData": args.is_enabled("delete-emptydir-data"),
            "force": args.is_enabled("force"),
            "disableEviction": args.is_enabled("disable-eviction"),
            "afterPrevious": index > 0 && !is_dry_run,
            "gracePeriodSeconds": args.integer_flag("grace-period"),
            "timeout": args.string_flag("timeout"),
            "podSelector": args.string_flag("pod-selector"),
        });
        if let Some(fields) = fields.as_object_mut() {
            fields.retain(|_, value| !value.is_null() && *value != false);
        }
        client.send_action(json!({ "drain": fields }), &[])?;
    }
    let mut world = client.updated_world.clone().into_owned();
    for _ in (0..MAX_STEPS).take_while(|_| !is_dry_run) {
        let has_ended = world.drains()[first..].iter().all(|drain| drain.end.is_some());
        if has_ended
            || world
                .next(Schedule::Fair)
                .is_none_or(|action| world.apply_silently(&action).is_err())
        {
            break;
        }
    }
    if client.environment.blocks && world.drains()[first..].iter().all(|drain| drain.end.is_some()) {
        client.wait_for(world.now() - client.context.world.now());
    }
    let (mut failed_nodes, mut failures) = (String::new(), Vec::new());
    for index in first..world.drains().len() {
        let (drain, names) = (&world.drains()[index], &*world.cluster().names);
        let node = names.text(drain.node.name);
        let errors = print_progress(client, drain, names, dry_run_suffix);
        if drain.end.is_none() && !is_dry_run {
            let (lang, holds) = (client.context.lang, world.drain_holds(index));
            client.add_note(tr!(lang, kubectl_drain_waits));
            describe_holds(world.cluster(), &holds, lang)
                .iter()
                .for_each(|note| client.add_note(note));
            break;
        } else if errors.is_empty() {
            client.print(format!("node/{node} drained{dry_run_suffix}"));
        } else {
            client.print(format!(
                "error: unable to drain node {node:?} due to error: {}, continuing command...",
                aggregate(&errors)
            ));
            failed_nodes += &format!("\n {node}");
            failures.push(errors);
        }
    }
    let messages = match &failures[..] {
        [] => return Ok(()),
        [errors] => errors.clone(),
        _ => failures.iter().map(|errors| aggregate(errors)).collect(),
    };
    Err(Error::Kubectl(format!(
        "There are pending nodes to be drained:{failed_nodes}\n{}",
        messages.join("\n")
    )))
}

/// Go's form of several errors.
fn aggregate(errors: &[String]) -> String {
    match errors {
        [error] => error.clone(),
        _ => format!("[{}]", errors.join(", ")),
    }
}

fn path(pod: &DrainedPod, names: &Names) -> String {
    format!("{}/{}", names.text(pod.key.namespace), names.text(pod.key.name))
}

/// kubectl's messages about the filtered pods that are rejected, or else about the others.
fn filter_messages(drain: &Drain, names: &Names, rejected: bool) -> Vec<String> {
    let mut messages: Vec<(String, String)> = Vec::new();
    for pod in drain
        .pods
        .iter()
        .filter(|pod| (pod.state == PodState::Rejected) == rejected)
    {
        let message = match (pod.filter, rejected) {
            (Some(PodFilter::DaemonSet), true) => {
                "cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)".to_owned()
            }
            (Some(PodFilter::DaemonSet), false) => "ignoring DaemonSet-managed Pods".to_owned(),
            (Some(PodFilter::MissingDaemonSet(name)), _) => {
                format!("cannot delete daemonsets.apps {:?} not found", names.text(name))
            }
            (Some(PodFilter::EmptyDir), _) => {
                "cannot delete Pods with local storage (use --delete-emptydir-data to override)".to_owned()
            }
            // kubectl repeats the first two words.
            (Some(PodFilter::Unmanaged), true) => {
                "cannot delete cannot delete Pods that declare no controller (use --force to override)"
                    .to_owned()
            }
            (Some(PodFilter::Unmanaged), false) => "deleting Pods that declare no controller".to_owned(),
            (Some(PodFilter::Mirror) | None, _) => continue,
        };
        match messages.iter_mut().find(|(other, _)| *other == message) {
            Some((_, pods)) => *pods += &format!(", {}", path(pod, names)),
            None => messages.push((message, path(pod, names))),
        }
    }
    messages
        .iter()
        .map(|(message, pods)| format!("{message}: {pods}"))
        .collect()
}

/// Prints the requests of a drain, and returns its errors.
fn print_progress(
    client: &mut Client<'_>,
    drain: &Drain,
    names: &Names,
    dry_run_suffix: &str,
) -> Vec<String> {
    let (rejections, warnings) = (
        filter_messages(drain, names, true),
        filter_messages(drain, names, false),
    );
    if !rejections.is_empty() {
        return rejections;
    } else if !warnings.is_empty() {
        client.warn(format!("Warning: {}", warnings.join("; ")));
    }
    let quoted = |pod: &DrainedPod| (names.text(pod.key.name), names.text(pod.key.namespace));
    let mut attempt_counts = vec![0; drain.pods.len()];
    for entry in &drain.log {
        let pod = &drain.pods[entry.pod];
        let ((name, namespace), outcome) = (quoted(pod), entry.answer.map(|answer| answer.outcome));
        attempt_counts[entry.pod] += 1;
        match outcome {
            None if drain.options.disable_eviction => client.print(format!("pod/{name} deleted")),
            None => client.print(format!("pod/{name} evicted")),
            Some(EvictionOutcome::Deleted) => {}
            Some(outcome) if !outcome.is_accepted() && attempt_counts[entry.pod] > MAX_PRINTED_ATTEMPTS => {
                client.add_note(tr!(client.context.lang, kubectl_drain_retries_omitted));
            }
            Some(outcome) => {
                client.print(format!("evicting pod {namespace}/{name}"));
                if outcome == EvictionOutcome::Refused {
                    client.print(format!(
                        "error when evicting pods/{name:?} -n {namespace:?} (will retry after 5s): {}",
                        outcome.message()
                    ));
                }
            }
        }
    }
    let (mut errors, mut pending_pods) = (Vec::new(), String::new());
    let has_timed_out = matches!(drain.end, Some((DrainEnd::TimedOut, _)));
    for pod in &drain.pods {
        let (name, namespace) = quoted(pod);
        let eviction_error =
            |cause: &str| format!("error when evicting pods/{name:?} -n {namespace:?}: {cause}");
        if matches!(pod.state, PodState::Due(_)) && (has_timed_out || !dry_run_suffix.is_empty()) {
            client.print(format!("evicting pod {namespace}/{name}{dry_run_suffix}"));
        }
        errors.push(match pod.state {
            PodState::Failed => eviction_error(EvictionOutcome::SeveralBudgets.message()),
            PodState::Due(_) if has_timed_out => eviction_error(&format!("global timeout reached: {}", drain.options.timeout)),
            PodState::Terminating if has_timed_out => {
                format!("error when waiting for pod {name:?} in namespace {namespace:?} to terminate: context deadline exceeded")
            }
            _ => continue,
        });
        pending_pods += &format!("\npod/{name}");
    }
    if !errors.is_empty() && drain.end.is_some() {
        let node = names.text(drain.node.name);
        client.print(format!(
            "There are pending pods in node {node:?} when an error occurred: {}{pending_pods}",
            aggregate(&errors)
        ));
    }
    errors
}
