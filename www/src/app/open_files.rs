//! Opens dropped, pasted and chosen files.

use super::workbench::Workbench;
use crate::browser::{Dropped, FileSelection};
use crate::state::Busy;
use crate::store::Activity;
use std::future::ready;
use wasm_bindgen_futures::spawn_local;
use web_sys::FileList;

/// Opens the files of a drop together.
pub fn open_dropped(stores: &Workbench, dropped: Dropped) {
    open(stores, dropped.select());
}

/// Opens the files of a picker together.
pub fn open_list(stores: &Workbench, list: FileList) {
    open(stores, ready(FileSelection::of_list(&list)));
}

/// Opens pasted text as a file with this name.
pub fn open_text(stores: &Workbench, name: &str, text: &str) {
    open(stores, ready(FileSelection::of_text(name, text)));
}

fn open(stores: &Workbench, selection: impl Future<Output = FileSelection> + 'static) {
    let stores = stores.clone();
    stores
        .shell
        .set_progress(Activity::Gathering, Some(Busy::Reading(0, 0)));
    spawn_local(async move {
        let gathered = selection.await.gather().await;
        stores.shell.set_progress(Activity::Gathering, None);
        stores.open_gathered(gathered);
    });
}
