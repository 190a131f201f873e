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
use crate::hooks::{use_address, use_desk, use_drop, use_keys, use_reload};
use crate::host::Controls;
use crate::learn::{Home, LessonList, LessonPlayer};
use crate::lenses::deletion::{
    AddSheet, BranchesSheet, BreakpointsSheet, CollectorSheet, DeletionLens, ExpectedSheet, MovesSheet,
    SharedBreakpoints, use_draw_keys,
};
use crate::lenses::{ExpectationsLens, HashLens, NodesLens};
use crate::state::{Act, Lens, Screen, Sheet, Stage, View};
use crate::ui::use_lang;
use std::rc::Rc;
use yew::prelude::*;

/// What the workbench shows.
#[derive(Properties, Clone)]
pub struct Props {
    /// The view.
    pub view: Rc<View>,
    /// What is opened at first.
    pub opening: Opening,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.view, &other.view) && self.opening == other.opening
    }
}

/// The places of the page that never move, and what may lie over them.
#[component]
pub fn Workbench(Props { view, opening }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    use_keys();
    use_draw_keys(view.traces.at_risk);
    use_address(view);
    use_reload();
    let over = use_drop(tr!(lang, open_pasted_name));
    let host = desk.host().clone();
    use_effect_with((opening.clone(), desk.clone()), |(opening, desk)| {
        opening.open(desk)
    });
    {
        // What can be saved if the program failed from here on.
        let kept = view.source.clone().map(|source| Kept {
            source,
            script: view.played().map(|told| told.script.clone()),
            question: view.question.clone(),
            cascade: view.cascade,
            schedule: view.schedule,
            position: view.frame.as_ref().map_or(0, |frame| frame.position),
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
        None | Some(Sheet::Panel(_)) => Html::default(),
        Some(Sheet::Open) => html! { <OpenSheet /> },
        Some(Sheet::Notes) => view.source.clone().map_or_else(Html::default, |source| {
            html! { <NotesSheet {source} /> }
        }),
        Some(Sheet::Share) => {
            html! { <ShareSheet lens={view.lens} watching={view.frame.is_some()} graph={view.stage == Stage::Graph} asked={!view.question.is_empty() || view.aftermath.is_some()} script={view.played().map(|told| told.script.is_json())} /> }
        }
        Some(Sheet::Collector) => view.source.clone().map_or_else(Html::default, |source| {
            html! { <CollectorSheet {source} revision={view.frame.as_ref().map_or(0, |frame| frame.revision)} /> }
        }),
        Some(Sheet::Add) => view.source.clone().map_or_else(Html::default, |source| {
            html! { <AddSheet {source} watching={view.frame.is_some()} selected={view.selected} /> }
        }),
        Some(Sheet::Help) => html! { <HelpSheet lens={view.lens} /> },
        Some(Sheet::Version) => {
            html! {
                <VersionSheet minor={view.minor} came_from={view.came_from}>
                    if let Some(inferred) = view.source.as_ref().and_then(|source| source.inferred_version.as_ref()) {
                        <p>{inferred.describe(view.language)}</p>
                    }
                    if let Some(source) = view.source.as_ref().filter(|_| view.lens == Lens::Deletion) {
                        if view.told.is_some() {
                            <p class="note">{tr!(lang, controllers_of_scenario)}</p>
                        } else {
                            <ControllerPicker controllers={source.controllers} busy={view.busy.is_some()} />
                        }
                    }
                </VersionSheet>
            }
        }
        Some(Sheet::Moves) => {
            html! { <MovesSheet frame={view.frame.clone()} selected={view.selected} breakpoints={view.breakpoints.clone()} /> }
        }
        Some(Sheet::Breakpoints) => {
            html! { <BreakpointsSheet source={view.source.clone()} selected={view.selected} breakpoints={view.breakpoints.clone()} /> }
        }
        Some(Sheet::Branches) => {
            html! { <BranchesSheet source={view.source.clone()} frame={view.frame.clone()} /> }
        }
        Some(Sheet::Expected) => view.told.clone().map_or_else(Html::default, |told| {
            html! { <ExpectedSheet {told} /> }
        }),
        Some(Sheet::Rule(rule)) => html! { <RuleSheet {rule} /> },
    };
    let controls = use_desk()
        .host()
        .wishes()
        .map_or(Controls::Full, |wishes| wishes.controls);
    let hidden = |lens: Lens| !view.shows(lens);
    let is_workbench = view.screen == Screen::Workbench;
    // Deletion is mounted when the workbench first appears, so that it can measure its panels.
    let was_workbench = use_mut_ref(|| false);
    *was_workbench.borrow_mut() |= is_workbench;
    let visited = |lens: Lens| view.visited[lens as usize];
    html! {
        <ContextProvider<SharedBreakpoints> context={view.breakpoints.clone()}>
        <div class="app" data-controls={controls.word()} data-screen={view.screen.name()} data-presenting={view.presenting.then_some("")} data-revealed={view.revealed.then_some("")}>
            if view.shows(Lens::Deletion) {
                <a class="skip" href="#picture">{tr!(lang, app_skip)}</a>
            }
            if is_workbench && view.lesson.is_some() && !desk.host().is_page() {
                <button type="button" class="lesson-return" onclick={move |_| desk.act(Act::Show(Screen::Lesson))}>{tr!(lang, learn_return)}</button>
            }
            <TopBar screen={view.screen} source={view.source.clone()} lens={view.lens} theme={view.theme} minor={view.minor} sheet={view.sheet} presenting={view.presenting} revealed={view.revealed} />
            if view.screen == Screen::Home {
                <Home />
            } else if view.screen == Screen::LessonList {
                <LessonList />
            }
            if let Some(open) = &view.lesson {
                <LessonPlayer key={open.id.as_str()} open={open.clone()} hidden={view.screen != Screen::Lesson} />
            }
            if *was_workbench.borrow() {
                <DeletionLens view={view.clone()} hidden={hidden(Lens::Deletion)} />
            }
            if visited(Lens::Nodes) {
                <NodesLens view={view.clone()} hidden={hidden(Lens::Nodes)} />
            }
            if visited(Lens::Expectations) {
                <ExpectationsLens view={view.clone()} hidden={hidden(Lens::Expectations)} />
            }
            if visited(Lens::Hash) {
                <HashLens view={view.clone()} hidden={hidden(Lens::Hash)} />
            }
            <BusyStrip busy={view.busy.filter(|_| is_workbench)} />
            <ProblemNotice problem={view.problem.clone()} />
            {sheet}
            if over {
                <div class="drop-hint">{tr!(lang, open_drop_here)}</div>
            }
        </div>
        </ContextProvider<SharedBreakpoints>>
    }
}
