use super::jobs::use_send;
use super::state::{Entry, HashAct, MAX_EDITED_BYTES, edited};
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_core::hash::Form;
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// Whose text.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The entry.
    pub entry: Option<Rc<Entry>>,
    /// Why what is typed is no template.
    pub problem: Option<Rc<str>>,
}

/// The text of the chosen template, to be changed, and what it is taken for.
#[component]
pub fn TemplatePanel(Props { entry, problem }: &Props) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let node = use_node_ref();
    {
        // The field belongs to whoever types in it, until another text is looked at.
        let node = node.clone();
        use_effect_with((entry.clone(), problem.is_none()), move |(entry, is_read)| {
            let field = node.cast::<HtmlTextAreaElement>();
            let text = entry.as_ref().and_then(|entry| entry.text.as_deref());
            if let (Some(field), Some(text), true) = (field, text, is_read)
                && field.value() != text
            {
                field.set_value(text);
            }
        });
    }
    let Some(entry) = entry else {
        return html! { <section class="hash-template" aria-label={tr!(lang, hash_template_title)} aria-busy="true"></section> };
    };
    let original = entry.clone();
    let oninput = send.reform(move |event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        match edited(&original, &field.value(), lang) {
            Ok(entry) => HashAct::Edit(Rc::new(entry)),
            Err(cause) => HashAct::EditProblem(Some(cause.into())),
        }
    });
    let on_revert = send.reform(move |_: MouseEvent| HashAct::Revert);
    let forms = [Form::Manifest, Form::Stored];
    let on_form = send.reform(move |number: usize| HashAct::TakeAs(forms[number]));
    let choices = vec![
        Segment::explained(tr!(lang, hash_manifest), tr!(lang, hash_manifest_about)),
        Segment::explained(tr!(lang, hash_stored), tr!(lang, hash_stored_about)),
    ];
    html! {
        <section class="hash-template" aria-labelledby="hash-template-title">
            <header>
                <h2 id="hash-template-title">{tr!(lang, hash_template_title)}</h2>
                <small>{tr!(lang, hash_form)}</small>
                <Segments label={tr!(lang, hash_form)} {choices} chosen={usize::from(entry.object.form != Form::Manifest)} on_choose={on_form} />
            </header>
            if entry.text.is_some() {
                <textarea
                    ref={node}
                    id="hash-text"
                    aria-label={tr!(lang, hash_edit_label)}
                    aria-invalid={problem.is_some().to_string()}
                    aria-describedby="hash-text-problem"
                    spellcheck="false"
                    autocomplete="off"
                    wrap="off"
                    maxlength={MAX_EDITED_BYTES.to_string()}
                    {oninput}
                />
            } else {
                <p class="note">{tr!(lang, hash_too_long)}</p>
            }
            <div class="hash-text-foot" id="hash-text-problem" aria-live="polite">
                if let Some(problem) = problem {
                    <p class="hash-wrong"><b>{problem.to_string()}</b>{" "}{tr!(lang, hash_last_valid)}</p>
                } else {
                    <p class="note">{tr!(lang, hash_edit_hint)}{" "}{tr!(lang, hash_private)}</p>
                }
                if entry.changed || problem.is_some() {
                    <button type="button" class="ghost" onclick={on_revert}>{tr!(lang, hash_revert)}</button>
                }
            </div>
        </section>
    }
}
