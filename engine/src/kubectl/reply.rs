//! What a prompt shows after an input, and how that input changes a document.

use super::Outcome;
use super::client::sanitize_lines;
use super::images::ImageChange;
use crate::document::{self, ChangeName, Operation, RunMoment};
use kubeloupe_core::object::Duration;
use kubeloupe_formats::manifest::review::Remark;
use kubeloupe_formats::text::Lang;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// An [`Outcome`], with what a prompt does next.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Reply {
    /// The result of all lines together.
    pub outcome: Outcome,
    /// The result of each line.
    pub entries: Vec<LogEntry>,
    /// If set, the line of the last entry waits until the user has edited this text.
    pub editor: Option<Editor>,
    /// The actions of the outcome by command, each with its time since the input.
    pub requests: Vec<(Duration, Vec<Value>)>,
    /// In the workbench, those commands that would send the same requests without the rest of the input.
    pub commands: Vec<TypedCommand>,
    /// The simulated time that the input has taken.
    pub waited: Duration,
    /// Whether a watch is still running, which [`Input::Interrupt`](super::Input::Interrupt) ends.
    pub is_watching: bool,
    /// Whether the clock must reach `waited` even if nothing happens until then.
    pub(super) ends_with_wait: bool,
    pub(super) broken_image: Option<ImageChange>,
    /// Those of the notes that are about the fields of a manifest.
    pub remarks: Vec<Remark>,
}

/// A command that has sent requests. Its words can have values that the requests lack, such as those of a Secret.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TypedCommand {
    /// The words after the shell has expanded them.
    pub words: Vec<String>,
    pub requests: Vec<Value>,
}

impl TypedCommand {
    /// The files that it reads.
    pub fn file_names(&self) -> impl Iterator<Item = &str> {
        const FLAGS: [&str; 5] = [
            "-f",
            "--filename",
            "--patch-file",
            "--from-file",
            "--from-env-file",
        ];
        let next_words = self.words.iter().skip(1);
        self.words
            .iter()
            .zip(next_words.map(Some).chain([None]))
            .filter_map(|(word, next)| match word.split_once('=') {
                Some((flag, name)) => FLAGS.contains(&flag).then_some(name),
                None => next
                    .filter(|_| FLAGS.contains(&word.as_str()))
                    .map(String::as_str),
            })
    }
}

/// A line of input with its result.
#[derive(Clone, PartialEq, Debug, Default, Serialize)]
#[cfg_attr(any(test, feature = "typescript"), derive(ts_rs::TS))]
pub struct LogEntry {
    pub command: String,
    pub text: String,
    /// Notes from the simulator.
    pub notes: Vec<String>,
    pub failed: bool,
    pub(super) offers: Vec<Offer>,
    /// The command of the running watch that has printed the text. Such an entry has no command of its own.
    #[serde(skip)]
    pub watch: Option<String>,
}

/// A button below the result of a command.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(any(test, feature = "typescript"), derive(ts_rs::TS))]
pub(super) struct Offer {
    pub(super) id: usize,
    pub(super) label: String,
}

/// The text for a command that reads one.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(any(test, feature = "typescript"), derive(ts_rs::TS))]
pub struct Editor {
    pub text: String,
    /// The line that has an error.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
}

impl LogEntry {
    pub fn of(command: &str, outcome: &Outcome) -> Self {
        LogEntry {
            command: command.to_owned(),
            text: outcome.output.clone(),
            notes: outcome.notes.clone(),
            failed: outcome.failed,
            ..LogEntry::default()
        }
    }

    pub(super) fn append(&mut self, mut next: LogEntry) {
        self.text
            .extend((!self.text.is_empty() && !next.text.is_empty()).then_some('\n'));
        self.text += &next.text;
        next.notes.retain(|note| !self.notes.contains(note));
        self.notes.extend(next.notes);
        self.offers.extend(next.offers);
        self.failed |= next.failed;
    }
}

impl Reply {
    pub fn of_entries(entries: Vec<LogEntry>) -> Self {
        let mut all = LogEntry::default();
        entries.iter().for_each(|entry| all.append(entry.clone()));
        let outcome = Outcome {
            output: all.text,
            notes: all.notes,
            failed: all.failed,
            actions: Vec::new(),
        };
        Reply {
            outcome,
            entries,
            ..Reply::default()
        }
    }

    /// The reply to an input that only gets a note.
    pub fn note(input: &str, note: &str, failed: bool) -> Self {
        let command = input
            .trim()
            .lines()
            .next()
            .unwrap_or_default()
            .trim_start_matches("$ ");
        Reply::of_entries(vec![LogEntry {
            command: command.to_owned(),
            notes: vec![sanitize_lines(note)],
            failed,
            ..LogEntry::default()
        }])
    }

    pub(super) fn add_note(&mut self, note: &str) {
        self.outcome.notes.push(note.to_owned());
        if let Some(entry) = self.entries.iter_mut().rfind(|entry| entry.watch.is_none()) {
            entry.notes.push(note.to_owned());
        }
    }

    /// Makes a request for a text a failure, for a caller that has no text box.
    pub fn without_question(mut self, lang: Lang) -> Self {
        if self.editor.take().is_some() && !self.outcome.failed {
            self.outcome.failed = true;
            self.add_note(tr!(lang, kubectl_needs_text));
        }
        self
    }

    /// Whether [`Reply::apply`] changes a document or its moment.
    pub fn has_effect(&self) -> bool {
        !self.requests.is_empty() || self.waited > Duration::ZERO || self.broken_image.is_some()
    }

    /// Adds the requests to a document as one change, and moves to the end of the input, which started at `moment`.
    pub fn apply<S: Clone>(&mut self, editor: &mut document::Editor<S>, moment: RunMoment, lang: Lang) {
        if let Some(change) = &self.broken_image {
            let mut actions = editor.document().actions.iter();
            let Some(index) = actions.rposition(|action| action.requests().contains(&change.request)) else {
                *self = Reply::note("", tr!(lang, kubectl_image_change_gone), true);
                return;
            };
            editor.replay_action(index);
            return editor.edit(ChangeName::Action, 0, |document| {
                if let Operation::Requests(requests) = &mut document.actions[index].operation {
                    change.mark_after(requests);
                }
            });
        }
        let requests = self
            .requests
            .iter()
            .map(|(delay, requests)| (*delay, Operation::Requests(requests.clone())));
        let wait = self.ends_with_wait.then_some((self.waited, Operation::Wait));
        editor.act_in_order(moment, requests.chain(wait).collect(), self.waited);
    }
}
