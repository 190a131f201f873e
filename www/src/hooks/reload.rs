//! Restores every lens after a reload, through the tab's `sessionStorage`.

use super::drawing::tab;
use super::settings::preferred_version;
use super::{Desk, use_desk};
use crate::cluster::Sample;
use crate::state::{Act, Lens, LensSource, LinkError, SavedState, View};
use gloo_events::EventListener;
use kubeloupe_core::controllers::ControllerSet;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use yew::prelude::*;

const KEY: &str = "kubeloupe.state";

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Record {
    /// A checksum of the address. The address itself can be a link with private data.
    address: u32,
    state: Value,
    /// The cluster is the unsaved drawing.
    drawing: bool,
    stores_private: bool,
    /// Why a part of the state is missing.
    omitted: Vec<Omission>,
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Omission {
    Private,
    TooLarge,
    LiveCluster,
    Unsupported,
}

/// Stores the state when the page is unloaded or hidden: browsers discard hidden tabs without notice.
#[hook]
pub fn use_reload() {
    let desk = use_desk();
    use_effect_with(desk, |desk| {
        let window = web_sys::window().filter(|_| desk.host().is_page());
        let listeners = window.and_then(|window| {
            let document = window.document()?;
            Some(["pagehide", "visibilitychange"].map(|name| {
                let (desk, document) = (desk.clone(), document.clone());
                EventListener::new(&window, name, move |_| {
                    // Restoring the state of a crash could repeat the crash.
                    let has_crashed = document.get_element_by_id("crash").is_some();
                    if !has_crashed && (name == "pagehide" || document.hidden()) {
                        desk.store();
                    } else {
                        take_record();
                    }
                })
            }))
        });
        move || drop(listeners)
    });
}

impl Desk {
    /// Whether the user allows the tab to store scenario files and pod templates.
    pub fn stores_private(&self) -> bool {
        self.0.sharing.borrow().stores_private
    }

    /// Changes [`Desk::stores_private`].
    pub fn set_stores_private(&self, allowed: bool) {
        self.0.sharing.borrow_mut().stores_private = allowed;
    }

    fn store(&self) {
        let write = |text: &str| tab().is_some_and(|tab| tab.set_item(KEY, text).is_ok());
        if let Some(record) = &self.0.sharing.borrow().record
            && self.0.preparing.get() != u64::MAX
        {
            write(record);
            return;
        }
        let view = self.view();
        let mut record = Record {
            address: checksum(&address()),
            drawing: self.0.kept.get() && self.0.sharing.borrow().edited,
            stores_private: self.stores_private(),
            ..Record::default()
        };
        let mut all = SavedState {
            minor: Some(view.minor),
            ..SavedState::default()
        };
        for lens in Lens::ALL {
            let omission = match self.saved_state(lens) {
                Ok(saved) if saved.is_private() && !record.stores_private => Omission::Private,
                Ok(saved) => {
                    let is_needed = lens != Lens::Deletion || !self.is_initial(&view);
                    all.cluster = all.cluster.or(saved.cluster.filter(|_| is_needed));
                    all.lenses.extend(saved.lenses);
                    continue;
                }
                Err(LinkError::Loading) => continue,
                Err(LinkError::TooLong) => Omission::TooLarge,
                Err(LinkError::OfCluster) => Omission::LiveCluster,
                Err(_) => Omission::Unsupported,
            };
            if !record.omitted.contains(&omission) {
                record.omitted.push(omission);
            }
        }
        // If the storage is full, the second attempt has only presets.
        for _ in 0..2 {
            let state = all.to_json();
            let omission = if state.is_some() {
                Omission::TooLarge
            } else {
                Omission::Unsupported
            };
            record.state = state.unwrap_or_default();
            if !record.state.is_null() && serde_json::to_string(&record).is_ok_and(|text| write(&text)) {
                break;
            }
            record.omitted.push(omission);
            all.cluster = None;
            all.lenses
                .retain(|(_, state)| matches!(state.source, LensSource::Preset(_)));
        }
    }

    /// Whether the open cluster is empty, or as a new tab shows it.
    fn is_initial(&self, view: &View) -> bool {
        let Some(source) = view
            .source
            .as_ref()
            .filter(|source| source.catalog.object_count() > 0)
        else {
            return true;
        };
        let (kind, namespace, name) = Sample::SHOP.ask;
        self.unedited_sample() == Some(Sample::SHOP)
            && view.frame.is_none()
            && !view.visited[1..].contains(&true)
            && view.cascade == View::default().cascade
            && view.minor == preferred_version(self.host())
            && source.controllers == Some(ControllerSet::all())
            && **view.question == *source.catalog.find(kind, namespace, name).as_slice()
    }

    /// Opens the first of these that exists: the state carried over a crash, a new link, the state before a reload, an
    /// unsaved drawing, the default sample.
    pub fn open_page(&self) {
        let (address, text) = (address(), take_record());
        let record: Record = text
            .as_deref()
            .and_then(|text| serde_json::from_str(text).ok())
            .unwrap_or_default();
        self.set_stores_private(record.stores_private);
        let is_reload = text.is_some() && record.address == checksum(&address);
        if self.open_carried() || !is_reload && self.open_link(&address) {
            return;
        }
        let lang = self.view().language;
        let notices = record.omitted.iter().map(|omission| match omission {
            Omission::Private => tr!(lang, reload_private),
            Omission::TooLarge => tr!(lang, reload_too_large),
            Omission::LiveCluster => tr!(lang, reload_live_cluster),
            Omission::Unsupported => tr!(lang, reload_unsupported),
        });
        let mut notice = notices.collect::<Vec<_>>().join(" ");
        let saved = SavedState::from_json(&record.state);
        let is_incomplete = saved.is_none() || !notice.is_empty();
        let mut saved = saved.unwrap_or_default();
        let drawing = record.drawing && saved.cluster.is_some();
        if is_reload && is_incomplete && !record.drawing && self.open_link(&address) {
            if !notice.is_empty() {
                notice = tr!(lang, reload_from_link).to_owned();
            }
        } else {
            if !drawing && self.open_kept_drawing() {
                (saved.cluster, saved.minor) = (None, None);
                saved
                    .lenses
                    .retain(|(_, state)| state.source != LensSource::Cluster);
            }
            self.restore(saved);
            let mut sharing = self.0.sharing.borrow_mut();
            (sharing.record, sharing.restores_drawing) = (text, drawing);
        }
        if !notice.is_empty() {
            self.act(Act::Problem(Some(notice.into())));
        }
    }
}

fn take_record() -> Option<String> {
    let tab = tab()?;
    let text = tab.get_item(KEY).ok()?;
    tab.remove_item(KEY).ok().and(text)
}

/// The fragment of the page's URL.
pub fn address() -> String {
    web_sys::window()
        .and_then(|window| window.location().hash().ok())
        .unwrap_or_default()
}

pub(super) fn checksum(text: &str) -> u32 {
    let mut crc = flate2::Crc::new();
    crc.update(text.as_bytes());
    crc.sum()
}
