//! Finds everything in a run that changes its course: faults, rates, taints, the fates of Pods and budgets.

use super::narration::node_cause;
use super::pod_changes::PodChange;
use super::{Mark, NodeHistory, NodeStateFlags, ZoneSample, taint_rate};
use crate::lenses::events::{KeyEvent, describe_refusal};
use kubeloupe_core::controllers::node_lifecycle::ZoneState;
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::title::ActionTitle;

/// The kinds of turning points. At one time, a kind can cause those that follow it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Kind {
    Request,
    /// Any other fault, or a change of memory use.
    Fault,
    BudgetAdded,
    NodeAdded,
    NodeDeleted,
    Down,
    Up,
    Cordoned,
    Uncordoned,
    CustomTaintAdded,
    CustomTaintRemoved,
    /// The Lease cache falls behind, or the circuit breaker reacts.
    Cache,
    Unknown,
    NotReady,
    Ready,
    /// A node takes a token just before its zone's evictions stop.
    TaintedBeforeStop,
    Rate,
    Tainted,
    Untainted,
    /// A Pod's toleration time changes after its eviction was scheduled.
    DeadlineKept,
    Evicted,
    Drained,
    Deleted,
    Restarted,
    Blocked,
    BudgetViolated,
    Removed,
    Created,
    Started,
    /// A workload goes down, recovers, or is known to stay as it is.
    Workload,
    BudgetRestored,
    DrainEnded,
}

impl Kind {
    /// Whether the user or the scenario does this.
    pub(super) fn is_input(self) -> bool {
        self <= Kind::CustomTaintRemoved
    }
}

/// Formats a cause for a number of nodes or Pods.
type Cause<'a> = Box<dyn Fn(Lang, usize) -> String + 'a>;

pub(super) struct TurningPoint<'a> {
    pub time: Time,
    /// The position and the time at which it happens. Playback may stop slightly later, at `time`.
    pub origin: (usize, Time),
    /// Its title replaces that of the point.
    pub action: Option<&'a ActionTitle>,
    pub kind: Kind,
    /// Selects the message of the title.
    pub title: &'static str,
    /// The first of the `count` nodes, Pods or budgets that this happens to.
    pub name: &'a str,
    pub count: usize,
    pub node: Option<usize>,
    /// Set if each zone has its own steps of this kind.
    pub zone: Option<usize>,
    /// The zone's new rate, if it changes.
    pub rate: f32,
    /// The budget that it concerns. Each has its own steps.
    pub budget: Option<&'a str>,
    /// Whether it removes Pods that may still run.
    pub is_forced: bool,
    pub cause: Cause<'a>,
}

