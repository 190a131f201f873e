//! Handles the version and discovery responses, and plans the lists.

use super::{Attempt, LiveReader, Task};
use crate::dump::Note;
use crate::dump::minor::parse_minor;
use crate::dump::note::NotListed;
use crate::live::LiveError;
use crate::live::discovery::{
    DiscoveryResponse, GroupVersion, parse_discovery_response, parse_resource_list,
};
use crate::live::listing::Listing;
use crate::live::reply::Reply;
use crate::live::resource::{Resource, merge_resources};
use kubeloupe_core::versions::{DEFAULT_MINOR, SUPPORTED_MINORS};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ServerVersion {
    #[serde(default)]
    major: String,
    #[serde(default)]
    minor: String,
    #[serde(default)]
    emulation_major: String,
    #[serde(default)]
    emulation_minor: String,
    git_version: String,
}

impl LiveReader {
    pub(super) fn handle_version(&mut self, reply: Reply) -> Result<(), LiveError> {
        let body = match reply {
            // kubectl proxy responds with 500 when it cannot reach the server.
            Reply::Unreachable | Reply::Answer { status: 500.., .. } => return Err(LiveError::Unreachable),
            Reply::Answer {
                status: 200, body, ..
            } => body,
            Reply::Answer {
                status: status @ (401 | 403 | 429),
                ..
            } => return Err(LiveError::Refused(status)),
            Reply::Answer { .. } => return Err(LiveError::NoApi),
        };
        let version: ServerVersion = serde_json::from_slice(&body).map_err(|_| LiveError::NoApi)?;
        let server_minor = parse_minor(&format!("{}.{}", version.major, version.minor));
        // With `--emulated-version`, a server has the APIs and feature gates of an older minor.
        let emulated_minor = parse_minor(&format!(
            "{}.{}",
            version.emulation_major, version.emulation_minor
        ));
        let simulated_minor = self
            .minor_override
            .or(emulated_minor)
            .or(server_minor)
            .unwrap_or(DEFAULT_MINOR)
            .clamp(*SUPPORTED_MINORS.start(), *SUPPORTED_MINORS.end());
        if server_minor != Some(simulated_minor) {
            self.notes.push(Note::OtherVersion {
                server: version.git_version.clone(),
                simulated: simulated_minor,
            });
        }
        self.simulated_minor = simulated_minor;
        self.server_version = version.git_version;
        self.queued
            .extend([Task::DiscoveryRoot(0), Task::DiscoveryRoot(1)].map(Attempt::first));
        Ok(())
    }

    /// Handles the discovery response of `/api` (`root_index` 0) or `/apis` (`root_index` 1). Fails if both have failed.
    pub(super) fn handle_discovery_root(&mut self, root_index: usize, reply: Reply) -> Result<(), LiveError> {
        let result = match reply {
            Reply::Answer {
                status: 200, body, ..
            } => parse_discovery_response(&body).ok_or(NotListed::Unreadable),
            Reply::Answer { status, .. } => Err(NotListed::from_status(status)),
            Reply::Unreachable => Err(NotListed::Unreachable),
        };
        match result {
            Ok(DiscoveryResponse::Aggregated(group_versions)) => {
                self.discovery_roots[root_index].group_versions = group_versions
            }
            Ok(DiscoveryResponse::Legacy(names)) => {
                self.queued.extend((0..names.len()).map(|version_index| {
                    Attempt::first(Task::GroupVersion {
                        root_index,
                        version_index,
                    })
                }));
                self.discovery_roots[root_index].group_versions = names
                    .into_iter()
                    .map(|name| GroupVersion {
                        name,
                        resources: Vec::new(),
                        failure: None,
                    })
                    .collect();
            }
            Err(reason) => self.discovery_roots[root_index].failure = Some(reason),
        }
        match (self.discovery_roots[0].failure, self.discovery_roots[1].failure) {
            (Some(NotListed::Unauthorized), Some(_)) => Err(LiveError::Refused(401)),
            (Some(NotListed::Forbidden), Some(_)) => Err(LiveError::Refused(403)),
            (Some(NotListed::Status(429)), Some(_)) => Err(LiveError::Refused(429)),
            (Some(NotListed::Unreachable | NotListed::Status(500..)), Some(_)) => Err(LiveError::Unreachable),
            (Some(_), Some(_)) => Err(LiveError::NoApi),
            _ => Ok(()),
        }
    }

    pub(super) fn handle_group_version(&mut self, root_index: usize, version_index: usize, reply: Reply) {
        let group_version = &mut self.discovery_roots[root_index].group_versions[version_index];
        let result = match reply {
            Reply::Answer {
                status: 200, body, ..
            } => parse_resource_list(&body).ok_or(NotListed::Unreadable),
            Reply::Answer { status, .. } => Err(NotListed::from_status(status)),
            Reply::Unreachable => Err(NotListed::Unreachable),
        };
        match result {
            Ok(discovered) => group_version.resources = discovered.resources,
            Err(reason) => group_version.failure = Some(reason),
        }
    }

    /// Queues the list requests once discovery is complete.
    pub(super) fn plan_lists(&mut self) -> Result<(), LiveError> {
        if self.lists_planned
            || self.server_version.is_empty()
            || !self.queued.is_empty()
            || !self.in_flight.is_empty()
        {
            return Ok(());
        }
        self.lists_planned = true;
        for (root, path) in self.discovery_roots.iter().zip(["/api", "/apis"]) {
            let root_failure = root.failure.map(|reason| (path, reason));
            let group_failures = root
                .group_versions
                .iter()
                .filter_map(|version| Some((version.name.as_str(), version.failure?)));
            self.notes.extend(
                root_failure
                    .into_iter()
                    .chain(group_failures)
                    .map(|(name, reason)| Note::NotRead {
                        what: name.to_owned(),
                        why: reason,
                    }),
            );
        }
        let group_versions: Vec<GroupVersion> = self
            .discovery_roots
            .iter()
            .flat_map(|root| root.group_versions.iter().cloned())
            .collect();
        self.resources = merge_resources(&group_versions);
        self.listings = self
            .resources
            .iter()
            .map(|resource| Listing::new(self.should_list(resource)))
            .collect();
        if let Some(namespace) = &self.options.namespace {
            let is_cluster_scoped = |resource: &&Resource| resource.is_readable && !resource.namespaced;
            self.notes.push(Note::OneNamespaceRead {
                namespace: namespace.to_string(),
                // The number of resources that are not read because they are outside the namespace.
                beyond: self.resources.iter().filter(is_cluster_scoped).count(),
            });
        }
        if self.resources.iter().any(Resource::is_events) {
            self.notes.push(Note::EventsNotRead);
        }
        let is_pending = |index: &usize| self.listings[*index].outcome.is_none();
        self.queued.extend(
            (0..self.listings.len())
                .filter(is_pending)
                .map(|index| Attempt::first(Task::List(index))),
        );
        Ok(())
    }
}
