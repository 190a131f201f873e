//! A lesson's last page: the task, the controls to solve it, and the verdict.

use super::pictures::{Picture, Pictures};
use super::rich_text::{label, prose};
use crate::ui::{Prompt, PromptEntry};
use kubeloupe_engine::figure::Width;
use kubeloupe_engine::lesson::{Attempt, Challenge, Lesson, LessonError};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, Default)]
pub struct ChallengeState {
    /// `None` until the reader reaches the challenge.
    pub attempt: Option<Attempt>,
    error: Option<Rc<LessonError>>,
    log: Rc<Vec<PromptEntry>>,
    /// Whether the reader has changed the cluster or a setting.
    has_acted: bool,
    /// The last event that the latest change left as it was.
    replay_from: Option<usize>,
    selected: Option<String>,
    /// 1 shows the hint, and 2 also a solution.
    help: u8,
}

pub enum ChallengeAction {
    Start(Rc<Lesson>),
    Run(String, Lang),
    Choose { setting: usize, option: usize },
    Select(String),
    Help,
}

type Handle = UseReducerHandle<ChallengeState>;

impl Reducible for ChallengeState {
    type Action = ChallengeAction;

    fn reduce(self: Rc<Self>, action: ChallengeAction) -> Rc<Self> {
        let mut state = Rc::unwrap_or_clone(self);
        match (action, &mut state.attempt) {
            (ChallengeAction::Start(lesson), _) => {
                state = ChallengeState {
                    help: state.help,
                    ..ChallengeState::default()
                };
                match lesson.challenge.as_ref().map(Challenge::start).transpose() {
                    Ok(attempt) => state.attempt = attempt,
                    Err(error) => state.error = Some(error.into()),
                }
            }
            (ChallengeAction::Run(command, lang), Some(attempt)) => {
                let before: Vec<_> = attempt
                    .story()
                    .events()
                    .iter()
                    .map(|event| (event.time, event.name))
                    .collect();
                let outcome = attempt.run(&command, lang);
                if !outcome.actions.is_empty() {
                    let pairs = attempt.story().events().iter().zip(before);
                    let unchanged = pairs
                        .take_while(|(event, before)| (event.time, event.name) == *before)
                        .count();
                    state.changed_from(unchanged);
                }
                Rc::make_mut(&mut state.log).push(PromptEntry { command, outcome });
            }
            (ChallengeAction::Choose { setting, option }, Some(attempt)) => {
                state.error = attempt.choose(setting, option).err().map(Rc::new);
                state.changed_from(0);
            }
            (ChallengeAction::Select(subject), _) => {
                state.selected = (state.selected.as_ref() != Some(&subject)).then_some(subject)
            }
            (ChallengeAction::Help, _) => state.help = (state.help + 1) % 3,
            (_, None) => {}
        }
        state.into()
    }
}

impl ChallengeState {
    fn changed_from(&mut self, first: usize) {
        (self.has_acted, self.selected) = (true, None);
        self.replay_from = Some(first.saturating_sub(1));
    }

    /// Changes whenever the text column has something new to scroll to.
    pub fn revision(&self) -> impl PartialEq + use<> {
        (
            self.help,
            self.log
                .iter()
                .rposition(|entry| !entry.outcome.actions.is_empty()),
            self.attempt.as_ref().map(|attempt| attempt.chosen().to_vec()),
        )
    }
}

/// The state of the challenge, which starts when its page is first shown.
#[hook]
pub fn use_challenge(lesson: &Rc<Lesson>, is_shown: bool) -> Handle {
    let state = use_reducer(ChallengeState::default);
    let (lesson, dispatcher) = (lesson.clone(), state.dispatcher());
    use_effect_with(is_shown && state.attempt.is_none(), move |&starts| {
        if starts {
            dispatcher.dispatch(ChallengeAction::Start(lesson));
        }
    });
    state
}

fn dispatch<T>(state: &Handle, action: impl Fn(T) -> ChallengeAction + 'static) -> Callback<T> {
    let dispatcher = state.dispatcher();
    Callback::from(move |input| dispatcher.dispatch(action(input)))
}

