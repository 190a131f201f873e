//! Shows a story on the stage, or several variants side by side.

use crate::hooks::use_size;
use crate::ui::{Activation, Playhead, Segment, Segments, Stage, use_lang};
use kubeloupe_engine::figure::{Story, Viewport, Width};
use kubeloupe_engine::picture::{Clip, Transition};
use kubeloupe_formats::text::Lang;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;
use yew::prelude::*;

/// The horizontal padding of `.variant`, in pixels.
const PADDING: f64 = 8.0;

/// One event of a story.
#[derive(Clone)]
pub struct Picture {
    pub story: Rc<Story>,
    pub event: usize,
    /// Where the motion starts if another story was shown before. Without it, the picture changes in one move.
    pub replay_from: Option<usize>,
    pub label: String,
}

impl Picture {
    pub fn new(story: &Story, event: usize, label: String) -> Self {
        Picture {
            story: Rc::new(story.clone()),
            event,
            replay_from: None,
            label,
        }
    }

    fn has_same_story(&self, other: &Self) -> bool {
        Arc::ptr_eq(self.story.scenario(), other.story.scenario())
    }

    /// The motion from `previous` to this picture.
    fn clip_from(&self, previous: &Picture, viewport: Viewport, lang: Lang) -> Clip {
        let (story, mut clip) = (&self.story, Clip::default());
        let show = |clip: &mut Clip, index: usize| {
            let event = &story.events()[index];
            clip.push(
                story.draw_in(index, viewport, lang),
                Transition::CHANGE,
                event.position,
                event.time,
            );
        };
        let start = if self.has_same_story(previous) {
            Some(previous.event)
        } else {
            self.replay_from
        };
        match start.filter(|&start| start < self.event) {
            None => show(&mut clip, self.event),
            Some(start) => {
                if !self.has_same_story(previous) {
                    show(&mut clip, start);
                }
                story.animate(&mut clip, start, self.event, viewport, lang);
            }
        }
        clip
    }
}

impl PartialEq for Picture {
    fn eq(&self, other: &Self) -> bool {
        self.has_same_story(other) && self.event == other.event && self.label == other.label
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub pictures: Vec<Picture>,
    /// The picture that the caption is about. Only its subjects can be selected.
    #[prop_or_default]
    pub current: Option<usize>,
    #[prop_or_default]
    pub selectable: Vec<String>,
    #[prop_or_default]
    pub selected: Vec<String>,
    #[prop_or_default]
    pub onselect: Callback<String>,
    #[prop_or_default]
    pub playhead: Playhead,
}

/// Shows variants side by side if they fit, and otherwise one at a time.
#[component]
pub fn Pictures(props: &Props) -> Html {
    let (lang, root) = (use_lang(), use_node_ref());
    let width = use_size(root.clone()).width;
    let tab = use_state_eq(|| 0);
    let set_tab = tab.setter();
    use_effect_with((props.current, props.pictures.clone()), move |(current, _)| {
        set_tab.set(current.unwrap_or(0));
    });
    let count = props.pictures.len();
    let has_tabs = count > 1 && width < count as f64 * (Width::Narrow.pixels() + 2.0 * PADDING);
    let column = (width / if has_tabs { 1.0 } else { count as f64 } - 2.0 * PADDING).floor();
    let compact_height = *use_memo(
        (props.pictures.clone(), column, lang),
        |(pictures, width, lang)| {
            let viewport = Viewport {
                width: width.max(Width::Narrow.pixels()),
                ..Width::Narrow.into()
            };
            let heights = pictures
                .iter()
                .map(|picture| picture.story.draw_in(picture.event, viewport, *lang).height);
            heights.fold(0.0, f64::max)
        },
    );
    let shown = props
        .pictures
        .iter()
        .enumerate()
        .filter(|(index, _)| width > 0.0 && (!has_tabs || *index == *tab));
    let variants = shown.map(|(index, picture)| {
        let is_current = props.current == Some(index);
        let subjects = |subjects: &Vec<String>| if is_current { subjects.clone() } else { Vec::new() };
        html! {
            <div key={index} class={classes!("variant", is_current.then_some("current"))}>
                if count > 1 && !has_tabs {
                    <p class="variant-label">{&picture.label}</p>
                }
                <Variant picture={picture.clone()} {compact_height} selectable={subjects(&props.selectable)} selected={subjects(&props.selected)} onselect={&props.onselect} playhead={props.playhead.clone()} />
            </div>
        }
    });
    let choices: Vec<_> = props
        .pictures
        .iter()
        .map(|picture| Segment::word(picture.label.clone()))
        .collect();
    let set_tab = tab.setter();
    html! {
        <div ref={root} class="learn-stage" ~style={format!("--compact-height:{compact_height}px")}>
            if has_tabs {
                <Segments label={tr!(lang, learn_variants)} {choices} chosen={*tab} on_choose={move |tab| set_tab.set(tab)} />
            }
            <div class="variants">{for variants}</div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct VariantProps {
    picture: Picture,
    /// The height of the stage where the page scrolls instead of fitting the window.
    compact_height: f64,
    selectable: Vec<String>,
    selected: Vec<String>,
    onselect: Callback<String>,
    playhead: Playhead,
}

#[component]
fn Variant(props: &VariantProps) -> Html {
    let (lang, space) = (use_lang(), use_state_eq(|| None::<Viewport>));
    let viewport = space.map(|space| Viewport {
        width: space.width.max(Width::Narrow.pixels()),
        height: space
            .height
            .filter(|height| (height - props.compact_height).abs() > 1.0),
        interactive: false,
    });
    let previous = use_mut_ref(|| None::<Picture>);
    let subjects = [props.selectable.clone(), props.selected.clone()].concat();
    let subjects = subjects.into_iter().collect::<BTreeSet<_>>();
    let clip = use_memo(
        (props.picture.clone(), viewport, lang, subjects),
        |(picture, viewport, _, subjects)| {
            let viewport = (*viewport)?;
            let mut clip = match previous
                .replace(Some(picture.clone()))
                .filter(|previous| previous != picture)
            {
                Some(previous) => picture.clip_from(&previous, viewport, lang),
                None => Clip::still(picture.story.draw_in(picture.event, viewport, lang)),
            };
            for group in clip.groups_mut() {
                if let Some(subject) = group.subject.clone().filter(|subject| subjects.contains(subject)) {
                    group.control(subject);
                }
            }
            Some(Rc::new(clip))
        },
    );
    let (selectable, onselect, set_space) =
        (props.selectable.clone(), props.onselect.clone(), space.setter());
    let on_activate = move |Activation { control, .. }| {
        if selectable.contains(&control) {
            onselect.emit(control);
        }
    };
    html! {
        <Stage clip={(*clip).clone()} label={props.picture.label.clone()} selected={props.selected.clone()} playhead={props.playhead.clone()} on_resize={move |space| set_space.set(Some(space))} {on_activate} />
    }
}
