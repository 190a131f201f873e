//! Former names of items in [`crate::informer`].

use crate::informer::{Delivery, DeliveryMode, Informer, Informers};
use crate::model::{InformerId, WatchEvent};
use crate::object::{Object, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;

#[doc(hidden)]
#[deprecated(note = "renamed to `DeliveryMode`")]
pub type Intake = DeliveryMode;

impl Informers {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_next_event_relisted`")]
    pub fn is_relisted(&self, id: InformerId) -> bool {
        self.is_next_event_relisted(id)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `send_listed_object`")]
    pub fn list(&mut self, event: &WatchEvent, due: Time) {
        self.send_listed_object(event, due)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `next_arrival`")]
    pub fn next(&self) -> Option<(Time, InformerId)> {
        self.next_arrival()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `send_initial_list`")]
    pub fn list_for(&mut self, id: InformerId, objects: Vec<Arc<Object>>, now: Time, due: Time) {
        self.send_initial_list(id, objects, now, due)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `fail_watch`")]
    pub fn break_off(&mut self, id: InformerId) {
        self.fail_watch(id);
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `set_paused`")]
    pub fn hold(&mut self, id: InformerId, paused: bool) {
        self.set_paused(id, paused);
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `consume_event_drop`")]
    pub fn loses_next(&mut self, id: InformerId) -> bool {
        self.consume_event_drop(id)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `update_store`")]
    pub fn take_in(&mut self, id: InformerId, now: Time) -> impl Iterator<Item = &Delivery> {
        self.update_store(id, now)
    }
}

impl Informer {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `undelivered`")]
    pub fn taken(&self) -> impl ExactSizeIterator<Item = &Delivery> {
        self.undelivered()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `events_to_drop`")]
    pub fn loses(&self) -> u32 {
        self.events_to_drop()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_paused`")]
    pub fn is_held(&self) -> bool {
        self.is_paused()
    }
}