impl<'a> TurningPoint<'a> {
    fn new(
        origin @ (_, time): (usize, Time),
        (kind, title): (Kind, &'static str),
        name: &'a str,
        cause: impl Fn(Lang, usize) -> String + 'a,
    ) -> Self {
        TurningPoint {
            time,
            origin,
            action: None,
            kind,
            title,
            name,
            count: 1,
            node: None,
            zone: None,
            rate: 0.0,
            budget: None,
            is_forced: false,
            cause: Box::new(cause),
        }
    }
}

fn rate_of(zone: &ZoneSample) -> Option<f32> {
    zone.limiter.as_ref().map(taint_rate)
}

impl NodeHistory {
    /// The turning points in any order. `avoided_taints` are the times at which a real cluster may taint a node.
    pub(super) fn turning_points<'a>(
        &'a self,
        events: &'a [KeyEvent],
        avoided_taints: &[Time],
    ) -> Vec<TurningPoint<'a>> {
        let mut points = Vec::from_iter(events.iter().filter_map(|event| {
            let point = from_event(event)?;
            Some(TurningPoint {
                budget: self.refusing_budget(point.name, event.position),
                ..point
            })
        }));
        for node in 0..self.nodes.len() {
            self.add_node_points(node, &mut points);
            self.add_taint_points(node, &mut points);
        }
        for zone in 0..self.zones.len() {
            self.add_rate_points(zone, avoided_taints, &mut points);
        }
        self.add_pod_points(&mut points);
        self.add_budget_points(&mut points);
        // An action whose object is missing is listed as skipped, and one that changes nothing is not listed.
        for action in self.actions.iter().filter(|action| {
            action.time <= self.end() && action.refusal != Some(404) && action.verb() != "same"
        }) {
            add_action_point(action, &mut points);
        }
        points.retain(|point| point.action.is_some() || point.kind != Kind::Fault);
        points
    }

    fn refusing_budget(&self, pod: &str, position: usize) -> Option<&str> {
        let sample = self.evictions.at(position)?;
        let key = sample
            .blockers()
            .find(|(_, blocker)| blocker.name == pod)?
            .1
            .budget()?;
        Some(
            &sample
                .budgets
                .iter()
                .find(|budget| budget.status.key == key)?
                .name,
        )
    }

    /// Whether no zone has a ready node (ZN-8).
    pub fn is_every_zone_down(&self, position: usize) -> bool {
        let mut states = self.zones.iter().filter_map(|zone| zone.at(position)?.state);
        states.all(|state| state == ZoneState::FullDisruption)
    }

    /// Whether a zone's gate is closed, or closes as soon as the controller has noticed all the nodes that are down now.
    /// Their last heartbeats can be a renewal apart, so that can take several health checks.
    fn is_closing(&self, zone: usize, position: usize) -> bool {
        let deadline = self.time_at(position) + self.renew_interval + self.controller_flags.monitor_period;
        let is_closed = |sample: &ZoneSample| rate_of(sample).is_some_and(|rate| rate <= 0.0);
        let later = self.zones[zone]
            .iter()
            .skip_while(|(later, _)| *later <= position);
        let mut soon = later.take_while(|(later, _)| self.time_at(*later) <= deadline);
        self.zones[zone].at(position).is_none_or(is_closed) || soon.any(|(_, sample)| is_closed(sample))
    }

    fn add_node_points<'a>(&'a self, node: usize, points: &mut Vec<TurningPoint<'a>>) {
        let name = &self.roster.nodes[node].name;
        for (position, &old, &new) in self.nodes[node].changes() {
            let zone = self.zone_of(node, position);
            let rate = self.zones[zone].at(position).and_then(rate_of).unwrap_or(0.0);
            let mut add = |kind, title, cause: &'static str| {
                let settings = (self.controller_flags.monitor_grace_period, rate);
                let cause = move |lang, count| node_cause(cause, count, settings, lang);
                points.push(TurningPoint {
                    node: Some(node),
                    zone: matches!(
                        kind,
                        Kind::Down | Kind::Up | Kind::Tainted | Kind::TaintedBeforeStop
                    )
                    .then_some(zone),
                    ..TurningPoint::new((position, self.time_at(position)), (kind, title), name, cause)
                });
            };
            let change = |bit| (old.has(bit) != new.has(bit)).then_some(new.has(bit));
            if let Some(is_absent) = change(NodeStateFlags::ABSENT) {
                match is_absent {
                    true => add(Kind::NodeDeleted, "node-deleted", "node-deleted"),
                    false => add(Kind::NodeAdded, "node-added", "node-added"),
                }
                continue;
            }
            match change(NodeStateFlags::SILENT) {
                Some(true) => add(Kind::Down, "down", "down"),
                Some(false) => add(Kind::Up, "up", "up"),
                None => {}
            }
            let latest_action = self
                .actions
                .iter()
                .rfind(|action| action.first_position <= position);
            let is_drained = latest_action.is_some_and(|action| action.verb() == "drain");
            match change(NodeStateFlags::CORDONED) {
                Some(true) if is_drained => add(Kind::Cordoned, "cordoned", "drain"),
                Some(true) => add(Kind::Cordoned, "cordoned", "cordoned"),
                Some(false) => add(Kind::Uncordoned, "uncordoned", "uncordoned"),
                None => {}
            }
            match new.status_mark() {
                status if status == old.status_mark() => {}
                Mark::Ready => add(Kind::Ready, "ready", "reported"),
                Mark::NotReady => add(Kind::NotReady, "not-ready", "reported"),
                _ => add(Kind::Unknown, "unknown", "unknown"),
            }
            match change(NodeStateFlags::TAINTED) {
                Some(true) if new.is_ready() => add(Kind::Tainted, "tainted", "manual"),
                Some(true) if !self.is_closing(zone, position) => add(Kind::Tainted, "tainted", "token"),
                Some(true) => add(Kind::TaintedBeforeStop, "tainted", "last-token"),
                Some(false) if new.is_ready() => add(Kind::Untainted, "untainted", "recovered"),
                Some(false) if self.is_every_zone_down(position) => {
                    add(Kind::Untainted, "untainted", "all-down")
                }
                Some(false) => add(Kind::Untainted, "untainted", "cancelled"),
                None => {}
            }
        }
    }

    fn add_taint_points<'a>(&'a self, node: usize, points: &mut Vec<TurningPoint<'a>>) {
        for (position, old, new) in self.custom_taints[node].changes() {
            for taint in old
                .iter()
                .chain(new)
                .filter(|taint| old.contains(taint) != new.contains(taint))
            {
                let (kind, effect) = match new.contains(taint) {
                    true => (
                        (Kind::CustomTaintAdded, "taint-added"),
                        taint.rsplit(':').next().unwrap_or_default(),
                    ),
                    false => ((Kind::CustomTaintRemoved, "taint-removed"), "removed"),
                };
                let cause = move |lang, _| tr!(lang, node_step_taint, effect = effect, taint = taint);
                let point = TurningPoint::new(
                    (position, self.time_at(position)),
                    kind,
                    &self.roster.nodes[node].name,
                    cause,
                );
                points.push(TurningPoint {
                    node: Some(node),
                    ..point
                });
            }
        }
    }

    fn add_rate_points<'a>(
        &'a self,
        zone: usize,
        avoided_taints: &[Time],
        points: &mut Vec<TurningPoint<'a>>,
    ) {
        let flags = self.controller_flags;
        let (mut old_state, mut old_rate, mut was_all_down) =
            (ZoneState::Normal, flags.eviction_rate.get(), false);
        for (position, sample) in self.zones[zone].iter() {
            let Some(rate) = rate_of(sample) else { continue };
            let state = sample
                .state
                .filter(|state| !matches!(state, ZoneState::Initial | ZoneState::Empty))
                .unwrap_or(old_state);
            if (state, rate) == (old_state, old_rate) {
                continue;
            }
            let (counts, time) = (sample.counts, self.time_at(*position));
            let is_all_down = state == ZoneState::FullDisruption && self.is_every_zone_down(*position);
            let title = match () {
                () if is_all_down => "all-stop",
                () if rate <= 0.0 => "stops",
                () if rate < old_rate => "slows",
                () if rate > old_rate => "speeds-up",
                () => "keeps-rate",
            };
            let limit = flags.large_cluster_size_threshold;
            let cause = match state {
                _ if is_all_down => "all",
                ZoneState::PartialDisruption if counts.counted_for_health as i64 > i64::from(limit) => {
                    "large"
                }
                ZoneState::PartialDisruption => "small",
                _ if rate <= 0.0 => "stopped",
                ZoneState::FullDisruption if was_all_down => "other-zone",
                ZoneState::FullDisruption => "full",
                _ => "normal",
            };
            let is_race = title == "stops" && avoided_taints.contains(&time);
            let cause = move |lang, _| {
                let first = tr!(
                    lang,
                    node_step_rate,
                    cause = cause,
                    count = counts.unhealthy,
                    size = counts.counted_for_health,
                    limit = limit,
                    percent = self.threshold_percent()
                );
                match is_race {
                    true => tr!(
                        lang,
                        node_caption_pair,
                        first = first,
                        second = tr!(lang, node_caption_avoided_taint)
                    ),
                    false => first,
                }
            };
            let point = TurningPoint::new((*position, time), (Kind::Rate, title), "", cause);
            points.push(TurningPoint {
                zone: (!is_all_down).then_some(zone),
                rate: if title == "keeps-rate" { 0.0 } else { rate },
                ..point
            });
            (old_state, old_rate, was_all_down) = (state, rate, is_all_down);
        }
    }

    fn add_pod_points<'a>(&'a self, points: &mut Vec<TurningPoint<'a>>) {
        for pods in self.pod_changes.iter().filter(|pods| pods.time <= self.end()) {
            let kind = pods.change.kind_and_title();
            points.push(TurningPoint {
                count: pods.count,
                is_forced: pods.change == PodChange::RemovedUnconfirmed,
                node: pods.node,
                zone: pods
                    .node
                    .filter(|_| kind.0 == Kind::Evicted)
                    .map(|node| self.zone_at(node, pods.time)),
                ..TurningPoint::new((pods.position, pods.time), kind, &pods.name, |lang, count| {
                    pods.change.cause(pods.causes.as_ref(), lang, count)
                })
            });
        }
    }

    fn add_budget_points<'a>(&'a self, points: &mut Vec<TurningPoint<'a>>) {
        for (position, old, new) in self.evictions.changes() {
            for budget in &new.budgets {
                let status = budget.status;
                let kind = match old
                    .budgets
                    .iter()
                    .map(|old| old.status)
                    .find(|old| old.key == status.key)
                {
                    None => (Kind::BudgetAdded, "budget-added"),
                    Some(old)
                        if status.healthy < status.desired_healthy.min(old.healthy)
                            && old.healthy >= old.desired_healthy =>
                    {
                        (Kind::BudgetViolated, "budget-violated")
                    }
                    Some(old)
                        if old.healthy < old.desired_healthy && status.healthy >= status.desired_healthy =>
                    {
                        (Kind::BudgetRestored, "budget-restored")
                    }
                    Some(_) => continue,
                };
                let cause = move |lang, _| {
                    tr!(
                        lang,
                        node_step_budget,
                        violated = kind.0 == Kind::BudgetViolated,
                        count = status.desired_healthy
                    )
                };
                points.push(TurningPoint {
                    budget: Some(&budget.name),
                    ..TurningPoint::new((position, self.time_at(position)), kind, &budget.name, cause)
                });
            }
        }
    }
}

