//! The operations that involve the shell and several lenses, such as opening a file or sharing a link.

mod element;
mod export;
mod figure;
mod language;
mod links;
mod live_cluster;
mod open;
mod reload;

use crate::host::Host;
use crate::lenses::deletion::state::DeletionStores;
use crate::store::Stores;
use reload::{ReloadState, use_reload};
use std::ops::Deref;
use std::rc::Rc;
use yew::prelude::*;

/// A handle to all stores. It stays equal when their contents change.
#[derive(Clone)]
pub struct Workbench {
    deletion: DeletionStores,
    reload: Rc<ReloadState>,
}

/// Creates the stores. The root component calls it, and provides the result as a context.
#[hook]
pub fn use_new_workbench(host: &Host) -> Workbench {
    let workbench = use_memo((), |()| {
        if host.is_page() {
            crate::stored::migrate_drawings();
        }
        Workbench {
            deletion: DeletionStores::new(Stores::new(host), |text| {
                Some(crate::stored::read_drawing(text)?.0)
            }),
            reload: Rc::default(),
        }
    });
    use_reload(&workbench);
    Workbench::clone(&workbench)
}

#[hook]
pub fn use_workbench() -> Workbench {
    use_context().expect("the root component provides the workbench")
}

impl Deref for Workbench {
    type Target = DeletionStores;

    fn deref(&self) -> &DeletionStores {
        &self.deletion
    }
}

impl PartialEq for Workbench {
    fn eq(&self, other: &Self) -> bool {
        self.deletion == other.deletion
    }
}
