use super::acting::acting_groups;
use super::charts::{TimeAxis, chart_data};
use super::counts::Counts;
use super::menus::{control_menu, immediate_action};
use super::prompt::use_prompt;
use super::replica_sets::object_tab;
use super::settings::settings;
use super::state::{ComparedScenario, Comparison, MAX_STEPS, Motion, creates_workload};
use super::steps::{operation_rows, step_rows};
use super::store::{ExpectationsState, use_expectations};
use super::sync_log::sync_log;
use crate::components::{ActionNotes, CodeTab, EmptyLens, UndoButtons};
use crate::hooks::use_main_tag;
use crate::lenses::deletion::SaveStatus;
use crate::lenses::{Dock, LensProps, describe_other_kinds, use_timeline};
use crate::state::{Lens, Start};
use crate::store::{OpenDocument, use_open_document, use_panel, use_stores};
use crate::ui::chart::Charts;
use crate::ui::{
    Activation, PanelTab, SidePanel, Stage, StepCommand, StepList, StepTarget, Terms, Timeline, paint,
    use_job, use_lang, use_playhead,
};
use kubeloupe_core::sim::client::Unsimulated;
use kubeloupe_engine::lenses::code::CodeView;
use kubeloupe_engine::lenses::events::join_sentences;
use kubeloupe_engine::lenses::expectations::{
    caption, comparison_steps, conclusion, key_positions, omitted_safeguards, outcome, wait_caption,
};
use kubeloupe_engine::text::format_clock;
use kubeloupe_figures::figure::{ExpectationsPicture, Viewport};
use kubeloupe_figures::picture::{Clip, Transition};
use kubeloupe_formats::manifest::describe_run_note;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// The kinds that the lens simulates for an observed cluster.
const OBSERVED_KINDS: [&str; 2] = ["ReplicaSet", "Pod"];

#[component]
pub fn ExpectationsLens(&LensProps { hidden }: &LensProps) -> Html {
    // Starting the two runs cannot be split, so the first visit shows the change of lens before it.
    let is_painted = use_state_eq(|| false);
    let set_painted = is_painted.setter();
    use_job((), async move |(), _| {
        paint().await;
        set_painted.set(true);
        Some(())
    });
    let (lang, open) = (use_lang(), use_open_document(hidden || !*is_painted));
    let inputs = open.as_ref().map(|OpenDocument { document, .. }| {
        let setup = &document.scenario;
        (
            Rc::as_ptr(&setup.start),
            setup.minor,
            setup.settings.clone(),
            creates_workload(document),
            lang,
        )
    });
    // The memo holds the start, so no other one can get its address.
    let source = use_memo(inputs, |_| {
        open.clone()
            .map(|open| (ComparedScenario::new(&open, lang).map(Rc::new), open))
    });
    match (&*source, open) {
        (Some((Ok(source), _)), Some(open)) => html! { <Runs {hidden} source={source.clone()} {open} /> },
        (source, _) => {
            html! { <NoRuns {hidden} text={source.as_ref().and_then(|source| source.0.clone().err())} /> }
        }
    }
}

#[derive(Properties, PartialEq)]
struct NoRunsProps {
    hidden: bool,
    /// What the cluster lacks. `None` while it is loaded.
    text: Option<String>,
}

#[component]
fn NoRuns(&NoRunsProps { hidden, ref text }: &NoRunsProps) -> Html {
    let main = use_main_tag();
    let timeline = text.as_ref().map(|_| Timeline {
        complete: true,
        ..Timeline::default()
    });
    use_timeline(Lens::Expectations, timeline, Callback::noop());
    html! {
        <@{main} data-main="" class="workspace expectations-lens" {hidden}>
            if let Some(text) = text.clone() {
                <div class="toolbar"><UndoButtons {hidden} /></div>
                <div class="stage-area"><EmptyLens lens={Lens::Expectations} {text} /></div>
            }
        </@>
    }
}

#[derive(Properties, PartialEq)]
struct RunsProps {
    hidden: bool,
    source: Rc<ComparedScenario>,
    open: OpenDocument,
}

