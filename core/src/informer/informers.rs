use super::monitor_stores::MonitorStores;
use super::reflector::{Delivery, DeliveryMode, Informer, PendingEvent};
use crate::model::EventLoss;
use crate::model::{Change, Cluster, Digester, InformerId, WatchEvent, Watcher};
use crate::object::{Duration, KindId, Object, ObjectKey, Time};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// All informers of a simulation, with an index of their next events in order of arrival.
#[derive(Clone, Debug, Default)]
pub struct Informers {
    informers: Vec<Informer>,
    /// The position of each informer in `informers`.
    index: BTreeMap<InformerId, usize>,
    by_kind: BTreeMap<KindId, Vec<usize>>,
    /// The next event of each informer that is not paused, as its arrival time, its sequence number and the informer's
    /// position.
    heads: BTreeSet<(Time, u64, usize)>,
    /// The number of events sent so far. It orders events that arrive at the same time.
    sequence: u64,
    mode: DeliveryMode,
}

impl Informers {
    /// Creates an empty set whose informers will use `mode`.
    pub fn new(mode: DeliveryMode) -> Self {
        Informers {
            mode,
            ..Informers::default()
        }
    }

    /// Starts an informer with an empty store, unless it is already running. A `broken` informer receives no events.
    pub fn start(&mut self, id: InformerId, broken: bool) {
        if self.index.contains_key(&id) {
            return;
        }
        let position = self.informers.len();
        self.informers.push(Informer::new(id, broken, self.mode));
        self.index.insert(id, position);
        self.by_kind.entry(id.kind).or_default().push(position);
    }

    /// Sends one object of the initial list to every informer that watches the object's kind.
    pub(crate) fn send_listed_object(&mut self, event: &WatchEvent, due: Time) {
        self.send(event, due);
        for &position in self.by_kind.get(&event.object.kind).into_iter().flatten() {
            self.informers[position].mark_initial_list();
        }
    }

    /// Like [`Informers::send_listed_object`], except that the informer of the controller `synced_watcher` adds the
    /// object to its store without delivering an event.
    pub(crate) fn send_listed_object_except(&mut self, synced_watcher: Watcher, event: &WatchEvent) {
        self.sequence += 1;
        for i in 0..self.by_kind.get(&event.object.kind).map_or(0, Vec::len) {
            let position = self.by_kind[&event.object.kind][i];
            if self.informers[position].id.watcher == synced_watcher {
                self.informers[position].preload(event.object.clone());
            } else {
                self.push(
                    position,
                    PendingEvent {
                        due: event.at,
                        sequence: self.sequence,
                        event: event.clone(),
                        relisted: false,
                    },
                );
                self.informers[position].mark_initial_list();
            }
        }
    }

    /// Adds objects to the store of a newly started informer, without delivering events.
    pub(crate) fn preload(&mut self, id: InformerId, objects: &[Arc<Object>]) {
        if let Some(&position) = self.index.get(&id) {
            for object in objects {
                self.informers[position].preload(object.clone());
            }
        }
    }

    /// Sends the initial list to one newly started informer.
    pub(crate) fn send_initial_list(
        &mut self,
        id: InformerId,
        objects: Vec<Arc<Object>>,
        now: Time,
        due: Time,
    ) {
        for object in objects {
            let event = WatchEvent {
                change: Change::Added,
                object,
                at: now,
            };
            self.send_to(id, event, due);
        }
        if let Some(&position) = self.index.get(&id) {
            self.informers[position].mark_initial_list();
        }
    }

    /// Makes an informer's lists and watches fail. Pending events are still delivered, but no new ones are queued.
    pub(crate) fn fail_watch(&mut self, id: InformerId) {
        if let Some(&position) = self.index.get(&id) {
            self.informers[position].set_broken(true);
        }
    }

    /// Undoes [`fail_watch`](Self::fail_watch). The informer relists `objects`, and the missed changes arrive at `due`.
    pub fn recover(
        &mut self,
        id: InformerId,
        objects: &[Arc<Object>],
        now: Time,
        due: Time,
        deleted_first: bool,
    ) {
        let Some(&position) = self.index.get(&id) else {
            return;
        };
        self.informers[position].set_broken(false);
        self.relist(id, objects, now, due, deleted_first);
        self.informers[position].mark_initial_list();
    }

