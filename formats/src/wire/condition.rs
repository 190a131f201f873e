//! Formats and parses the messages of a Namespace's status conditions (NS-15).

use kubeloupe_core::apiserver::Reason;
use kubeloupe_core::object::internal::{
    ConditionMessage, ContentFailure, ContentFault, FinalizerCount, ResourceCount,
};
use kubeloupe_core::object::{
    DiscoveryFailure, GroupError, GroupFailure, List, Name, Names, NamespaceCondition,
};

const DISCOVERY_PREFIX: &str = "unable to retrieve the complete list of server APIs: ";
const REMAINING_PREFIX: &str = "Some resources are remaining: ";
const FINALIZERS_PREFIX: &str = "Some content in the namespace has finalizers remaining: ";
const ITEMS_REMAIN_PREFIX: &str = "unexpected items still remain in namespace: ";
const INSTANCES_SUFFIX: &str = " resource instances";
const UNAVAILABLE_MESSAGE: &str = "the server is currently unable to handle the request";
const STALE_PREFIX: &str = "stale GroupVersion discovery: ";

/// Formats the message of one of `namespace`'s conditions, exactly as the namespace controller writes it.
pub fn message(names: &Names, namespace: &str, condition: &NamespaceCondition) -> String {
    format_message(names, namespace, condition.kind, &condition.message)
}

/// Replaces a condition's raw message with its structured form. The message stays raw unless formatting the parsed
/// form reproduces it exactly.
pub(crate) fn parse_raw_message(names: &mut Names, condition: &mut NamespaceCondition) {
    let ConditionMessage::Text(text) = condition.message else {
        return;
    };
    let text = names.text(text).to_owned();
    let namespace = namespace_in_message(&text).unwrap_or_default();
    let Some(parsed) = parse_message(names, condition.kind, &text) else {
        return;
    };
    if format_message(names, namespace, condition.kind, &parsed) == text {
        condition.message = parsed;
    }
}

fn format_message(
    names: &Names,
    namespace: &str,
    condition_type: Name,
    message: &ConditionMessage,
) -> String {
    match message {
        ConditionMessage::Fine => ok_message(condition_type).to_owned(),
        // Discovery failed as a whole, not only for some groups.
        ConditionMessage::Discovery(DiscoveryFailure::Whole(error)) => names.text(*error).to_owned(),
        ConditionMessage::Discovery(DiscoveryFailure::Groups(groups)) => {
            let count = groups.len();
            let groups = join_formatted(groups, |failure| format_group_failure(names, failure));
            format!("Discovery failed for some groups, {count} failing: {DISCOVERY_PREFIX}{groups}")
        }
        ConditionMessage::Content(failures) => {
            let count = failures.len();
            let failures = join_formatted(failures, |failure| {
                format_content_failure(names, namespace, failure)
            });
            format!("Failed to delete all resource types, {count} remaining: {failures}")
        }
        ConditionMessage::Remaining(counts) => {
            let format_count = |count: &ResourceCount| {
                let (resource, group) = (names.text(count.resource), names.text(count.group));
                format!("{resource}.{group} has {}{INSTANCES_SUFFIX}", count.count)
            };
            format!("{REMAINING_PREFIX}{}", join_formatted(counts, format_count))
        }
        ConditionMessage::Finalizers(counts) => {
            let format_count = |count: &FinalizerCount| {
                format!(
                    "{} in {}{INSTANCES_SUFFIX}",
                    names.text(count.finalizer),
                    count.count
                )
            };
            format!("{FINALIZERS_PREFIX}{}", join_formatted(counts, format_count))
        }
        ConditionMessage::Text(text) => names.text(*text).to_owned(),
    }
}

fn join_formatted<T>(items: &[T], format: impl Fn(&T) -> String) -> String {
    items.iter().map(format).collect::<Vec<String>>().join(", ")
}

/// The message that the controller writes when the condition reports no problem.
fn ok_message(condition_type: Name) -> &'static str {
    match condition_type {
        Name::NAMESPACE_DELETION_DISCOVERY_FAILURE => "All resources successfully discovered",
        Name::NAMESPACE_DELETION_GROUP_VERSION_PARSING_FAILURE => "All legacy kube types successfully parsed",
        Name::NAMESPACE_DELETION_CONTENT_FAILURE => {
            "All content successfully deleted, may be waiting on finalization"
        }
        Name::NAMESPACE_CONTENT_REMAINING => "All content successfully removed",
        Name::NAMESPACE_FINALIZERS_REMAINING => "All content-preserving finalizers finished",
        _ => "",
    }
}