#[component]
fn Runs(
    &RunsProps {
        hidden,
        ref source,
        ref open,
    }: &RunsProps,
) -> Html {
    let (lang, main, state, playhead) = (
        use_lang(),
        use_main_tag(),
        use_expectations(hidden, source, open),
        use_playhead(),
    );
    let (viewport, menu) = (
        use_state_eq(|| None::<Viewport>),
        use_state_eq(|| None::<Activation>),
    );
    let stores = use_stores();
    let is_page = stores.host().is_page();
    let on_command = Callback::from(move |command| stores.lenses.timeline.command(command));

    let prompt = use_prompt(&state);

    let (panel, on_panel) = use_panel(hidden);
    let progress = {
        let comparison = state.comparison.borrow();
        (
            state.revision,
            comparison.session.position(),
            comparison.is_complete(),
        )
    };
    let listed = use_memo(
        (progress, lang, panel.shown_tab() == Some(PanelTab::Steps)),
        |&((.., is_complete), _, is_shown)| {
            let comparison = &mut *state.comparison.borrow_mut();
            let steps = if is_shown {
                step_rows(comparison, lang)
            } else {
                Vec::new()
            };
            let operations = is_complete.then(|| operation_rows(comparison, &steps, lang));
            (steps, operations.flatten().unwrap_or_default())
        },
    );

    let shows_code = panel.shown_tab() == Some(PanelTab::Code);
    let store = state.clone();
    use_effect_with(shows_code, move |_| {
        if store.comparison.borrow().motion.line.is_some() {
            store.update(ExpectationsState::leave_line);
        }
    });
    let line = state
        .comparison
        .borrow()
        .motion
        .line
        .as_ref()
        .map(|(line, _)| line.index);
    let code = use_memo((progress, line, lang, shows_code), |_| {
        shows_code.then(|| code_view(&mut state.comparison.borrow_mut(), line, lang))
    });

    let comparison = state.comparison.borrow();
    let (session, time) = (&comparison.session, comparison.time());
    let (position, length, complete) = (session.position(), session.length(), comparison.is_complete());
    let skipped = session.skipped_actions();
    let problem = source
        .part
        .as_ref()
        .and_then(|_| describe_other_kinds(&open.document, &OBSERVED_KINDS, lang))
        .or_else(|| {
            let world = session.primary().world();
            let note = world
                .run_notes()
                .iter()
                .rfind(|note| matches!(note.subject, Unsimulated::Gap(_)))?;
            Some(describe_run_note(note, world.cluster(), lang))
        });
    let name = match &*comparison.source.start {
        Start::File(file) => file.name.to_string(),
        _ => comparison.options().replica_set.clone(),
    };
    let clip = use_clip(&comparison.motion, *viewport, lang);
    let (suggestion, next_suggests) = (comparison.suggestion.as_ref(), state.next_suggests());
    // Nothing has happened in a cluster that is only waiting for the suggested action.
    let is_at_rest = comparison.is_new && next_suggests;
    let (run, caption) = match suggestion.filter(|_| next_suggests) {
        _ if let Some((line, _)) = &comparison.motion.line => {
            (0, line.caption(session.primary().world().cluster(), lang))
        }
        Some(suggestion) => (0, suggestion.describe("next", lang)),
        None => caption_text(&comparison, lang),
    };
    let offer = suggestion.filter(|_| is_page && !next_suggests).map(|suggestion| {
        let onclick = state.callback(|state, _| state.follow_suggestion());
        html! { <button type="button" class="ghost ex-offer" title={suggestion.describe("button", lang)} {onclick}>{tr!(lang, expectations_show_difference)}</button> }
    });
    let is_stacked = session.runs().len() > 1 && viewport.is_some_and(ExpectationsPicture::is_stacked);
    let acting = acting_groups(&comparison, run);
    let steps = (state.revision, length, complete);
    let marks = use_memo(steps, |_| Vec::from_iter(key_positions(session)));
    let charts = use_memo(
        (steps, lang, panel.shown_tab() == Some(PanelTab::Outcome)),
        |&(.., is_open)| {
            let axis = is_open.then(|| TimeAxis::new(&comparison))?;
            Some((Rc::new(chart_data(&comparison, &axis, lang)), Rc::new(axis)))
        },
    );

    let setter = menu.setter();
    let show = Callback::from(move |menu| setter.set(menu));
    let close = show.reform(|()| None);
    let on_activate = {
        let (store, show, on_command) = (state.clone(), show.clone(), on_command.clone());
        move |activation: Activation| {
            let action = immediate_action(&store.comparison.borrow(), &activation.control);
            let control = activation.control.clone();
            show.emit(action.is_none().then_some(activation));
            match action {
                Some(action) => store.update(|state| {
                    action
                        .into_iter()
                        .for_each(|action| state.click(&control, action))
                }),
                None => on_command.emit(StepCommand::Play(false)),
            }
        }
    };
    let (setter, motion) = (viewport.setter(), comparison.motion.clone());
    let selected = Vec::from_iter(menu.as_ref().map(|menu| menu.control.clone()));
    let content = match (panel.shown_tab(), &*charts) {
        (Some(PanelTab::Steps), _) if is_at_rest => {
            html! { <p class="hint">{tr!(lang, expectations_steps_empty)}</p> }
        }
        (Some(PanelTab::Code), _) if let Some((view, waiting)) = Option::clone(&code) => {
            html! { <CodeTab {view} {waiting} on_move={state.callback(ExpectationsState::move_line)} /> }
        }
        (Some(PanelTab::Steps), _) => {
            let on_seek = on_command.reform(|target: StepTarget| StepCommand::Seek(target.position as usize));
            html! { <StepList steps={listed.0.clone()} operations={listed.1.clone()} shown={StepTarget::at(position as u64)} {on_seek} /> }
        }
        (Some(PanelTab::Object), _) => object_tab(&state, open, lang),
        (Some(PanelTab::Settings), _) => settings(&state, lang),
        (_, Some((data, axis))) => {
            let (hovered, sought) = (axis.clone(), axis.clone());
            html! {
                <>
                    <Charts
                        data={data.clone()} cursor={axis.x(position)} label={tr!(lang, expectations_charts_label)}
                        time_at={Callback::from(move |x| format_clock(lang, hovered.time(x)))}
                        on_seek={on_command.reform(move |x| StepCommand::Seek(sought.position(x)))}
                    />
                    {sync_log(&comparison, &on_command, lang)}
                </>
            }
        }
        _ => Html::default(),
    };
    let timeline = Timeline {
        position: if is_at_rest { 0 } else { position },
        length: if is_at_rest { 0 } else { length },
        complete,
        time: time.max(comparison.moment.time),
    };
    html! {
        <@{main} data-main="" class="workspace expectations-lens" {hidden} lang={lang.tag()} data-scenario={name}>
            <div class="toolbar">
                <UndoButtons {hidden} />
                <SaveStatus />
                <p class="outcome spoiler">{(complete && !is_at_rest).then(|| outcome_text(&comparison, lang))}</p>
                {offer}
            </div>
            <div class="notices">
                <ActionNotes {problem} {skipped} />
            </div>
            if is_stacked {
                <Counts motion={comparison.motion.clone()} clip={clip.clone()} playhead={playhead.clone()} omitted={omitted_safeguards(session)} />
            }
            <Stage
                clip={clip.clone()} label={tr!(lang, expectations_picture)} {position} {time} {acting} {selected} playhead={playhead.clone()}
                on_resize={move |size| setter.set(Some(size))} {on_activate} on_dismiss={&close}
            >
                {menu.as_ref().map(|activation| control_menu(&state, activation, close.clone(), lang))}
            </Stage>
            <SidePanel state={panel} on_change={on_panel}>{content}</SidePanel>
            <Dock
                lens={Lens::Expectations} timeline={Some(timeline)} on_move={state.callback(ExpectationsState::go)} can_start={next_suggests}
                {clip} {playhead} marks={(*marks).clone()} describe_wait={move |time| Some(wait_caption(motion.scenes_at(time), time, lang))}
                caption={html! { <p><Terms {lang} text={caption} /></p> }}
            >
                {prompt}
            </Dock>
        </@>
    }
}

