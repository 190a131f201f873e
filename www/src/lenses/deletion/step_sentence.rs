use super::narrator::Narrator;
use super::touch_name::touch_name;
use crate::cluster::{Mark, Source};
use crate::components::{FateMark, RuleLink};
use crate::hooks::use_desk;
use crate::state::{Act, Breakpoints, Frame, Sheet, narrate};
use crate::text::Narration;
use crate::ui::{Terms, use_lang};
use kubeloupe_core::sim::{Decision, Effect};
use std::rc::Rc;
use yew::prelude::*;

/// Which step is told.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Option<Rc<Source>>,
    /// Where playing and running stop.
    pub breakpoints: Rc<Breakpoints>,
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
        source,
        breakpoints,
        summary,
        asked,
        detailed,
        frame,
        playing,
    }: &Props,
) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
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
    let hits = if frame.is_some() && !breakpoints.list().is_empty() {
        desk.hits()
    } else {
        Vec::new()
    };
    let named: Vec<String> = hits
        .iter()
        .map(|&hit| touch_name(lang, source.as_deref(), hit))
        .collect();
    let stopped = (!named.is_empty()).then(|| tr!(lang, breakpoint_hit, targets = named.join(lang.comma())));
    let read_out = stopped.iter().fold(narration.text.clone(), |text, stopped| {
        format!("{stopped}. {text}")
    });
    let on_stopped = move |_: MouseEvent| desk.act(Act::Sheet(Some(Sheet::Breakpoints)));
    html! {
        <>
        <div class="say">
            <FateMark mark={mark.unwrap_or(Mark::Untouched)} />
            <p><Terms {lang} text={narration.text} /></p>
            <span class="rules">
                if let Some(stopped) = &stopped {
                    <button type="button" class="stopped" title={stopped.clone()} onclick={on_stopped}>{stopped}</button>
                }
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
