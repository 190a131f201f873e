use crate::catalogue::Lang;
use crate::limits::Limit;

/// Why the cluster could not be read at all.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LiveError {
    /// There is no Kubernetes API at the base path.
    NoApi,
    /// The server did not respond, or responded with a server error.
    Unreachable,
    /// The server rejected the version or discovery requests with this HTTP status.
    Refused(u16),
    /// The cluster exceeds this limit, which has this value.
    Limit(Limit, u64),
}

impl LiveError {
    /// The error message for the user.
    pub fn describe(self, lang: Lang) -> String {
        match self {
            LiveError::NoApi => tr!(lang, live_no_api).to_owned(),
            LiveError::Unreachable => tr!(lang, live_unreachable).to_owned(),
            LiveError::Refused(429) => tr!(lang, live_throttled).to_owned(),
            LiveError::Refused(status) => tr!(lang, live_discovery_rejected, status = status),
            LiveError::Limit(Limit::Objects, max) => tr!(lang, live_too_many_objects, max = max),
            LiveError::Limit(_, max) => tr!(lang, live_too_many_bytes, max = max),
        }
    }
}
