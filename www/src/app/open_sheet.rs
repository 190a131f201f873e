use super::open_files::{open_list, open_text};
use super::workbench::use_workbench;
use crate::components::{CopyButton, SheetFrame};
use crate::state::FILE_TYPES;
use crate::ui::use_lang;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// Opens files, a folder or pasted text.
#[component]
pub fn OpenSheet() -> Html {
    let (lang, stores, textarea) = (use_lang(), use_workbench(), use_node_ref());
    let on_files = {
        let stores = stores.clone();
        Callback::from(move |event: Event| {
            if let Some(files) = event.target_unchecked_into::<HtmlInputElement>().files() {
                open_list(&stores, files);
            }
        })
    };
    let node = textarea.clone();
    let on_pasted = move |_| {
        let text = node
            .cast::<HtmlTextAreaElement>()
            .map(|textarea| textarea.value());
        match text.filter(|text| !text.trim().is_empty()) {
            Some(text) => open_text(&stores, tr!(lang, open_pasted_name), &text),
            None => stores.shell.report(tr!(lang, open_nothing_pasted)),
        }
    };
    let command = || {
        format!(
            "{} > dump.json",
            kubeloupe_formats::forecast::internal::dump_command()
        )
    };
    html! {
        <SheetFrame title={tr!(lang, open_title)}>
            <p>{tr!(lang, open_lead)}</p>
            <p class="dump-command">
                <code>{command()}</code>
                <CopyButton label={tr!(lang, open_copy_command)} text={move |()| command()} />
            </p>
            <p class="sheet-row">
                <label class="file primary">{tr!(lang, open_file)}<input type="file" multiple=true accept={FILE_TYPES} onchange={&on_files} /></label>
                <label class="file ghost">{tr!(lang, open_folder)}<input type="file" webkitdirectory=true onchange={on_files} /></label>
            </p>
            <hr />
            <label class="sheet-field">
                {tr!(lang, open_paste)}
                <textarea id="paste" ref={textarea} rows="6" spellcheck="false" placeholder="apiVersion: v1" />
            </label>
            <p><button type="button" class="ghost" onclick={on_pasted}>{tr!(lang, open_pasted)}</button></p>
            <p class="note">{tr!(lang, open_private)}</p>
            <p class="note">{tr!(lang, private_rule)}</p>
        </SheetFrame>
    }
}
