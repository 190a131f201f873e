//! Converts the state that the Expectations lens had of its own.

use super::content::LensState;
use crate::lenses::expectations::{ComparedScenario, Comparison, MenuAction, WatchedKind};
use crate::state::{ExpectationsOptions, Setup};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::HistoryError;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_engine::document::{Document, Editor, Operation, RunMoment};
use kubeloupe_formats::text::Lang;
use serde::Deserialize;
use serde_json::{Map, Value, json};

const MAX_ACTIONS: usize = 200;

#[derive(Default, Deserialize)]
#[serde(default)]
struct Options {
    /// Their actions are operations.
    requests: Vec<Edit>,
    /// Their actions are those of the menus. They follow the requests.
    edits: Vec<Edit>,
    #[serde(flatten)]
    settings: ExpectationsOptions,
}

#[derive(Deserialize)]
struct Edit {
    /// `None` once a changed setting has renumbered the steps.
    #[serde(alias = "position")]
    step: Option<usize>,
    /// In nanoseconds.
    #[serde(alias = "time")]
    at: i64,
    action: Value,
}

#[derive(Deserialize)]
#[serde(remote = "MenuAction", rename_all = "camelCase")]
enum Chosen {
    LoseAdd,
    LoseDeletion,
    LoseNext,
    Lag(#[serde(with = "Kind")] WatchedKind, u32),
    Relist,
    Restart,
    Scale(String, i32),
    Annotate,
    CopyReplicaSet,
    CreatePod,
    DeletePod(usize),
    DeleteAllPods,
    RecreatePod(usize),
    RemoveLabels(usize),
    Wait,
    Cancel(usize),
    Requests(Vec<Map<String, Value>>),
}

#[derive(Deserialize)]
#[serde(remote = "WatchedKind")]
enum Kind {
    Pod,
    ReplicaSet,
}

/// The error is the cause of a rejection.
pub async fn editor(
    mut setup: Setup,
    state: &LensState,
    lang: Lang,
    budget: &mut WorkBudget,
) -> Result<Editor<Setup>, String> {
    let options =
        Option::<Options>::deserialize(&state.options).map_err(|_| tr!(lang, share_invalid_options))?;
    let Options {
        mut requests,
        edits,
        settings,
    } = options.unwrap_or_default();
    requests.extend(edits);
    if requests.len() > MAX_ACTIONS {
        return Err(tr!(lang, expectations_too_many_actions, count = MAX_ACTIONS));
    }
    setup.settings.expectations = settings;
    let editor = Editor::new(Document::new(setup.clone()));
    if state.position == 0 && requests.is_empty() {
        return Ok(editor);
    }
    let (_, open) = super::load(setup, lang, budget).await?;
    let source = ComparedScenario::new(&open, lang)?;
    let position = state.position.try_into().unwrap_or(usize::MAX);
    play(source, editor, requests, position).map_err(|_| tr!(lang, expectations_failed).to_owned())
}

/// A step of the earlier run, and the same moment of today's. Later steps are counted from there.
#[derive(Clone, Copy)]
struct Anchor(usize, RunMoment);

impl Anchor {
    fn reach(self, comparison: &mut Comparison, step: usize) -> Result<(), HistoryError> {
        let further = step.saturating_sub(self.0);
        comparison.reach(|session| Some(session.position_of(self.1)?.saturating_add(further)))
    }
}

fn play(
    source: ComparedScenario,
    mut editor: Editor<Setup>,
    edits: Vec<Edit>,
    position: usize,
) -> Result<Editor<Setup>, HistoryError> {
    let mut comparison = Comparison::new(source.into(), &[], RunMoment::START)?;
    let mut latest = Anchor(0, RunMoment::START);
    let mut before_position = latest;
    for Edit { step, at, action } in edits {
        let time = Time(at).max(Time::START);
        if let Some(step) = step {
            latest.reach(&mut comparison, step)?;
        }
        // The time decides if today's run takes other steps.
        let mut moment = comparison.moment;
        if step.is_none() || comparison.time() != time {
            moment = RunMoment::after(time);
            comparison.reach(|session| session.position_of(moment))?;
        }
        match Chosen::deserialize(&action) {
            Ok(action @ (MenuAction::Cancel(_) | MenuAction::Wait)) => {
                comparison.act(&action, &mut editor)?
            }
            Ok(action) => editor.act_at(moment, Operation::Requests(comparison.requests(&action))),
            Err(_) if let Some(pods) = action.get("quota") => {
                let fault =
                    json!({ "fault": { "quota": { "namespace": comparison.namespace(), "pods": pods } } });
                editor.act_at(moment, Operation::Requests(vec![fault]));
            }
            Err(_) if action["wait"] == true => editor.act_at(RunMoment::at(time), Operation::Wait),
            Err(_) => editor.act_at(moment, action.into()),
        }
        comparison.session.follow(&editor.document().actions)?;
        if let Some(step) = step {
            latest = Anchor(step.saturating_add(1), editor.moment);
            before_position = if step < position { latest } else { before_position };
        }
    }
    before_position.reach(&mut comparison, position)?;
    let mut editor = Editor::new(editor.document().clone());
    editor.moment = comparison.moment;
    Ok(editor)
}
