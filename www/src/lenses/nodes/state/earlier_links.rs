//! Opens the links and stored states of earlier releases, in which this lens had a document of its own.

use super::loaded::check_size;
use super::{FaultKind, FaultPlan, LoadedScenario, NodesState, ScriptedAction, load};
use crate::state::{
    LensSource, LensState, MAX_SECONDS, NodeOptions, Plan, Preset, ScenarioSource, Setup, Start,
};
use crate::store::OpenDocument;
use kubeloupe_core::job::run_to_completion;
use kubeloupe_core::object::Time;
use kubeloupe_engine::document::{Document, Editor, Operation, RunMoment, UserAction};
use kubeloupe_formats::limits::Limit;
use kubeloupe_formats::scenario::Until;
use kubeloupe_formats::scenario::internal::Topology;
use kubeloupe_formats::text::Lang;
use serde::Deserialize;
use serde_json::json;
use std::rc::Rc;

const MAX_ZONES: u32 = 9;

#[derive(Default, Deserialize)]
#[serde(default)]
struct EarlierOptions {
    /// The user's own cluster, which replaces a preset with its faults.
    cluster: Option<Plan>,
    /// Replaces the cluster of a preset.
    generate: Option<Topology>,
    /// Replaces the faults of a preset.
    faults: Option<Vec<FaultPlan>>,
    requests: Vec<UserAction>,
    #[serde(flatten)]
    options: NodeOptions,
}

impl EarlierOptions {
    fn of(state: &LensState, lang: Lang) -> Result<Self, String> {
        let read = serde_json::from_value::<Option<Self>>(state.options.clone());
        let read = read
            .map_err(|_| tr!(lang, share_invalid_options))?
            .unwrap_or_default();
        if let Some(topology) = read.generate {
            if topology.zones > MAX_ZONES {
                return Err(tr!(lang, nodes_too_many_zones, max = MAX_ZONES));
            }
            check_size(lang, topology.nodes() as usize, topology.pods() as usize)?;
        }
        read.cluster.as_ref().map_or(Ok(()), |plan| plan.check(lang))?;
        // A fault can start at the latest time and last as long.
        let times = Time::START..=Time::from_secs(2 * MAX_SECONDS);
        let has_valid_faults = read
            .faults
            .iter()
            .flatten()
            .all(|fault| times.contains(&fault.at) && FaultKind::ALL.contains(&fault.kind));
        let has_valid_requests = read
            .requests
            .iter()
            .all(|action| times.contains(&action.time()) && !action.requests().is_empty());
        let invalid = [("faults", has_valid_faults), ("requests", has_valid_requests)]
            .into_iter()
            .find(|check| !check.1);
        match invalid.map(|check| check.0).or(read.options.invalid_field()) {
            Some(name) => Err(tr!(lang, share_invalid_option, name = name)),
            None => Ok(read),
        }
    }
}

/// How the cluster of such a state starts, unless it is the open cluster. The error is the cause of a rejection.
pub fn earlier_start(state: &LensState, lang: Lang) -> Result<Option<Start>, String> {
    let EarlierOptions {
        cluster,
        generate,
        options,
        ..
    } = EarlierOptions::of(state, lang)?;
    let file = match (cluster, &state.source) {
        (Some(plan), _) => return Ok(Some(Start::Built(plan))),
        (None, LensSource::Cluster) => return Ok(None),
        (None, LensSource::Scenario(file)) => file.clone(),
        (None, LensSource::Preset(slug)) => {
            let preset =
                Preset::find(slug, false).ok_or_else(|| tr!(lang, share_unknown_preset, name = slug))?;
            match preset
                .topology()
                .filter(|_| generate.is_some() || options.replaces.is_some())
            {
                None => preset.file(),
                Some(original) => {
                    let (mut file, mut topology) = (preset.json(), generate.unwrap_or(original));
                    topology.replica_sets = options.replaces.unwrap_or(original.replica_sets);
                    let controllers = ["kubelet", "nodelifecycle", "tainteviction"].into_iter();
                    file["controllers"] = controllers
                        .chain(topology.replica_sets.then_some("replicaset"))
                        .collect();
                    (file["generate"], file["maxSteps"]) =
                        (json!(topology), json!(Limit::Steps.default_value()));
                    file["title"] = preset.title(lang).into();
                    (file["actions"], file["expect"]) = (json!([]), json!({}));
                    ScenarioSource::of_value(&file)
                }
            }
        }
    };
    Ok(Some(Start::File(file)))
}

/// The document of such a state, once the cluster from [`earlier_start`] is open.
pub fn earlier_editor(open: OpenDocument, state: &LensState, lang: Lang) -> Result<Editor<Setup>, String> {
    let EarlierOptions {
        cluster,
        faults,
        requests,
        options,
        ..
    } = EarlierOptions::of(state, lang)?;
    let mut document = Document::new(open.document.scenario.clone());
    if cluster.is_some() && options.replaces == Some(false) {
        let names = kubeloupe_core::controllers::ControllerSet::all()
            .names()
            .filter(|&name| name != "replicaset");
        document.scenario.settings.controllers = Some(names.map(str::to_owned).collect());
    }
    document.scenario.settings.nodes = options;
    let (is_unchanged, mut editor) = (
        faults.is_none() && requests.is_empty(),
        Editor::new(document.clone()),
    );
    let preset = match &state.source {
        LensSource::Preset(slug) if cluster.is_none() => {
            Preset::find(slug, false).filter(|preset| preset.topology().is_some())
        }
        _ => None,
    };
    let is_resized = preset.is_some() && document.scenario.start.preset().is_none();

    if !is_unchanged || is_resized {
        let lens = NodesState::new(
            Rc::default(),
            OpenDocument {
                document: document.clone().into(),
                ..open
            },
        );
        let loaded = run_to_completion(load(&lens, lang, &mut ()))?;
        if preset.is_some() && faults.is_some() {
            (0..loaded.scenario.actions.len())
                .for_each(|index| _ = document.act(RunMoment::START, Operation::Skip(index)));
        }
        let faults = faults
            .or_else(|| faults_of(preset.filter(|_| is_resized)?, lang))
            .unwrap_or_default();
        for fault in faults
            .iter()
            .filter(|fault| !fault.target.nodes(&loaded.roster).is_empty())
        {
            document.act(RunMoment::at(fault.at), fault.operation(&loaded));
        }
        for action in requests {
            document.act(action.moment(), action.operation);
        }
        // Actions did not extend the run. A built cluster has no end of its own.
        if let Until::Time(end) = loaded.scenario.until
            && !matches!(*document.scenario.start, Start::Built(_))
        {
            let seconds = (end.0 / Time::from_secs(1).0).clamp(1, MAX_SECONDS);
            document.scenario.settings.nodes.until.get_or_insert(seconds);
        }
        editor = Editor::new(document);
    }
    if state.position > 0 {
        editor.moment = RunMoment::after(Time(state.position.try_into().unwrap_or(i64::MAX)));
    }
    Ok(editor)
}

fn faults_of(preset: Preset, lang: Lang) -> Option<Vec<FaultPlan>> {
    let loaded = LoadedScenario::new(lang, preset.file().read(lang).ok()?, Vec::new()).ok()?;
    let faults = loaded.scripted.iter().filter_map(|(action, _)| match *action {
        ScriptedAction::Fault(fault) => Some(fault),
        ScriptedAction::Other(_) => None,
    });
    Some(faults.collect())
}
