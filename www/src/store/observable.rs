//! A value that renders the components that read it when it changes.

use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::prelude::*;

#[derive(Default)]
pub struct Observable<T> {
    value: RefCell<Rc<T>>,
    subscribers: Subscribers,
}

impl<T: Clone> Observable<T> {
    pub fn new(value: T) -> Self {
        Observable {
            value: RefCell::new(Rc::new(value)),
            subscribers: Subscribers::default(),
        }
    }

    pub fn get(&self) -> Rc<T> {
        self.value.borrow().clone()
    }

    /// Replaces the value with a changed copy, so that equal pointers mean equal values.
    pub fn update(&self, change: impl FnOnce(&mut T)) {
        let mut value = T::clone(&self.get());
        change(&mut value);
        self.value.replace(Rc::new(value));
        self.subscribers.notify();
    }
}

impl<T: Clone + PartialEq> Observable<T> {
    /// Renders the subscribers only if the value differs.
    pub fn set(&self, value: T) {
        if *self.get() != value {
            self.update(|current| *current = value);
        }
    }
}

#[derive(Default)]
struct Subscribers(RefCell<Vec<Weak<UseForceUpdateHandle>>>);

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

/// Reads the value, and renders the component again whenever it changes.
#[hook]
pub fn use_observed<T: Clone>(observable: &Observable<T>) -> Rc<T> {
    let component = use_force_update();
    let subscription = use_mut_ref(|| None);
    subscription.borrow_mut().get_or_insert_with(|| {
        let component = Rc::new(component);
        observable
            .subscribers
            .0
            .borrow_mut()
            .push(Rc::downgrade(&component));
        component
    });
    observable.get()
}
