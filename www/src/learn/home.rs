//! The first screen.

use super::pictures::{Picture, Pictures};
use crate::lessons::BUILT_IN;
use crate::state::{LEARN_ROUTE, Sheet};
use crate::store::use_stores;
use crate::ui::{use_lang, use_playhead, use_rest};
use kubeloupe_engine::ScenarioFile;
use kubeloupe_engine::figure::{Story, StoryOptions};
use yew::prelude::*;

/// One sentence, a live deletion, and three ways to continue.
#[component]
pub fn Home() -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let on_open = use_callback(stores.clone(), |_, stores| stores.shell.toggle_sheet(Sheet::Open));
    let on_draw = use_callback(stores, |_, stores| stores.drawing.resume());
    html! {
        <main class="home">
            <h1>{tr!(lang, home_title)}</h1>
            <Demo />
            <nav class="home-ways" aria-label={tr!(lang, home_ways)}>
                <a href={LEARN_ROUTE}><b>{tr!(lang, learn_title)}</b><span>{tr!(lang, home_learn_about, count = BUILT_IN.len())}</span></a>
                <button type="button" onclick={on_open}><b>{tr!(lang, home_open)}</b><span>{tr!(lang, home_open_about)}</span></button>
                <button type="button" onclick={on_draw}><b>{tr!(lang, home_draw)}</b><span>{tr!(lang, home_draw_about)}</span></button>
            </nav>
        </main>
    }
}

#[component]
fn Demo() -> Html {
    let lang = use_lang();
    let story = use_memo((), |()| {
        // JSON, so that the first screen does not load the YAML module.
        let file = ScenarioFile::new("home.json", include_str!("../../samples/home.json"));
        let options = StoryOptions {
            cache: false,
            ..StoryOptions::default()
        };
        Story::open(file, options).expect("the built-in scenario is valid")
    });
    let (frames, playhead) = (story.key_frames(), use_playhead());
    let (frame, playing) = (use_state_eq(|| 0), use_state_eq(|| false));
    let has_ended = *frame + 1 == frames.len();
    let advance = {
        let frame = frame.clone();
        Callback::from(move |()| frame.set(*frame + 1))
    };
    use_rest(&playhead, (*playing && !has_ended).then_some(*frame), advance);
    let (action, next_frame, plays) = match (*frame, *playing) {
        (0, _) => (tr!(lang, home_delete), 1, true),
        _ if has_ended => (tr!(lang, learn_reset), 0, false),
        (frame, true) => (tr!(lang, home_pause), frame, false),
        (frame, false) => (tr!(lang, learn_continue), frame + 1, true),
    };
    let event = frames[*frame];
    let shown = &story.events()[event];
    // The engine's own caption uses terms that only the lessons introduce.
    let caption = match shown.name {
        "start" => tr!(lang, home_question).to_owned(),
        "classified" => tr!(lang, home_collected, object = shown.subject.as_str()),
        _ => shown.caption(lang).to_owned(),
    };
    let onclick = move |_| {
        frame.set(next_frame);
        playing.set(plays);
    };
    html! {
        <div class="home-demo">
            <Pictures {playhead} pictures={vec![Picture::new(&story, event, tr!(lang, learn_picture).to_owned())]} />
            <p aria-live="polite">{caption}</p>
            <button type="button" class={if event == 0 { "primary" } else { "ghost" }} {onclick}>{action}</button>
        </div>
    }
}
