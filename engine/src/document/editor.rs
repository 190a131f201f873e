//! Changes a document so that each change can be undone.

use super::history::MAX_STEPS;
use super::{ChangeName, Document, Operation, RunMoment, UndoHistory, UserAction};
use kubeloupe_core::Map;
use kubeloupe_core::object::Duration;
use kubeloupe_core::object::Time;
use std::ops::RangeBounds;

/// A document with its undo history, and the moment that is shown.
#[derive(Clone, Debug)]
pub struct Editor<S> {
    document: Document<S>,
    history: UndoHistory<Document<S>, RunMoment>,
    /// The moment that the views show, at which the next action is taken.
    pub moment: RunMoment,
    /// The index of the first action that the latest change has made run again.
    repeated_from: Option<usize>,
    /// What the user has done since [`Editor::resume`].
    input: Option<Input>,
}

#[derive(Clone, Copy, Debug)]
enum Input {
    /// The moment after its first change.
    Change(RunMoment),
    /// It has only let time pass, or only read the cluster.
    Wait,
}

impl<S: Clone> Editor<S> {
    /// Opens a document at its start. Its actions can be undone, together with those that were taken with them.
    pub fn new(Document { scenario, actions }: Document<S>) -> Self {
        let mut document = Document::new(scenario);
        for action in actions {
            let index = document.act(action.moment(), action.operation);
            document.actions[index].group = action.group;
        }
        Editor {
            history: history_of(&document),
            document,
            moment: RunMoment::START,
            repeated_from: None,
            input: None,
        }
    }

    pub fn document(&self) -> &Document<S> {
        &self.document
    }

    pub fn history(&self) -> &UndoHistory<Document<S>, RunMoment> {
        &self.history
    }

    /// Takes an action at the moment that is shown, and then shows the moment after it. Later actions are kept.
    pub fn act(&mut self, operation: Operation) {
        self.act_at(self.moment, operation);
    }

    /// The moment for an action in a view that shows `step`. That step is earlier than [`Editor::moment`] if nothing has
    /// happened in the view since.
    pub fn moment_from(&self, step: RunMoment) -> RunMoment {
        match self.moment.time > step.time {
            true => RunMoment::after(self.moment.time),
            false => step,
        }
    }

    /// Like [`Editor::act`], at any moment.
    pub fn act_at(&mut self, moment: RunMoment, operation: Operation) {
        let is_schedule = matches!(operation, Operation::Schedule(_));
        let is_change = matches!(operation, Operation::Requests(_) | Operation::Wait);
        let index = self.edit(change_name(&operation), 0, |document| {
            document.act(moment, operation)
        });
        self.repeated_from = Some(index + 1);
        if !is_schedule {
            self.moment = RunMoment {
                after_steps: 0,
                action_count: Some(index + 1),
                ..moment
            };
        }
        if is_change {
            self.note_change(self.moment);
        }
    }

    /// Adds actions at their own times, as one change. Playback starts after the last of them that is due at `shown`.
    pub fn act_in_turn(&mut self, actions: &[UserAction], shown: Time) {
        let mut first = None;
        self.edit(ChangeName::Action, 0, |document| {
            for action in actions {
                let index = document.act(action.moment(), action.operation.clone());
                if action.time() <= shown {
                    first = Some(RunMoment {
                        action_count: Some(index + 1),
                        ..RunMoment::at(action.time())
                    });
                }
            }
        });
        self.moment = first.unwrap_or(self.moment);
        self.note_change(self.moment);
    }

    /// Makes playback start after the action with this index, which the latest change has rewritten.
    pub(crate) fn replay_action(&mut self, index: usize) {
        self.note_change(RunMoment {
            after_steps: 0,
            action_count: Some(index + 1),
            ..self.document.actions[index].moment()
        });
    }

    fn note_change(&mut self, moment: RunMoment) {
        if !matches!(self.input, Some(Input::Change(_))) {
            self.input = Some(Input::Change(moment));
        }
    }

    /// The rule of playback for every lens. Call it after each change, before which `shown` was the moment. It chooses
    /// the moment to show, and returns whether playback continues from there.
    ///
    /// An action plays from its first change if the run `is_playing` or `may_start` to. An input that changes nothing does
    /// not interrupt playback. Any other jump, such as Undo, pauses it.
    pub fn resume(&mut self, shown: RunMoment, is_playing: bool, may_start: bool) -> bool {
        self.moment = match self.input.take() {
            Some(Input::Change(first)) if is_playing || may_start => first,
            Some(Input::Wait) if is_playing => shown,
            _ => return is_playing && self.moment == shown,
        };
        true
    }