    /// Returns whether the controller `watcher` has at least one informer, and all of them have synced.
    pub(crate) fn are_synced(&self, watcher: Watcher) -> bool {
        let mut informers = self
            .informers
            .iter()
            .filter(|informer| informer.id.watcher == watcher);
        informers.clone().next().is_some() && informers.all(Informer::is_synced)
    }

    /// Sends an event to every informer that watches the object's kind, to arrive at `due`.
    pub fn send(&mut self, event: &WatchEvent, due: Time) {
        self.sequence += 1;
        let sequence = self.sequence;
        let informer_count = self.by_kind.get(&event.object.kind).map_or(0, Vec::len);
        for i in 0..informer_count {
            let position = self.by_kind[&event.object.kind][i];
            self.push(
                position,
                PendingEvent {
                    due,
                    sequence,
                    event: event.clone(),
                    relisted: false,
                },
            );
        }
    }

    /// Sends an event to one informer.
    pub(crate) fn send_to(&mut self, id: InformerId, event: WatchEvent, due: Time) {
        self.sequence += 1;
        let sequence = self.sequence;
        if let Some(&position) = self.index.get(&id) {
            self.push(
                position,
                PendingEvent {
                    due,
                    sequence,
                    event,
                    relisted: false,
                },
            );
        }
    }

    fn push(&mut self, position: usize, mut pending: PendingEvent) {
        let informer = &mut self.informers[position];
        if informer.is_broken() {
            return;
        }
        pending.due = pending.due + informer.lag;
        // A watch is an ordered stream, so an event never arrives before its predecessor.
        if let Some(last_due) = informer.last_due() {
            pending.due = pending.due.max(last_due);
        }
        if informer.head().is_none() && !informer.is_paused() {
            self.heads.insert((pending.due, pending.sequence, position));
        }
        informer.push(pending);
    }

    /// Sends a node heartbeat, to arrive at `due`.
    ///
    /// Only the node controllers read the fields that a heartbeat changes. Other informers update their store without
    /// an event, unless they have events pending.
    pub fn send_heartbeat(&mut self, event: &WatchEvent, due: Time) {
        self.sequence += 1;
        let sequence = self.sequence;
        let informer_count = self.by_kind.get(&event.object.kind).map_or(0, Vec::len);
        for i in 0..informer_count {
            let position = self.by_kind[&event.object.kind][i];
            let informer = &mut self.informers[position];
            if informer.id.watcher.is_node_controller() || !informer.try_refresh_cached(&event.object) {
                self.push(
                    position,
                    PendingEvent {
                        due,
                        sequence,
                        event: event.clone(),
                        relisted: false,
                    },
                );
            }
        }
    }

    /// Pauses or resumes an informer. While it is paused, its events stay queued.
    pub fn set_paused(&mut self, id: InformerId, paused: bool) {
        let Some(&position) = self.index.get(&id) else {
            return;
        };
        let head = self.informers[position]
            .head()
            .map(|head| (head.due, head.sequence));
        if let Some((due, sequence)) = head {
            if paused {
                self.heads.remove(&(due, sequence, position));
            } else {
                self.heads.insert((due, sequence, position));
            }
        }
        self.informers[position].set_paused(paused);
    }

    /// Drops up to `limit` cached objects in total, to free a large simulation incrementally. Returns the number
    /// dropped.
    pub fn unload(&mut self, limit: usize) -> usize {
        let remaining = self.informers.iter_mut().fold(limit, |remaining, informer| {
            remaining - informer.unload(remaining)
        });
        limit - remaining
    }

    /// Copies one large store that is still shared with a cloned simulation, so that a later write does not have to.
    /// Returns whether it copied a store.
    pub(crate) fn unshare(&mut self) -> bool {
        self.informers.iter_mut().any(Informer::unshare)
    }

