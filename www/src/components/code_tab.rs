//! The Code tab: the function that is running, with its values.

use crate::hooks::use_lens_keys;
use crate::state::Sheet;
use crate::store::use_stores;
use crate::ui::{Select, reveal, use_lang};
use kubeloupe_engine::lenses::code::{CodeView, LineMove, Progress, Row, Tone};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub view: CodeView,
    /// What the controller waits for, if no line has run.
    pub waiting: Option<String>,
    pub on_move: Callback<LineMove>,
}

#[component]
pub fn CodeTab(
    Props {
        view,
        waiting,
        on_move,
    }: &Props,
) -> Html {
    let (lang, stores, list) = (use_lang(), use_stores(), use_node_ref());
    let step = on_move.clone();
    use_lens_keys(
        false,
        Callback::from(move |event: KeyboardEvent| {
            let to = match event.key().as_str() {
                "," => LineMove::Back,
                "." => LineMove::Forward,
                _ => return false,
            };
            step.emit(to);
            true
        }),
    );
    let current = view.rows.iter().find(|row| row.progress == Progress::Current);
    let node = list.clone();
    use_effect_with(current.cloned(), move |_| {
        _ = reveal(&node, "[aria-current]", 24.0)
    });
    let row = |row: &Row| {
        let (shell, rule) = (stores.shell.clone(), row.rule);
        let tone = match row.tone {
            Tone::Plain => None,
            Tone::Yes => Some("yes"),
            Tone::No => Some("no"),
            Tone::Failure => Some("failure"),
        };
        html! {
            <li key={row.id} class={classes!((row.progress == Progress::NotRun).then_some("not-run"))} aria-current={(row.progress == Progress::Current).then_some("step")}>
                <button type="button" title={tr!(lang, rule_title, rule = rule)} ~style={format!("--indent:{}", row.indent)} onclick={move |_| shell.set_sheet(Some(Sheet::Rule(rule)))}>
                    <code>{&row.text}</code>{" "}<span class={classes!(tone)}>{&row.value}</span>
                </button>
            </li>
        }
    };
    let last_visits = Vec::from_iter(view.calls.iter().map(|call| call.1));
    let on_call = on_move
        .reform(move |value: String| LineMove::To(last_visits[value.parse::<usize>().unwrap_or_default()]));
    let button = |to, label: &'static str, key: &'static str| {
        html! { <button type="button" class="ghost" aria-keyshortcuts={key} onclick={on_move.reform(move |_| to)}>{label}</button> }
    };
    html! {
        <div class="code-tab">
            <header>
                <h2><code>{view.function}</code></h2>
                <a href={view.source_url.clone()} target="_blank" rel="noopener noreferrer">{tr!(lang, code_source, version = format!("1.{}", view.minor))}</a>
            </header>
            if let Some(waiting) = waiting {
                <p class="code-waiting" role="status">{waiting}</p>
            }
            <div ref={list} class="code-listing">
                <ol class="code-lines" aria-label={view.function}>{for view.rows.iter().map(row)}</ol>
                <p class="note">{&view.about}{" "}{tr!(lang, code_hint)}</p>
            </div>
            <footer>
                {button(LineMove::Back, tr!(lang, code_previous_line), ",")}
                {button(LineMove::Forward, tr!(lang, code_next_line), ".")}
                if view.calls.len() > 1 {
                    <label>
                        <span class="unseen">{tr!(lang, code_calls)}</span>
                        <Select value={view.shown_call.to_string()} on_change={on_call}>
                            for (index, (title, _)) in view.calls.iter().enumerate() { <option value={index.to_string()}>{title}</option> }
                        </Select>
                    </label>
                }
            </footer>
        </div>
    }
}