/// Replaces the points that only repeat an action with one that has its title, and their cause.
fn add_action_point<'a>(action: &'a ActionTitle, points: &mut Vec<TurningPoint<'a>>) {
    let kinds: &[Kind] = match action.verb() {
        "fail" => &[Kind::Down],
        "recover" => &[Kind::Up],
        "cordon" | "drain" => &[Kind::Cordoned],
        "uncordon" => &[Kind::Uncordoned],
        "taint" => &[Kind::CustomTaintAdded],
        "untaint" => &[Kind::CustomTaintRemoved],
        "create" if action.count > 1 => &[Kind::NodeAdded],
        "create" => &[Kind::NodeAdded, Kind::BudgetAdded],
        "delete" | "background" | "foreground" | "orphan" => &[Kind::NodeDeleted],
        _ => &[],
    };
    let is_own = |point: &mut TurningPoint<'_>| {
        let is_direct = matches!(
            point.kind,
            Kind::Fault | Kind::Created | Kind::Deleted | Kind::Removed
        ) && point.origin.0 <= action.position;
        point.action.is_none()
            && point.time == action.time
            && point.origin.0 >= action.first_position
            && (is_direct || kinds.contains(&point.kind))
    };
    let own = Vec::from_iter(points.extract_if(.., is_own));
    let (origin, code) = ((action.first_position, action.time), action.refusal);
    let point = own.into_iter().max_by_key(|point| point.kind);
    let point = point.unwrap_or_else(|| {
        TurningPoint::new(origin, (Kind::Request, ""), "", move |lang, _| {
            describe_refusal(code, lang)
        })
    });
    points.push(TurningPoint {
        action: Some(action),
        count: action.count,
        origin,
        ..point
    });
}