fn format_group_failure(names: &Names, failure: &GroupFailure) -> String {
    let group_version = names.text(failure.group_version);
    match failure.error {
        GroupError::Unavailable => format!("{group_version}: {UNAVAILABLE_MESSAGE}"),
        GroupError::Stale => format!("{group_version}: {STALE_PREFIX}{group_version}"),
        GroupError::Other(error) => format!("{group_version}: {}", names.text(error)),
    }
}

fn format_content_failure(names: &Names, namespace: &str, failure: &ContentFailure) -> String {
    let group_version = names.text(failure.group_version);
    let slash = if group_version.contains('/') { "" } else { "/" };
    let resource = format!(
        "{slash}{group_version}, Resource={}",
        names.text(failure.resource)
    );
    match failure.fault {
        ContentFault::ItemsRemain => format!("{ITEMS_REMAIN_PREFIX}{namespace} for gvr: {resource}"),
        // Upstream repeats the API server's message, which is not simulated.
        ContentFault::Refused(reason) => format!("{} ({resource})", rejection_message(reason)),
    }
}

fn rejection_message(reason: Reason) -> &'static str {
    match reason {
        Reason::NotFound => "the server could not find the requested resource",
        Reason::AlreadyExists => "the object already exists",
        Reason::Conflict => "the operation cannot be fulfilled",
        Reason::Invalid => "the request is invalid",
        Reason::Forbidden => "the request is forbidden",
        Reason::BadRequest => "the server rejected our request for an unknown reason",
        Reason::UnsupportedMediaType => "the body of the request was in an unknown format",
        Reason::MethodNotAllowed => "the server does not allow this method on the requested resource",
        Reason::TooManyRequests => "the server has received too many requests",
        Reason::InternalError => "an error on the server has prevented the request from succeeding",
        Reason::Timeout => "the server was unable to return a response in the time allotted",
    }
}

fn parse_message(names: &mut Names, condition_type: Name, text: &str) -> Option<ConditionMessage> {
    if text == ok_message(condition_type) && !text.is_empty() {
        return Some(ConditionMessage::Fine);
    }
    match condition_type {
        Name::NAMESPACE_DELETION_DISCOVERY_FAILURE => {
            let (_, groups) = text.split_once(DISCOVERY_PREFIX)?;
            let groups: Option<Vec<GroupFailure>> = groups
                .split(", ")
                .map(|group| parse_group_failure(names, group))
                .collect();
            let failure = DiscoveryFailure::from_groups(names, groups?)?;
            Some(ConditionMessage::Discovery(failure))
        }
        Name::NAMESPACE_DELETION_CONTENT_FAILURE => {
            let (_, failures) = text.split_once(" remaining: ")?;
            let failures = failures.split(ITEMS_REMAIN_PREFIX).skip(1);
            let failures: Option<List<ContentFailure>> = failures
                .map(|failure| parse_content_failure(names, failure.trim_end_matches(", ")))
                .collect::<Option<Vec<_>>>()
                .map(List::from);
            Some(ConditionMessage::Content(failures?))
        }
        Name::NAMESPACE_CONTENT_REMAINING => {
            let counts = text.strip_prefix(REMAINING_PREFIX)?.split(", ");
            let counts: Option<Vec<ResourceCount>> =
                counts.map(|count| parse_resource_count(names, count)).collect();
            Some(ConditionMessage::Remaining(counts?.into()))
        }
        Name::NAMESPACE_FINALIZERS_REMAINING => {
            let counts = text.strip_prefix(FINALIZERS_PREFIX)?.split(", ");
            let counts: Option<Vec<FinalizerCount>> =
                counts.map(|count| parse_finalizer_count(names, count)).collect();
            Some(ConditionMessage::Finalizers(counts?.into()))
        }
        _ => None,
    }
}

fn parse_group_failure(names: &mut Names, text: &str) -> Option<GroupFailure> {
    let (group_version, error) = text.split_once(": ")?;
    let error = if error == UNAVAILABLE_MESSAGE {
        GroupError::Unavailable
    } else if error.strip_prefix(STALE_PREFIX) == Some(group_version) {
        GroupError::Stale
    } else {
        GroupError::Other(names.intern(error))
    };
    Some(GroupFailure {
        group_version: names.intern(group_version),
        error,
    })
}

fn namespace_in_message(text: &str) -> Option<&str> {
    let (_, rest) = text.split_once(ITEMS_REMAIN_PREFIX)?;
    rest.split_once(' ').map(|(namespace, _)| namespace)
}

