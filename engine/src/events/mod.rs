//! Key events: the steps of a run that matter to a reader. Playback stops at them, and lesson captions attach to them.

use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;

/// Something that happened in one step.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct KeyEvent {
    /// The number of steps up to and including this one.
    pub position: usize,
    /// The virtual time.
    pub time: Time,
    /// The event's name in lesson files, such as `queued`.
    pub name: &'static str,
    /// An object as `Kind namespace/name` or `Kind name`, or a zone. Empty if the event has no subject.
    pub subject: String,
    /// Distinguishes events of one name: a queue, finalizer, classification or state. It can be empty.
    pub detail: String,
    /// In the order of [`Lang::ALL`].
    captions: [String; 2],
}

impl KeyEvent {
    /// The state before the first step.
    pub fn start() -> Self {
        KeyEvent {
            position: 0,
            time: Time::START,
            name: "start",
            subject: String::new(),
            detail: String::new(),
            captions: Lang::ALL.map(|lang| tr!(lang, event_start).to_owned()),
        }
    }

    /// One short sentence that describes the event.
    pub fn caption(&self, lang: Lang) -> &str {
        &self.captions[lang as usize]
    }
}
