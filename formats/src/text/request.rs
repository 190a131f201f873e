//! Describes API requests and responses.

use super::Lang;
use super::part::{Part, identifier, join, object_part, parts, text};
use crate::wire;
use kubeloupe_core::apiserver::{Body, DeleteOptions, Request, Response, Target, Verb};
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{Kinds, Name, Names};
use kubeloupe_core::sim::Command;

/// Describes a request in one line: `DELETE Pod shop/web-1 (Background, uid …)`. It is not translated.
pub fn describe_request(names: &Names, kinds: &Kinds, request: &Request) -> String {
    join(&request_parts(names, kinds, request))
}

/// Describes a command in one line: `drain Node a-1`. It is not translated.
pub fn describe_command(names: &Names, kinds: &Kinds, target: Target, command: Command) -> String {
    join(&verb_and_target(names, kinds, command.name(), target))
}

fn verb_and_target(names: &Names, kinds: &Kinds, verb: &'static str, target: Target) -> Vec<Part> {
    let kind = kinds.get(target.kind);
    let mut parts = vec![identifier(verb), text(" ")];
    if target.name == Name::EMPTY {
        let resource = names.text(kind.resource);
        parts.push(identifier(match target.namespace {
            Name::EMPTY => resource.to_owned(),
            namespace => format!("{resource} {}", names.text(namespace)),
        }));
    } else {
        let identity = Identity {
            api_version: target.api_version,
            kind: kind.kind,
            namespace: target.namespace,
            name: target.name,
            uid: Name::EMPTY,
        };
        parts.push(object_part(names, identity));
    }
    parts
}

pub(super) fn request_parts(names: &Names, kinds: &Kinds, request: &Request) -> Vec<Part> {
    let name = match &request.verb {
        Verb::Create(create) => create.object.meta.name,
        _ => request.target.name,
    };
    let mut parts = verb_and_target(
        names,
        kinds,
        method(&request.verb),
        Target {
            name,
            ..request.target
        },
    );
    let details = match &request.verb {
        Verb::Delete(options) | Verb::DeleteCollection(options) => delete_details(names, options),
        Verb::UpdateNamespaceStatus(_) | Verb::UpdateStatus(_) => vec!["status".to_owned()],
        Verb::Finalize(_) => vec!["finalize".to_owned()],
        Verb::Patch(patch) => {
            let version = patch
                .resource_version
                .map(|version| format!("resourceVersion {version}"));
            let uid = patch.uid.map(|uid| format!("uid {}", names.text(uid)));
            let condition = patch.pod_condition.map(|condition| {
                let generation_text = match condition.observed_generation {
                    0 => String::new(),
                    generation => format!(" of generation {generation}"),
                };
                format!(
                    "{}={}{generation_text}",
                    names.text(condition.kind),
                    condition.status.text()
                )
            });
            condition.into_iter().chain(uid).chain(version).collect()
        }
        Verb::Get | Verb::List | Verb::Create(_) | Verb::Evict | Verb::Update(_) => Vec::new(),
    };
    if !details.is_empty() {
        parts.push(text(format!(" ({})", details.join(", "))));
    }
    parts
}

fn method(verb: &Verb) -> &'static str {
    match verb {
        Verb::Get => "GET",
        Verb::List => "LIST",
        Verb::Create(_) | Verb::Evict => "POST",
        Verb::Patch(_) => "PATCH",
        Verb::Update(_) | Verb::UpdateStatus(_) | Verb::UpdateNamespaceStatus(_) | Verb::Finalize(_) => "PUT",
        Verb::Delete(_) => "DELETE",
        Verb::DeleteCollection(_) => "DELETECOLLECTION",
    }
}

fn delete_details(names: &Names, options: &DeleteOptions) -> Vec<String> {
    let mut details = Vec::new();
    if let Some(policy) = options.policy {
        details.push(wire::policy(names, policy).to_owned());
    }
    if let Some(orphan) = options.orphan_dependents {
        details.push(format!("orphanDependents {orphan}"));
    }
    if let Some(seconds) = options.grace_period_s {
        details.push(format!("gracePeriodSeconds {seconds}"));
    }
    if let Some(uid) = options.uid {
        details.push(format!("uid {}", names.text(uid)));
    }
    if let Some(version) = options.resource_version {
        details.push(format!("resourceVersion {version}"));
    }
    if !options.dry_run.is_empty() {
        details.push("dryRun".to_owned());
    }
    details
}

/// The status code and reason of a response.
pub(super) fn response_parts(response: &Response, lang: Lang) -> Vec<Part> {
    let status_text = match response.reason() {
        Some(reason) => format!("{} {}", response.code, wire::reason(reason)),
        None => response.code.to_string(),
    };
    match &response.body {
        Body::List(objects) => parts!(
            lang,
            step_list_response,
            [status = [identifier(status_text)]],
            count = objects.len()
        ),
        Body::Object(_) | Body::Status(_) => vec![identifier(status_text)],
    }
}
