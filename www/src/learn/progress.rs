//! A reader's progress, in `localStorage`. Each lesson has its own key, so tabs do not overwrite each other.

use crate::browser::{store_setting, stored_setting};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Progress {
    /// The current page, from 0.
    pub page: usize,
    pub completed: bool,
}

impl Progress {
    /// A missing or damaged record counts as no progress.
    pub fn load(lesson: &str) -> Self {
        stored_setting(&key(lesson))
            .and_then(|text| serde_json::from_str(&text).ok())
            .unwrap_or_default()
    }

    /// Stores the page. A completed lesson stays completed.
    pub fn save(mut self, lesson: &str) {
        self.completed |= Self::load(lesson).completed;
        store_setting(&key(lesson), &serde_json::to_string(&self).unwrap_or_default());
    }
}

fn key(lesson: &str) -> String {
    format!("kubeloupe.lesson.{lesson}")
}
