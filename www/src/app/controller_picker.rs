use super::workbench::use_workbench;
use crate::store::use_busy;
use crate::ui::use_lang;
use kubeloupe_core::controllers::ControllerSet;
use yew::prelude::*;

/// The controllers of `#v1/` links, and of the drawings in the links of earlier releases.
const BASIC: [&str; 3] = ["garbagecollector", "namespace", "kubelet"];

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub controllers: Option<ControllerSet>,
}

/// Selects the controllers that run on the open cluster.
#[component]
pub fn ControllerPicker(props: &Props) -> Html {
    let (lang, stores, busy) = (use_lang(), use_workbench(), use_busy());
    // Shown until the cluster has been reopened with it.
    let requested = use_state_eq(|| None);
    {
        let requested = requested.setter();
        use_effect_with(busy.is_some(), move |busy| {
            if !busy {
                requested.set(None);
            }
        });
    }
    let selected = requested.or(props.controllers);
    let is_on = |name: &str| selected.map_or(BASIC.contains(&name), |set| set.contains(name));
    let names: Vec<_> = ControllerSet::all().names().collect();
    let count = names.iter().filter(|name| is_on(name)).count();
    let select = Callback::from(move |set| {
        requested.set(Some(set));
        stores.set_controllers(set);
    });
    let toggle = |toggled: &str| {
        let names = names
            .iter()
            .copied()
            .filter(|name| is_on(name) != (*name == toggled));
        let set = ControllerSet::from_names(names).unwrap_or_default();
        select.reform(move |_: Event| set)
    };
    html! {
        <details class="controller-picker">
            <summary>{tr!(lang, controllers_selected, selected = count, total = names.len())}</summary>
            <p class="note">{tr!(lang, controllers_about)}</p>
            <div>
                for &name in &names {
                    <label key={name} class="check"><input type="checkbox" checked={is_on(name)} onchange={toggle(name)} />{name}</label>
                }
            </div>
            <button type="button" class="ghost" disabled={count == names.len()} onclick={select.reform(|_| ControllerSet::all())}>{tr!(lang, controllers_select_all)}</button>
        </details>
    }
}
