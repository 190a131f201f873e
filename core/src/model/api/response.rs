use crate::object::{ApiError, Cause, KindId, Name, Object, Reason, Status};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// What the API server answers. A refusal is a value like any other.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Response {
    /// HTTP status code.
    pub code: u16,
    /// What comes with it.
    pub body: Body,
}

/// The body of an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Body {
    /// One object.
    Object(Arc<Object>),
    /// A list.
    List(Vec<Arc<Object>>),
    /// Success that names the removed object's uid (API-13 step 6), or the refusal.
    Status(Box<Status>),
}

impl Response {
    /// An answer with one object.
    pub fn object(code: u16, object: Arc<Object>) -> Self {
        Response {
            code,
            body: Body::Object(object),
        }
    }

    /// A list of objects.
    pub fn list(objects: Vec<Arc<Object>>) -> Self {
        Response {
            code: 200,
            body: Body::List(objects),
        }
    }

    /// A success that names the uid of what was removed (API-13 step 6).
    pub fn removed(uid: Name) -> Self {
        Response::status(Status {
            code: 200,
            uid,
            ..Status::default()
        })
    }

    /// A refusal with this reason and no causes.
    pub fn refused(reason: Reason) -> Self {
        Response::refused_because(reason, Vec::new())
    }

    /// A refusal with this reason and these causes.
    pub fn refused_because(reason: Reason, causes: Vec<Cause>) -> Self {
        Response::status(Status {
            code: reason.code(),
            reason: Some(reason),
            causes,
            ..Status::default()
        })
    }

    /// The answer of a path that does not exist: 404 without a reason (GC-58).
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

    /// The object answered, if it is one.
    pub fn as_object(&self) -> Option<&Arc<Object>> {
        match &self.body {
            Body::Object(object) => Some(object),
            Body::List(_) | Body::Status(_) => None,
        }
    }

    /// The status answered, if it is one.
    pub fn as_status(&self) -> Option<&Status> {
        match &self.body {
            Body::Status(status) => Some(status),
            Body::Object(_) | Body::List(_) => None,
        }
    }

    /// The reason of a refusal.
    pub fn reason(&self) -> Option<Reason> {
        self.as_status()?.reason
    }
}

impl ApiError {
    /// The error of a refusal; `None` for a success.
    pub fn of(response: &Response, kind: KindId, namespace: Name, name: Name) -> Option<ApiError> {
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
