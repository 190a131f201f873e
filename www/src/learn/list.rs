//! The built-in lessons, with the reader's progress.

use super::progress::Progress;
use crate::hooks::open_list;
use crate::lessons::BUILT_IN;
use crate::state::LEARN_ROUTE;
use crate::store::use_stores;
use crate::ui::use_lang;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[component]
pub fn LessonList() -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let progress: Vec<_> = BUILT_IN.iter().map(|lesson| Progress::load(lesson.id)).collect();
    let completed = progress.iter().filter(|progress| progress.completed).count();
    let suggested = progress.iter().position(|progress| !progress.completed);
    let items = BUILT_IN.iter().zip(&progress).enumerate().map(|(index, (lesson, progress))| {
        let is_suggested = suggested == Some(index);
        let status = match progress {
            Progress { completed: true, .. } => tr!(lang, learn_completed),
            Progress { page: 1.., .. } => tr!(lang, learn_continue),
            _ if is_suggested => tr!(lang, learn_start),
            _ => "",
        };
        html! {
            <li class={classes!(progress.completed.then_some("completed"), is_suggested.then_some("suggested"))}>
                <a href={format!("{LEARN_ROUTE}/{}", lesson.id)}>
                    <i aria-hidden="true">{index + 1}</i>
                    <b>{lesson.title[lang as usize]}</b>
                    <span>{lesson.question[lang as usize]}</span>
                    <small>{status}</small>
                </a>
            </li>
        }
    });
    let onchange = move |event: Event| {
        if let Some(files) = event.target_unchecked_into::<HtmlInputElement>().files() {
            open_list(&stores, files);
        }
    };
    // Otherwise, choosing the same file again after fixing it is not a change.
    let onclick = |event: MouseEvent| event.target_unchecked_into::<HtmlInputElement>().set_value("");
    html! {
        <main class="lesson-list">
            <h1>{tr!(lang, learn_heading)}</h1>
            <p>{tr!(lang, learn_about)}</p>
            <p class="lesson-progress">
                <progress aria-hidden="true" max={BUILT_IN.len().to_string()} value={completed.to_string()} />
                {tr!(lang, learn_progress, done = completed, total = BUILT_IN.len())}
            </p>
            <ol>{for items}</ol>
            <p class="lesson-own">
                {tr!(lang, learn_own)}
                <label class="file ghost">{tr!(lang, learn_open_file)}<input type="file" accept=".yaml,.yml,.json" {onchange} {onclick} /></label>
            </p>
        </main>
    }
}
