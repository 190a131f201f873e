//! The request queue of a [`LiveReader`].

mod discover;
mod finish;
mod list;
#[cfg(test)]
mod tests;

pub use finish::LiveSnapshot;

use crate::dump::Note;
use crate::dump::note::NotListed;
use crate::limits::Limit;
use crate::live::access::Access;
use crate::live::address::Namespace;
use crate::live::discovery::{self, GroupVersion};
use crate::live::listing::Listing;
use crate::live::reply::Reply;
use crate::live::resource::Resource;
use crate::live::retry::retry_delay_ms;
use crate::live::{LiveError, LiveOptions, Request, RequestId};
use kubeloupe_core::object::Names;
use kubeloupe_core::versions::DEFAULT_MINOR;
use std::collections::VecDeque;

/// The progress of a [`LiveReader`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Progress {
    /// Resources whose list is complete or has failed.
    pub resources_done: usize,
    /// Resources to read; 0 until discovery is complete.
    pub resources: usize,
    /// Objects read so far.
    pub objects: usize,
    /// Objects that the server reports as remaining in the lists that have started.
    pub remaining: u64,
}

/// Plans the requests that read a live cluster. Take them with [`LiveReader::request`], and pass their responses to
/// [`LiveReader::handle_reply`] in any order.
pub struct LiveReader {
    options: LiveOptions,
    /// The namespace to list when listing all namespaces is forbidden.
    fallback_namespace: Option<Namespace>,
    skip_secrets: bool,
    /// The minor version to simulate instead of the server's.
    minor_override: Option<u32>,
    names: Names,
    /// The server's `gitVersion`. Empty until the version response has arrived.
    server_version: String,
    simulated_minor: u32,
    queued: VecDeque<Attempt>,
    in_flight: Vec<(RequestId, Attempt)>,
    next_id: u32,
    /// The discovery results of `/api` and `/apis`.
    discovery_roots: [DiscoveryRoot; 2],
    /// Discovery is complete, and the list requests have been queued.
    lists_planned: bool,
    resources: Vec<Resource>,
    /// The state of each resource's list, at the same index as in `resources`.
    listings: Vec<Listing>,
    object_count: usize,
    bytes_received: u64,
    /// Warnings and assumptions to report to the user.
    notes: Vec<Note>,
    /// The newest timestamp read, in nanoseconds since 1970.
    newest_timestamp: Option<i64>,
}

/// What a request fetches.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Task {
    Version,
    /// `/api` (0) or `/apis` (1).
    DiscoveryRoot(usize),
    /// The resources of one group version, for a server without aggregated discovery. `root_index` is an index into
    /// `LiveReader::discovery_roots`, and `version_index` into that root's group versions.
    GroupVersion {
        root_index: usize,
        version_index: usize,
    },
    /// The next page of the resource at this index.
    List(usize),
}

/// A task that is queued or in flight, with its retry state.
#[derive(Clone, Copy)]
struct Attempt {
    task: Task,
    retries: u32,
    delay_ms: u32,
}

impl Attempt {
    fn first(task: Task) -> Self {
        Attempt {
            task,
            retries: 0,
            delay_ms: 0,
        }
    }
}

/// The discovery result of `/api` or `/apis`.
#[derive(Default)]
struct DiscoveryRoot {
    group_versions: Vec<GroupVersion>,
    failure: Option<NotListed>,
}

/// The page size when only metadata is requested.
const METADATA_PAGE_SIZE: u32 = 500;
/// The page size when whole objects are requested. It is smaller, because they are several times as large as metadata.
const WHOLE_OBJECT_PAGE_SIZE: u32 = 200;

const ACCEPT_JSON: &str = "application/json";
/// The Accept header for metadata. It has no fallback type, so that a server without support for it returns 406 instead
/// of whole objects.
const ACCEPT_METADATA_ONLY: &str = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";

impl LiveReader {
    /// Creates a reader. Its first request is for the server's version.
    pub fn new(options: LiveOptions) -> Self {
        LiveReader {
            options,
            fallback_namespace: None,
            skip_secrets: false,
            minor_override: None,
            names: Names::default(),
            server_version: String::new(),
            simulated_minor: DEFAULT_MINOR,
            queued: VecDeque::from([Attempt::first(Task::Version)]),
            in_flight: Vec::new(),
            next_id: 0,
            discovery_roots: Default::default(),
            lists_planned: false,
            resources: Vec::new(),
            listings: Vec::new(),
            object_count: 0,
            bytes_received: 0,
            notes: Vec::new(),
            newest_timestamp: None,
        }
    }

    /// Lists a resource in `namespace` when listing it in all namespaces is forbidden.
    #[must_use]
    pub fn with_fallback_namespace(mut self, namespace: Namespace) -> Self {
        self.fallback_namespace = Some(namespace);
        self
    }

