use super::choice_list::ChoiceList;
use super::draw::{DrawBar, EditToggle, Invite};
use super::findings_panel::FindingsPanel;
use super::kubectl_bar::KubectlBar;
use super::legend::Legend;
use super::owner_graph::{OwnerGraph, Plans};
use super::stage_tree::StageTree;
use super::verdict_list::VerdictList;
use crate::cluster::{Grouping, ObjectId, Source};
use crate::graph::{Subject, Way};
use crate::lenses::deletion::legacy::{Act, MOST_HOPS, Scope, Stage, View, use_desk};
use crate::ui::{Icon, Segment, Segments, Shape, use_lang};
use kubeloupe_core::sim::Schedule;
use std::rc::Rc;
use yew::prelude::*;

/// What the middle shows.
#[derive(Properties, Clone)]
pub struct Props {
    /// The view.
    pub view: Rc<View>,
    /// What is open.
    pub source: Rc<Source>,
    /// Grows when the world that is shown changes.
    pub revision: u64,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.view, &other.view)
    }
}

/// A drawing of no more things than these is seen whole.
const MOST_DRAWN_WHOLE: usize = 60;

fn thing_number(place: usize) -> ObjectId {
    ObjectId(u32::try_from(place).unwrap_or(u32::MAX))
}

/// The picture, as a graph, a tree, or a list.
#[component]
pub fn StagePanel(
    Props {
        view,
        source,
        revision,
    }: &Props,
) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let plans = use_memo((), |()| Plans::default());
    let stages = vec![
        Segment::word(tr!(lang, graph_tab)),
        Segment::word(tr!(lang, graph_tab_tree)),
        Segment::word(tr!(lang, graph_tab_list)),
        Segment::word(tr!(
            lang,
            findings_tab,
            count = view
                .forecast
                .findings()
                .map_or(0, |diagnosed| diagnosed.list().len())
        )),
    ];
    let on_stage = {
        let desk = desk.clone();
        Callback::from(move |number: usize| {
            desk.act(Act::Stage(
                [Stage::Graph, Stage::Tree, Stage::List, Stage::Findings][number],
            ))
        })
    };
    let scopes = vec![
        Segment::word(tr!(lang, graph_scope_targets)),
        Segment::word(tr!(lang, graph_scope_selection)),
        Segment::word(tr!(lang, graph_scope_all)),
    ];
    let on_scope = {
        let desk = desk.clone();
        Callback::from(move |number: usize| {
            desk.act(Act::Scope([Scope::Question, Scope::Selected, Scope::All][number]))
        })
    };
    let hops = |by: i8| {
        let (desk, hops) = (desk.clone(), view.hops.saturating_add_signed(by));
        move |_| desk.act(Act::Hops(hops))
    };
    let subject = view.subject();
    let is_all = matches!(subject, Subject::All(_));
    let ways = vec![
        Segment::word(tr!(lang, graph_direction_both)),
        Segment::word(tr!(lang, graph_direction_dependents)),
        Segment::word(tr!(lang, graph_direction_owners)),
    ];
    let on_way = {
        let desk = desk.clone();
        Callback::from(move |number: usize| desk.act(Act::Follow([Way::Both, Way::Down, Way::Up][number])))
    };
    let arrangements = vec![
        Segment::word(tr!(lang, objects_by_owners)),
        Segment::word(tr!(lang, objects_by_namespace)),
        Segment::word(tr!(lang, objects_by_kind)),
    ];
    let on_arrange = {
        let desk = desk.clone();
        let all = [Grouping::Owners, Grouping::Namespace, Grouping::Kind];
        Callback::from(move |number: usize| desk.act(Act::Arrange(all[number])))
    };
    // A drawing that is small enough is seen whole: a reference leads to what nothing leads to yet.
    let whole = view.editing && source.catalog.entry_count() <= MOST_DRAWN_WHOLE;
    let subject = if whole && !is_all {
        Subject::Around {
            focus: Rc::new((0..source.catalog.entry_count()).map(thing_number).collect()),
            hops: view.hops,
            way: view.way,
        }
    } else {
        subject
    };
    let picture = match view.stage {
        Stage::Graph => html! {
            <>
                <OwnerGraph
                    source={source.clone()}
                    {subject}
                    answer={view.outcomes().filter(|_| !view.presenting || view.revealed).cloned()}
                    selected={view.selected}
                    question={view.question.clone()}
                    frame={view.frame.clone()}
                    revision={*revision}
                    editing={view.editing}
                    theme={view.theme}
                    lineage={view.lineage}
                    plans={(*plans).clone()}
                />
                <Legend playing={view.frame.is_some()} />
            </>
        },
        Stage::Tree => {
            html! { <StageTree source={source.clone()} stopped={view.stopped} answer={view.outcomes().cloned()} selected={view.selected} revision={*revision} /> }
        }
        Stage::Findings => html! {
            <FindingsPanel source={source.clone()} diagnosed={view.forecast.findings().cloned()} cause={view.cause} />
        },
        Stage::List => {
            html! { <VerdictList source={source.clone()} stopped={view.stopped} answer={view.outcomes().cloned()} selected={view.selected} revision={*revision} /> }
        }
    };
    html! {
        <section class="stage" id="picture" tabindex="-1" aria-label={tr!(lang, graph_results)}>
            <div class="stage-tools">
                <Segments label={tr!(lang, graph_results)} choices={stages} chosen={view.stage as usize} on_choose={on_stage} />
                if view.stage == Stage::Graph {
                    <Segments class="scope" label={tr!(lang, graph_scope)} choices={scopes} chosen={view.scope as usize} on_choose={on_scope} />
                    if is_all {
                        <Segments class="arrangement" label={tr!(lang, objects_grouping)} choices={arrangements} chosen={view.arranged as usize} on_choose={on_arrange} />
                    } else {
                    <Segments class="way" label={tr!(lang, graph_direction)} choices={ways} chosen={view.way as usize} on_choose={on_way} />
                    <div class="hops" role="group" aria-label={tr!(lang, graph_depth, depth = view.hops)}>
                        <button type="button" aria-label={tr!(lang, graph_decrease_depth)} title={tr!(lang, graph_decrease_depth)} disabled={view.hops <= 1} onclick={hops(-1)}><Icon shape={Shape::Minus} /></button>
                        <span>{tr!(lang, graph_depth, depth = view.hops)}</span>
                        <button type="button" aria-label={tr!(lang, graph_increase_depth)} title={tr!(lang, graph_increase_depth)} disabled={view.hops >= MOST_HOPS} onclick={hops(1)}><Icon shape={Shape::Plus} /></button>
                    </div>
                    }
                }
                <EditToggle editing={view.editing} />
            </div>
            if view.editing || view.traces.undo.is_some() || view.traces.redo.is_some() {
                <DrawBar traces={view.traces.clone()} watching={view.frame.is_some()} />
            }
            if view.editing && view.stage == Stage::Graph && source.catalog.object_count() <= 1 {
                <Invite />
            }
            if let Some(aftermath) = &view.forecast.revised {
                <p class="aftermath spoiler" role="status">{aftermath.summary(lang)}</p>
            }
            {picture}
            if let Some(frame) = view.frame.clone().filter(|_| view.schedule == Schedule::Manual) {
                <ChoiceList {frame} />
            }
            <KubectlBar view={view.clone()} />
        </section>
    }
}
