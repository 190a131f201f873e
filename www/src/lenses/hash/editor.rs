use super::StateProps;
use super::state::MAX_EDITED_BYTES;
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_core::hash::internal::Form;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The selected workload's manifest, and the form in which it is hashed.
#[component]
pub(super) fn Editor(StateProps { state }: &StateProps) -> Html {
    let (lang, node) = (use_lang(), use_node_ref());

    let (workload, error) = (state.workload().cloned(), &state.edit_error);
    // Invalid text stays in the field until another workload is selected or the edit is discarded.
    let field = node.clone();
    use_effect_with(
        (workload.clone(), error.is_none()),
        move |(workload, is_valid)| {
            let text = workload.as_ref().and_then(|workload| workload.text.as_deref());
            if let (Some(field), Some(text), true) = (field.cast::<HtmlTextAreaElement>(), text, is_valid)
                && field.value() != text
            {
                field.set_value(text);
            }
        },
    );
    let Some(workload) = workload else {
        return html! { <section class="hash-editor"></section> };
    };
    let oninput = state.callback(move |state, event: InputEvent| {
        state.enter_text(
            &event.target_unchecked_into::<HtmlTextAreaElement>().value(),
            lang,
        )
    });
    let choices = vec![
        Segment::explained(tr!(lang, hash_manifest), tr!(lang, hash_manifest_about)),
        Segment::explained(tr!(lang, hash_stored), tr!(lang, hash_stored_about)),
    ];
    let on_choose =
        state.callback(|state, index: usize| state.set_form([Form::Manifest, Form::Stored][index]));
    html! {
        <section class="hash-editor" aria-labelledby="hash-editor-title">
            <header>
                <h2 id="hash-editor-title">{tr!(lang, hash_template_title)}</h2>
                <Segments label={tr!(lang, hash_form)} {choices} chosen={usize::from(workload.object.form != Form::Manifest)} {on_choose} />
            </header>
            if workload.text.is_some() {
                <textarea
                    ref={node}
                    id="hash-text"
                    aria-label={tr!(lang, hash_edit_label)}
                    aria-invalid={error.is_some().to_string()}
                    aria-describedby="hash-editor-status"
                    spellcheck="false"
                    autocomplete="off"
                    wrap="off"
                    maxlength={MAX_EDITED_BYTES.to_string()}
                    {oninput}
                />
            } else {
                <p class="note">{tr!(lang, hash_too_long)}</p>
            }
            <div id="hash-editor-status" aria-live="polite">
                if let Some(error) = error {
                    <p class="hash-error"><b>{&**error}</b>{" "}{tr!(lang, hash_last_valid)}</p>
                } else {
                    <p class="note">{tr!(lang, hash_edit_hint)}</p>
                }
                if workload.is_edited || error.is_some() {
                    <button type="button" class="ghost" onclick={state.callback(|state, _| state.discard_edits())}>{tr!(lang, hash_revert)}</button>
                }
            </div>
        </section>
    }
}
