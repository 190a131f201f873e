//! Recognizes the warnings, errors and logs that kubectl prints between objects.

/// A line of kubectl output that is not part of an object.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum KubectlMessage {
    /// A message that does not affect the loaded objects.
    Other,
    /// These group versions could not be discovered, so their objects are missing.
    IncompleteDiscovery(Vec<String>),
    /// The start marker of a container's logs, as `kubectl cluster-info dump` prints it.
    LogsBegin,
    /// A request failed, so objects may be missing.
    Failure {
        message: String,
        /// The resource that the user is forbidden to read, such as `deployments.apps`.
        forbidden_resource: Option<String>,
    },
    /// A `NotFound` or `MethodNotAllowed` error, which means that there is nothing to read.
    NotFound(String),
    /// `No resources found`
    NoResources,
}

impl KubectlMessage {
    pub(crate) fn failure(message: &str) -> Self {
        let quoted_after = |prefix: &str| Some(message.split_once(prefix)?.1.split_once('"')?.0);
        let resource =
            quoted_after("cannot list resource \"").or_else(|| quoted_after("cannot get resource \""));
        let forbidden_resource = resource.map(|resource| match quoted_after("in API group \"") {
            None | Some("") => resource.to_owned(),
            Some(group) => format!("{resource}.{group}"),
        });
        KubectlMessage::Failure {
            message: message.to_owned(),
            forbidden_resource: forbidden_resource
                .as_deref()
                .map(|name| super::excerpt_with_length(name, 320)),
        }
    }

    /// Whether the message means that objects may be missing.
    pub(crate) fn is_failure(&self) -> bool {
        matches!(
            self,
            KubectlMessage::Failure { .. } | KubectlMessage::IncompleteDiscovery(_)
        )
    }
}

/// The prefixes of errors.
const ERROR_PREFIXES: &[&str] = &[
    "error: ",
    "Error: ",
    "Error from server",
    "The connection to the server ",
    "Unable to connect to the server",
];

/// The prefixes of warnings and other messages.
const OTHER_PREFIXES: &[&str] = &[
    "Warning: ",
    "WARNING: ",
    "warning: ",
    "Flag --",
    "Release \"",
    "Throttling request",
    "Waited for ",
    "Waiting for ",
    "Cluster info dumped to ",
    "Defaulted container ",
    "To learn more, consult https://",
    "couldn't get current server API group list",
    "couldn't get resource list for ",
    "unable to retrieve the complete list of server APIs",
    "Please enter ",
];

/// The phrases that precede a list of group versions whose discovery failed.
const DISCOVERY_FAILURE_PHRASES: &[&str] = &[
    "unable to retrieve the complete list of server APIs: ",
    "couldn't get resource list for ",
    "unable to retrieve the complete list of server APIs due to error: ",
];

const LOGS_BEGIN: &[u8] = b"==== START logs ";
const LOGS_END: &[u8] = b"==== END logs ";

/// Classifies a line outside a document. Returns `None` if it is not a known kubectl message.
pub(super) fn classify(line: &[u8]) -> Option<KubectlMessage> {
    if line.starts_with(LOGS_BEGIN) {
        return Some(KubectlMessage::LogsBegin);
    }
    let line = std::str::from_utf8(line).ok()?.trim_end();
    // Skip any text before kubectl's error. PowerShell, scripts and colour codes add such text.
    let error_offset = line
        .find("Error from server (")
        .filter(|_| !super::pasted::may_be_yaml(line.as_bytes()));
    let line = &line[error_offset
        .filter(|_| !line.starts_with(['#', '{', '"', '\'']))
        .unwrap_or(0)..];
    let starts_with_any = |prefixes: &[&str]| prefixes.iter().any(|prefix| line.starts_with(prefix));
    let is_failure = starts_with_any(ERROR_PREFIXES);
    if !(is_failure || starts_with_any(OTHER_PREFIXES) || has_klog_header(line) || has_go_log_header(line)) {
        return line
            .starts_with("No resources found")
            .then_some(KubectlMessage::NoResources);
    }
    Some(match failed_group_versions(line) {
        Some(groups) => KubectlMessage::IncompleteDiscovery(groups),
        None if starts_with_any(&[
            "Error from server (NotFound)",
            "Error from server (MethodNotAllowed)",
        ]) =>
        {
            KubectlMessage::NotFound(line.to_owned())
        }
        None if is_failure => KubectlMessage::failure(line),
        None => KubectlMessage::Other,
    })
}

