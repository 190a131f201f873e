//! The input line and log of the simulated kubectl.

use kubeloupe_engine::kubectl::{Completion, Outcome};
use kubeloupe_formats::text::Lang;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

const MAX_ENTRIES: usize = 50;
const MAX_COMPLETIONS: usize = 8;
/// The number of characters that fit in the dock's field. A longer line is repeated above it.
const FIELD_CHARS: usize = 36;

/// A command in the log.
#[derive(Clone, PartialEq, Debug)]
struct PromptEntry {
    command: String,
    outcome: Outcome,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The namespace of commands without `-n`.
    pub namespace: AttrValue,
    /// The commands that correspond to what the user did by other means. They end the history.
    #[prop_or_default]
    pub equivalents: Vec<String>,
    /// Runs a command at the shown step. Returns `None` if there is no cluster to run it against.
    pub run: Callback<String, Option<Outcome>>,
    pub complete: Callback<String, Vec<Completion>>,
}

/// The text of the input, and its position in the history.
#[derive(Clone, PartialEq, Default)]
struct Line {
    typed: String,
    /// How many commands back; 0 shows `typed`.
    recalled: usize,
}

/// A prompt with history and completion. Tab completes a started word if it can, and otherwise moves the focus.
///
/// It is one field in a [`Dock`](super::Dock), whose log opens while it has the focus.
#[component]
pub fn Prompt(props: &Props) -> Html {
    let (lang, input, log) = (super::use_lang(), use_node_ref(), use_node_ref());
    let entries = use_state(Vec::<PromptEntry>::new);
    let line = use_state_eq(Line::default);
    let history = Vec::from_iter(
        entries
            .iter()
            .map(|entry| &entry.command)
            .chain(&props.equivalents),
    );
    let text = history
        .get(history.len().saturating_sub(line.recalled))
        .map_or(&line.typed, |command| command)
        .clone();
    let completions = props.complete.emit(text.clone());
    let replace = use_callback((line.setter(), input.clone()), |typed: String, (line, input)| {
        line.set(Line { typed, recalled: 0 });
        input.cast::<HtmlInputElement>().map(|input| input.focus());
    });
    let scroll = use_callback(log.clone(), |(), log| {
        if let Some(log) = log.cast::<Element>() {
            log.set_scroll_top(log.scroll_height());
        }
    });
    use_effect_with(
        (entries.len(), text.is_empty(), scroll.clone()),
        |(.., scroll)| scroll.emit(()),
    );
    use_effect_with((text.clone(), input.clone()), |(_, input)| {
        // Browsers do not scroll to the caret when a script sets the value.
        if let Some(input) = input.cast::<HtmlInputElement>().filter(is_caret_at_end) {
            input.set_scroll_left(input.scroll_width());
        }
    });
    let onkeydown = {
        let (line, replace, oldest) = (line.clone(), replace.clone(), history.len());
        let extended = extend(&text, &completions);
        move |event: KeyboardEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let recall = |recalled: usize| {
                line.set(Line {
                    typed: line.typed.clone(),
                    recalled: recalled.min(oldest),
                })
            };
            match (event.key().as_str(), &extended) {
                _ if event.is_composing() || event.shift_key() => return,
                ("ArrowUp", _) => recall(line.recalled + 1),
                ("ArrowDown", _) => recall(line.recalled.saturating_sub(1)),
                ("Tab", Some(extended)) if is_caret_at_end(&input) => replace.emit(extended.clone()),
                ("Escape", _) => drop(input.blur()),
                _ => return,
            }
            event.prevent_default();
        }
    };
    let onsubmit = {
        let (input, replace, run, entries) =
            (input.clone(), replace.clone(), props.run.clone(), entries.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            // On a busy page, the field can be ahead of the last render.
            let Some(input) = input.cast::<HtmlInputElement>() else {
                return;
            };
            let command = input.value().trim().to_owned();
            input.set_value("");
            replace.emit(String::new());
            if !command.is_empty()
                && let Some(outcome) = run.emit(command.clone())
            {
                let earlier = &entries[entries.len().saturating_sub(MAX_ENTRIES - 1)..];
                entries.set([earlier, &[PromptEntry { command, outcome }]].concat());
            }
        }
    };
    let oninput =
        replace.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let placeholder = if props.equivalents.is_empty() {
        "kubectl …".to_owned()
    } else {
        props.equivalents.join("; ")
    };
    let acted = text.is_empty()
        && entries
            .last()
            .is_some_and(|entry| !entry.outcome.actions.is_empty());
    let shows_equivalent = !props.equivalents.is_empty();
    html! {
        <div class={classes!("prompt", acted.then_some("acted"), shows_equivalent.then_some("equivalent"))}>
            <div class="prompt-popup">
                <div ref={log} class="prompt-log" role="log" tabindex="0" aria-label={tr!(lang, prompt_log)}>
                    <p class="prompt-note">{tr!(lang, prompt_about, namespace = props.namespace.as_str())}</p>
                    {entries.iter().map(log_entry).collect::<Html>()}
                    if shows_equivalent {
                        <div class="prompt-entry">
                            <p class="prompt-note">{tr!(lang, prompt_equivalent)}</p>
                            <code>{props.equivalents.join("\n")}</code>
                        </div>
                    }
                </div>
                <code class="prompt-echo" aria-hidden="true">{if text.len() > FIELD_CHARS { text.as_str() } else { "" }}</code>
                {completion_buttons(lang, &completions, &replace)}
            </div>
            <form {onsubmit} title={shows_equivalent.then(|| placeholder.clone())}>
                <span aria-hidden="true">{"$"}</span>
                <input ref={input} type="text" value={text.clone()} placeholder={placeholder.clone()} {oninput} {onkeydown} onfocus={scroll.reform(drop)}
                    aria-label={tr!(lang, prompt_label)} enterkeyhint="go"
                    autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false" />
                if text.is_empty() {
                    <span class="prompt-badge">{tr!(lang, prompt_simulated)}</span>
                } else {
                    <button type="submit" onmousedown={keep_focus}>{tr!(lang, prompt_run)}</button>
                }
            </form>
        </div>
    }
}

