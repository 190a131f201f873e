use super::inspector::Inspector;
use super::object_panel::ObjectPanel;
use super::stage_panel::StagePanel;
use crate::lenses::deletion::legacy::View;
use std::rc::Rc;
use yew::prelude::*;

/// What the deck shows.
#[derive(Properties, Clone)]
pub struct Props {
    /// The view.
    pub view: Rc<View>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.view, &other.view)
    }
}

/// The objects, the picture, and the chosen thing, side by side; the outer two can be resized and folded.
#[component]
pub fn Deck(Props { view }: &Props) -> Html {
    let Some(source) = &view.source else {
        return html! { <div class="deck empty" aria-busy="true"></div> };
    };
    let revision = view.frame.as_ref().map_or(0, |frame| frame.revision);
    html! {
        <div class="deck" ~style="--left:288px;--right:336px">
            <ObjectPanel
                source={source.clone()}
                answer={view.outcomes().cloned()}
                findings={view.forecast.findings().map_or(0, |diagnosed| diagnosed.list().len())}
                grouping={view.grouping}
                filter={view.filter.clone()}
                opened={view.opened.clone()}
                selected={view.selected}
                question={view.question.clone()}
                scripted={view.forecast.played().is_some()}
                folded={false}
                {revision}
            />
            <StagePanel view={view.clone()} source={source.clone()} {revision} />
            <Inspector
                source={source.clone()}
                thing={view.selected}
                answer={view.outcomes().cloned()}
                stopped={view.stopped}
                diagnosed={view.forecast.findings().cloned()}
                question={view.question.clone()}
                frame={view.frame.clone()}
                folded={false}
                editing={view.editing}
            />
        </div>
    }
}
