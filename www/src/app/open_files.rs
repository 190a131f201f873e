//! Opens dropped, pasted and chosen files.

use super::workbench::Workbench;
use crate::browser::{Dropped, FileSelection};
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
    spawn_local(async move {
        if let Some(gathered) = stores
            .shell
            .gather(async { selection.await.gather().await })
            .await
        {
            stores.open_gathered(gathered);
        }
    });
}