    /// Simulates this minor instead of the server's.
    #[must_use]
    pub fn with_minor(mut self, minor: u32) -> Self {
        self.minor_override = Some(minor);
        self
    }

    /// Does not list Secrets. By default their metadata is requested, which can include the annotation in which
    /// client-side `kubectl apply` stores a copy of the Secret's data. That annotation is dropped while parsing.
    #[must_use]
    pub fn without_secrets(mut self) -> Self {
        self.skip_secrets = true;
        self
    }

    /// The resources that were forbidden or skipped so far.
    pub fn access(&self) -> Access {
        let mut access = Access {
            namespace: self.fallback_namespace.as_ref().map(Namespace::to_string),
            ..Access::default()
        };
        for (resource, listing) in self.resources.iter().zip(&self.listings) {
            match listing.outcome {
                Some(Err(NotListed::Forbidden)) => access.forbidden.push(resource.qualified_name()),
                Some(Ok(())) if listing.uses_fallback_namespace => {
                    access.namespace_only.push(resource.qualified_name())
                }
                _ if self.skip_secrets && resource.is_secrets() => {
                    access.skipped.push(resource.qualified_name())
                }
                _ => {}
            }
        }
        access
    }

    /// The next request to send. Returns `None` if outstanding responses are needed first, or if the reader is done.
    pub fn request(&mut self) -> Option<Request> {
        let attempt = self.queued.pop_front()?;
        let request_id = RequestId(self.next_id);
        self.next_id += 1;
        self.in_flight.push((request_id, attempt));
        let base = &self.options.base;
        let (path, accept) = match attempt.task {
            Task::Version => (base.version_path(), ACCEPT_JSON),
            Task::DiscoveryRoot(0) => (base.core_path(), discovery::ACCEPT),
            Task::DiscoveryRoot(_) => (base.groups_path(), discovery::ACCEPT),
            Task::GroupVersion {
                root_index,
                version_index,
            } => (
                base.group_version_path(&self.discovery_roots[root_index].group_versions[version_index].name),
                ACCEPT_JSON,
            ),
            Task::List(index) => {
                let Resource {
                    group_version,
                    resource,
                    ..
                } = &self.resources[index];
                let token = self.listings[index].continue_token.as_deref();
                let (limit, accept) = if self.requests_whole_objects(index) {
                    (WHOLE_OBJECT_PAGE_SIZE, ACCEPT_JSON)
                } else {
                    (METADATA_PAGE_SIZE, ACCEPT_METADATA_ONLY)
                };
                let fallback = self
                    .fallback_namespace
                    .as_ref()
                    .filter(|_| self.listings[index].uses_fallback_namespace);
                let namespace = self.options.namespace.as_ref().or(fallback);
                let path = base.list_path(group_version, namespace, resource, limit, token);
                (path, accept)
            }
        };
        Some(Request {
            ticket: request_id,
            path,
            accept,
            delay_ms: attempt.delay_ms,
        })
    }

    /// Whether everything has been read.
    pub fn is_done(&self) -> bool {
        self.lists_planned && self.queued.is_empty() && self.in_flight.is_empty()
    }

    pub fn progress(&self) -> Progress {
        Progress {
            resources_done: self
                .listings
                .iter()
                .filter(|listing| listing.outcome.is_some())
                .count(),
            resources: self.listings.len(),
            objects: self.object_count,
            remaining: self
                .listings
                .iter()
                .map(|listing| listing.remaining_item_count)
                .sum(),
        }
    }

    /// Processes the response to a request. After an error, the reader must not be used any more.
    pub fn handle_reply(&mut self, request_id: RequestId, reply: Reply) -> Result<(), LiveError> {
        let Some(index) = self.in_flight.iter().position(|(id, _)| *id == request_id) else {
            return Ok(());
        };
        let (_, Attempt { task, retries, .. }) = self.in_flight.swap_remove(index);
        if let Reply::Answer { body, .. } = &reply {
            self.bytes_received += body.len() as u64;
            let max_bytes = self.options.limits.get(Limit::InputBytes);
            if self.bytes_received > max_bytes {
                return Err(LiveError::Limit(Limit::InputBytes, max_bytes));
            }
        }
        if let Some(delay_ms) = retry_delay_ms(&reply, retries) {
            self.queued.push_front(Attempt {
                task,
                retries: retries + 1,
                delay_ms,
            });
            return Ok(());
        }
        match task {
            Task::Version => self.handle_version(reply),
            Task::DiscoveryRoot(root_index) => self.handle_discovery_root(root_index, reply),
            Task::GroupVersion {
                root_index,
                version_index,
            } => {
                self.handle_group_version(root_index, version_index, reply);
                Ok(())
            }
            Task::List(index) => self.handle_list(index, reply),
        }?;
        self.plan_lists()
    }
}
