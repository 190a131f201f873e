//! Moves what earlier releases kept in the browser's storage to today's keys. Its content is converted when it is read.

use super::StoredState;
use super::content::LENSES;
use super::deletion::Place;
use crate::browser::{local_storage, session_storage, shared_key};
use crate::lenses::deletion::model::StoredDrawing;
use crate::lenses::deletion::state::{DrawingStorage, OpenDrawing, set_open_drawing};
use crate::state::{Lens, SharedCluster, checksum};
use kubeloupe_formats::text::Lang;
use serde::Deserialize;
use serde_json::{Value, json};

/// The clusters of the Nodes lens were stored apart from drawings. The id follows.
const NODE_CLUSTER_PREFIX: &str = "kubeloupe.nodes.";
/// The id for the one drawing that was kept in `sessionStorage`. All other ids are timestamps.
const ONLY_DRAWING_ID: u64 = 1;

/// Parses a stored drawing. The state has what the drawing has, and can be opened.
pub fn read_drawing(text: &str) -> Option<(StoredDrawing, StoredState)> {
    let mut stored = text.parse().ok().filter(Value::is_object)?;
    let updated = stored["updated"].as_u64().unwrap_or(0);
    let title = stored["title"].as_str().or(stored["scenario"]["title"].as_str());
    let title = title.unwrap_or_default().to_owned();
    let (object_count, is_drawn) = (stored["objectCount"].as_u64(), stored["drawn"] != false);
    if object_count.is_none() && stored["minor"].is_null() && stored["scenario"].is_object() {
        complete_first_drawing(&mut stored, updated);
    }
    let state = StoredState::of_json(stored)?;
    let mut drawing = StoredDrawing::new(state.saved.clone(), title, updated);
    drawing.is_drawn = is_drawn;
    if let Some(count) = object_count {
        drawing.object_count = count.try_into().ok()?;
    }
    Some((drawing, state))
}

/// The first drawings had no version, and opened after their last action. Damaged actions or positions must not hide
/// their objects.
fn complete_first_drawing(stored: &mut Value, updated: u64) {
    match Place::deserialize(&stored["place"])
        .ok()
        .filter(|_| stored["place"].is_object())
    {
        Some(place) => {
            stored["place"]["step"] = json!(place.chosen.last().map(|(step, _)| step.saturating_add(1)))
        }
        // The releases that stored no time selected Foreground by default.
        None => stored["place"] = json!({ "cascade": (updated == 0).then_some("foreground") }),
    }
    if SharedCluster::read_positions(stored).is_none() {
        stored["positions"] = Value::Null;
    }
}

pub fn migrate_drawings() {
    migrate_only_drawing();
    for id in DrawingStorage::Browser.ids_with(NODE_CLUSTER_PREFIX) {
        migrate_node_cluster(id);
    }
}

fn migrate_only_drawing() -> Option<()> {
    let storage = session_storage()?;
    let text = storage.get_item(shared_key("legacyDrawing")).ok()??;
    // Removing it first frees the space for the copy.
    storage.remove_item(shared_key("legacyDrawing")).ok()?;
    DrawingStorage::Tab.write(ONLY_DRAWING_ID, &text).then_some(())?;
    set_open_drawing(Some(OpenDrawing {
        id: ONLY_DRAWING_ID,
        checksum: Some(checksum(&text)),
    }));
    Some(())
}

/// The earlier key stays unless the drawing has been written.
fn migrate_node_cluster(id: u64) -> Option<()> {
    let (storage, earlier_key) = (local_storage()?, format!("{NODE_CLUSTER_PREFIX}{id}"));
    let text = node_cluster_drawing(&storage.get_item(&earlier_key).ok()??)?;
    let id = (id..u64::MAX).find(|&id| DrawingStorage::Browser.read(id).is_none())?;
    DrawingStorage::Browser
        .write(id, &text)
        .then(|| storage.remove_item(&earlier_key).ok())?
}

