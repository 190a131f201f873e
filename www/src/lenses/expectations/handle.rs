//! Connects the comparison to the stores and to the lens's controls, and simulates it in the background.

use super::state::{Comparison, Options, Target, UserAction, scenario_file};
use crate::lenses::use_lens_state;
use crate::state::{Lens, LensSource, LensState};
use crate::store::{Stores, use_cluster, use_stores};
use crate::ui::{StepCommand, use_job};
use kubeloupe_engine::workloads::key_positions;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone)]
pub struct Handle {
    pub state: Rc<State>,
    pub stores: Stores,
    redraw: UseForceUpdateHandle,
}

pub struct State {
    pub comparison: RefCell<Comparison>,
    /// Increases whenever there are new steps to simulate.
    pub revision: Cell<u64>,
    pub playing: Cell<bool>,
    pub all_steps: Cell<bool>,
}

#[hook]
pub fn use_handle() -> Handle {
    let (stores, cluster) = (use_stores(), use_cluster());
    let state = use_memo((), |()| {
        let first = load(&stores, first_preset(), Options::default(), Target::Highlight);
        State {
            comparison: first.expect("presets are valid").into(),
            revision: Cell::default(),
            playing: Cell::default(),
            all_steps: Cell::default(),
        }
    });
    let handle = Handle {
        state,
        stores,
        redraw: use_force_update(),
    };
    let [follower, opener, worker] = [(); 3].map(|()| handle.clone());
    use_effect_with((cluster.minor, cluster.source.clone()), move |_| {
        follower.follow_cluster()
    });
    let [shared, exported] = [(); 2].map(|()| handle.state.clone());
    use_lens_state(
        Lens::Expectations,
        move || shared.comparison.borrow().state(),
        move || exported.comparison.borrow().export(),
        move |state: LensState<Options>, _| {
            let target = Target::Position(state.position.try_into().unwrap_or(usize::MAX));
            load(&opener.stores, state.source, state.options, target).map(|next| opener.replace(next))
        },
    );
    use_job(handle.state.revision.get(), async move |_, mut job| {
        loop {
            let done = worker.state.comparison.borrow_mut().advance();
            let done = done.map_err(|_| worker.report_failure()).ok()?;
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

impl Handle {
    /// A callback that passes its input to one of the methods.
    pub fn callback<T: 'static>(&self, method: fn(&Handle, T)) -> Callback<T> {
        let handle = self.clone();
        Callback::from(move |input| method(&handle, input))
    }

    /// Opens a source without the user's actions, showing the ReplicaSet with this key.
    pub fn open(&self, (source, replica_set): (LensSource, String)) {
        let single = self.state.comparison.borrow().options.single;
        let options = Options {
            replica_set,
            single,
            ..Options::default()
        };
        // A ReplicaSet of the open cluster starts once the controller has synced it.
        let target = match source {
            LensSource::Cluster => Target::Settled,
            LensSource::Preset(_) | LensSource::Scenario(_) => Target::Highlight,
        };
        self.show(load(&self.stores, source, options, target));
    }

    /// Plays the same source with other options.
    pub fn configure(&self, options: Options) {
        let (minor, lang) = (self.stores.cluster.state().minor, self.stores.shell.language());
        let next = self.state.comparison.borrow().reconfigured(options, minor, lang);
        self.show(next);
    }

    /// Performs an action at the shown step. Clicks and kubectl commands both come here.
    pub fn perform(&self, action: UserAction) {
        let plays = action.has_consequences();
        let result = self
            .state
            .comparison
            .borrow_mut()
            .act(action, self.stores.shell.language());
        match result {
            Ok(()) => self.simulate(plays),
            Err(error) => self.stores.shell.report(error),
        }
    }

    pub fn set_all_steps(&self, on: bool) {
        self.state.all_steps.set(on);
        self.redraw.force_update();
    }

    pub fn step(&self, command: StepCommand) {
        let mut comparison = self.state.comparison.borrow_mut();
        let (position, all_steps) = (comparison.session.position(), self.state.all_steps.get());
        let keys = || key_positions(&comparison.session);
        let (mut playing, forward) = (false, matches!(command, StepCommand::Next | StepCommand::Tick(_)));
        let target = match command {
            StepCommand::Start => Some(0),
            StepCommand::End => Some(usize::MAX),
            StepCommand::Seek(position) => Some(position),
            StepCommand::Back if all_steps => Some(position.saturating_sub(1)),
            StepCommand::Back => Some(keys().range(..position).next_back().map_or(0, |key| *key)),
            _ if forward => {
                playing = command != StepCommand::Next && self.state.playing.get();
                let next = keys().range(position + 1..).next().map_or(usize::MAX, |key| *key);
                Some(if all_steps { position + 1 } else { next })
            }
            _ => {
                playing = command == StepCommand::Play(true);
                None
            }
        };
        let result = target.map_or(Ok(()), |target| comparison.seek(target, forward));
        drop(comparison);
        self.state.playing.set(playing);
        if result.is_err() {
            self.report_failure();
        }
        self.redraw.force_update();
    }

    fn show(&self, next: Result<Comparison, String>) {
        match next {
            Ok(next) => self.replace(next),
            Err(error) => self.stores.shell.report(error),
        }
    }

    fn replace(&self, comparison: Comparison) {
        self.state.comparison.replace(comparison);
        self.simulate(false);
    }

    fn simulate(&self, playing: bool) {
        self.state.revision.update(|revision| revision + 1);
        self.state.playing.set(playing);
        self.redraw.force_update();
    }

    fn report_failure(&self) {
        self.stores
            .shell
            .report(tr!(self.stores.shell.language(), expectations_failed));
    }

    /// Follows a change of the open cluster or the simulated version.
    fn follow_cluster(&self) {
        let (cluster, file) = (
            self.stores.cluster.state(),
            self.state.comparison.borrow().file.clone(),
        );
        let LensState { source, options, .. } = self.state.comparison.borrow().state();
        let lang = self.stores.shell.language();
        match scenario_file(&source, cluster.source.as_deref(), &options.replica_set, lang) {
            Err(_) => self.open((first_preset(), String::new())),
            Ok(new) if new.text != file.text => self.open((source, options.replica_set)),
            Ok(_) if file.minor != Some(cluster.minor) => self.configure(options),
            Ok(_) => {}
        }
    }
}

fn first_preset() -> LensSource {
    LensSource::Preset("behind".to_owned())
}

fn load(stores: &Stores, source: LensSource, options: Options, target: Target) -> Result<Comparison, String> {
    let (cluster, lang) = (stores.cluster.state(), stores.shell.language());
    let mut file = scenario_file(&source, cluster.source.as_deref(), &options.replica_set, lang)?;
    file.minor = Some(cluster.minor);
    Comparison::new(source, file, options, target, lang)
}
