use super::Page;
use super::code::Code;
use super::details::Details;
use super::findings::Findings;
use super::forecast::Forecast;
use super::objects::Objects;
use super::outcome::{finding_count, requested_outcomes};
use super::parts::{full_name, limited_list};
use super::scenario::Scenario;
use super::settings::Settings;
use super::steps::Steps;
use crate::cluster::ObjectId;
use crate::lenses::deletion::state::{use_deletion, use_forecast, use_selection};
use crate::store::use_cluster;
use crate::ui::{PanelState, PanelTab, SidePanel, use_lang};
use kubeloupe_formats::forecast::internal::warnings;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub state: PanelState,
    pub on_change: Callback<PanelState>,
    /// The page that was asked for last, and the number of such requests.
    pub request: (Page, u32),
    pub on_open: Callback<Page>,
    /// Asks the picture to show an object that has just been selected.
    pub on_show: Callback<ObjectId>,
    /// The name and reason of each item, if the page is a queue.
    pub queue_items: Vec<(String, String)>,
    /// A form takes the place of the content, and opens the panel until it is closed.
    pub form: Option<Html>,
    pub on_close_form: Callback<()>,
}

#[component]
pub fn DeletionPanel(props: &Props) -> Html {
    let (lang, stores, cluster, selected) = (use_lang(), use_deletion(), use_cluster(), use_selection());
    let (forecast, (page, request_count)) = (use_forecast(), &props.request);
    // The search and the expanded cause outlive their pages, but not the cluster.
    let (query, cause) = (use_state_eq(AttrValue::default), use_state_eq(|| None::<usize>));
    let (set_query, set_cause) = (query.setter(), cause.setter());
    use_effect_with(cluster.generation, move |_| {
        set_query.set(AttrValue::default());
        set_cause.set(None);
    });
    let has_warnings = use_memo(requested_outcomes(&forecast).cloned(), |outcomes| {
        outcomes
            .as_ref()
            .is_some_and(|outcomes| !warnings(&outcomes.impact, lang).is_empty())
    });
    let form_count = use_mut_ref(|| 0);
    use_memo(props.form.is_some(), |&has_form| {
        *form_count.borrow_mut() += u32::from(has_form)
    });

    let on_open = props.on_open.clone();
    let on_select = props.on_show.reform(move |id| {
        stores.workspace.select(Some(id));
        id
    });
    let (select, set_cause, set_query) = (on_select.clone(), cause.setter(), query.setter());
    let on_details = on_open.reform(move |id| {
        select.emit(id);
        Page::Details
    });
    let on_cause = Callback::from(move |index| set_cause.set(index));
    let on_query = Callback::from(move |query| set_query.set(query));
    let back = html! {
        <button type="button" class="link" onclick={on_open.reform(|_| Page::Objects)}>{tr!(lang, objects_all)}</button>
    };
    let content = match (props.state.shown_tab(), cluster.source.clone()) {
        (None, _) | (_, None) => Html::default(),
        (Some(PanelTab::Steps), _) => html! { <Steps /> },
        (Some(PanelTab::Code), _) => html! { <Code /> },
        (Some(PanelTab::Settings), _) => html! { <Settings /> },
        (Some(PanelTab::Object), Some(source)) => match (page, selected) {
            (Page::Queue(queue), _) => {
                let items = &props.queue_items;
                let item = |index: usize| html! { <span><b>{&items[index].0}</b><small>{&items[index].1}</small></span> };
                html! {
                    <>
                        <header><h2><code>{queue}</code></h2>{back}</header>
                        if items.is_empty() {
                            <p class="hint">{tr!(lang, queue_empty)}</p>
                        } else if queue != "absentOwnerCache" {
                            <p class="hint">{tr!(lang, queue_order)}</p>
                        }
                        {limited_list(lang, "rows queue-items", items.len(), usize::MAX, &item)}
                    </>
                }
            }
            (Page::Objects, _) | (_, None) => {
                html! { <Objects {source} query={(*query).clone()} {on_query} {on_details} /> }
            }
            (_, Some(id)) => {
                let open = on_open.clone();
                let on_cause = on_cause.reform(move |index| {
                    open.emit(Page::Findings);
                    index
                });
                html! {
                    <>
                        <header><h2>{full_name(&source.catalog, id)}</h2>{back}</header>
                        <Details {source} {id} {on_open} {on_select} {on_cause} />
                    </>
                }
            }
        },
        (Some(PanelTab::Outcome), Some(source)) => {
            let on_list = on_open.reform(move |()| {
                on_query.emit(AttrValue::default());
                Page::Objects
            });
            // The section stays after the last finding is resolved, so that it can report that.
            let had_findings =
                (forecast.original_findings.iter()).any(|findings| !findings.list().is_empty());
            let has_findings = had_findings || finding_count(&forecast) > 0;
            html! {
                <div class="outcome-page">
                    if forecast.scenario.is_some() { <Scenario /> }
                    if !has_findings || !forecast.targets.is_empty() || requested_outcomes(&forecast).is_some() {
                        <section class="forecast"><Forecast source={source.clone()} {on_list} on_details={&on_details} /></section>
                    }
                    if has_findings {
                        <section class="findings">
                            <h2 tabindex="-1" data-autofocus={(*page == Page::Findings).then_some("")}>{tr!(lang, findings_title)}</h2>
                            <Findings {source} expanded={*cause} {on_cause} {on_select} {on_details} />
                        </section>
                    }
                </div>
            }
        }
    };
    let (has_form, on_change, close_form) = (
        props.form.is_some(),
        props.on_change.clone(),
        props.on_close_form.clone(),
    );
    let on_change = Callback::from(move |state: PanelState| {
        close_form.emit(());
        if state.is_open || !has_form {
            on_change.emit(state);
        }
    });
    html! {
        <SidePanel
            state={if has_form { PanelState::open(PanelTab::Object) } else { props.state }} {on_change}
            has_warnings={*has_warnings || finding_count(&forecast) > 0} focus_requests={request_count + *form_count.borrow()}
        >
            {props.form.clone().unwrap_or(content)}
        </SidePanel>
    }
}
