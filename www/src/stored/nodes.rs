//! Converts the state that the Nodes lens had of its own.

use super::content::LensState;
use crate::lenses::nodes::{
    self, FaultKind, FaultPlan, FaultTarget, LoadedScenario, NodesState, ScriptedAction,
};
use crate::state::{MAX_SECONDS, NodeOptions, Preset, Setup, Start};
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_engine::document::{Document, Editor, Operation, RunMoment, UserAction};
use kubeloupe_formats::limits::Limit;
use kubeloupe_formats::scenario::Until;
use kubeloupe_formats::scenario::internal::Topology;
use kubeloupe_formats::text::Lang;
use serde::Deserialize;
use serde_json::{Value, json};
use std::rc::Rc;

const MAX_ZONES: u32 = 9;

#[derive(Default, Deserialize)]
#[serde(default)]
struct Options {
    /// The user's own cluster, which is the start of the document by now.
    cluster: Value,
    /// Replaces the cluster of a preset.
    generate: Option<Topology>,
    /// Replaces the faults of a preset.
    faults: Option<Vec<Fault>>,
    requests: Vec<UserAction>,
    #[serde(flatten)]
    settings: NodeOptions,
}

#[derive(Deserialize)]
struct Fault {
    /// In nanoseconds.
    at: i64,
    #[serde(with = "What")]
    what: FaultKind,
    #[serde(with = "Place")]
    place: FaultTarget,
}

#[derive(Deserialize)]
#[serde(remote = "FaultKind", rename_all = "kebab-case")]
enum What {
    Down,
    LeaseStops,
    StatusStops,
    NotReady,
    ClockBack(#[serde(with = "Nanoseconds")] Duration),
    Recovers,
    CacheStalls,
    CacheResumes,
    LeaseReadsFail(u32),
    Restart,
}

#[derive(Deserialize)]
#[serde(remote = "FaultTarget", rename_all = "kebab-case")]
enum Place {
    All,
    Zone(usize),
    First { zone: usize, count: usize },
    Node(usize),
}

#[derive(Deserialize)]
#[serde(remote = "Duration")]
struct Nanoseconds(i64);

/// The error is the cause of a rejection.
pub async fn editor(
    setup: Setup,
    state: &LensState,
    lang: Lang,
    budget: &mut WorkBudget,
) -> Result<Editor<Setup>, String> {
    let options = Options::read(&state.options, lang)?;
    let preset = setup.start.preset().filter(|preset| preset.topology().is_some());
    let mut document = Document::new(setup.clone());
    let mut faults = options.faults();
    if let Some(start) = preset.and_then(|preset| options.resized(preset, lang)) {
        document.scenario.start = start.into();
        document.scenario.minor = setup.minor;
        if faults.is_none() {
            let original = load(setup, lang, budget).await?;
            let own = original.scripted.iter().filter_map(|(action, _)| match *action {
                ScriptedAction::Fault(fault) => Some(fault),
                ScriptedAction::Other(_) => None,
            });
            faults = Some(own.collect());
        }
    }
    let is_built = !options.cluster.is_null();
    let settings = &mut document.scenario.settings;
    if is_built && options.settings.replaces == Some(false) {
        let names = ControllerSet::all().names().filter(|&name| name != "replicaset");
        settings.controllers = Some(names.map(str::to_owned).collect());
    }
    settings.nodes = options.settings;

    if faults.is_some() || !options.requests.is_empty() {
        let loaded = load(document.scenario.clone(), lang, budget).await?;
        if preset.is_some() && faults.is_some() {
            for index in 0..loaded.scenario.actions.len() {
                document.act(RunMoment::START, Operation::Skip(index));
            }
        }
        for fault in faults.into_iter().flatten() {
            if !fault.target.nodes(&loaded.roster).is_empty() {
                document.act(RunMoment::at(fault.at), fault.operation(&loaded));
            }
        }
        for action in options.requests {
            document.act(action.moment(), action.operation);
        }
        // Actions did not extend the run. A built cluster has no end of its own.
        if let Until::Time(end) = loaded.scenario.until
            && !is_built
        {
            let seconds = (end.0 / Time::from_secs(1).0).clamp(1, MAX_SECONDS);
            document.scenario.settings.nodes.until.get_or_insert(seconds);
        }
    }
    let mut editor = Editor::new(document);
    if state.position > 0 {
        editor.moment = RunMoment::after(Time(state.position.try_into().unwrap_or(i64::MAX)));
    }
    Ok(editor)
}

impl Options {
    fn read(options: &Value, lang: Lang) -> Result<Self, String> {
        let read = Option::<Self>::deserialize(options).map_err(|_| tr!(lang, share_invalid_options))?;
        let read = read.unwrap_or_default();
        if let Some(topology) = read.generate {
            if topology.zones > MAX_ZONES {
                return Err(tr!(lang, nodes_too_many_zones, max = MAX_ZONES));
            }
            nodes::check_size(lang, topology.nodes() as usize, topology.pods() as usize)?;
        }
        // A fault can start at the latest time and last as long.
        let times = Time::START..=Time::from_secs(2 * MAX_SECONDS);
        let is_valid_fault =
            |fault: &Fault| times.contains(&Time(fault.at)) && FaultKind::ALL.contains(&fault.what);
        let is_valid_request =
            |action: &UserAction| times.contains(&action.time()) && !action.requests().is_empty();
        let invalid = (!read.faults.iter().flatten().all(is_valid_fault))
            .then_some("faults")
            .or((!read.requests.iter().all(is_valid_request)).then_some("requests"));
        match invalid.or(read.settings.invalid_field()) {
            Some(name) => Err(tr!(lang, share_invalid_option, name = name)),
            None => Ok(read),
        }
    }

    fn faults(&self) -> Option<Vec<FaultPlan>> {
        let faults = self.faults.as_ref()?.iter().map(|fault| FaultPlan {
            at: Time(fault.at),
            kind: fault.what,
            target: fault.place,
        });
        Some(faults.collect())
    }

    /// The preset's cluster without its faults, if the user has changed it.
    fn resized(&self, preset: Preset, lang: Lang) -> Option<Start> {
        let original = preset.topology()?;
        let mut topology = (self.generate).or(self.settings.replaces.and(Some(original)))?;
        topology.replica_sets = self.settings.replaces.unwrap_or(original.replica_sets);
        let mut file = preset.json();
        file["generate"] = json!(topology);
        file["maxSteps"] = Limit::Steps.default_value().into();
        file["title"] = preset.title(lang).into();
        file["nodes"]["taintDuringPass"] = false.into();
        file["expect"].take();
        Some(Start::of_applied_file(file))
    }
}

async fn load(setup: Setup, lang: Lang, budget: &mut WorkBudget) -> Result<LoadedScenario, String> {
    let (_, open) = super::load(setup, lang, budget).await?;
    nodes::load(&NodesState::new(Rc::default(), open), lang, &mut ()).await
}
