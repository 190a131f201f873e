use super::workbench::use_workbench;
use crate::store::use_busy;
use crate::ui::use_lang;
use kubeloupe_core::controllers::ControllerSet;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub controllers: ControllerSet,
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
    let selected = requested.unwrap_or(props.controllers);
    let (count, total) = (selected.iter().count(), ControllerSet::all().iter().count());
    let select = Callback::from(move |set| {
        requested.set(Some(set));
        stores.set_controllers(set);
    });
    let toggle = |id| {
        let set = if selected.contains(id) {
            selected.without(id)
        } else {
            selected.with(id)
        };
        select.reform(move |_: Event| set)
    };
    html! {
        <details class="controller-picker">
            <summary>{tr!(lang, controllers_selected, selected = count, total = total)}</summary>
            <p class="note">{tr!(lang, controllers_about)}</p>
            <div>
                for id in ControllerSet::all().iter() {
                    <label key={id.name()} class="check"><input type="checkbox" checked={selected.contains(id)} onchange={toggle(id)} />{id.name()}</label>
                }
            </div>
            <button type="button" class="ghost" disabled={count == total} onclick={select.reform(|_| ControllerSet::all())}>{tr!(lang, controllers_select_all)}</button>
        </details>
    }
}
