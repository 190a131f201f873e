use super::Workload;
use kubeloupe_core::hash::analyse::{CollisionSearch, SearchState};
use kubeloupe_core::hash::internal::{
    DeploymentCollision, ExistingReplicaSet, deployment_collision, prepare, truncates_replica_set_names,
};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::hash::{HashError, replica_set_name};
use kubeloupe_formats::template::internal::with_image;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The state of the search for a colliding template.
#[derive(Clone, Debug, Default)]
pub enum Search {
    /// The search has not started, was cancelled, or ran out of candidates.
    #[default]
    Idle,
    Running {
        tried: u32,
        expected: u32,
    },
    Found(Rc<Collision>),
    Failed(Rc<str>),
}

impl Search {
    pub const START: Search = Search::Running {
        tried: 0,
        expected: 0,
    };

    pub fn is_running(&self) -> bool {
        matches!(self, Search::Running { .. })
    }
}

/// Two templates with the same hash, and the names that a Deployment gives their ReplicaSets.
#[derive(Debug)]
pub struct Collision {
    pub original: Rc<Workload>,
    pub colliding: Rc<Workload>,
    /// The minor version that was searched.
    pub minor: u32,
    /// All minor versions in which the templates collide.
    pub minors: Vec<u32>,
    /// The value of the annotation that causes the collision.
    pub annotation: String,
    /// The hash of both templates without a `collisionCount`, and the resulting name.
    pub hash: String,
    pub name: String,
    /// The `collisionCount` that the controller writes, and the second ReplicaSet's name with it.
    pub count: i32,
    pub retry_name: String,
}

/// Searches for a template that has a workload's hash, but another image in its first container.
pub struct CollisionFinder {
    workload: Rc<Workload>,
    minor: u32,
    search: CollisionSearch,
    /// The result, and the minor versions in which it has yet to be checked.
    found: Option<(Collision, RangeInclusive<u32>)>,
}

impl CollisionFinder {
    pub fn new(workload: &Rc<Workload>, image: &str, minor: u32) -> Result<Self, HashError> {
        let changed = with_image(&workload.template, image)?;
        Ok(CollisionFinder {
            search: CollisionSearch::new(&workload.template, &changed, workload.object.form, minor)?,
            workload: workload.clone(),
            minor,
            found: None,
        })
    }

    /// Tries more candidates, or checks the result in one more version. Fails if the result exceeds a limit.
    pub fn advance(&mut self, tries: u32) -> Result<Search, HashError> {
        const CHECKING: Search = Search::Running {
            tried: 1,
            expected: 1,
        };
        if let Some((mut collision, mut unchecked)) = self.found.take() {
            let Some(minor) = unchecked.next() else {
                return Ok(Search::Found(collision.into()));
            };
            if hash(&collision.original, minor, None)? == hash(&collision.colliding, minor, None)? {
                collision.minors.push(minor);
            }
            self.found = Some((collision, unchecked));
            return Ok(CHECKING);
        }
        Ok(match self.search.run(tries)? {
            SearchState::Searching { tried, expected } => Search::Running { tried, expected },
            SearchState::Exhausted => Search::Idle,
            SearchState::Found(found) => {
                let collision = self.resolve(self.workload.with_template(found.template), found.value)?;
                self.found = Some((collision, OLDEST_MINOR..=NEWEST_MINOR));
                CHECKING
            }
        })
    }

    /// Resolves the collision as the Deployment controller does (HS-9).
    fn resolve(&self, colliding: Workload, annotation: String) -> Result<Collision, HashError> {
        let (original, minor) = (&self.workload, self.minor);
        let name = |hash: &str| {
            replica_set_name(
                original.object.deployment(),
                hash,
                truncates_replica_set_names(minor),
            )
        };
        let count = match deployment_collision(None, ExistingReplicaSet::Other) {
            DeploymentCollision::Count(count) => count,
            DeploymentCollision::Use | DeploymentCollision::NotFound => 0,
        };
        let shared_hash = hash(original, minor, None)?;
        Ok(Collision {
            name: name(&shared_hash),
            retry_name: name(&hash(&colliding, minor, Some(count))?),
            original: original.clone(),
            colliding: colliding.into(),
            minor,
            minors: Vec::new(),
            annotation,
            hash: shared_hash,
            count,
        })
    }
}

fn hash(workload: &Workload, minor: u32, collision_count: Option<i32>) -> Result<String, HashError> {
    let prepared = prepare(&workload.template, workload.object.form, minor)?;
    Ok(prepared.hash(collision_count).encoded())
}

#[cfg(test)]
mod tests {
    use super::super::reader::sample_workloads;
    use super::*;

    #[test]
    fn collision_is_found_and_resolved_by_collision_count() {
        let mut finder = CollisionFinder::new(&sample_workloads()[0], "nginx:2", 37).unwrap();
        let mut progress = 0;
        let collision = loop {
            match finder.advance(20_000).unwrap() {
                Search::Running { tried, expected } => {
                    assert!(expected == 1 || tried > progress);
                    progress = tried;
                }
                Search::Found(collision) => break collision,
                other => panic!("{other:?}"),
            }
        };
        assert!(collision.minors.contains(&37));
        assert_eq!(hash(&collision.colliding, 37, None).unwrap(), collision.hash);
        assert_eq!(
            (&collision.name, collision.count),
            (&format!("nginx-{}", collision.hash), 1)
        );
        assert_ne!(collision.retry_name, collision.name);
        let text = collision.colliding.text.as_deref().unwrap();
        assert!(
            text.contains("nginx:2") && text.contains(&collision.annotation),
            "{text}"
        );
    }
}
