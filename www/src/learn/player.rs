//! The layout and navigation of a lesson.

use super::challenge::{self, use_challenge};
use super::pictures::{Picture, Pictures};
use super::prediction::prediction;
use super::progress::Progress;
use super::rich_text::{label, prose};
use crate::browser::page_url;
use crate::components::CopyButton;
use crate::hooks::{use_lens_keys, use_main_tag};
use crate::lessons::BUILT_IN;
use crate::state::{LEARN_ROUTE, LESSON_FILE_ROUTE, OpenLesson, pack_link};
use crate::store::{Stores, use_stores};
use crate::ui::{Icon, Shape, use_lang};
use kubeloupe_engine::lesson::{Attempt, Player, Step};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use web_sys::{Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub open: Rc<OpenLesson>,
    /// A hidden player renders nothing and keeps its state.
    pub hidden: bool,
}

type Handle = UseStateHandle<Player>;

/// Plays one lesson. Another lesson needs another `key`.
#[component]
pub fn LessonPlayer(Props { open, hidden }: &Props) -> Html {
    let (lang, stores, main) = (use_lang(), use_stores(), use_main_tag());
    let (lesson, is_page) = (&open.lesson, stores.host().is_page());
    let player = use_state(|| {
        let mut player = Player::new(lesson.clone());
        if is_page {
            player.go_to(Progress::load(&open.id).page);
        }
        player
    });
    let state = use_challenge(lesson, player.step().is_none());
    let is_completed = match lesson.challenge {
        Some(_) => state.attempt.as_ref().is_some_and(Attempt::is_solved),
        None => is_at_end(&player),
    };
    let id = open.id.clone();
    use_effect_with((player.page(), is_completed), move |&(page, completed)| {
        if is_page {
            Progress { page, completed }.save(&id);
        }
    });
    use_lens_keys(*hidden, keys(&player));
    let root = use_node_ref();
    use_effect_with(
        (
            root.clone(),
            player.page(),
            player.is_asking(),
            state.revision(),
            *hidden,
        ),
        move |(root, ..)| {
            if is_page {
                scroll_to_latest(root);
            }
        },
    );
    {
        // A page turn can remove the focused control. An element must not take the focus from its page, though.
        let had_focus = is_page || stores.host().focused().is_some();
        let (root, host) = (root.clone(), stores.host().clone());
        use_effect(move || {
            if had_focus && host.focused().is_none_or(|active| active.tag_name() == "BODY") {
                root.cast::<HtmlElement>().map(|root| root.focus());
            }
        });
    }
    let link = use_memo(open.clone(), |open| {
        open.file
            .as_ref()
            .map(|text| pack_link(&format!("{LESSON_FILE_ROUTE}/"), text).ok())
    });
    let (kind, caption, picture, details) = match (player.step(), &lesson.challenge) {
        _ if *hidden => return Html::default(),
        (Some(step), _) => {
            let asked = step.prediction.as_ref();
            let details =
                asked.map(|asked| prediction(&player, asked, &update(&player, Player::toggle), lang));
            (
                asked.map(|_| tr!(lang, learn_predict)),
                &step.text,
                pictures(&player, step, lang),
                details,
            )
        }
        (None, Some(task)) => (
            Some(tr!(lang, learn_challenge)),
            &task.task,
            challenge::workspace(&state, task, lang),
            Some(challenge::status(&state, lesson, task, lang)),
        ),
        (None, None) => return Html::default(),
    };
    let on_workbench = {
        let (stores, lesson, state) = (stores.clone(), lesson.clone(), state.clone());
        move |_| {
            stores.open_in_workbench(
                &lesson,
                &state
                    .attempt
                    .as_ref()
                    .map_or_else(|| lesson.variants[0].scenario.clone(), Attempt::scenario),
            )
        }
    };
    let index = BUILT_IN
        .iter()
        .position(|built_in| is_page && built_in.id == open.id);
    let title = lesson.title.plain(lang);
    html! {
        <@{main} ref={root} class="lesson" tabindex="-1" data-page={player.page().to_string()} data-pages={player.pages().to_string()}>
            <div class="lesson-head">
                <p>{index.map_or_else(|| title.clone(), |index| tr!(lang, learn_numbered, number = index + 1, title = title))}</p>
                <@{if is_page { "h1" } else { "p" }} class="lesson-question">{label(&lesson.question, lang)}</@>
                if let Some(link) = link.as_ref().as_ref().filter(|_| is_page) {
                    {share(link.clone(), lang)}
                }
            </div>
            <div class="lesson-picture">{picture}</div>
            <div class="lesson-text" tabindex={is_page.then_some("0")}>
                <div aria-live="polite" aria-atomic="true">
                    <p class="lesson-kind">{kind.unwrap_or_default()}</p>
                    <p class="lesson-caption">{prose(caption, lang)}</p>
                </div>
                {details}
                if is_at_end(&player) {
                    <button type="button" class="lesson-workbench" onclick={on_workbench}>{tr!(lang, learn_open_workbench)}</button>
                }
            </div>
            {navigation(&stores, &player, index, is_completed, lang)}
        </@>
    }
}

fn is_at_end(player: &Player) -> bool {
    player.page() + 1 == player.pages() && !player.is_asking()
}

