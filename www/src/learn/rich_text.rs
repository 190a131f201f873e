//! Renders lesson text. Its content only ever becomes text nodes.

use crate::ui::Terms;
use kubeloupe_engine::lesson::{Span, Text};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// Text without controls, for headings and buttons.
pub fn label(text: &Text, lang: Lang) -> Html {
    text.spans(lang)
        .iter()
        .map(|span| styled(span, span.text.as_str().into()))
        .collect()
}

/// Text whose terms open the glossary.
pub fn prose(text: &Text, lang: Lang) -> Html {
    text.spans(lang)
        .iter()
        .map(|span| styled(span, html! { <Terms {lang} text={span.text.clone()} /> }))
        .collect()
}

fn styled(span: &Span, content: Html) -> Html {
    [
        (span.code, "code"),
        (span.emphasis, "em"),
        (span.strong, "strong"),
    ]
    .into_iter()
    .filter(|(applies, _)| *applies)
    .fold(content, |content, (_, tag)| html! { <@{tag}>{content}</@> })
}
