use super::narrator::Narrator;
use crate::cluster::{Mark, Source};
use crate::components::{FateMark, RuleLink};
use crate::state::{Frame, narrate};
use crate::text::Narration;
use crate::ui::{Terms, use_lang};
use kubeloupe_core::sim::{Decision, Effect};
use std::rc::Rc;
use yew::prelude::*;

/// Which step is told.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The result of the user's changes, which follows the caption of the last step.
    pub summary: Option<AttrValue>,
    /// There is a question.
    pub asked: bool,
    /// Whether key steps list their effects instead of a short caption.
    pub detailed: bool,
    /// The present step, while something is watched.
    pub frame: Option<Rc<Frame>>,
    /// Steps follow each other, too fast to be read out.
    pub playing: bool,
}

/// One sentence that says what happens now, with the rules behind it.
#[component]
pub fn StepSentence(
    Props {
        summary,
        asked,
        detailed,
        frame,
        playing,
    }: &Props,
) -> Html {
    let lang = use_lang();
    let (mark, narration) = match frame.as_deref() {
        None if *asked => (None, Narration::plain(tr!(lang, caption_not_started))),
        None => (None, Narration::plain(tr!(lang, caption_no_target))),
        Some(frame) if frame.position == 0 => {
            let start = if *asked {
                tr!(lang, caption_start)
            } else {
                tr!(lang, scenario_start)
            };
            (None, Narration::plain(start))
        }
        Some(frame) => {
            let mut narration = narrate(frame, lang, *detailed);
            if let Some(summary) = summary.as_ref().filter(|_| frame.is_end()) {
                narration.add(summary);
            }
            (Some(mark_of(frame)), narration)
        }
    };
    let read_out = narration.text.clone();
    html! {
        <>
        <div class="say">
            <FateMark mark={mark.unwrap_or(Mark::Untouched)} />
            <p><Terms {lang} text={narration.text} /></p>
            <span class="rules">
                for rule in narration.rules {
                    <RuleLink key={rule} {rule} />
                }
            </span>
        </div>
        <Narrator text={read_out} playing={*playing} />
        </>
    }
}

/// The shape that goes with a step.
fn mark_of(frame: &Frame) -> Mark {
    let mut mark = Mark::Untouched;
    for effect in frame.effects.iter() {
        match effect {
            Effect::Written { change, after, .. } => {
                mark = match change {
                    kubeloupe_core::apiserver::Change::Deleted => Mark::Deleted,
                    kubeloupe_core::apiserver::Change::Added => Mark::Created,
                    _ if after.meta.is_deleting() => Mark::Waiting,
                    _ => Mark::Changed,
                };
            }
            Effect::Decided {
                decision: Decision::Keep | Decision::NoOwners,
                ..
            } if mark == Mark::Untouched => mark = Mark::Kept,
            Effect::Decided {
                decision: Decision::WaitForDependents { .. },
                ..
            } if mark == Mark::Untouched => {
                mark = Mark::Waiting;
            }
            Effect::Decided {
                decision: Decision::UnmappedKind { .. } | Decision::ScopeMismatch { .. },
                ..
            } => {
                mark = Mark::Stuck;
            }
            _ => {}
        }
    }
    mark
}