    /// Delivers an informer's next event, if it has arrived by `now`.
    pub(crate) fn deliver_due(&mut self, id: InformerId, now: Time) -> Option<Delivery> {
        let informer = self.get(id)?;
        let has_arrived = informer.head().is_some_and(|head| head.due <= now);
        if !has_arrived || informer.is_paused() {
            return None;
        }
        drop(self.update_store(id, now));
        self.deliver(id)
    }

    /// Updates an informer's entry in `heads`. `old_head` is the arrival time and sequence number in the entry to
    /// replace.
    fn reindex_head(&mut self, position: usize, old_head: Option<(Time, u64)>) {
        if let Some((due, sequence)) = old_head {
            self.heads.remove(&(due, sequence, position));
        }
        let informer = &self.informers[position];
        if let Some(next) = informer.head().filter(|_| !informer.is_paused()) {
            self.heads.insert((next.due, next.sequence, position));
        }
    }

    /// Delays all future events of an informer by `lag`.
    pub(crate) fn set_lag(&mut self, id: InformerId, lag: Duration) {
        if let Some(&position) = self.index.get(&id) {
            self.informers[position].lag = lag;
        }
    }

    /// Makes an informer lose its next `count` events.
    pub(crate) fn lose_events(&mut self, id: InformerId, count: u32) {
        if let Some(&position) = self.index.get(&id) {
            self.informers[position].events_to_drop = count;
        }
    }

    /// Makes an informer lose the next events that match `loss`.
    pub(crate) fn lose_matching_events(&mut self, id: InformerId, loss: EventLoss) {
        if let Some(&position) = self.index.get(&id) {
            self.informers[position].loss_filter.pending_losses.push(loss);
        }
    }

    /// Returns whether the informer must lose its next event, and if so decrements its
    /// [`events_to_drop`](Informer::events_to_drop).
    pub(crate) fn consume_event_drop(&mut self, id: InformerId) -> bool {
        let Some(&position) = self.index.get(&id) else {
            return false;
        };
        let informer = &mut self.informers[position];
        let should_drop = informer.events_to_drop > 0 && informer.is_ready_to_pop();
        informer.events_to_drop -= u32::from(should_drop);
        should_drop
    }

    /// Returns whether an informer's next event came from a relist.
    pub(crate) fn is_next_event_relisted(&self, id: InformerId) -> bool {
        let head = self.get(id).and_then(Informer::head);
        head.is_some_and(|pending| pending.relisted)
    }

    /// Replaces an informer's pending events with the difference between its store and `objects`. The new events arrive
    /// at `due`, regardless of the informer's lag. With `deleted_first`, deletions precede the other events.
    pub fn relist(
        &mut self,
        id: InformerId,
        objects: &[Arc<Object>],
        now: Time,
        due: Time,
        deleted_first: bool,
    ) {
        let Some(&position) = self.index.get(&id) else {
            return;
        };
        let old_head = self.informers[position]
            .head()
            .map(|head| (head.due, head.sequence));
        for event in self.informers[position].relist(objects, now, deleted_first) {
            self.sequence += 1;
            self.informers[position].push(PendingEvent {
                due,
                sequence: self.sequence,
                event,
                relisted: true,
            });
        }
        self.reindex_head(position, old_head);
    }

    /// Applies an informer's next event, or batch of events, to its store.
    ///
    /// Returns the applied events in order. Applies nothing until the previous batch has been delivered.
    pub(crate) fn update_store(&mut self, id: InformerId, now: Time) -> impl Iterator<Item = &Delivery> {
        let position = self.index.get(&id).copied();
        let applied = position.is_some_and(|position| self.informers[position].update_store(now));
        let informer = position
            .filter(|_| applied)
            .map(|position| &self.informers[position]);
        informer.into_iter().flat_map(Informer::undelivered)
    }

    /// Returns the next event for the handlers. [`update_store`](Self::update_store) must have applied it first.
    pub fn deliver(&mut self, id: InformerId) -> Option<Delivery> {
        let position = *self.index.get(&id)?;
        let old_head = self.informers[position]
            .head()
            .map(|head| (head.due, head.sequence));
        let delivery = self.informers[position].deliver();
        self.reindex_head(position, old_head);
        delivery
    }

