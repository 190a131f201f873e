//! The panel that is docked beside the picture, or below it on a phone.

use super::focus::{focus, focused};
use super::{Icon, Segment, Segments, Shape, use_lang};
use serde::{Deserialize, Serialize};
use web_sys::Element;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum PanelTab {
    #[default]
    Steps,
    Code,
    Object,
    Outcome,
    Settings,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct PanelState {
    pub tab: PanelTab,
    pub is_open: bool,
}

impl PanelState {
    pub fn open(tab: PanelTab) -> Self {
        PanelState { tab, is_open: true }
    }

    pub fn shown_tab(self) -> Option<PanelTab> {
        self.is_open.then_some(self.tab)
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub state: PanelState,
    pub on_change: Callback<PanelState>,
    /// The order and the names of the tabs, if the lens has its own.
    #[prop_or_default]
    pub tabs: Option<[(PanelTab, &'static str); 4]>,
    /// `wide` widens the panel.
    #[prop_or_default]
    pub class: Classes,
    /// Marks the Outcome tab, which then has warnings or findings.
    #[prop_or_default]
    pub has_warnings: bool,
    /// Whenever it changes, the focus moves to the content's `[data-autofocus]`, or else to the content.
    #[prop_or_default]
    pub focus_requests: u32,
    /// The content of the shown tab.
    pub children: Html,
}

/// The panel, and the button that opens and closes it.
#[component]
pub fn SidePanel(props: &Props) -> Html {
    let (lang, state, body, toggle) = (use_lang(), props.state, use_node_ref(), use_node_ref());
    let content = body.clone();
    use_effect_with(props.focus_requests, move |&count| {
        // An element must not take the focus from the page around it.
        if let Some(body) = content
            .cast::<Element>()
            .filter(|body| count > 0 && focused(body).is_some())
        {
            focus(
                &body
                    .query_selector("[data-autofocus]")
                    .ok()
                    .flatten()
                    .unwrap_or(body),
            );
        }
    });
    let named = props.tabs.map_or_else(
        || {
            vec![
                (PanelTab::Steps, tr!(lang, panel_steps)),
                (PanelTab::Code, tr!(lang, panel_code)),
                (PanelTab::Object, tr!(lang, panel_object)),
                (PanelTab::Outcome, tr!(lang, panel_outcome)),
                (PanelTab::Settings, tr!(lang, panel_settings)),
            ]
        },
        Vec::from,
    );
    let chosen = named.iter().position(|(tab, _)| *tab == state.tab).unwrap_or(0);
    let title = named[chosen].1;
    let tabs = Vec::from_iter(named.iter().map(|&(tab, label)| {
        let mut segment = Segment::word(label);
        if props.has_warnings && tab == PanelTab::Outcome {
            segment.content = html! { <>{label}<i class="panel-alert" role="img" aria-label={tr!(lang, panel_has_warnings)}></i></> };
        }
        segment
    }));
    let on_toggle = props.on_change.reform(move |()| PanelState {
        is_open: !state.is_open,
        ..state
    });
    let (button, content, on_close) = (toggle.clone(), body.clone(), on_toggle.clone());
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            button.cast::<Element>().inspect(focus);
            on_close.emit(());
        }
        // In the scrolling content, these keys scroll instead of moving through the run.
        if matches!(&*event.key(), "Home" | "End") && event.target_dyn_into::<Element>() == content.cast() {
            event.stop_propagation();
        }
    };
    let label = if state.is_open {
        tr!(lang, panel_close)
    } else {
        tr!(lang, panel_open)
    };
    html! {
        <>
            <button ref={toggle} type="button" class="square panel-toggle" aria-label={label} title={label} aria-expanded={state.is_open.to_string()} onclick={on_toggle.reform(drop)}>
                <Icon shape={if state.is_open { Shape::Cross } else { Shape::Panel }} />
            </button>
            if state.is_open {
                <section class={classes!("side-panel", props.class.clone())} aria-label={tr!(lang, panel_label)} data-tab={format!("{:?}", state.tab)} {onkeydown}>
                    <Segments class="panel-tabs" label={tr!(lang, panel_label)} choices={tabs} {chosen} on_choose={props.on_change.reform(move |index: usize| PanelState::open(named[index].0))} />
                    <h2 class="panel-title">{title}</h2>
                    <div class="panel-content"><div key={state.tab as usize} ref={body} class="panel-body" tabindex="0">{props.children.clone()}</div></div>
                </section>
            }
        </>
    }
}
