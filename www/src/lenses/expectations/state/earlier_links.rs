//! Opens the links and stored states of earlier releases, in which this lens had a document of its own. They place the
//! user's actions by the numbers of their steps.

use super::{ComparedScenario, Comparison, MenuAction};
use crate::state::{ExpectationsOptions, LensSource, LensState, Preset, Setup, Start};
use crate::store::OpenDocument;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::HistoryError;
use kubeloupe_engine::document::{Document, Editor, Operation, RunMoment, UserAction};
use kubeloupe_formats::text::Lang;
use serde::Deserialize;

const MAX_ACTIONS: usize = 200;

#[derive(Default, Deserialize)]
#[serde(default)]
struct EarlierOptions {
    requests: Vec<UserAction>,
    /// Menu actions that follow the requests.
    edits: Vec<Edit>,
    /// Whether the position counts the steps of the controllers' startup, as that of a figure does.
    counts_startup: bool,
    #[serde(flatten)]
    options: ExpectationsOptions,
}

#[derive(Deserialize)]
struct Edit {
    /// `None` once a changed setting has renumbered the steps.
    position: Option<usize>,
    /// In nanoseconds.
    time: i64,
    action: MenuAction,
}

/// How the cluster of such a state starts, unless it is the open cluster. The error is the cause of a rejection.
pub fn earlier_start(state: &LensState, lang: Lang) -> Result<Option<Start>, String> {
    Ok(Some(Start::File(match &state.source {
        LensSource::Cluster => return Ok(None),
        LensSource::Scenario(file) => file.clone(),
        LensSource::Preset(slug) => Preset::find(slug, false)
            .ok_or_else(|| tr!(lang, share_unknown_preset, name = slug))?
            .file(),
    })))
}

/// The document of such a state, once the cluster from [`earlier_start`] is open.
pub fn earlier_editor(open: OpenDocument, state: &LensState, lang: Lang) -> Result<Editor<Setup>, String> {
    let read = serde_json::from_value::<Option<EarlierOptions>>(state.options.clone());
    let read = read
        .map_err(|_| tr!(lang, share_invalid_options))?
        .unwrap_or_default();
    if read.requests.len() + read.edits.len() > MAX_ACTIONS {
        return Err(tr!(lang, expectations_too_many_actions, count = MAX_ACTIONS));
    }
    let mut document = Document::new(open.document.scenario.clone());
    document.scenario.settings.expectations = read.options.clone();
    document.scenario.settings.is_partial =
        open.cluster.scenario.is_none() && (state.position > 0 || read.requests.len() + read.edits.len() > 0);
    let editor = Editor::new(document.clone());
    if state.position == 0 && read.requests.is_empty() && read.edits.is_empty() {
        return Ok(editor);
    }
    let source = ComparedScenario::new(
        &OpenDocument {
            document: document.into(),
            ..open
        },
        lang,
    )?;
    let mut position = state.position.try_into().unwrap_or(usize::MAX);
    if read.counts_startup {
        position = position.saturating_sub(super::comparison::skip_startup(
            &mut source.scenario.world(source.scenario.seed),
        ));
    }
    replay(source, editor, read, position).map_err(|_| tr!(lang, expectations_failed).to_owned())
}

fn replay(
    source: ComparedScenario,
    mut editor: Editor<Setup>,
    read: EarlierOptions,
    position: usize,
) -> Result<Editor<Setup>, HistoryError> {
    let mut comparison = Comparison::new(source.into(), &[], RunMoment::START)?;
    let requests = read
        .requests
        .into_iter()
        .map(|action| (action.step, action.time(), Err(action.operation)));
    let edits = read
        .edits
        .into_iter()
        .map(|edit| (edit.position, Time(edit.time), Ok(edit.action)));
    for (step, time, action) in requests.chain(edits) {
        let time = time.max(Time::START);
        comparison.reach(|comparison| {
            let session = &comparison.session;
            step.or_else(|| {
                Some(
                    session
                        .find(|position| session.time(position) > time)?
                        .saturating_sub(1),
                )
            })
        })?;
        let moment = if time > comparison.time() {
            RunMoment::at(time)
        } else {
            comparison.moment
        };
        match action {
            Err(Operation::Cancel(index)) => comparison.act(&MenuAction::Cancel(index), &mut editor)?,
            Ok(action @ (MenuAction::Cancel(_) | MenuAction::Wait)) => {
                comparison.act(&action, &mut editor)?
            }
            Ok(action) => editor.act_at(moment, Operation::Requests(comparison.requests(&action))),
            Err(Operation::Wait) => editor.act_at(RunMoment::at(time), Operation::Wait),
            Err(operation) => editor.act_at(
                moment,
                Operation::Requests(UserAction::at(time, operation).requests().to_vec()),
            ),
        }
        comparison.session.follow(&editor.document().actions)?;
    }
    comparison.reach(|_| Some(position))?;
    let mut editor = Editor::new(editor.document().clone());
    editor.moment = comparison.moment;
    Ok(editor)
}

impl Comparison {
    /// Simulates until the position that `find` returns is known, and shows it.
    fn reach(&mut self, find: impl Fn(&Self) -> Option<usize>) -> Result<(), HistoryError> {
        while find(self).is_none_or(|position| position > self.session.length())
            && !self.session.advance(4)?
        {}
        self.seek(find(self).unwrap_or(usize::MAX), false)
    }
}
