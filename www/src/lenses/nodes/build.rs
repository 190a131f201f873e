//! The menus that add and remove zones, nodes, Pods and budgets.

use super::StateProps;
use super::count_form::Count;
use super::state::NodesState;
use crate::state::{MAX_NODES, MAX_PODS_PER_NODE, Plan, PlannedNode, zone_name};
use crate::store::{Store, Stores, use_stores};
use crate::ui::{Icon, MenuButton, MenuItem, Shape, use_lang};
use kubeloupe_engine::document::ChangeName;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// The number of nodes in a new zone.
const NEW_ZONE_SIZE: u32 = 6;
const MAX_UNAVAILABLE: [u32; 4] = [0, 1, 2, 5];

/// Edits the cluster, and reports why it cannot be edited or which actions that drops.
#[derive(Clone)]
pub struct Builder {
    state: Store<NodesState>,
    stores: Stores,
    lang: Lang,
}

#[hook]
pub fn use_builder(state: &Store<NodesState>) -> Builder {
    Builder {
        state: state.clone(),
        stores: use_stores(),
        lang: use_lang(),
    }
}

impl Builder {
    pub fn callback<T>(&self, name: ChangeName, change: impl Fn(&mut Plan, T) + 'static) -> Callback<T> {
        let (shell, lang) = (self.stores.shell.clone(), self.lang);
        self.state.callback(move |state, value| {
            match state.build(name.clone(), |plan| change(plan, value), lang) {
                Ok(()) => shell.clear_problem(),
                Err(problem) => shell.report(problem),
            }
        })
    }

    /// The items of a zone's menu. `on_count` opens a form for a number.
    pub fn zone_items(&self, name: &str, on_count: &Callback<Count>) -> Option<Html> {
        let (lang, plan) = (self.lang, self.state.plan()?);
        let nodes = plan.zones().find(|nodes| zone_name(nodes[0].zone) == name)?;
        let (zone, edit) = (nodes[0].zone, ChangeName::Edit(name.to_owned()));
        let size = Count {
            label: tr!(lang, nodes_zone_size).to_owned(),
            value: nodes.len() as u32,
            range: 1..=MAX_NODES,
            on_submit: self.callback(edit.clone(), move |plan, size| plan.resize_zone(zone, size)),
        };
        let pods = Count {
            label: tr!(lang, nodes_pods_per_node).to_owned(),
            value: nodes[0].pods,
            range: 0..=MAX_PODS_PER_NODE,
            on_submit: self.callback(edit, move |plan, pods| {
                set_pods(plan, |node| node.zone == zone, pods)
            }),
        };
        Some(html! {
            <>
                <hr />
                for count in [size, pods] {
                    <MenuItem label={format!("{}…", count.label)} note={Html::from(count.value)} on_select={on_count.reform(move |()| count.clone())} />
                }
                <MenuItem label={tr!(lang, nodes_remove_zone)} on_select={self.callback(ChangeName::Remove(name.to_owned()), move |plan, ()| plan.resize_zone(zone, 0))} />
            </>
        })
    }

    /// The items of a node's menu.
    pub fn node_items(&self, name: &str) -> Option<Html> {
        let (lang, node) = (
            self.lang,
            self.state
                .plan()?
                .nodes
                .into_iter()
                .find(|node| node.name() == name)?,
        );
        let with_pods = |pods| {
            self.callback(ChangeName::Edit(name.to_owned()), move |plan, ()| {
                set_pods(plan, |other| *other == node, pods)
            })
        };
        Some(html! {
            <>
                <hr />
                <MenuItem label={tr!(lang, nodes_add_pod)} disabled={node.pods == MAX_PODS_PER_NODE} on_select={with_pods(node.pods + 1)} />
                <MenuItem label={tr!(lang, nodes_remove_pod)} disabled={node.pods == 0} on_select={with_pods(node.pods.saturating_sub(1))} />
                <MenuItem label={tr!(lang, nodes_remove_node)} on_select={self.callback(ChangeName::Remove(name.to_owned()), move |plan, ()| plan.nodes.retain(|other| *other != node))} />
            </>
        })
    }
}

fn set_pods(plan: &mut Plan, is_chosen: impl Fn(&PlannedNode) -> bool, pods: u32) {
    for node in plan.nodes.iter_mut().filter(|node| is_chosen(node)) {
        node.pods = pods;
    }
}

/// The Add menu, and a menu for each budget.
#[component]
pub fn BuildMenus(StateProps { state }: &StateProps) -> Html {
    let (lang, builder) = (use_lang(), use_builder(state));
    let Some(plan) = state.plan() else {
        return html! { <div hidden=true></div> };
    };
    let resize = |zone: char, size: u32| {
        builder.callback(ChangeName::Edit(zone_name(zone)), move |plan, ()| {
            plan.resize_zone(zone, size)
        })
    };
    let set_budget = |app: u32, limit: Option<u32>| {
        builder.callback(
            ChangeName::Edit(format!("PodDisruptionBudget app-{app}")),
            move |plan, ()| {
                plan.budgets.retain(|budget| budget.0 != app);
                plan.budgets.extend(limit.map(|limit| (app, limit)));
                kubeloupe_core::sorted::sort(&mut plan.budgets);
            },
        )
    };
    let (new_zone, app) = (plan.unused_zone(), plan.unprotected_app());
    html! {
        <>
            <MenuButton label={tr!(lang, editor_submit)} face={html! { <><Icon shape={Shape::Plus} /><span class="wide-only">{tr!(lang, editor_submit)}</span></> }}>
                <MenuItem label={tr!(lang, nodes_add_zone)} disabled={new_zone.is_none()} on_select={resize(new_zone.unwrap_or('a'), NEW_ZONE_SIZE)} />
                for nodes in plan.zones() {
                    <MenuItem label={tr!(lang, nodes_add_node, zone = zone_name(nodes[0].zone))} on_select={resize(nodes[0].zone, nodes.len() as u32 + 1)} />
                }
                <MenuItem
                    label="PodDisruptionBudget" detail={Html::from(tr!(lang, nodes_budget_about))}
                    disabled={app.is_none()} on_select={set_budget(app.unwrap_or(1), Some(1))}
                />
            </MenuButton>
            for &(app, limit) in &plan.budgets {
                <MenuButton key={app} label={tr!(lang, nodes_budget, app = format!("app-{app}"), count = limit)}>
                    for choice in MAX_UNAVAILABLE {
                        <MenuItem label={format!("maxUnavailable: {choice}")} checked={choice == limit} on_select={set_budget(app, Some(choice))} />
                    }
                    <hr />
                    <MenuItem label={tr!(lang, nodes_remove_budget)} on_select={set_budget(app, None)} />
                </MenuButton>
            }
        </>
    }
}
