//! Runs a scenario once before it is shown, so that its outcome is known and the objects that it creates have ids.

use super::ScenarioSource;
use crate::cluster::{Catalog, Outcomes};
use kubeloupe_core::Set;
use kubeloupe_core::analyse::internal::{Forecast, Impact};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::internal::Contents;
use kubeloupe_core::object::{KindId, Name, Names, Object};
use kubeloupe_core::sim::World;
use kubeloupe_formats::result::ExpectationResult;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, Scenario};

use std::rc::Rc;
use std::sync::Arc;

pub struct ScenarioPreview {
    pub scenario_file: ScenarioSource,
    pub scenario: Arc<Scenario>,
    run: ScenarioRun<'static>,
}

impl ScenarioPreview {
    pub fn new(scenario_file: ScenarioSource, scenario: Scenario) -> Self {
        ScenarioPreview {
            run: ScenarioRun::owned(scenario.clone(), RunOptions::default()),
            scenario: Arc::new(scenario),
            scenario_file,
        }
    }

    /// Runs up to `steps` steps. Returns whether the scenario has ended.
    pub fn advance(&mut self, steps: u64) -> bool {
        self.run.advance(steps)
    }

    pub fn steps(&self) -> u64 {
        self.run.steps()
    }

    pub fn finish(self) -> PreviewedScenario {
        let ScenarioPreview {
            scenario_file,
            scenario,
            run,
        } = self;
        let forecast = run.forecast();
        let known: Set<Name> = scenario.objects.iter().map(|object| object.meta.uid).collect();
        let kinds: Set<KindId> = scenario.cluster.kinds.ids().collect();
        let created = forecast
            .verdicts
            .iter()
            .map(|verdict| &verdict.object)
            .filter(|object| !known.contains(&object.meta.uid) && kinds.contains(&object.kind))
            .filter(|object| !run.world().cluster().is_bookkeeping(object))
            .cloned();
        PreviewedScenario {
            created: created.collect(),
            names: run.world().cluster().names.clone(),
            contents: run.world().cluster().contents.clone(),
            expectations: run.finish().expectations,
            forecast,
            scenario,
            scenario_file,
        }
    }
}

/// A scenario with the result of its first run.
#[derive(Clone, Debug)]
pub struct PreviewedScenario {
    pub scenario_file: ScenarioSource,
    pub scenario: Arc<Scenario>,
    /// The objects that the run creates.
    created: Vec<Arc<Object>>,
    /// The scenario's names and those of the created objects.
    names: Arc<Names>,
    contents: Arc<Contents>,
    forecast: Forecast,
    expectations: Vec<ExpectationResult>,
}

impl PreviewedScenario {
    /// The initial names and kinds. They include the names of the created objects, so that those are the same in every
    /// run.
    pub fn cluster(&self) -> Cluster {
        Cluster {
            names: self.names.clone(),
            contents: self.contents.clone(),
            ..self.scenario.cluster.clone()
        }
    }

    /// Extends a catalog with the created objects.
    pub fn with_created(&self, catalog: &Catalog) -> Catalog {
        catalog.with_created(&self.created, catalog.names().clone())
    }

    /// Indexes the outcome with `catalog`.
    pub fn open_scenario(&self, catalog: &Catalog, world: &World) -> OpenScenario {
        OpenScenario {
            scenario_file: self.scenario_file.clone(),
            outcomes: Rc::new(Outcomes::new(
                catalog,
                Impact::new(world.cluster().clone(), self.forecast.clone()),
            )),
            expectations: self.expectations.clone().into(),
        }
    }
}

/// A scenario that is played, with its outcome.
#[derive(Clone, Debug)]
pub struct OpenScenario {
    pub scenario_file: ScenarioSource,
    pub outcomes: Rc<Outcomes>,
    /// The results of the file's `expect` section.
    pub expectations: Rc<[ExpectationResult]>,
}

impl OpenScenario {
    /// The number of expectations that are met.
    pub fn met_expectations(&self) -> usize {
        self.expectations.iter().filter(|one| one.ok).count()
    }
}

impl PartialEq for OpenScenario {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.outcomes, &other.outcomes)
    }
}