fn update<T>(player: &Handle, change: impl Fn(&mut Player, T) + 'static) -> Callback<T> {
    let player = player.clone();
    Callback::from(move |input| {
        let mut changed = (*player).clone();
        change(&mut changed, input);
        player.set(changed);
    })
}

fn keys(player: &Handle) -> Callback<KeyboardEvent, bool> {
    let player = player.clone();
    Callback::from(move |event: KeyboardEvent| {
        let mut changed = (*player).clone();
        match event.key().as_str() {
            "ArrowRight" => changed.forward(),
            "ArrowLeft" => changed.back(),
            "Home" => changed.go_to(0),
            "End" => changed.go_to(usize::MAX),
            _ => return false,
        }
        player.set(changed);
        true
    })
}

/// Scrolls as little as possible from the top to show the feedback, or else the choices or the caption.
fn scroll_to_latest(root: &NodeRef) -> Option<()> {
    let root = root.cast::<Element>()?;
    let text = root.query_selector(".lesson-text").ok()??;
    let selectors = [
        ".lesson-feedback:last-child",
        ".lesson-choices",
        ".lesson-caption",
    ];
    let target = selectors
        .into_iter()
        .find_map(|selector| text.query_selector(selector).ok()?)?;
    root.set_scroll_top(0);
    text.set_scroll_top(0);
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    target.scroll_into_view_with_scroll_into_view_options(&options);
    Some(())
}

fn pictures(player: &Handle, step: &Step, lang: Lang) -> Html {
    let pictures = player
        .lesson()
        .variants
        .iter()
        .zip(&step.events)
        .map(|(variant, &event)| {
            let label = variant
                .label
                .as_ref()
                .map_or_else(|| tr!(lang, learn_picture).to_owned(), |label| label.plain(lang));
            Picture::new(&variant.story, event, label)
        });
    let (mut selectable, mut selected) = (Vec::new(), Vec::new());
    for (index, choice) in step
        .prediction
        .iter()
        .flat_map(|asked| &asked.choices)
        .enumerate()
    {
        // Once the prediction is checked, the picture highlights the right answer.
        let is_highlighted = if player.is_asking() {
            player.is_selected(index)
        } else {
            choice.correct
        };
        selectable.extend(choice.subject.clone().filter(|_| player.is_asking()));
        selected.extend(choice.subject.clone().filter(|_| is_highlighted));
    }
    let onselect = update(player, |player, subject: String| player.toggle_subject(&subject));
    html! { <Pictures pictures={pictures.collect::<Vec<_>>()} current={step.variant} {selectable} {selected} {onselect} /> }
}

/// The buttons use `aria-disabled`, so that they keep the focus at either end.
fn navigation(
    stores: &Stores,
    player: &Handle,
    index: Option<usize>,
    is_completed: bool,
    lang: Lang,
) -> Html {
    let choices = player
        .step()
        .and_then(|step| step.prediction.as_ref())
        .map_or(0, |asked| asked.choices.len());
    let forward = match (
        player.is_asking(),
        (0..choices).any(|choice| player.is_selected(choice)),
    ) {
        (false, _) => tr!(lang, learn_next),
        (true, true) => tr!(lang, learn_check),
        (true, false) => tr!(lang, learn_reveal),
    };
    let (href, onward) = match index.and_then(|index| BUILT_IN.get(index + 1)) {
        Some(next) => (format!("{LEARN_ROUTE}/{}", next.id), tr!(lang, learn_next_lesson)),
        None => (LEARN_ROUTE.to_owned(), tr!(lang, learn_all_lessons)),
    };
    let (page, pages) = (player.page() + 1, player.pages());
    let restart = update(player, |player, _| *player = Player::new(player.lesson().clone()));
    html! {
        <div class="lesson-nav">
            <progress aria-label={tr!(lang, learn_step, step = page, steps = pages)} max={pages.to_string()} value={page.to_string()} />
            <button type="button" class="square" title={tr!(lang, learn_restart)} aria-label={tr!(lang, learn_restart)} onclick={restart}><Icon shape={Shape::Undo} /></button>
            <span aria-hidden="true">{format!("{page} / {pages}")}</span>
            <button type="button" class="ghost lesson-back" aria-disabled={(page == 1).to_string()} onclick={update(player, |player, _| player.back())}>{tr!(lang, learn_back)}</button>
            if is_at_end(player) && stores.host().is_page() {
                <a class={classes!("lesson-next", if is_completed { "primary" } else { "ghost" })} {href}>{onward}</a>
            } else {
                <button type="button" class="primary lesson-next" aria-disabled={is_at_end(player).to_string()} onclick={update(player, |player, _| player.forward())}>{forward}</button>
            }
        </div>
    }
}

/// `fragment` is `None` if the file is too large for a link.
fn share(fragment: Option<String>, lang: Lang) -> Html {
    html! {
        <div class="lesson-share">
            if let Some(fragment) = fragment {
                <CopyButton label={tr!(lang, share_copy_link)} text={Callback::from(move |()| page_url() + &fragment)} />
                <small>{tr!(lang, learn_link_about)}</small>
            } else {
                <small>{tr!(lang, learn_link_too_long)}</small>
            }
        </div>
    }
}
