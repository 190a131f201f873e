//! The hashed text beside a list of its fields. A part that is hovered or selected on one side is marked on both.

mod field_list;
mod text;

use super::super::results::Results;
use super::super::state::{HashState, changed_parts, field_path, field_rows};
use crate::components::CopyButton;
use crate::store::Store;
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_core::Set;
use kubeloupe_core::hash::analyse::{AnnotatedDump, Origin};
use kubeloupe_formats::text::Lang;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub state: Store<HashState>,
    pub results: Results,
}

/// The hashed text, and the indexes of its marked parts.
struct MarkedText<'a> {
    explained: &'a AnnotatedDump,
    changed: &'a Set<usize>,
    selected: Option<usize>,
    hovered: Option<usize>,
}

impl MarkedText<'_> {
    fn classes(&self, index: usize) -> Classes {
        classes!(
            self.changed.contains(&index).then_some("changed"),
            (self.selected == Some(index)).then_some("selected"),
            (self.hovered == Some(index)).then_some("hovered"),
        )
    }
}

#[component]
pub fn HashInput(Props { state, results }: &Props) -> Html {
    let (lang, list, text) = (use_lang(), use_node_ref(), use_node_ref());
    let listed = use_memo((results.clone(), state.all_fields), |(results, all_fields)| {
        let explained = &results.hashed.explained;
        let differences = results
            .comparison
            .as_ref()
            .map_or(&[][..], |comparison| &comparison.differences[..]);
        let changed = changed_parts(explained, differences);
        (field_rows(explained, &changed, *all_fields), changed)
    });
    let ((rows, omitted), changed) = &*listed;
    let (hovered, selected) = (use_state_eq(|| None), state.part);
    let sides = [list.clone(), text.clone()];
    use_effect_with((selected, state.raw), move |_| {
        sides.iter().for_each(|side| reveal(side, selected))
    });
    // Only the other side scrolls, so that nothing moves under the pointer.
    let hover_revealing = |other: &NodeRef| {
        let (other, hovered) = (other.clone(), hovered.setter());
        move |event: MouseEvent| {
            let part = part_at(&event);
            reveal(&other, part);
            hovered.set(part);
        }
    };
    let clear_hover = hovered.setter();
    let (key_rows, store) = (listed.clone(), state.clone());
    let onkeydown = move |event: KeyboardEvent| {
        let ((rows, _), _) = &*key_rows;
        if let Some(part) = field_list::part_after_key(rows, selected, &event.key()) {
            event.prevent_default();
            event.stop_propagation();
            store.update(|state| state.part = Some(part));
        }
    };
    let onclick = state.callback(move |state, event: MouseEvent| {
        state.part = part_at(&event).filter(|&part| Some(part) != selected)
    });

    let hashed = results.hashed.clone();
    let (explained, bytes) = (&results.hashed.explained, hashed.explained.text.len());
    let marked = MarkedText {
        explained,
        changed,
        selected,
        hovered: *hovered,
    };
    let title = match hashed.workload.hashes_revision_data() {
        true => tr!(lang, hash_revision_title, bytes = bytes),
        false => tr!(lang, hash_input_title, bytes = bytes),
    };
    let filters = vec![
        Segment::word(tr!(lang, hash_set_fields)),
        Segment::word(tr!(lang, hash_all_fields)),
    ];
    let layouts = vec![
        Segment::explained(tr!(lang, hash_by_field), tr!(lang, hash_by_field_about)),
        Segment::explained(tr!(lang, hash_raw), tr!(lang, hash_raw_about)),
    ];
    html! {
        <div class="hash-input" onmouseleave={move |_| clear_hover.set(None)}>
            <div>
                <header>
                    <h3 id="hash-fields-title">{tr!(lang, hash_fields_title)}</h3>
                    <Segments label={tr!(lang, hash_which_fields)} choices={filters} chosen={usize::from(state.all_fields)} on_choose={state.callback(|state, index| state.all_fields = index == 1)} />
                </header>
                <ul
                    ref={&list} class="hash-fields" role="listbox" tabindex="0" aria-labelledby="hash-fields-title"
                    aria-activedescendant={selected.filter(|part| rows.contains(part)).map(field_list::row_id)}
                    onmouseover={hover_revealing(&text)} onclick={&onclick} {onkeydown}
                >
                    for &index in rows {
                        {field_list::row(&marked, index, lang)}
                    }
                </ul>
                if *omitted > 0 {
                    <p class="note">{tr!(lang, hash_more_fields, count = omitted)}</p>
                }
            </div>
            <div>
                <header>
                    <h3 id="hash-dump-title">{title}</h3>
                    <Segments label={tr!(lang, hash_layout)} choices={layouts} chosen={usize::from(state.raw)} on_choose={state.callback(|state, index| state.raw = index == 1)} />
                    <CopyButton label={tr!(lang, app_copy)} text={Callback::from(move |()| hashed.explained.text.clone())} />
                </header>
                <div
                    ref={&text} class={classes!("hash-dump", (!state.raw).then_some("by-field"))} role="region" tabindex="0" aria-labelledby="hash-dump-title"
                    onmouseover={hover_revealing(&list)} {onclick}
                >{text::text(&marked, lang)}</div>
            </div>
            {footer(&marked, results.comparison.is_some(), lang)}
        </div>
    }
}

/// The details of the selected part, or else the legend.
fn footer(marked: &MarkedText<'_>, is_compared: bool, lang: Lang) -> Html {
    let origins = [Origin::Given, Origin::Default, Origin::Rewritten, Origin::Zero];
    html! {
        <div class="hash-legend">
            if let Some(part) = marked.selected.and_then(|index| marked.explained.parts.get(index)) {
                <b>{field_path(&part.field, &part.go)}</b>
                <code>{&part.go}</code>
                <span>{origin_text(part.origin, lang).1}</span>
                <span>{tr!(lang, hash_bytes, start = part.start.to_string(), end = part.end.to_string())}</span>
            } else {
                for origin in origins {
                    <span title={origin_text(origin, lang).1}><i class={classes!("hash-origin", origin_class(origin))}></i>{origin_text(origin, lang).0}</span>
                }
                if is_compared {
                    <span><b class="hash-error" aria-hidden="true">{"≠ "}</b>{tr!(lang, hash_differs)}</span>
                }
            }
        </div>
    }
}

/// The name and the explanation of an origin.
fn origin_text(origin: Origin, lang: Lang) -> (&'static str, &'static str) {
    match origin {
        Origin::Given => (tr!(lang, hash_origin_given), tr!(lang, hash_origin_given_about)),
        Origin::Rewritten => (
            tr!(lang, hash_origin_rewritten),
            tr!(lang, hash_origin_rewritten_about),
        ),
        Origin::Default => (
            tr!(lang, hash_origin_default),
            tr!(lang, hash_origin_default_about),
        ),
        Origin::Zero => (tr!(lang, hash_origin_zero), tr!(lang, hash_origin_zero_about)),
    }
}

fn origin_class(origin: Origin) -> &'static str {
    match origin {
        Origin::Given => "specified",
        Origin::Rewritten => "normalized",
        Origin::Default => "default",
        Origin::Zero => "unset",
    }
}

/// The index of the part under the pointer.
fn part_at(event: &MouseEvent) -> Option<usize> {
    let element = event
        .target_dyn_into::<Element>()?
        .closest("[data-part]")
        .ok()??;
    element.get_attribute("data-part")?.parse().ok()
}

fn reveal(container: &NodeRef, part: Option<usize>) {
    part.and_then(|part| crate::ui::reveal(container, &format!("[data-part=\"{part}\"]"), 0.0));
}
