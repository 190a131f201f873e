use super::workbench::use_workbench;
use crate::components::SheetFrame;
use crate::state::Lens;
use crate::store::{ShellState, use_shell};
use crate::ui::{Glossary, use_lang};
use yew::prelude::*;

/// The glossary, and the keys of the current screen.
#[component]
pub fn HelpSheet() -> Html {
    let (lang, stores, shell) = (use_lang(), use_workbench(), use_shell());
    html! {
        <SheetFrame title={tr!(lang, help_title)} class="right">
            <Glossary {lang} />
            <dl class="shortcuts">
                for (keys, description) in shortcuts(&shell, stores.host().is_page()) {
                    <dt>{keys.split(' ').map(|key| html! { <kbd>{key}</kbd> }).collect::<Html>()}</dt>
                    <dd>{description}</dd>
                }
            </dl>
        </SheetFrame>
    }
}

fn shortcuts(shell: &ShellState, is_page: bool) -> Vec<(&'static str, &'static str)> {
    let lang = shell.language;
    let is_workbench = !shell.covered;
    let is_deletion = shell.shows(Lens::Deletion);
    let has_playback = is_workbench && shell.lens != Lens::Hash;
    let has_steps = has_playback || shell.covered;
    let all = [
        (has_playback, "Space", tr!(lang, help_play)),
        (has_steps, "← →", tr!(lang, help_step)),
        (has_steps, "Home End", tr!(lang, help_ends)),
        (shell.shows(Lens::Hash), "← →", tr!(lang, help_version)),
        (shell.shows(Lens::Hash), "1–6 0", tr!(lang, help_hash_tabs)),
        (has_playback, "↑ ↓ ← →", tr!(lang, help_picture)),
        (has_playback, "Enter", tr!(lang, help_activate)),
        (
            is_deletion,
            "Shift+↑ Shift+↓ Shift+← Shift+→",
            tr!(lang, help_move),
        ),
        (is_workbench, ", .", tr!(lang, help_lines)),
        (is_deletion, "Delete", tr!(lang, help_remove)),
        (is_deletion, "+ − 0", tr!(lang, help_zoom)),
        (is_deletion, "1 2 3 4", tr!(lang, help_policy)),
        (is_deletion, "A", tr!(lang, help_add)),
        (is_deletion, "/", tr!(lang, help_find)),
        (is_deletion, "D", tr!(lang, help_findings)),
        (is_deletion, "K", tr!(lang, help_all_steps)),
        (is_deletion, "N I V", tr!(lang, help_jumps)),
        (is_deletion, "Ctrl+Z Ctrl+Y", tr!(lang, help_undo)),
        (is_workbench, "[ ]", tr!(lang, help_views)),
        (is_page, "P", tr!(lang, present_start)),
        (is_workbench, "S", tr!(lang, share_title)),
        (true, "O", tr!(lang, open_title)),
        (true, "Esc", tr!(lang, help_close)),
        (is_workbench, "?", tr!(lang, help_show)),
    ];
    all.into_iter()
        .filter_map(|(applies, keys, description)| applies.then_some((keys, description)))
        .collect()
}
