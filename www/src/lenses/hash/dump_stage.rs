use super::dump_text::DumpText;
use super::field_list::FieldList;
use super::jobs::use_send;
use super::state::{Comparison, HashAct, Subject, by_revision, changed_parts};
use crate::components::CopyButton;
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_core::Set;
use kubeloupe_core::hash::analyse::Origin;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// What is hashed of what.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is looked at.
    pub subject: Rc<Subject>,
    /// What it is compared with, where somebody chose something.
    pub comparison: Option<Rc<Comparison>>,
    /// The part that is chosen.
    pub part: Option<usize>,
    /// Fields that say nothing are listed too.
    pub all: bool,
    /// A line for each field.
    pub broken: bool,
}

/// A part that is pointed at, and from which side: the other one shows it.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pointed {
    /// The part.
    pub part: usize,
    /// It is pointed at in the list.
    pub in_list: bool,
}

/// The text that is hashed beside the fields that contribute to it. What is pointed at or chosen on one side is marked on
/// the other.
#[component]
pub fn DumpStage(props: &Props) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let pointed = use_state_eq(|| None::<Pointed>);
    let changed = use_memo(
        (props.subject.clone(), props.comparison.clone()),
        |(subject, comparison)| match comparison {
            Some(compared) => changed_parts(&subject.explained, &compared.differences),
            None => Set::default(),
        },
    );
    {
        // A part of another text is none of this one.
        let pointed = pointed.clone();
        use_effect_with(props.subject.clone(), move |_| pointed.set(None));
    }
    let on_point = {
        let setter = pointed.setter();
        Callback::from(move |part: Option<Pointed>| setter.set(part))
    };
    let on_choose = send.reform(move |part: Option<usize>| HashAct::Part(part));
    let on_layout = send.reform(move |number: usize| HashAct::Broken(number == 0));
    let text = {
        let subject = props.subject.clone();
        Callback::from(move |()| subject.explained.text.clone())
    };
    let layouts = vec![
        Segment::explained(tr!(lang, hash_by_field), tr!(lang, hash_by_field_about)),
        Segment::explained(tr!(lang, hash_raw), tr!(lang, hash_raw_about)),
    ];
    let size = props.subject.explained.text.len();
    let title = if by_revision(&props.subject.entry) {
        tr!(lang, hash_revision_title, bytes = size)
    } else {
        tr!(lang, hash_input_title, bytes = size)
    };
    let part = props
        .part
        .and_then(|part| props.subject.explained.parts.get(part));
    html! {
        <div class="hash-dump">
            <FieldList
                subject={props.subject.clone()}
                changed={changed.clone()}
                part={props.part}
                pointed={*pointed}
                all={props.all}
                on_point={on_point.clone()}
                on_choose={on_choose.clone()}
            />
            <div class="hash-text-side">
                <header>
                    <h3 id="hash-dump-title">{title}</h3>
                    <Segments label={tr!(lang, hash_layout)} choices={layouts} chosen={usize::from(!props.broken)} on_choose={on_layout} />
                    <CopyButton label={tr!(lang, app_copy)} {text} />
                </header>
                <DumpText
                    subject={props.subject.clone()}
                    {changed}
                    part={props.part}
                    pointed={*pointed}
                    broken={props.broken}
                    {on_point}
                    {on_choose}
                />
                <footer>
                    if let Some(part) = part {
                        <p class="hash-part">
                            <b>{if part.field.is_empty() { part.go.clone() } else { part.field.clone() }}</b>
                            <code>{part.go.clone()}</code>
                            <span>{origin_text(part.origin, lang).1}</span>
                            <span>{tr!(lang, hash_bytes, start = part.start.to_string(), end = part.end.to_string())}</span>
                        </p>
                    } else {
                        <ul class="hash-legend">
                            for origin in [Origin::Given, Origin::Default, Origin::Rewritten, Origin::Zero] {
                                <li title={origin_text(origin, lang).1}><OriginMark {origin} />{origin_text(origin, lang).0}</li>
                            }
                            if props.comparison.is_some() {
                                <li><i class="differs" aria-hidden="true">{"≠"}</i>{tr!(lang, hash_differs)}</li>
                            }
                        </ul>
                    }
                </footer>
            </div>
        </div>
    }
}

/// Whose mark.
#[derive(Properties, Clone, PartialEq)]
pub struct MarkProps {
    /// Where a value comes from.
    pub origin: Origin,
}

/// Where a value comes from, as a shape.
#[component]
pub fn OriginMark(MarkProps { origin }: &MarkProps) -> Html {
    html! { <i class={classes!("origin", origin_class(*origin))} aria-hidden="true"></i> }
}

/// The name and the explanation of an origin.
pub fn origin_text(origin: Origin, lang: Lang) -> (&'static str, &'static str) {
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

/// The class of an origin.
pub fn origin_class(origin: Origin) -> &'static str {
    match origin {
        Origin::Given => "given",
        Origin::Rewritten => "rewritten",
        Origin::Default => "default",
        Origin::Zero => "zero",
    }
}
