use super::state::{Fleet, Msg, TimeSeries};
use super::text;
use crate::text::format_time;
use crate::ui::use_lang;
use kubeloupe_core::object::Time;
use std::rc::Rc;
use yew::prelude::*;

/// What happened in a run.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The nodes.
    pub fleet: Option<Rc<Fleet>>,
    /// The run.
    pub series: Option<Rc<TimeSeries>>,
    /// The moment that is shown.
    pub cursor: Time,
    /// What changes the state.
    pub act: Callback<Msg>,
}

/// How many are listed before and after the moment that is shown.
const AROUND: usize = 30;

fn place(series: &TimeSeries, cursor: Time) -> usize {
    series.events.partition_point(|happened| happened.at <= cursor)
}

/// What happens around the moment that is shown, each a place to go to.
#[component]
pub fn EventList(
    Props {
        fleet,
        series,
        cursor,
        act,
    }: &Props,
) -> Html {
    let lang = use_lang();
    let root = use_node_ref();
    let here = series.as_ref().map_or(0, |series| place(series, *cursor));
    {
        let root = root.clone();
        use_effect_with((here, series.clone()), move |_| {
            let list = root.cast::<web_sys::Element>();
            let current = list
                .as_ref()
                .and_then(|list| list.query_selector("[aria-current]").ok().flatten());
            if let (Some(list), Some(current)) = (list, current) {
                let (outer, inner) = (
                    list.get_bounding_client_rect(),
                    current.get_bounding_client_rect(),
                );
                #[expect(clippy::cast_possible_truncation, reason = "pixels")]
                let by = (inner.top() - outer.top() - (outer.height() - inner.height()) / 2.0) as i32;
                list.set_scroll_top(list.scroll_top() + by);
            }
        });
    }
    let Some((fleet, series)) = fleet.as_ref().zip(series.as_ref()) else {
        return html! { <section class="happenings"><h3>{tr!(lang, nodes_events)}</h3></section> };
    };
    let from = here.saturating_sub(AROUND);
    let to = series.events.len().min(here + AROUND);
    let listed = series.events[from..to].iter().enumerate();
    html! {
        <section class="happenings" aria-label={tr!(lang, nodes_events)}>
            <h3>{tr!(lang, nodes_events)}<small>{series.events.len()}</small></h3>
            <ol ref={root}>
                for (number, happened) in listed {
                    <li key={from + number} class={classes!((happened.at > *cursor).then_some("ahead"))} aria-current={(from + number + 1 == here).then_some("step")}>
                        <button type="button" class="thing" onclick={act.reform({ let at = happened.at; move |_: MouseEvent| Msg::Seek(at) })}>
                            <span class="moment">{format_time(lang, happened.at)}</span>{text::event(lang, fleet, &happened.what)}
                        </button>
                    </li>
                }
            </ol>
        </section>
    }
}