/// Whether `line` is the end marker that matches `start_marker`. kubectl adds no newline to a log that lacks one, so
/// the end marker may follow other text.
pub(super) fn is_logs_end_marker(line: &[u8], start_marker: &[u8]) -> bool {
    let container = start_marker
        .trim_ascii_end()
        .get(LOGS_BEGIN.len()..)
        .unwrap_or_default();
    let before = line.trim_ascii_end().strip_suffix(container);
    line.starts_with(LOGS_END) || before.is_some_and(|before| before.ends_with(LOGS_END))
}

/// Whether `line` has a klog header, such as `W0719 11:28:47.741188   68771 gcp.go:120] …`.
fn has_klog_header(line: &str) -> bool {
    let bytes = line.as_bytes();
    matches!(bytes, [b'I' | b'W' | b'E' | b'F', rest @ ..]
        if rest.len() > 14 && rest[..4].iter().all(u8::is_ascii_digit) && rest[4] == b' ' && rest[7] == b':')
        && line.contains("] ")
}

/// Whether `line` starts as Helm 3's log lines do: with a place such as `coalesce.go:286:`, after an optional time.
fn has_go_log_header(line: &str) -> bool {
    let rest = line.trim_start_matches(|c: char| c.is_ascii_digit() || "/:. ".contains(c));
    let place = rest
        .split_once(": ")
        .and_then(|(place, _)| place.split_once(".go:"));
    place.is_some_and(|(file, number)| {
        file.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_') && number.parse::<u32>().is_ok()
    })
}

/// The group versions that a discovery failure names, as in `…: metrics.k8s.io/v1beta1: the server is …, x.io/v1: …`.
/// Returns `None` if `line` reports no discovery failure.
fn failed_group_versions(line: &str) -> Option<Vec<String>> {
    let rest = DISCOVERY_FAILURE_PHRASES
        .iter()
        .find_map(|prefix| line.split_once(prefix))?
        .1;
    let groups: Vec<String> = rest
        .split([' ', ','])
        .filter_map(|word| word.strip_suffix(':'))
        .filter(|word| word.contains('/') && word.split('/').count() == 2)
        .map(str::to_owned)
        .collect();
    Some(groups)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn klog_lines_and_kubectl_messages_are_recognized() {
        for line in [
            "W0719 11:28:47.741188   68771 gcp.go:120] WARNING: the auth plugin is deprecated",
            "Warning: v1 ComponentStatus is deprecated in v1.19+",
            "WARNING: version difference between client (1.37) and server (1.34) exceeds the supported minor version skew",
            "To learn more, consult https://cloud.google.com/blog/products/containers-kubernetes",
        ] {
            assert_eq!(classify(line.as_bytes()), Some(KubectlMessage::Other), "{line}");
        }
        for line in [
            "apiVersion: v1",
            "items:",
            "Warnings: 3",
            "W071 x",
            "Ingress 12:30",
            "E0000 ab:",
        ] {
            assert_eq!(classify(line.as_bytes()), None, "{line}");
        }
    }

    #[test]
    fn discovery_errors_yield_the_failing_groups() {
        let line = "error: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: \
                    the server is currently unable to handle the request, custom.metrics.k8s.io/v1: no";
        let groups = vec![
            "metrics.k8s.io/v1beta1".to_owned(),
            "custom.metrics.k8s.io/v1".to_owned(),
        ];
        assert_eq!(
            classify(line.as_bytes()),
            Some(KubectlMessage::IncompleteDiscovery(groups.clone()))
        );
        assert_eq!(
            classify(line.trim_start_matches("error: ").as_bytes()),
            Some(KubectlMessage::IncompleteDiscovery(groups))
        );
        let line = "E0101 10:00:00.000000    1 memcache.go:287] couldn't get resource list for x.io/v1: no";
        let groups = vec!["x.io/v1".to_owned()];
        assert_eq!(
            classify(line.as_bytes()),
            Some(KubectlMessage::IncompleteDiscovery(groups))
        );
    }

    #[test]
    fn logs_end_at_the_matching_marker() {
        let start_marker = b"==== START logs for container c of pod n/p ====\n";
        for (line, expected) in [
            ("==== END logs for container c of pod n/p ====\n", true),
            (
                "no newline==== END logs for container c of pod n/p ====\r\n",
                true,
            ),
            ("==== END logs of another wording\n", true),
            ("says ==== END logs for nothing\n", false),
            ("{}", false),
        ] {
            assert_eq!(
                is_logs_end_marker(line.as_bytes(), start_marker),
                expected,
                "{line}"
            );
        }
    }
}
