//! A value that renders the components that read it when it changes. The shell and every lens keep their state in one.

use std::cell::RefCell;
use std::ops::Deref;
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

/// An [`Observable`] that belongs to a component. It dereferences to the value of the render that made it.
#[derive(Clone)]
pub struct Store<T> {
    observable: Rc<Observable<T>>,
    rendered: Rc<T>,
}

#[hook]
pub fn use_store<T: Clone + 'static, F: FnOnce() -> T>(initial: F) -> Store<T> {
    let observable = use_memo((), |()| Observable::new(initial()));
    let rendered = use_observed(&observable);
    Store { observable, rendered }
}

impl<T: Clone + 'static> Store<T> {
    /// Changes the latest value.
    pub fn update(&self, change: impl FnOnce(&mut T)) {
        self.observable.update(change);
    }

    /// A callback that changes the latest value.
    pub fn callback<I>(&self, change: impl Fn(&mut T, I) + 'static) -> Callback<I> {
        let observable = self.observable.clone();
        Callback::from(move |input| observable.update(|value| change(value, input)))
    }
}

impl<T> Deref for Store<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.rendered
    }
}

impl<T> PartialEq for Store<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.rendered, &other.rendered)
    }
}
