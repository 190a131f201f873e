use crate::object::{ApiError, Cause, KindId, Name, Object, Reason, Status};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A response from the API server. Failures are ordinary responses with a [`Status`] body.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Response {
    /// HTTP status code.
    pub code: u16,
    pub body: Body,
}

/// The body of a [`Response`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Body {
    Object(Arc<Object>),
    List(Vec<Arc<Object>>),
    /// A failure, or a successful deletion with the UID of the removed object (API-13).
    Status(Box<Status>),
}

impl Response {
    /// A response with one object.
    pub fn object(code: u16, object: Arc<Object>) -> Self {
        Response {
            code,
            body: Body::Object(object),
        }
    }

    /// A 200 response with a list of objects.
    pub fn list(objects: Vec<Arc<Object>>) -> Self {
        Response {
            code: 200,
            body: Body::List(objects),
        }
    }

    /// A 200 `Status` with the UID of a removed object (API-13).
    pub fn removed(uid: Name) -> Self {
        Response::status(Status {
            code: 200,
            uid,
            ..Status::default()
        })
    }

    /// A failure with this reason and no causes.
    pub fn failure(reason: Reason) -> Self {
        Response::failure_with_causes(reason, Vec::new())
    }

    /// A failure with this reason and these causes.
    pub fn failure_with_causes(reason: Reason, causes: Vec<Cause>) -> Self {
        Response::status(Status {
            code: reason.code(),
            reason: Some(reason),
            causes,
            ..Status::default()
        })
    }

    /// The response for a path that does not exist: 404 without a reason (GC-58).
    pub fn no_such_path() -> Self {
        Response::status(Status {
            code: 404,
            ..Status::default()
        })
    }

    fn status(status: Status) -> Self {
        Response {
            code: status.code,
            body: Body::Status(Box::new(status)),
        }
    }

    /// Whether the code is 2xx.
    pub fn is_success(&self) -> bool {
        (200..300).contains(&self.code)
    }

    /// Returns the body if it is a single object.
    pub fn as_object(&self) -> Option<&Arc<Object>> {
        match &self.body {
            Body::Object(object) => Some(object),
            Body::List(_) | Body::Status(_) => None,
        }
    }

    /// Returns the body if it is a `Status`.
    pub fn as_status(&self) -> Option<&Status> {
        match &self.body {
            Body::Status(status) => Some(status),
            Body::Object(_) | Body::List(_) => None,
        }
    }

    /// The reason of a failure, if it has one.
    pub fn reason(&self) -> Option<Reason> {
        self.as_status()?.reason
    }
}

impl ApiError {
    /// Converts a failure to an error. Returns `None` for a successful response.
    pub(crate) fn from_response(
        response: &Response,
        kind: KindId,
        namespace: Name,
        name: Name,
    ) -> Option<ApiError> {
        if response.is_success() {
            return None;
        }
        let status = response.as_status().cloned().unwrap_or_else(|| Status {
            code: response.code,
            ..Status::default()
        });
        Some(ApiError {
            kind,
            namespace,
            name,
            status,
        })
    }
}
