//! Fits one picture, or several variants, into the available space.

use crate::hooks::{use_desk, use_size};
use crate::ui::{Figure, Segment, Segments, use_lang};
use kubeloupe_engine::figure::{Story, Width};
use kubeloupe_engine::picture::Drawing;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// The padding of `.variant` and the height of its label, in pixels.
const PADDING: f64 = 8.0;
const LABEL_HEIGHT: f64 = 40.0;

/// One frame of a story, in both widths.
#[derive(Clone, PartialEq)]
pub struct Picture {
    label: String,
    narrow: Rc<Drawing>,
    wide: Rc<Drawing>,
}

impl Picture {
    pub fn new(story: &Story, event: usize, label: String, lang: Lang) -> Self {
        let [narrow, wide] =
            [Width::Narrow, Width::Wide].map(|width| Rc::new(story.draw(event, width, lang)));
        Picture { label, narrow, wide }
    }

    /// The subjects that are drawn.
    pub fn subjects(&self) -> impl Iterator<Item = String> {
        self.wide.groups.iter().filter_map(|group| group.subject.clone())
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub pictures: Vec<Picture>,
    /// The picture that the caption is about. Only its subjects can be selected.
    #[prop_or_default]
    pub current: Option<usize>,
    /// Widens the range of scales, so that a projected picture fills the space and is not cut.
    #[prop_or_default]
    pub presenting: bool,
    #[prop_or_default]
    pub selectable: Vec<String>,
    #[prop_or_default]
    pub selected: Vec<String>,
    #[prop_or_default]
    pub onselect: Callback<String>,
}

/// Shows variants side by side if they fit, and otherwise one at a time.
#[component]
pub fn Stage(props: &Props) -> Html {
    let (lang, is_page, root) = (use_lang(), use_desk().host().is_page(), use_node_ref());
    let size = use_size(root.clone());
    let tab = use_state_eq(|| 0);
    let set_tab = tab.setter();
    use_effect_with((props.current, props.pictures.clone()), move |(current, _)| {
        set_tab.set(current.unwrap_or(0));
    });
    let has_variants = props.pictures.len() > 1;
    #[expect(clippy::cast_precision_loss, reason = "a lesson has at most three variants")]
    let column = size.width / props.pictures.len() as f64 - 2.0 * PADDING;
    let has_tabs = has_variants && column < Width::Narrow.pixels();
    let width = if has_tabs {
        size.width - 2.0 * PADDING
    } else {
        column
    };
    let margins = 2.0 * PADDING + if has_variants { LABEL_HEIGHT } else { 0.0 };
    let height = size.height - margins;
    let drawing = |picture: &Picture| {
        Rc::clone(if width < Width::Wide.pixels() {
            &picture.narrow
        } else {
            &picture.wide
        })
    };
    // In an element, the picture determines the height.
    let (least, most) = match (is_page, props.presenting) {
        (false, _) => (1.0, 1.0),
        (true, false) => (0.85, 1.6),
        (true, true) => (0.5, 4.0),
    };
    let scales = props
        .pictures
        .iter()
        .map(drawing)
        .map(|drawing| (width / drawing.width).min(height / drawing.height));
    let scale = scales.fold(most, f64::min).max(least);
    let shown = props
        .pictures
        .iter()
        .enumerate()
        .filter(|(index, _)| size.width > 0.0 && (!has_tabs || *index == *tab));
    let figures = shown.map(|(index, picture)| {
        let (drawing, is_current) = (drawing(picture), props.current == Some(index));
        let subjects = |subjects: &Vec<String>| if is_current { subjects.clone() } else { Vec::new() };
        html! {
            <div key={index} class={classes!("variant", is_current.then_some("current"))} ~style={format!("--figure-width:{}px", (drawing.width * scale).floor())}>
                if has_variants && !has_tabs {
                    <p class="variant-label">{&picture.label}</p>
                }
                <Figure drawing={drawing.clone()} label={picture.label.clone()} selectable={subjects(&props.selectable)} selected={subjects(&props.selected)} onselect={&props.onselect} />
            </div>
        }
    });
    let tallest = props
        .pictures
        .iter()
        .map(|picture| drawing(picture).height)
        .fold(0.0, f64::max);
    let scrolls = is_page && tallest * scale > height + 1.0;
    let choices: Vec<_> = props
        .pictures
        .iter()
        .map(|picture| Segment::word(picture.label.clone()))
        .collect();
    let set_tab = tab.setter();
    html! {
        <div ref={root} class="learn-stage" ~style={format!("--natural-height:{}px", tallest + margins)} tabindex={scrolls.then_some("0")}>
            if has_tabs {
                <Segments label={tr!(lang, learn_variants)} {choices} chosen={*tab} on_choose={move |tab| set_tab.set(tab)} />
            }
            <div class="variants">{for figures}</div>
        </div>
    }
}