/// The listing at a line of the shown step, and what the controller waits for if it runs none.
fn code_view(comparison: &mut Comparison, line: Option<usize>, lang: Lang) -> (CodeView, Option<String>) {
    let trace = (!comparison.is_new).then(|| comparison.shown_trace()).flatten();
    let world = comparison.session.primary().world();
    let Some(trace) = trace else {
        let reason = wait_caption(&comparison.scenes()[..1], comparison.time(), lang);
        let view = CodeView::idle(
            Lens::Expectations,
            world.cluster(),
            world.config().switches(),
            lang,
        );
        return (view, Some(tr!(lang, code_replica_sets_idle, reason = reason)));
    };
    let mut view = trace.view(line, world.cluster(), lang);
    if comparison.scenes().len() > 1 {
        view.about = join_sentences(tr!(lang, code_first_run).to_owned(), &view.about, lang);
    }
    (view, None)
}

/// Plays each motion once. A new size or language only redraws its end.
#[hook]
fn use_clip(motion: &Rc<Motion>, viewport: Option<Viewport>, lang: Lang) -> Option<Rc<Clip>> {
    let shown = use_mut_ref(|| None::<(Rc<Motion>, ExpectationsPicture, Rc<Clip>)>);
    let (mut shown, picture) = (
        shown.borrow_mut(),
        ExpectationsPicture {
            viewport: viewport?,
            lang,
            min_replica_sets: 1,
        },
    );
    let (position, scenes) = motion.end();
    let mut clip = Clip::default();
    match &*shown {
        Some((old, same, clip)) if Rc::ptr_eq(old, motion) && *same == picture => return Some(clip.clone()),
        Some((_, same, _)) if *same == picture => match &motion.start {
            Some(start) => picture.animate(&mut clip, start, &motion.waypoints),
            None => clip.push(
                match &motion.line {
                    Some((line, before)) => picture.draw_at_line(before, scenes, line),
                    None => picture.draw(scenes),
                },
                Transition::Change(120),
                *position,
                scenes[0].time,
            ),
        },
        _ => clip = Clip::from_drawing(picture.draw(scenes)),
    }
    Some(shown.insert((motion.clone(), picture, clip.into())).2.clone())
}