/// The turning point of an event that no sample shows.
fn from_event(event: &KeyEvent) -> Option<TurningPoint<'_>> {
    let kind = match event.name {
        "fault" | "cacheStalled" | "cacheResumed" | "memoryUsed" => Kind::Fault,
        "cacheBehind" | "breakerOpened" | "breakerClosed" => Kind::Cache,
        "evictionScheduled" if event.detail == "kept" => Kind::DeadlineKept,
        "evictionRefused" => Kind::Blocked,
        "drainEnded" => Kind::DrainEnded,
        _ => return None,
    };
    let title = if event.detail == "drained" {
        "node-drained"
    } else if kind == Kind::DeadlineKept {
        "deadline-kept"
    } else {
        event.name
    };
    let name = event.subject.rsplit([' ', '/']).next().unwrap_or_default();
    if title == "node-drained" {
        return Some(TurningPoint::new(
            (event.position, event.time),
            (kind, title),
            name,
            |lang, _| tr!(lang, node_step_drained).to_owned(),
        ));
    }
    Some(TurningPoint::new(
        (event.position, event.time),
        (kind, title),
        name,
        |lang, _| {
            event
                .consequences
                .as_ref()
                .map_or(event.caption(lang), |texts| &texts[lang as usize])
                .to_owned()
        },
    ))
}
