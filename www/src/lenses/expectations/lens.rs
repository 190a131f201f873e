use super::action_panel::action_panel;
use super::caption::caption;
use super::charts::{TimeAxis, chart_data};
use super::run_card::run_card;
use super::source_bar::source_bar;
use super::state::{Command, Comparison, Options, Target, replica_sets, scenario_file};
use super::sync_log::sync_log;
use crate::components::RuleLink;
use crate::hooks::{Timeline, use_lens_keys, use_main_tag, use_remote};
use crate::lenses::{LensProps, use_lens_state};
use crate::state::{Lens, LensSource, LensState};
use crate::store::use_cluster;
use crate::store::use_stores;
use crate::text::format_clock;
use crate::ui::chart::Charts;
use crate::ui::{Speed, StepBar, StepCommand, Terms, use_job, use_lang};
use kubeloupe_core::object::Name;
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;
use yew::prelude::*;

/// What the lens reads from the stores.
pub struct View {
    pub language: kubeloupe_formats::text::Lang,
    minor: u32,
    pub source: Option<Rc<crate::cluster::Source>>,
}

/// The lens's state, for callbacks.
#[derive(Clone)]
struct Handle {
    comparison: Rc<RefCell<Comparison>>,
    /// Increases whenever there are new steps to simulate.
    revision: Rc<Cell<u64>>,
    view: Rc<View>,
    playing: UseStateHandle<bool>,
    redraw: UseForceUpdateHandle,
    on_error: Callback<String>,
}

impl Handle {
    fn send(&self, command: Command) {
        if let Err(error) = self.execute(command) {
            self.on_error.emit(error);
        }
        self.redraw.force_update();
    }

    fn execute(&self, command: Command) -> Result<(), String> {
        let lang = self.view.language;
        match command {
            Command::Open(source, replica_set) => {
                let options = Options {
                    replica_set,
                    single: self.comparison.borrow().options.single,
                    ..Options::default()
                };
                // A ReplicaSet of the open cluster starts once the controller has synced it.
                let target = if source == LensSource::Cluster {
                    Target::Position(usize::MAX)
                } else {
                    Target::Highlight
                };
                self.replace(open(&self.view, source, options, target)?);
            }
            Command::Configure(options) => {
                let next = self
                    .comparison
                    .borrow()
                    .reconfigured(options, self.view.minor, lang)?;
                self.replace(next);
            }
            Command::Act(action) => {
                self.comparison.borrow_mut().act(action, lang)?;
                self.revision.update(|revision| revision + 1);
            }
            Command::Seek(position) => self
                .comparison
                .borrow_mut()
                .seek(position)
                .map_err(|_| tr!(lang, ex_failed))?,
        }
        Ok(())
    }

    fn replace(&self, comparison: Comparison) {
        self.comparison.replace(comparison);
        self.revision.update(|revision| revision + 1);
        self.playing.set(false);
        self.redraw.force_update();
    }

    /// Follows a change of the open cluster or the simulated version.
    fn follow_shell(&self) {
        let (view, file) = (&self.view, self.comparison.borrow().file.clone());
        let LensState { source, options, .. } = self.comparison.borrow().state();
        match scenario_file(
            &source,
            view.source.as_deref(),
            &options.replica_set,
            view.language,
        ) {
            Err(_) => self.send(Command::Open(first_preset(), String::new())),
            Ok(new) if new.text != file.text => self.send(Command::Open(source, options.replica_set)),
            Ok(_) if file.minor != Some(view.minor) => self.send(Command::Configure(options)),
            Ok(_) => {}
        }
    }
}

fn first_preset() -> LensSource {
    LensSource::Preset("behind".to_owned())
}

fn open(view: &View, source: LensSource, options: Options, target: Target) -> Result<Comparison, String> {
    let mut file = scenario_file(
        &source,
        view.source.as_deref(),
        &options.replica_set,
        view.language,
    )?;
    file.minor = Some(view.minor);
    Comparison::new(source, file, options, target, view.language)
}

/// Creates the state, connects it to the shell and simulates it in the background.
#[hook]
fn use_handle(view: &Rc<View>) -> Handle {
    let stores = use_stores();
    let handle = Handle {
        comparison: use_mut_ref(|| {
            open(view, first_preset(), Options::default(), Target::Highlight).expect("presets are valid")
        }),
        revision: use_memo((), |()| Cell::new(0)),
        view: view.clone(),
        playing: use_state_eq(|| false),
        redraw: use_force_update(),
        on_error: Callback::from(move |error: String| stores.shell.report(error)),
    };
    let [follower, opener, worker] = [(); 3].map(|()| handle.clone());
    use_effect_with((view.minor, view.source.clone()), move |_| {
        follower.follow_shell()
    });
    let [shared, exported] = [(); 2].map(|()| handle.comparison.clone());
    use_lens_state(
        Lens::Expectations,
        move || shared.borrow().state(),
        move || exported.borrow().export(),
        move |state: LensState<Options>, _| {
            let target = Target::Position(state.position.try_into().unwrap_or(usize::MAX));
            open(&opener.view, state.source, state.options, target).map(|next| opener.replace(next))
        },
    );
    use_job(handle.revision.get(), async move |_, mut job| {
        loop {
            let done = worker.comparison.borrow_mut().advance();
            let done = done
                .map_err(|_| worker.on_error.emit(tr!(worker.view.language, ex_failed).into()))
                .ok()?;
            if done || job.checkpoint().await? {
                worker.redraw.force_update();
            }
            if done {
                return Some(());
            }
        }
    });
    handle
}

