//! The places to which the user moved the boxes.

use serde::{Deserialize, Serialize};

/// The UID of each placed object, with the x and y of the middle of its box's top edge. These are ten-thousandths of
/// the graph's width and height, and so do not depend on the window.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Positions(pub Vec<(String, u16, u16)>);

impl Positions {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Leaves the place of the object with this UID to the layout.
    pub fn remove(&mut self, uid: &str) {
        self.0.retain(|(other, ..)| other != uid);
    }

    /// Keeps an object in place when its UID changes.
    pub(crate) fn change_uid(&mut self, old: &str, new: &str) {
        self.remove(new);
        for (uid, ..) in self.0.iter_mut().filter(|(uid, ..)| uid == old) {
            new.clone_into(uid);
        }
    }
}