pub(super) fn node_cluster_drawing(text: &str) -> Option<String> {
    let stored: Value = text.parse().ok()?;
    stored["options"]["cluster"].as_object()?;
    let lens = json!({ "at": 0, "options": stored["options"] });
    Some(json!({ "nodes": lens, "title": stored["title"], "updated": stored["updated"] }).to_string())
}

/// Converts what a tab has stored before a reload. Returns a notice for the user if a cluster was left out.
pub fn migrate_record(record: &mut Value, shown: Lens, lang: Lang) -> Option<&'static str> {
    record["state"].as_object()?;
    let (is_drawing, now) = (record["drawing"] == true, js_sys::Date::now() as u64);
    for (id, (lens, mut drawing)) in (now..).zip(split_lenses(&mut record["state"], shown, is_drawing)) {
        drawing["title"] = lens.label(lang).into();
        drawing["updated"] = id.into();
        DrawingStorage::Tab.write(id, &drawing.to_string());
    }
    if LENSES.contains(&shown) && record["state"][shown.slug()].is_object() {
        let drawing = find_node_cluster(&record["state"]);
        record["drawing"] = drawing.is_some().into();
        set_open_drawing(drawing);
    }
    take_private_omission(record, lang)
}

/// Removes the mark of a cluster that was left out whole because it had private values, and returns its notice.
pub(super) fn take_private_omission(record: &mut Value, lang: Lang) -> Option<&'static str> {
    let omitted = record.get_mut("omitted")?.as_array_mut()?;
    omitted.remove(omitted.iter().position(|omission| omission == "Private")?);
    Some(tr!(lang, reload_private))
}

/// Leaves only the document of the lens that is shown. Returns the others that have any work in them.
pub(super) fn split_lenses(state: &mut Value, shown: Lens, is_drawing: bool) -> Vec<(Lens, Value)> {
    let Some(fields) = state.as_object_mut() else {
        return Vec::new();
    };
    let lenses = LENSES.map(|lens| (lens, fields.remove(lens.slug())));
    let mut deletion = fields.clone();
    deletion.remove(Lens::Hash.slug());
    let deletion = Value::from(deletion);
    let has_cluster = ["script", "sample", "scenario"]
        .iter()
        .any(|key| deletion.get(key).is_some());
    let has_actions = !deletion["place"]["chosen"][0].is_null();

    let mut others = Vec::new();
    for (lens, own) in lenses {
        let Some(own) = own else { continue };
        let shows_cluster = own["preset"].is_null() && own["script"].is_null();
        let has_options = own["options"]
            .as_object()
            .is_some_and(|options| !options.is_empty());
        if lens == shown {
            let is_replaced = has_actions || !shows_cluster && deletion["sample"].is_null();
            if has_cluster && !is_drawing && is_replaced {
                others.push((Lens::Deletion, deletion.clone()));
            }
            state[lens.slug()] = own;
        } else if has_options || !own["script"].is_null() {
            let mut drawing = if shows_cluster {
                deletion.clone()
            } else {
                json!({ "minor": deletion["minor"] })
            };
            drawing[lens.slug()] = own;
            others.push((lens, drawing));
        }
    }
    others
}

/// The saved cluster that the Nodes lens showed in this state.
fn find_node_cluster(state: &Value) -> Option<OpenDrawing> {
    let content = |state: &Value| {
        let options = &state["nodes"]["options"];
        let requests = options["requests"].as_array().cloned().unwrap_or_default();
        Some((options.get("cluster")?.clone(), requests))
    };
    let wanted = content(state)?;
    DrawingStorage::Browser.ids().into_iter().find_map(|id| {
        let text = DrawingStorage::Browser.read(id)?;
        (content(&text.parse().ok()?)? == wanted).then(|| OpenDrawing {
            id,
            checksum: Some(checksum(&text)),
        })
    })
}