    /// Discards an informer's next event, and returns it.
    pub(crate) fn drop_next(&mut self, id: InformerId) -> Option<WatchEvent> {
        let position = *self.index.get(&id)?;
        let old_head = self.informers[position]
            .head()
            .map(|head| (head.due, head.sequence));
        let event = self.informers[position].drop_next();
        self.reindex_head(position, old_head);
        event
    }

    /// Drops and returns the first event that has arrived by `now` and matches an [`EventLoss`] injected into the
    /// informer.
    pub(crate) fn drop_matching_event(&mut self, id: InformerId, now: Time) -> Option<WatchEvent> {
        let position = *self.index.get(&id)?;
        let old_head = self.informers[position]
            .head()
            .map(|head| (head.due, head.sequence));
        let event = self.informers[position].drop_matching_event(now)?;
        self.reindex_head(position, old_head);
        Some(event)
    }

    /// The arrival time and informer of the earliest pending event.
    pub fn next_arrival(&self) -> Option<(Time, InformerId)> {
        let &(due, _, position) = self.heads.first()?;
        Some((due, self.informers[position].id))
    }

    /// The first time after `now` at which an informer's next event arrives.
    pub(crate) fn next_due_after(&self, now: Time) -> Option<Time> {
        self.heads
            .range((Time(now.0.saturating_add(1)), 0, 0)..)
            .next()
            .map(|&(due, ..)| due)
    }

    /// Every informer with an event that has arrived by `now`, in order of arrival.
    pub fn ready(&self, now: Time) -> impl Iterator<Item = InformerId> {
        self.heads
            .iter()
            .take_while(move |(due, ..)| *due <= now)
            .map(|&(_, _, position)| self.informers[position].id)
    }

    pub fn get(&self, id: InformerId) -> Option<&Informer> {
        self.index.get(&id).map(|&position| &self.informers[position])
    }

    /// All informers, in start order.
    pub fn iter(&self) -> impl Iterator<Item = &Informer> {
        self.informers.iter()
    }

    /// Stops an informer, and discards its pending events.
    pub fn stop(&mut self, stopped_id: InformerId) {
        self.retain(|id| id != stopped_id);
    }

    pub(crate) fn retain(&mut self, predicate: impl Fn(InformerId) -> bool) {
        self.informers.retain(|informer| predicate(informer.id));
        self.index.clear();
        self.by_kind.clear();
        self.heads.clear();
        for (position, informer) in self.informers.iter().enumerate() {
            self.index.insert(informer.id, position);
            self.by_kind.entry(informer.id.kind).or_default().push(position);
            if let Some(head) = informer.head().filter(|_| !informer.is_paused()) {
                self.heads.insert((head.due, head.sequence, position));
            }
        }
    }

    /// Adds each informer's pending events and store size to the hash of the simulation's state.
    pub fn digest(&self, cluster: &Cluster, digester: &mut Digester) {
        for informer in &self.informers {
            digester.number(informer.id.watcher as u64);
            digester.kind(cluster, informer.id.kind);
            digester.number(informer.len() as u64);
            digester.number(u64::from(informer.is_synced()) + 2 * u64::from(informer.is_broken()));
            if informer.lag != Duration::ZERO || informer.events_to_drop != 0 {
                digester.signed(informer.lag.0);
                digester.number(u64::from(informer.events_to_drop));
            }
            informer.loss_filter.digest(&cluster.names, digester);
            for delivery in informer.undelivered() {
                digester.number(2 + u64::from(delivery.old.is_some()));
            }
            for (due, event) in informer.pending() {
                digester.signed(due.0);
                digester.number(event.change as u64);
                digester.object(cluster, &event.object);
            }
        }
    }
}

impl MonitorStores for Informers {
    fn monitored(&self, key: &ObjectKey) -> Option<&Arc<Object>> {
        self.get(InformerId {
            watcher: Watcher::GarbageCollector,
            kind: key.kind,
        })?
        .get(key)
    }
}
