//! The key steps of a run, each with its cause. The current one opens into its operations.

use super::focus::focus;
use super::use_lang;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_engine::document::SkippedAction;
use kubeloupe_engine::text::format_time;
use kubeloupe_formats::text::Lang;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The number of steps that are listed before and after the current one.
const CONTEXT: usize = 100;

#[derive(Clone, PartialEq, Debug)]
pub struct StepRow {
    /// In a unit that the lens chooses.
    pub position: u64,
    pub time: Time,
    pub title: String,
    pub cause: String,
    /// Whether it stands for an action of the user that the run could not perform.
    pub is_skipped: bool,
}

/// A position, or a moment within the step that leads to it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StepTarget {
    pub position: u64,
    /// How many of the step's requests have been sent. `None` stands for the whole step.
    pub request_count: Option<usize>,
}

impl StepTarget {
    pub fn at(position: u64) -> Self {
        StepTarget {
            position,
            request_count: None,
        }
    }
}

/// A queue operation, an API call or a minor event.
#[derive(Clone, PartialEq, Debug)]
pub struct OperationRow {
    pub target: StepTarget,
    pub text: String,
    /// Why an item is queued, or what a request contains. It can be empty.
    pub detail: String,
    /// The status code, if it is an API call.
    pub code: Option<u16>,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub steps: Vec<StepRow>,
    pub shown: StepTarget,
    /// Those of the [`StepRow::current`] step. They follow the last row with its position.
    #[prop_or_default]
    pub operations: Vec<OperationRow>,
    pub on_seek: Callback<StepTarget>,
}

impl StepRow {
    /// Adds the row of a skipped action before the other rows at its position.
    pub fn insert_skipped(
        steps: &mut Vec<StepRow>,
        action: &SkippedAction,
        position: u64,
        time: Time,
        lang: Lang,
    ) {
        let row = StepRow {
            position,
            time,
            title: action.title(lang),
            cause: action.cause(lang),
            is_skipped: true,
        };
        steps.insert(
            steps.partition_point(|step| {
                step.position < position || step.position == position && step.is_skipped
            }),
            row,
        );
    }

    /// The index of the step that `position` is at or leads to, and the positions since the step before it.
    pub fn current(steps: &[StepRow], position: u64) -> Option<(usize, std::ops::RangeInclusive<u64>)> {
        let index = steps.partition_point(|step| step.position < position);
        let previous = index.checked_sub(1).map_or(0, |index| steps[index].position);
        Some((
            index,
            previous + 1..=steps.get(index).filter(|_| position > 0)?.position,
        ))
    }
}

#[component]
pub fn StepList(props: &Props) -> Html {
    let (lang, root, steps, shown) = (use_lang(), use_node_ref(), &props.steps, props.shown);
    let current = StepRow::current(steps, shown.position).map(|(index, _)| index);
    let list = root.clone();
    use_effect_with((current, shown, props.operations.len()), move |_| {
        _ = reveal_current(&list)
    });
    // One of the operations can be the whole step.
    let operation = props
        .operations
        .iter()
        .rposition(|operation| operation.target == shown);
    let operation = operation.filter(|_| {
        shown.request_count.is_some() || current.is_some_and(|index| steps[index].position != shown.position)
    });
    let first = current.unwrap_or(0).saturating_sub(CONTEXT);
    let rows = steps.iter().enumerate().skip(first).take(2 * CONTEXT).map(|(index, step)| {
        let (is_current, target) = (Some(index) == current, StepTarget::at(step.position));
        let earlier = index.checked_sub(1).map_or(Time::START, |index| steps[index].time);
        let is_marked = current.is_some_and(|current| steps[current].position == step.position);
        let is_ahead = !is_marked && step.position > shown.position;
        let is_tab_stop = index == current.unwrap_or(0);
        html! {
            <li key={index} class={classes!(is_marked.then_some("current"), is_ahead.then_some("ahead spoiler"), (is_marked && step.position > shown.position).then_some("unreached"), step.is_skipped.then_some("skipped"))}>
                <button type="button" tabindex={if is_tab_stop { "0" } else { "-1" }} aria-current={(is_current && operation.is_none()).then_some("step")} onclick={props.on_seek.reform(move |_| target)}>
                    <b>{&step.title}</b>
                    if step.time - earlier >= Duration::from_millis(400) { <time>{format_time(lang, step.time)}</time> }
                    <span>{&step.cause}</span>
                </button>
                if is_marked && steps.get(index + 1).is_none_or(|next| next.position != step.position) && !props.operations.is_empty() {
                    <ol class="operations">
                        for (index, row) in props.operations.iter().enumerate() {
                            <li>{operation_button(row, Some(index) == operation, &props.on_seek)}</li>
                        }
                    </ol>
                }
            </li>
        }
    });
    let list = root.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if move_focus(&list, &event).is_some() {
            event.prevent_default();
        }
    };
    let later = steps.len().saturating_sub(first + 2 * CONTEXT);
    html! {
        <div ref={root} {onkeydown}>
            if first > 0 { <p class="hint">{tr!(lang, steps_earlier, count = first)}</p> }
            <ol class="step-list">{for rows}</ol>
            if later > 0 { <p class="hint">{tr!(lang, app_more, count = later)}</p> }
        </div>
    }
}

fn operation_button(row: &OperationRow, is_shown: bool, on_seek: &Callback<StepTarget>) -> Html {
    let target = row.target;
    html! {
        <button type="button" tabindex="-1" aria-current={is_shown.then_some("step")} onclick={on_seek.reform(move |_| target)}>
            if let Some(code) = row.code {
                <code>{&row.text}</code>
                <code class={if code < 300 { "check-passed" } else { "check-failed" }}>{code}</code>
            } else {
                <span>{&row.text}</span>
            }
            if !row.detail.is_empty() { <small>{&row.detail}</small> }
        </button>
    }
}

/// The up and down arrows move between the rows, which share one tab stop.
fn move_focus(list: &NodeRef, event: &KeyboardEvent) -> Option<()> {
    let buttons = list.cast::<Element>()?.query_selector_all("button").ok()?;
    let target = event.target_dyn_into::<web_sys::Node>();
    let index = (0..buttons.length()).find(|&index| buttons.get(index) == target)?;
    let next = match event.key().as_str() {
        "ArrowDown" => index + 1,
        "ArrowUp" => index.checked_sub(1)?,
        _ => return None,
    };
    focus(buttons.get(next)?.dyn_ref()?);
    Some(())
}

/// Scrolls only the panel. `scrollIntoView` would also move the page around an element.
fn reveal_current(list: &NodeRef) -> Option<()> {
    let list = list.cast::<Element>()?;
    let body = list.closest(".panel-body").ok()??;
    for selector in [".current:not(:has(+ .current))", ".current", "[aria-current]"] {
        let [row, view] =
            [&list.query_selector(selector).ok()??, &body].map(Element::get_bounding_client_rect);
        let offset = (row.bottom() + 8.0 - view.bottom())
            .max(0.0)
            .min(row.top() - 8.0 - view.top());
        body.set_scroll_top(body.scroll_top() + offset as i32);
    }
    Some(())
}