    /// Lets the latest action replace the one before it, if both are requests at one time. They are undone together.
    pub fn join_latest_actions(&mut self) {
        let (count, actions) = (self.repeated_from.unwrap_or(0), &mut self.document.actions);
        if let [.., earlier, latest] = &mut actions[..count]
            && earlier.time() == latest.time()
            && !earlier.requests().is_empty()
            && !latest.requests().is_empty()
        {
            earlier.operation = latest.operation.clone();
            actions.remove(count - 1);
            self.history.forget_last();
            (self.moment.action_count, self.repeated_from) = (Some(count - 1), Some(count - 1));
            self.input = Some(Input::Change(self.moment));
        }
    }

    /// Takes several actions as one change, each with a delay after `start`. Then shows the moment at the delay `end`.
    pub(crate) fn act_in_order(
        &mut self,
        start: RunMoment,
        operations: Vec<(Duration, Operation)>,
        end: Duration,
    ) {
        if !operations.is_empty() {
            self.edit(ChangeName::Action, 0, |_| ());
        }
        let (mut moment, mut has_waited) = (start, false);
        let group = if operations.len() > 1 {
            self.unused_group()
        } else {
            0
        };
        self.input.get_or_insert(Input::Wait);
        for (delay, operation) in operations {
            if start.time + delay > moment.time {
                moment = RunMoment::after(start.time + delay);
            }
            has_waited = operation == Operation::Wait;
            let index = self.document.act(moment, operation);
            self.document.actions[index].group = group;
            let action_count = Some(index + 1);
            (moment, self.repeated_from) = (
                RunMoment {
                    after_steps: 0,
                    action_count,
                    ..moment
                },
                action_count,
            );
            if !has_waited {
                self.note_change(moment);
            }
        }
        self.moment = if has_waited || start.time + end > moment.time {
            RunMoment::after(start.time + end)
        } else {
            moment
        };
    }

    fn unused_group(&self) -> u32 {
        let groups = self.document.actions.iter().map(|action| action.group);
        groups.max().unwrap_or(0).saturating_add(1)
    }

    /// The actions that run again, because the latest one was taken before them.
    pub fn repeated_actions(&self) -> &[UserAction] {
        &self.document.actions[self.repeated_from.unwrap_or(self.document.actions.len())..]
    }

    /// Removes the [`Editor::repeated_actions`].
    pub fn remove_repeated_actions(&mut self) {
        if let Some(first) = self.repeated_from {
            self.remove_actions(first..);
        }
    }

    /// Removes the actions with these indexes.
    pub fn remove_actions(&mut self, indexes: impl RangeBounds<usize>) {
        let earlier_count = self.moment.count_earlier(&self.document.actions);
        self.edit(ChangeName::RemoveAction, 0, |document| {
            let mut all = 0..;
            document
                .actions
                .retain(|_| all.next().is_some_and(|index| !indexes.contains(&index)));
        });
        self.moment.action_count = Some(
            (0..earlier_count)
                .filter(|index| !indexes.contains(index))
                .count(),
        );
    }

    /// Omits the scenario's own actions with these indexes.
    pub fn skip(&mut self, indexes: impl IntoIterator<Item = usize>) {
        self.edit(ChangeName::RemoveAction, 0, |_| ());
        self.skip_with_last_change(indexes);
    }

    /// Like [`Editor::skip`], but it is undone together with the last change.
    pub fn skip_with_last_change(&mut self, indexes: impl IntoIterator<Item = usize>) {
        let mut group = self.unused_group();
        for index in indexes {
            let latest = self.repeated_from.and_then(|next| next.checked_sub(1));
            if let Some(latest) = latest.and_then(|latest| self.document.actions.get_mut(latest)) {
                if latest.group == 0 {
                    latest.group = group;
                }
                group = latest.group;
            }
            let place = self.document.act(RunMoment::START, Operation::Skip(index));
            self.document.actions[place].group = group;
            let first_change = match &mut self.input {
                Some(Input::Change(moment)) => Some(moment),
                _ => None,
            };
            let moments = first_change.into_iter().chain([&mut self.moment]);
            moments
                .filter_map(|moment| moment.action_count.as_mut().filter(|count| **count > 0))
                .chain(&mut self.repeated_from)
                .for_each(|count| *count += 1);
        }
    }

    /// Removes all actions, and returns to the start.
    pub fn start_over(&mut self) {
        if !self.document.actions.is_empty() {
            self.edit(ChangeName::StartOver, 0, |document| document.actions.clear());
        }
        self.moment = RunMoment::START;
    }

    /// Makes any change to the document. `weight` is as in [`UndoHistory::push_weighted`].
    pub fn edit<T>(
        &mut self,
        name: ChangeName,
        weight: usize,
        change: impl FnOnce(&mut Document<S>) -> T,
    ) -> T {
        self.history
            .push_weighted(name, self.document.clone(), self.moment, weight);
        self.repeated_from = None;
        change(&mut self.document)
    }

    /// Changes the scenario in the document and in all of its versions, so that the change cannot be undone.
    pub fn edit_all_versions(&mut self, change: impl Fn(&mut S)) {
        change(&mut self.document.scenario);
        self.history.retain(|_, document| {
            change(&mut document.scenario);
            true
        });
    }