/// Keeps the focus in the input, and a phone's keyboard open.
fn keep_focus(event: MouseEvent) {
    event.prevent_default();
}

fn log_entry(PromptEntry { command, outcome }: &PromptEntry) -> Html {
    html! {
        <div class={classes!("prompt-entry", outcome.failed.then_some("failed"))}>
            <code>{"$ "}{command}</code>
            <pre class={classes!((outcome.failed || !outcome.actions.is_empty()).then_some("wraps"))}>{&outcome.output}</pre>
            for note in &outcome.notes {
                <p class="prompt-note">{note}</p>
            }
        </div>
    }
}

fn completion_buttons(lang: Lang, completions: &[Completion], replace: &Callback<String>) -> Html {
    html! {
        <div class="prompt-completions" role="group" aria-label={tr!(lang, prompt_completions)} onmousedown={keep_focus}>
            for Completion { word, line } in completions.iter().take(MAX_COMPLETIONS).cloned() {
                <button type="button" onclick={replace.reform(move |_| line.clone())}>{word}</button>
            }
            if completions.len() > MAX_COMPLETIONS {
                <span>{format!("+{}", completions.len() - MAX_COMPLETIONS)}</span>
            }
        </div>
    }
}

fn is_caret_at_end(input: &HtmlInputElement) -> bool {
    input.selection_start().ok().flatten() == u32::try_from(input.value().encode_utf16().count()).ok()
}

/// The line with what all completions of its started word have in common, if that is longer.
fn extend(text: &str, completions: &[Completion]) -> Option<String> {
    let mut common = completions.first()?.line.clone();
    for completion in completions {
        while !completion.line.starts_with(&common) {
            common.pop();
        }
    }
    (common.len() > text.len() && text.ends_with(|last| last != ' ')).then_some(common)
}