/// The index of a run and the caption about it. The start introduces the source, and the end concludes.
fn caption_text(comparison: &Comparison, lang: Lang) -> (usize, String) {
    let (position, scenes) = comparison.motion.end();
    match comparison
        .source
        .start
        .preset()
        .filter(|preset| preset.lens() == Lens::Expectations)
    {
        Some(preset) if *position == 0 => (0, tr!(lang, expectations_preset_summary, slug = preset.slug())),
        _ if comparison.is_new => (0, tr!(lang, expectations_cluster_summary).into()),
        _ if comparison.is_complete() && *position == comparison.session.length() => {
            (0, conclusion(&comparison.session, lang))
        }
        _ => match comparison_steps(&comparison.session)
            .iter()
            .find(|step| step.position == *position)
        {
            Some(step) => (
                step.run,
                tr!(
                    lang,
                    expectations_step_caption,
                    title = step.title(lang),
                    cause = step.cause(&comparison.session, lang)
                ),
            ),
            None => caption(&comparison.session, *position, &scenes[0], lang),
        },
    }
}

fn outcome_text(Comparison { session, .. }: &Comparison, lang: Lang) -> String {
    match session
        .runs()
        .iter()
        .position(|run| run.length() as u64 >= MAX_STEPS)
    {
        None => outcome(session, lang),
        Some(0) => tr!(lang, expectations_step_limit, count = MAX_STEPS),
        // Without expectations, a lasting delay can make the controller create and delete Pods forever.
        Some(_) => tr!(
            lang,
            expectations_outcome_stopped,
            outcome = outcome(session, lang),
            count = MAX_STEPS
        ),
    }
}