    /// Takes back the last change, and returns to the moment at which it was made. Returns whether there was one.
    pub fn undo(&mut self) -> bool {
        let restored = self.history.undo(self.document.clone(), self.moment);
        self.restore(restored)
    }

    /// Reverses [`Editor::undo`].
    pub fn redo(&mut self) -> bool {
        let restored = self.history.redo(self.document.clone(), self.moment);
        self.restore(restored)
    }

    fn restore(&mut self, version: Option<(Document<S>, RunMoment)>) -> bool {
        self.repeated_from = None;
        version
            .map(|version| (self.document, self.moment) = version)
            .is_some()
    }
}

/// The versions of a document before each of its changes, in the order of their first actions.
fn history_of<S: Clone>(document: &Document<S>) -> UndoHistory<Document<S>, RunMoment> {
    let mut first_of_group = Map::default();
    let firsts = Vec::from_iter(document.actions.iter().enumerate().map(
        |(index, action)| match action.group {
            0 => index,
            group => *first_of_group.entry(group).or_insert(index),
        },
    ));
    let changes = Vec::from_iter((0..firsts.len()).filter(|&index| firsts[index] == index));
    let mut history = UndoHistory::default();
    for &index in &changes[changes.len().saturating_sub(MAX_STEPS)..] {
        let action = &document.actions[index];
        let earlier = document
            .actions
            .iter()
            .zip(&firsts)
            .filter(|(_, first)| **first < index);
        let before = Document {
            scenario: document.scenario.clone(),
            actions: earlier.map(|(action, _)| action.clone()).collect(),
        };
        let moment = match index {
            0 => RunMoment::START,
            _ => RunMoment {
                action_count: Some(index),
                ..action.moment()
            },
        };
        history.push(change_name(&action.operation), before, moment);
    }
    history
}

fn change_name(operation: &Operation) -> ChangeName {
    if matches!(operation, Operation::Schedule(_)) {
        ChangeName::Schedule
    } else {
        ChangeName::Action
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn scale(replicas: u32) -> Operation {
        Operation::Requests(vec![json!({ "scale": { "replicas": replicas } })])
    }

    /// The second that is shown after a change at 1 s, and whether playback runs.
    fn after(
        is_playing: bool,
        may_start: bool,
        change: impl FnOnce(&mut Editor<()>, RunMoment),
    ) -> (i64, bool) {
        let (mut editor, shown) = (
            Editor::new(Document::new(())),
            RunMoment::after(Time::from_secs(1)),
        );
        editor.moment = shown;
        change(&mut editor, shown);
        let plays = editor.resume(shown, is_playing, may_start);
        (editor.moment.time.0 / Time::from_secs(1).0, plays)
    }

    #[test]
    fn a_block_plays_from_its_first_change_unless_playback_may_not_start() {
        let block = |editor: &mut Editor<()>, start| {
            let actions = [2, 5].map(|delay| (Duration::from_secs(delay), scale(1)));
            editor.act_in_order(start, actions.into(), Duration::from_secs(9))
        };
        assert_eq!(after(false, true, block), (3, true));
        assert_eq!(after(true, false, block), (3, true));
        assert_eq!(after(false, false, block), (10, false));
    }

    #[test]
    fn waiting_moves_only_a_paused_run() {
        let time = Duration::from_secs(9);
        let sleep =
            |editor: &mut Editor<()>, start| editor.act_in_order(start, vec![(time, Operation::Wait)], time);
        assert_eq!(after(true, true, sleep), (1, true));
        assert_eq!(after(false, true, sleep), (10, false));
    }

    #[test]
    fn a_reopened_document_undoes_whole_changes() {
        let seconds = Duration::from_secs;
        let mut editor = Editor::new(Document::new(()));
        editor.act(scale(1));
        editor.skip_with_last_change([0, 1]);
        let block = vec![(seconds(1), scale(2)), (seconds(6), scale(3))];
        editor.act_in_order(editor.moment, block, seconds(6));
        editor.act_at(RunMoment::after(Time::from_secs(3)), scale(4));

        let stored = serde_json::to_value(&editor.document().actions).unwrap();
        let mut reopened = Editor::new(Document {
            scenario: (),
            actions: serde_json::from_value(stored).unwrap(),
        });
        for action_count in [5, 3, 0] {
            assert!(editor.undo() && reopened.undo());
            assert_eq!(reopened.document(), editor.document());
            assert_eq!(reopened.document().actions.len(), action_count);
        }
        assert!(!reopened.undo());
    }

    #[test]
    fn a_jump_pauses_but_a_setting_does_not() {
        assert_eq!(after(true, true, |editor, _| editor.start_over()), (0, false));
        let setting = |editor: &mut Editor<()>, _| editor.edit(ChangeName::Setting(""), 0, |_| ());
        assert_eq!(after(true, true, setting), (1, true));
        assert_eq!(after(false, true, setting), (1, false));
    }
}
