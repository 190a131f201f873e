//! Glossary terms in running text, and the whole glossary.

use kubeloupe_engine::glossary::{Term, annotate, terms};
use kubeloupe_formats::text::Lang;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The distance in pixels between a definition and its term, or the window's edge.
const GAP: f64 = 6.0;

#[derive(Properties, PartialEq)]
pub struct TermsProps {
    pub lang: Lang,
    pub text: AttrValue,
}

/// Inline text in which the first mention of each term is a button that shows its definition.
#[component]
pub fn Terms(TermsProps { lang, text }: &TermsProps) -> Html {
    let pieces = annotate(text, *lang).into_iter();
    pieces
        .map(|(piece, term)| match term {
            Some(term) => html! { <Mention key={term.name} {term} text={piece.to_owned()} /> },
            None => piece.into(),
        })
        .collect()
}

#[derive(Properties, PartialEq)]
struct MentionProps {
    term: Term,
    text: AttrValue,
}

#[component]
fn Mention(MentionProps { term, text }: &MentionProps) -> Html {
    let (button, popover) = (use_node_ref(), use_node_ref());
    let open = use_state_eq(|| false);
    use_effect_with(
        (*open, button.clone(), popover.clone()),
        |(open, button, popover)| {
            if *open {
                show(button, popover);
            }
        },
    );
    let onclick = use_callback(open.clone(), |_: MouseEvent, open| open.set(!**open));
    let onblur = use_callback(open.setter(), |_: FocusEvent, open| open.set(false));
    let onkeydown = use_callback(open.clone(), |event: KeyboardEvent, open| {
        if **open && event.key() == "Escape" {
            event.prevent_default();
            open.set(false);
        }
    });
    html! {
        <>
            <button ref={button} type="button" class="term" aria-expanded={open.to_string()} {onclick} {onblur} {onkeydown}>{text}</button>
            <span aria-live="polite">
                if *open {
                    <span ref={popover} class="term-definition" popover="manual"><b>{term.name}</b>{" "}{term.definition}</span>
                }
            </span>
        </>
    }
}

/// Opens the popover below the button, or above it if there is no room. It is in the top layer, so no panel clips it.
fn show(button: &NodeRef, popover: &NodeRef) -> Option<()> {
    let (button, popover) = (button.cast::<HtmlElement>()?, popover.cast::<HtmlElement>()?);
    // Safari does not focus a button on click, and only losing the focus closes the popover.
    button.focus().ok()?;
    popover.show_popover().ok()?;
    let window = web_sys::window()?;
    let (anchor, size) = (
        button.get_bounding_client_rect(),
        popover.get_bounding_client_rect(),
    );
    let width = f64::from(window.document()?.document_element()?.client_width());
    let left = anchor.left().min(width - size.width() - GAP).max(GAP);
    let fits = anchor.bottom() + size.height() + GAP < window.inner_height().ok()?.as_f64()?;
    let top = if fits {
        anchor.bottom() + GAP
    } else {
        anchor.top() - size.height() - GAP
    };
    let (left, top) = (left + window.scroll_x().ok()?, top + window.scroll_y().ok()?);
    popover
        .style()
        .set_property("inset", &format!("{top}px auto auto {left}px"))
        .ok()
}

#[derive(Properties, PartialEq)]
pub struct GlossaryProps {
    pub lang: Lang,
}

/// All terms with their definitions, folded at first.
#[component]
pub fn Glossary(&GlossaryProps { lang }: &GlossaryProps) -> Html {
    html! {
        <details class="glossary">
            <summary>{tr!(lang, glossary_title)}</summary>
            <dl>
                for term in terms(lang) {
                    <dt>{term.name}</dt>
                    <dd>{term.definition}</dd>
                }
            </dl>
        </details>
    }
}
