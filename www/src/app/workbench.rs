use super::busy_strip::BusyStrip;
use super::controller_picker::ControllerPicker;
use super::help_sheet::HelpSheet;
use super::notes_sheet::NotesSheet;
use super::open_sheet::OpenSheet;
use super::opening::Opening;
use super::problem_notice::ProblemNotice;
use super::rule_sheet::RuleSheet;
use super::share_sheet::ShareSheet;
use super::top_bar::TopBar;
use super::version_sheet::VersionSheet;
use crate::crash::{self, Kept};
use crate::hooks::{use_address, use_drop, use_keys};
use crate::host::Controls;
use crate::learn::{Home, LessonList, LessonPlayer};
use crate::lenses::deletion::DeletionLens;
use crate::lenses::{ExpectationsLens, HashLens, NodesLens};
use crate::state::{Lens, Screen, Sheet};
use crate::store::use_stores;
use crate::store::{use_cluster, use_forecast, use_playback, use_shell};
use crate::ui::use_lang;
use yew::prelude::*;

/// What the workbench shows.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is opened at first.
    pub opening: Opening,
}

/// The places of the page that never move, and what may lie over them.
#[component]
pub fn Workbench(Props { opening }: &Props) -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let (view, cluster, forecast, playback) = (use_shell(), use_cluster(), use_forecast(), use_playback());
    let busy = crate::store::use_busy();
    use_keys();
    use_address();
    let over = use_drop(tr!(lang, open_pasted_name));
    let host = stores.host().clone();
    use_effect_with((opening.clone(), stores.clone()), |(opening, stores)| {
        opening.open(stores)
    });
    {
        // What can be saved if the program failed from here on.
        let kept = cluster.source.clone().map(|source| Kept {
            source,
            script: forecast.played().map(|told| told.script.clone()),
            question: forecast.targets.clone(),
            cascade: forecast.cascade,
            schedule: playback.schedule,
            position: playback.frame.as_ref().map_or(0, |frame| frame.position),
            lens: view.lens.slug(),
        });
        use_effect_with((host.clone(), kept), |(host, kept)| {
            kept.clone().into_iter().for_each(|kept| crash::keep(host, kept));
        });
        use_effect_with(host, |host| {
            let host = host.clone();
            move || crash::forget(&host)
        });
    }
    let sheet = match view.sheet {
        None => Html::default(),
        Some(Sheet::Open) => html! { <OpenSheet /> },
        Some(Sheet::Notes) => cluster.source.clone().map_or_else(Html::default, |source| {
            html! { <NotesSheet {source} /> }
        }),
        Some(Sheet::Share) => {
            html! { <ShareSheet lens={view.lens} watching={playback.frame.is_some()} graph={true} asked={!forecast.targets.is_empty() || forecast.revised.is_some()} script={forecast.played().map(|told| told.script.is_json())} /> }
        }
        Some(Sheet::Help) => html! { <HelpSheet lens={view.lens} /> },
        Some(Sheet::Version) => {
            html! {
                <VersionSheet minor={cluster.minor} came_from={cluster.previous_minor}>
                    if let Some(inferred) = cluster.source.as_ref().and_then(|source| source.inferred_version.as_ref()) {
                        <p>{inferred.describe(view.language)}</p>
                    }
                    if let Some(source) = cluster.source.as_ref().filter(|_| view.lens == Lens::Deletion) {
                        if forecast.scenario.is_some() {
                            <p class="note">{tr!(lang, controllers_of_scenario)}</p>
                        } else {
                            <ControllerPicker controllers={source.controllers} busy={busy.is_some()} />
                        }
                    }
                </VersionSheet>
            }
        }
        Some(Sheet::Rule(rule)) => html! { <RuleSheet {rule} /> },
    };
    let controls = use_stores()
        .host()
        .options()
        .map_or(Controls::Full, |wishes| wishes.controls);
    let hidden = |lens: Lens| !view.shows(lens);
    let is_workbench = view.screen == Screen::Workbench;
    // Deletion is mounted when the workbench first appears, so that it can measure its panels.
    let was_workbench = use_mut_ref(|| false);
    *was_workbench.borrow_mut() |= is_workbench;
    let visited = |lens: Lens| view.visited[lens as usize];
    html! {
        <div class="app" data-controls={controls.word()} data-screen={view.screen.name()} data-presenting={view.presenting.then_some("")} data-revealed={view.revealed.then_some("")}>
            if view.shows(Lens::Deletion) {
                <a class="skip" href="#picture">{tr!(lang, app_skip)}</a>
            }
            if is_workbench && view.lesson.is_some() && !stores.host().is_page() {
                <button type="button" class="lesson-return" onclick={move |_| stores.shell.show_screen(Screen::Lesson)}>{tr!(lang, learn_return)}</button>
            }
            <TopBar screen={view.screen} source={cluster.source.clone()} lens={view.lens} theme={view.theme} minor={cluster.minor} sheet={view.sheet} presenting={view.presenting} revealed={view.revealed} />
            if view.screen == Screen::Home {
                <Home />
            } else if view.screen == Screen::LessonList {
                <LessonList />
            }
            if let Some(open) = &view.lesson {
                <LessonPlayer key={open.id.as_str()} open={open.clone()} hidden={view.screen != Screen::Lesson} />
            }
            if *was_workbench.borrow() {
                <DeletionLens hidden={hidden(Lens::Deletion)} />
            }
            if visited(Lens::Nodes) {
                <NodesLens hidden={hidden(Lens::Nodes)} />
            }
            if visited(Lens::Expectations) {
                <ExpectationsLens hidden={hidden(Lens::Expectations)} />
            }
            if visited(Lens::Hash) {
                <HashLens hidden={hidden(Lens::Hash)} />
            }
            if is_workbench { <BusyStrip /> }
            <ProblemNotice problem={view.problem.clone()} />
            {sheet}
            if over {
                <div class="drop-hint">{tr!(lang, open_drop_here)}</div>
            }
        </div>
    }
}
