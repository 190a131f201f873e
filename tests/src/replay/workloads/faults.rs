//! Injected API failures, and the error responses of the in-memory API.

use super::codec::Codec;
use kubeloupe_core::apiserver::{Cause, CauseReason, Field, Reason, Response, Status};
use kubeloupe_core::object::{KindId, Name};
use serde_json::Value;

/// An entry of a recording's `faults`. It fails the matching calls numbered `first_call` to `last_call`, counting
/// from 1.
pub(super) struct Fault {
    verb: String,
    resource: String,
    subresource: Option<String>,
    name: Option<String>,
    first_call: u64,
    last_call: Option<u64>,
    pub(super) error: String,
    /// The number of matching calls so far.
    call_count: u64,
    /// If not empty, only the calls with these numbers fail.
    failing_calls: Vec<u64>,
}

impl Fault {
    pub(super) fn new(
        verb: &str,
        resource: &str,
        error: &str,
        first_call: u64,
        last_call: Option<u64>,
    ) -> Fault {
        Fault {
            verb: verb.to_owned(),
            resource: resource.to_owned(),
            subresource: None,
            name: None,
            first_call,
            last_call,
            error: error.to_owned(),
            call_count: 0,
            failing_calls: Vec::new(),
        }
    }

    /// Returns a fault that fails the calls with these numbers.
    pub(super) fn for_calls(verb: &str, resource: &str, error: &str, call_numbers: Vec<u64>) -> Fault {
        Fault {
            failing_calls: call_numbers,
            ..Fault::new(verb, resource, error, 1, None)
        }
    }

    pub(super) fn read(recorded: &Value) -> Fault {
        let text = |field: &str| recorded[field].as_str().map(str::to_owned);
        Fault {
            subresource: text("subresource"),
            name: text("name"),
            ..Fault::new(
                recorded["verb"].as_str().unwrap_or_default(),
                recorded["resource"].as_str().unwrap_or_default(),
                recorded["error"].as_str().unwrap_or_default(),
                recorded["from"].as_u64().unwrap_or(1),
                recorded["to"].as_u64(),
            )
        }
    }

    /// Counts the call if it matches, and returns whether it must fail.
    pub(super) fn should_fail(
        &mut self,
        verb: &str,
        resource: &str,
        subresource: Option<&str>,
        name: &str,
    ) -> bool {
        let matches = self.verb == verb
            && self.resource == resource
            && self.subresource.as_deref() == subresource
            && self.name.as_deref().is_none_or(|expected| expected == name);
        if !matches {
            return false;
        }
        self.call_count += 1;
        (self.failing_calls.is_empty() || self.failing_calls.contains(&self.call_count))
            && self.call_count >= self.first_call
            && self
                .last_call
                .is_none_or(|last_call| self.call_count <= last_call)
    }
}

/// Returns the error response for a fault, with the message that the recorder used.
pub(super) fn error_response(codec: &mut Codec, error: &str, kind: KindId, name: Name) -> Response {
    let kind_info = codec.cluster.kinds.get(kind);
    let resource = match codec.text(kind_info.group) {
        "" => codec.text(kind_info.resource).to_owned(),
        group => format!("{}.{group}", codec.text(kind_info.resource)),
    };
    let object_name = codec.text(name).to_owned();
    // Pod calls run concurrently, so the recorder's messages say `any` instead of the pod's name.
    let name_in_message = if resource == "pods" { "any" } else { &object_name };
    let mut causes = Vec::new();
    let (reason, message) = match error {
        "NotFound" => (
            Some(Reason::NotFound),
            format!("{resource} {object_name:?} not found"),
        ),
        "AlreadyExists" => (
            Some(Reason::AlreadyExists),
            format!("{resource} {object_name:?} already exists"),
        ),
        "Conflict" => (
            Some(Reason::Conflict),
            format!(
                "Operation cannot be fulfilled on {resource} {name_in_message:?}: the object has been modified"
            ),
        ),
        "Invalid" => (
            Some(Reason::Invalid),
            format!("{resource} {name_in_message:?} is invalid"),
        ),
        "Forbidden" => (
            Some(Reason::Forbidden),
            format!("{resource} {name_in_message:?} is forbidden: exceeded quota"),
        ),
        "InternalError" => (
            Some(Reason::InternalError),
            "Internal error occurred: boom".to_owned(),
        ),
        "Timeout" => (Some(Reason::Timeout), "Timeout: timed out".to_owned()),
        "TooManyRequests" => (Some(Reason::TooManyRequests), "slow down".to_owned()),
        "NamespaceTerminating" => {
            causes.push(Cause {
                reason: CauseReason::NamespaceTerminating,
                field: Field::Namespace,
            });
            let object = if object_name.is_empty() {
                resource
            } else {
                format!("{resource} {object_name:?}")
            };
            (
                Some(Reason::Forbidden),
                format!(
                    "{object} is forbidden: unable to create new content in namespace ns because it is being terminated"
                ),
            )
        }
        other => (None, other.to_owned()),
    };
    let status = Status {
        code: reason.map_or(0, Reason::code),
        reason,
        causes,
        message: codec.intern(&message),
        ..Status::default()
    };
    Response {
        code: status.code,
        body: kubeloupe_core::apiserver::Body::Status(Box::new(status)),
    }
}
