//! Links the technical terms in a compiled lesson to the glossary.

use super::compiled::{RichText, Script, Span, Term};
use kubeloupe_engine::glossary;
use kubeloupe_formats::text::Lang;

/// Marks the terms in captions, explanations and the hint, and lists their definitions.
pub(super) fn link_glossary_terms(script: &mut Script) {
    for scene in &mut script.scenes {
        link_terms(&mut scene.text, &mut script.terms);
        if let Some(question) = &mut scene.question {
            link_terms(&mut question.explanation, &mut script.terms);
        }
        for value in scene.slider.iter_mut().flat_map(|slider| &mut slider.values) {
            if let Some(text) = &mut value.text {
                link_terms(text, &mut script.terms);
            }
        }
    }
    if let Some(challenge) = &mut script.challenge {
        link_terms(&mut challenge.hint, &mut script.terms);
    }
}

/// Links the first mention of each term in `text`, if the glossary exists in the text's language.
fn link_terms(text: &mut RichText, terms: &mut Vec<Term>) {
    let lang = Lang::of_tag(&text.lang);
    if text.lang.split('-').next() != lang.tag().split('-').next() {
        return;
    }
    let mut linked_indexes = Vec::new();
    for span in std::mem::take(&mut text.spans) {
        // In code, a plain word such as `Orphan` can be the value of an operator's own field.
        let is_plain_code = span.code
            && span
                .text
                .chars()
                .skip(1)
                .all(|character| character.is_ascii_lowercase());
        for (part, glossary_term) in glossary::annotate(&span.text, lang) {
            let glossary_term = glossary_term.filter(|_| !is_plain_code);
            let index = glossary_term.map(|glossary::Term { name, definition, .. }| {
                let term = Term { name, definition };
                terms.iter().position(|known| *known == term).unwrap_or_else(|| {
                    terms.push(term);
                    terms.len() - 1
                })
            });
            let new_term_index = index.filter(|index| !linked_indexes.contains(index));
            linked_indexes.extend(new_term_index);
            text.spans.push(Span {
                text: part.to_owned(),
                term: new_term_index,
                ..span
            });
        }
    }
}
