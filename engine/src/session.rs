use crate::recorder::Recorder;
use crate::run::Run;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::HistoryError;

/// One or more runs on a common timeline, such as a cluster with and without a feature.
///
/// The timeline orders all steps by virtual time. If several runs have steps at the same time, they advance in
/// lockstep, one step each per position. If there is only one run, the timeline's positions equal that run's positions.
#[derive(Clone, Debug)]
pub struct Session<R> {
    runs: Vec<Run<R>>,
    /// For each run, its own position at each position of the timeline. Empty if there is one run.
    timeline: Vec<Vec<usize>>,
    position: usize,
}

impl<R: Recorder> Session<R> {
    /// A session with one run.
    pub fn new(run: Run<R>) -> Self {
        Session {
            runs: vec![run],
            timeline: Vec::new(),
            position: 0,
        }
    }

    /// The first run.
    pub fn primary(&self) -> &Run<R> {
        &self.runs[0]
    }

    /// Simulates up to `steps` further steps of the run that is furthest behind. Returns whether all runs have ended.
    /// Call [`seek`](Session::seek) before reading a world.
    pub fn advance(&mut self, steps: u32) -> Result<bool, HistoryError> {
        if let [run] = &mut self.runs[..] {
            return run.advance(steps);
        }
        let unfinished_runs = self.runs.iter_mut().filter(|run| !run.is_complete());
        let mut waits_for_user = false;
        if let Some(run) = unfinished_runs.min_by_key(|run| run.horizon()) {
            waits_for_user = run.advance(steps)? && !run.is_complete();
        }
        self.extend_timeline();
        Ok(waits_for_user || self.is_complete())
    }

    /// Moves every run to a position of the timeline, or to the timeline's end if `position` is too large.
    pub fn seek(&mut self, position: usize) -> Result<(), HistoryError> {
        self.position = position.min(self.length());
        for index in 0..self.runs.len() {
            let run_position = self.run_position(index, self.position);
            self.runs[index].seek(run_position)?;
        }
        Ok(())
    }

    /// Whether all runs have been simulated to their ends.
    pub fn is_complete(&self) -> bool {
        self.runs.iter().all(Run::is_complete)
    }

    /// The position that the user sees.
    pub fn position(&self) -> usize {
        if self.timeline.is_empty() {
            self.primary().position()
        } else {
            self.position
        }
    }

    /// The last position of the timeline that has been simulated.
    pub fn length(&self) -> usize {
        self.timeline
            .first()
            .map_or(self.primary().length(), |positions| positions.len() - 1)
    }

    /// The virtual time at a position.
    pub fn time(&self, position: usize) -> Time {
        let times = self
            .runs
            .iter()
            .enumerate()
            .map(|(index, run)| run.times()[self.run_position(index, position)]);
        times.max().unwrap_or_default()
    }
}

#[doc(hidden)]
impl<R: Recorder> Session<R> {
    /// Adds a run for comparison. Call this before seeking.
    #[must_use]
    pub fn with(mut self, run: Run<R>) -> Self {
        self.runs.push(run);
        self.timeline = vec![vec![0]; self.runs.len()];
        self
    }

    /// All runs.
    pub fn runs(&self) -> &[Run<R>] {
        &self.runs
    }

    /// All runs. If there are several, call [`truncate`](Session::truncate) before changing their steps.
    pub fn runs_mut(&mut self) -> &mut [Run<R>] {
        &mut self.runs
    }

    /// Discards the steps after the current position.
    pub fn truncate(&mut self) -> Result<(), HistoryError> {
        for positions in &mut self.timeline {
            positions.truncate(self.position + 1);
        }
        self.runs.iter_mut().try_for_each(Run::truncate)
    }

    /// Shortens the timeline after steps of the runs have been discarded.
    pub(crate) fn fit_timeline(&mut self) {
        let ends = self
            .runs
            .iter()
            .zip(&self.timeline)
            .map(|(run, positions)| positions.partition_point(|&position| position < run.length()));
        if let Some(end) = ends.min() {
            self.timeline
                .iter_mut()
                .for_each(|positions| positions.truncate(end + 1));
            self.position = self.position.min(end);
        }
    }

    /// How many steps the run at `index` has taken at a position of the timeline.
    pub fn run_position(&self, index: usize, position: usize) -> usize {
        let position = position.min(self.length());
        self.timeline
            .get(index)
            .map_or(position, |positions| positions[position])
    }

    /// The first simulated position for which `predicate` returns true. `predicate` must also return true for all later
    /// positions.
    pub fn find(&self, predicate: impl Fn(usize) -> bool) -> Option<usize> {
        let (mut low, mut high) = (0, self.length());
        while low < high {
            let middle = usize::midpoint(low, high);
            (low, high) = if predicate(middle) {
                (low, middle)
            } else {
                (middle + 1, high)
            };
        }
        predicate(low).then_some(low)
    }

    fn extend_timeline(&mut self) {
        loop {
            let end = self.length();
            let next_time = |run: &Run<R>, positions: &[usize]| run.times().get(positions[end] + 1).copied();
            let runs = || self.runs.iter().zip(&self.timeline);
            // A step that is not simulated yet could be the earliest.
            if runs().any(|(run, positions)| next_time(run, positions).is_none() && !run.is_complete()) {
                return;
            }
            let Some(time) = runs()
                .filter_map(|(run, positions)| next_time(run, positions))
                .min()
            else {
                return;
            };
            for (run, positions) in self.runs.iter().zip(&mut self.timeline) {
                positions.push(positions[end] + usize::from(next_time(run, positions) == Some(time)));
            }
        }
    }
}
