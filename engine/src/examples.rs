//! The built-in scenarios in `samples`.

use crate::lenses::Lens;
use crate::scenario_file::ScenarioFile;

/// A built-in scenario.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Example {
    /// The name in links and in the element's `scenario` attribute.
    pub name: &'static str,
    /// The view of the app (deletion, nodes, expectations or hash) that the scenario was written for.
    pub lens: Lens,
    /// The content of the scenario file.
    pub text: &'static str,
}

macro_rules! examples {
    ($($lens:ident $folder:literal $extension:literal: $($name:literal)*;)*) => {
        &[$($(Example {
            name: $name,
            lens: Lens::$lens,
            text: include_str!(concat!("../samples/", $folder, "/", $name, $extension)),
        },)*)*]
    };
}

impl Example {
    /// All examples. Those for the nodes and expectations views are JSON, so that opening these views does not load the
    /// YAML parser.
    pub const ALL: &[Example] = examples! {
        Deletion "lessons" ".yaml": "foreground" "finalizer" "recreated" "namespace" "rollout" "outage"
            "workers" "absent-cache" "new-kind" "merge-patch" "virtual-identity" "ignored" "revision-collision";
        Nodes "nodes" ".json": "two-outages" "one-node" "half-zone" "half-large-zone" "one-zone" "all-zones"
            "three-zones" "stale-breaker" "stale-no-breaker" "drain" "blocked-drain" "memory-pressure";
        Expectations "expectations" ".json": "behind" "lost-add" "expiry" "quota" "scale-down" "lost-deletion"
            "same-name" "two-sets" "label-away" "adoption" "restart" "burst";
        Hash "hash" ".yaml": "template-hash" "collision";
    };

    /// The example with this name.
    pub fn find(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|example| example.name == name)
    }

    /// The examples of one view.
    pub fn for_lens(lens: Lens) -> impl Iterator<Item = Self> {
        Self::ALL
            .iter()
            .copied()
            .filter(move |example| example.lens == lens)
    }

    /// The example as a scenario file.
    pub fn file(self) -> ScenarioFile {
        ScenarioFile::new(self.name, self.text)
    }
}
