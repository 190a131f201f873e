//! A value that renders the components that read it when it changes.

use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::prelude::*;

#[derive(Default)]
pub(super) struct Observable<T> {
    value: RefCell<Rc<T>>,
    pub(super) subscribers: Subscribers,
}

impl<T: Clone> Observable<T> {
    pub(super) fn new(value: T) -> Self {
        Observable {
            value: RefCell::new(Rc::new(value)),
            subscribers: Subscribers::default(),
        }
    }

    pub(super) fn get(&self) -> Rc<T> {
        self.value.borrow().clone()
    }

    /// Replaces the value with a changed copy, so that equal pointers mean equal values.
    pub(super) fn update(&self, change: impl FnOnce(&mut T)) {
        let mut value = T::clone(&self.get());
        change(&mut value);
        self.value.replace(Rc::new(value));
        self.subscribers.notify();
    }
}

impl<T: Clone + PartialEq> Observable<T> {
    /// Renders the subscribers only if the value differs.
    pub(super) fn set(&self, value: T) {
        if *self.get() != value {
            self.update(|current| *current = value);
        }
    }
}

#[derive(Default)]
pub(super) struct Subscribers(RefCell<Vec<Weak<UseForceUpdateHandle>>>);

impl Subscribers {
    fn notify(&self) {
        self.0
            .borrow_mut()
            .retain(|component| component.strong_count() > 0);
        let components = self.0.borrow().clone();
        for component in components.iter().filter_map(Weak::upgrade) {
            component.force_update();
        }
    }
}

/// Subscribes the component until it is unmounted.
#[hook]
pub(super) fn use_subscription(subscribers: &Subscribers) {
    let component = use_force_update();
    let subscription = use_mut_ref(|| None);
    subscription.borrow_mut().get_or_insert_with(|| {
        let component = Rc::new(component);
        subscribers.0.borrow_mut().push(Rc::downgrade(&component));
        component
    });
}