/// The picture, above the kubectl prompt or the settings.
pub fn workspace(state: &Handle, challenge: &Challenge, lang: Lang) -> Html {
    let Some(attempt) = &state.attempt else {
        return Html::default();
    };
    let (story, name) = (attempt.story(), tr!(lang, learn_picture).to_owned());
    let picture = Picture {
        replay_from: state.replay_from,
        ..Picture::new(story, story.events().len() - 1, name)
    };
    let has_prompt = challenge.settings.is_empty();
    let selectable: Vec<_> = story
        .draw(picture.event, Width::Wide, lang)
        .groups
        .into_iter()
        .filter_map(|group| group.subject)
        .filter(|subject| has_prompt && !attempt.commands(subject).is_empty())
        .collect();
    let commands = state
        .selected
        .iter()
        .flat_map(|subject| attempt.commands(subject));
    let run = dispatch(state, move |command| ChallengeAction::Run(command, lang));
    let completer = attempt.clone();
    html! {
        <>
            <Pictures pictures={vec![picture]} current={Some(0)} {selectable} selected={Vec::from_iter(state.selected.clone())} onselect={dispatch(state, ChallengeAction::Select)} />
            <div class="lesson-controls">
                if state.selected.is_some() {
                    <div class="lesson-commands" role="group" aria-label={tr!(lang, learn_commands)}>
                        <p class="lesson-note" aria-hidden="true">{tr!(lang, learn_commands)}</p>
                        for (text, command) in commands.map(|command| (command.clone(), command)) {
                            <button type="button" onclick={run.reform(move |_| command.clone())}>{text}</button>
                        }
                    </div>
                }
                if has_prompt {
                    <Prompt {lang} entries={state.log.clone()} namespace={attempt.namespace().to_owned()} on_submit={&run} complete={Callback::from(move |line: String| completer.complete(&line, lang))} />
                }
                for (setting, definition) in challenge.settings.iter().enumerate() {
                    <div class="lesson-choices" role="group" aria-label={definition.label.plain(lang)}>
                        <p aria-hidden="true">{label(&definition.label, lang)}</p>
                        for (option, value) in definition.options.iter().enumerate() {
                            <button type="button" value={value.name.clone()} aria-pressed={(attempt.chosen()[setting] == option).to_string()} onclick={dispatch(state, move |_| ChallengeAction::Choose { setting, option })}><span>{label(&value.label, lang)}</span></button>
                        }
                    </div>
                }
            </div>
        </>
    }
}

/// The goals, the verdict and the hint.
pub fn status(state: &Handle, lesson: &Rc<Lesson>, challenge: &Challenge, lang: Lang) -> Html {
    let is_solved = state.attempt.as_ref().is_some_and(Attempt::is_solved);
    let help = match state.help {
        0 => tr!(lang, learn_hint),
        1 => tr!(lang, learn_solution),
        _ => tr!(lang, learn_hide_solution),
    };
    let lesson = lesson.clone();
    html! {
        <>
            <ul class="lesson-goals">
                for goal in state.attempt.iter().flat_map(Attempt::goals) {
                    <li data-met={goal.met.to_string()}>
                        <i role="img" aria-label={if goal.met { tr!(lang, learn_goal_met) } else { tr!(lang, learn_goal_unmet) }}></i>
                        <span>{label(&goal.text, lang)}</span>
                    </li>
                }
            </ul>
            <div class="lesson-actions">
                <button type="button" class="ghost" onclick={dispatch(state, move |_| ChallengeAction::Start(lesson.clone()))}>{tr!(lang, learn_reset)}</button>
                <button type="button" class="ghost" hidden={is_solved} onclick={dispatch(state, |_| ChallengeAction::Help)}>{help}</button>
            </div>
            <div role="status">
                if let Some(error) = &state.error {
                    <p class="lesson-feedback" data-result="wrong">{error.describe(lang)}</p>
                } else if let Some(attempt) = state.attempt.as_ref().filter(|_| state.has_acted) {
                    {verdict(attempt, challenge, lang)}
                } else if challenge.settings.is_empty() {
                    <p class="lesson-note">{tr!(lang, learn_prompt_about)}</p>
                }
                if state.help > 0 && !is_solved {
                    <div class="lesson-feedback lesson-hint">
                        <p>{prose(&challenge.hint, lang)}</p>
                        if state.help > 1 {
                            for line in challenge.solution(lang) {
                                <pre>{line}</pre>
                            }
                        }
                    </div>
                }
            </div>
        </>
    }
}

fn verdict(attempt: &Attempt, challenge: &Challenge, lang: Lang) -> Html {
    let outcome = attempt
        .story()
        .events()
        .last()
        .map_or("", |event| event.caption(lang));
    match attempt.goals().iter().find(|goal| !goal.met) {
        None => html! {
            <div class="lesson-feedback" data-result="right">
                <b>{tr!(lang, learn_solved)}</b>
                <p>{challenge.why.as_ref().map_or_else(|| outcome.into(), |why| prose(why, lang))}</p>
            </div>
        },
        Some(goal) => html! {
            <div class="lesson-feedback" data-result="wrong">
                <b>{tr!(lang, learn_unsolved)}</b>
                <p>{outcome}</p>
                <p class="lesson-note">{tr!(lang, learn_missing, goal = goal.text.plain(lang))}</p>
            </div>
        },
    }
}
