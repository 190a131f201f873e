use super::parts::{limited_list, run};
use crate::lenses::deletion::model::{DeletionSession, Frame};
use crate::lenses::deletion::state::{BATCH_STEPS, DeletionStores, use_deletion, use_forecast, use_playback};
use crate::lenses::operations::operations;
use crate::store::{use_cluster, use_shell};
use crate::text::{describe_action, why_possible};
use crate::ui::{StepList, StepRow, StepTarget, use_job, use_lang};
use kubeloupe_core::sim::{Action, Schedule, Watcher};
use kubeloupe_figures::figure::Framing;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// A manual schedule offers a step for each informer and worker.
const MAX_ROWS: usize = 60;
/// Before playback, only this many steps of the planned deletion are simulated for the list.
const MAX_PREVIEW_STEPS: usize = 5_000;

/// The steps of the run, or those that the planned deletion will take.
#[component]
pub fn Steps() -> Html {
    let (lang, stores, playback, forecast) = (use_lang(), use_deletion(), use_playback(), use_forecast());
    let (framing, frame) = (
        use_shell().framing(forecast.played_file()),
        playback.frame.as_deref(),
    );
    let planned = use_planned_steps(frame.is_none(), playback.schedule);
    let listed = use_memo(
        (frame.map(|frame| frame.revision), framing, lang),
        |(_, framing, lang)| {
            stores.playback.with_run(|run| {
                let steps = step_rows(run, framing, *lang);
                let positions = StepRow::current(&steps, run.position() as u64)
                    .filter(|(index, _)| steps[*index].title != tr!(*lang, steps_end))
                    .map(|(_, positions)| *positions.start() as usize..=*positions.end() as usize);
                let branch = run.branch();
                let operations = positions.map(|positions| {
                    operations(
                        run,
                        positions,
                        Watcher::GarbageCollector,
                        &|run, uid, position| run.recorder.has_affected(branch, uid, position),
                        *lang,
                    )
                });
                (steps, operations.unwrap_or_default())
            })
        },
    );
    let (steps, operations) = (*listed).clone().unwrap_or((planned, Vec::new()));
    let shown = StepTarget {
        position: frame.map_or(0, |frame| frame.position as u64),
        request_count: playback.request_count,
    };
    let choices = frame
        .filter(|_| playback.schedule == Schedule::Manual)
        .map(|frame| choices(lang, &stores, frame));
    html! {
        <>
            if frame.is_none() && forecast.targets.is_empty() { <p class="hint">{tr!(lang, steps_empty)}</p> }
            <StepList {steps} {shown} {operations} on_seek={move |target| stores.playback.seek(target)} />
            {choices}
        </>
    }
}

#[hook]
fn use_planned_steps(is_needed: bool, schedule: Schedule) -> Vec<StepRow> {
    let (lang, stores, forecast, steps) =
        (use_lang(), use_deletion(), use_forecast(), use_state_eq(Vec::new));
    let plan = (
        use_cluster().source.clone(),
        forecast.targets.clone(),
        forecast.cascade,
        schedule,
        lang,
    );
    let setter = steps.setter();
    use_job(is_needed.then_some(plan), async move |plan, mut job| {
        let (_, targets, cascade, schedule, lang) = plan?;
        setter.set(Vec::new());
        let mut run = stores
            .workspace
            .read(|workspace| {
                (!targets.is_empty()).then(|| workspace.deletion_run(&targets, cascade, schedule))
            })??
            .ok()?;
        while !run.run_ahead(BATCH_STEPS).ok()? && run.length() < MAX_PREVIEW_STEPS {
            job.checkpoint().await?;
        }
        setter.set(step_rows(&run, &Framing::default(), lang));
        Some(())
    });
    (*steps).clone()
}

/// The steps at which playback stops.
fn step_rows(run: &DeletionSession, framing: &Framing, lang: Lang) -> Vec<StepRow> {
    let (steps, names) = (run.key_steps(), &run.world().cluster().names);
    let row = |position: usize, (title, cause)| StepRow {
        position: position as u64,
        time: run.since_start(run.times()[position]),
        title,
        cause,
        is_skipped: false,
    };
    let positions = (0..).map_while(|index| steps.position(index));
    let mut rows: Vec<StepRow> = positions
        .filter(|&position| !framing.hides_step(steps, position, names))
        .flat_map(|position| {
            let summaries = steps.summaries(run.requester(position), position, names, lang);
            summaries.into_iter().map(move |summary| row(position, summary))
        })
        .collect();
    for action in run.skipped_actions() {
        let position = run.position_of(action.moment).unwrap_or(run.length());
        // This row replaces that of the refused request.
        if run.is_only_request(position, action.index) {
            rows.retain(|row| row.position != position as u64);
        }
        StepRow::insert_skipped(
            &mut rows,
            &action,
            position as u64,
            run.since_start(action.moment.time),
            lang,
        );
    }
    if run.is_complete() && rows.last().map_or(0, |row| row.position) < run.length() as u64 {
        rows.push(row(
            run.length(),
            (
                tr!(lang, steps_end).to_owned(),
                run.end_event
                    .as_ref()
                    .map_or("", |event| event.caption(lang))
                    .to_owned(),
            ),
        ));
    }
    rows
}

/// Every step and fault that is possible now.
fn choices(lang: Lang, stores: &DeletionStores, frame: &Frame) -> Html {
    let texts = stores.playback.with_run(|session| {
        let (world, since_start) = (session.world(), |time| session.since_start(time));
        let fair = world.next(Schedule::Fair);
        let texts = frame.choices.iter().take(MAX_ROWS).map(|action| {
            (
                describe_action(lang, world, &since_start, action),
                why_possible(lang, world, &since_start, action),
                fair.as_ref() == Some(action),
            )
        });
        texts.collect::<Vec<_>>()
    });
    let Some(texts) = texts else {
        return Html::default();
    };
    let choice = |index: usize| {
        let ((text, why, is_default), action, stores) =
            (&texts[index], frame.choices[index].clone(), stores.clone());
        let is_fault = matches!(action, Action::Drop(_) | Action::Fault(_));
        html! {
            <button type="button" class={classes!(is_fault.then_some("caution"))} onclick={run(move || stores.playback.choose(&action))}>
                <span>{text}<small>{why}</small></span>
                if *is_default { <small>{tr!(lang, choice_default)}</small> }
            </button>
        }
    };
    html! {
        <>
            <h3>{tr!(lang, choice_title)}</h3>
            {limited_list(lang, "commands step-choices", frame.choices.len(), MAX_ROWS, &choice)}
        </>
    }
}