fn parse_content_failure(names: &mut Names, text: &str) -> Option<ContentFailure> {
    let (_, gvr) = text.split_once(" for gvr: ")?;
    let (group_version, resource) = gvr.split_once(", Resource=")?;
    Some(ContentFailure {
        group_version: names.intern(group_version.strip_prefix('/').unwrap_or(group_version)),
        resource: names.intern(resource),
        fault: ContentFault::ItemsRemain,
    })
}

fn parse_resource_count(names: &mut Names, text: &str) -> Option<ResourceCount> {
    let (resource, count) = text.strip_suffix(INSTANCES_SUFFIX)?.split_once(" has ")?;
    let (resource, group) = resource.split_once('.')?;
    Some(ResourceCount {
        group: names.intern(group),
        resource: names.intern(resource),
        count: count.parse().ok()?,
    })
}

fn parse_finalizer_count(names: &mut Names, text: &str) -> Option<FinalizerCount> {
    let (finalizer, count) = text.strip_suffix(INSTANCES_SUFFIX)?.rsplit_once(" in ")?;
    Some(FinalizerCount {
        finalizer: names.intern(finalizer),
        count: count.parse().ok()?,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses `text` as the message of a `condition_type` condition, and formats the result for the namespace `a`.
    fn round_trip(names: &mut Names, condition_type: Name, text: &str) -> (ConditionMessage, String) {
        let mut condition = NamespaceCondition {
            kind: condition_type,
            status: Name::TRUE,
            reason: Name::EMPTY,
            message: ConditionMessage::Text(names.intern(text)),
            last_transition: None,
        };
        parse_raw_message(names, &mut condition);
        let formatted = message(names, "a", &condition);
        (condition.message, formatted)
    }

    #[test]
    fn controller_messages_are_parsed() {
        let names = &mut Names::default();
        let texts = [
            (
                Name::NAMESPACE_DELETION_DISCOVERY_FAILURE,
                "All resources successfully discovered",
            ),
            (
                Name::NAMESPACE_DELETION_DISCOVERY_FAILURE,
                "Discovery failed for some groups, 2 failing: unable to retrieve the complete list of server APIs: \
                 broken.example.com/v1beta1: stale GroupVersion discovery: broken.example.com/v1beta1, \
                 metrics.k8s.io/v1beta1: the server is currently unable to handle the request",
            ),
            (
                Name::NAMESPACE_DELETION_DISCOVERY_FAILURE,
                "Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: \
                 odd.example.com/v1: no answer",
            ),
            (
                Name::NAMESPACE_DELETION_CONTENT_FAILURE,
                "Failed to delete all resource types, 2 remaining: unexpected items still remain in namespace: a for \
                 gvr: /v1, Resource=pods, unexpected items still remain in namespace: a for gvr: apps/v1, \
                 Resource=replicasets",
            ),
            (
                Name::NAMESPACE_CONTENT_REMAINING,
                "Some resources are remaining: configmaps. has 1 resource instances, widgets.example.com has 12 \
                 resource instances",
            ),
            (
                Name::NAMESPACE_FINALIZERS_REMAINING,
                "Some content in the namespace has finalizers remaining: example.com/x in 2 resource instances, orphan \
                 in 1 resource instances",
            ),
        ];
        for (condition_type, text) in texts {
            let (parsed, formatted) = round_trip(names, condition_type, text);
            assert!(!matches!(parsed, ConditionMessage::Text(_)), "{text}: {parsed:?}");
            assert_eq!(formatted, text);
        }
    }

    #[test]
    fn other_messages_stay_raw() {
        let names = &mut Names::default();
        let texts = [
            (
                Name::NAMESPACE_CONTENT_REMAINING,
                "Some resources are remaining: configmaps. has 01 resource instances",
            ),
            (
                Name::NAMESPACE_CONTENT_REMAINING,
                "All resources successfully discovered",
            ),
            (
                Name::NAMESPACE_DELETION_CONTENT_FAILURE,
                "Failed to delete all resource types, 1 remaining: error",
            ),
            (Name::NAMESPACE_DELETION_DISCOVERY_FAILURE, ""),
            (Name::EVENT, "All content successfully removed"),
        ];
        for (condition_type, text) in texts {
            let (parsed, formatted) = round_trip(names, condition_type, text);
            assert!(matches!(parsed, ConditionMessage::Text(_)), "{text}: {parsed:?}");
            assert_eq!(formatted, text);
        }
    }
}