/// The ReplicaSet controller with and without expectations.
#[component]
pub fn ExpectationsLens(LensProps { hidden }: &LensProps) -> Html {
    let view = &Rc::new(View {
        language: use_lang(),
        minor: use_cluster().minor,
        source: use_cluster().source.clone(),
    });
    let (lang, main, handle) = (use_lang(), use_main_tag(), use_handle(view));
    let speed = use_state_eq(|| Speed::at(1));
    let every_step = use_state_eq(|| false);
    let selected = use_state_eq(|| None::<Name>);
    let playing = *handle.playing && !hidden;
    let send = {
        let handle = handle.clone();
        Callback::from(move |command| handle.send(command))
    };
    let on_command = {
        let (handle, speed, every_step) = (handle.clone(), speed.setter(), *every_step);
        Callback::from(move |command| {
            let position = handle.comparison.borrow().session.position();
            let keys = || handle.comparison.borrow().key_positions();
            let forward = |steps: usize| match steps.checked_sub(1) {
                Some(skipped) if !every_step => keys()
                    .range(position + 1..)
                    .nth(skipped)
                    .map_or(usize::MAX, |key| *key),
                _ => position.saturating_add(steps),
            };
            handle.send(Command::Seek(match command {
                StepCommand::Play(on) => return handle.playing.set(on),
                StepCommand::Speed(new) => return speed.set(new),
                StepCommand::Start => 0,
                StepCommand::Back if every_step => position.saturating_sub(1),
                StepCommand::Back => keys().range(..position).next_back().map_or(0, |key| *key),
                StepCommand::Next => forward(1),
                StepCommand::Tick(steps) => forward(steps),
                StepCommand::Seek(position) => position,
                StepCommand::End => usize::MAX,
            }));
        })
    };
    let on_key = on_command.clone();
    use_lens_keys(
        *hidden,
        Callback::from(move |event: KeyboardEvent| {
            on_key.emit(match event.key().as_str() {
                " " => StepCommand::Play(!playing),
                "ArrowRight" => StepCommand::Next,
                "ArrowLeft" => StepCommand::Back,
                "Home" => StepCommand::Start,
                "End" => StepCommand::End,
                _ => return false,
            });
            true
        }),
    );
    let cluster_sets = use_memo(view.source.clone(), |source| {
        source
            .iter()
            .flat_map(|source| replica_sets(source))
            .map(|(key, _)| key)
            .collect::<BTreeSet<_>>()
    });

    let comparison = handle.comparison.borrow();
    let (position, length) = (comparison.session.position(), comparison.session.length());
    let (complete, time) = (comparison.is_complete(), comparison.views[0].time);
    let timeline = Timeline {
        position,
        length,
        complete,
        time,
    };
    use_remote(Lens::Expectations, timeline, on_command.clone());
    let steps = (handle.revision.get(), length, complete);
    let axis = use_memo(steps, |_| TimeAxis::new(&comparison));
    let data = use_memo((steps, lang), |_| chart_data(&comparison, &axis, lang));
    let (cursor, hovered) = (axis.x(position), axis.clone());
    let caption = caption(&comparison, lang);
    html! {
        <@{main} data-main="" class="lens expectations-lens" hidden={*hidden} lang={lang.tag()} data-scenario={comparison.file.name.clone()}>
            <h2 class="unseen">{tr!(lang, ex_counters)}</h2>
            {source_bar(&comparison, view, &cluster_sets, &send)}
            <div class="ex-deck">
                {action_panel(&comparison, *selected, &send.reform(Command::Act), lang)}
                <div class={classes!("ex-worlds", (comparison.views.len() > 1).then_some("two"))}>
                    {for (0..comparison.views.len()).map(|run| run_card(&comparison, run, &selected, lang))}
                </div>
            </div>
            <section class="time ex-time" aria-label={tr!(lang, ex_timeline)}>
                <StepBar {position} {length} {complete} {playing} speed={*speed} clock={format_clock(lang, time)} time={time.0} {on_command}>
                    <label class="ex-switch"><input type="checkbox" checked={*every_step} onchange={let every_step = every_step.clone(); move |_| every_step.set(!*every_step)} />{tr!(lang, ex_every_step)}</label>
                </StepBar>
                <div class="say ex-say">
                    <p aria-live={if playing { "off" } else { "polite" }}><Terms {lang} text={caption.text.clone()} /></p>
                    <span class="rules">
                        for rule in caption.rules {
                            <RuleLink key={rule} {rule} />
                        }
                    </span>
                </div>
                <div class="ex-below">
                    <Charts
                        compact=true {data} {cursor} label={tr!(lang, ex_charts)}
                        time_at={Callback::from(move |x| format_clock(lang, hovered.time(x)))}
                        on_seek={send.reform(move |x| Command::Seek(axis.position(x)))}
                    />
                    {sync_log(&comparison, &send, lang)}
                </div>
            </section>
        </@>
    }
}
