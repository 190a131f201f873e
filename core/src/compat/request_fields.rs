//! Passes the fields that reconcilers read (see [`fields_read`](crate::controllers::fields_read)) from a client's POST,
//! PUT or PATCH to the reconcilers, and the request's JSON body to its reader.
//!
//! Both are looked up by UID, and a request body has no UID of its own, so the body gets a placeholder UID. The
//! simulation restores the body's original `uid` value, which may be empty, before the API server sees the request.

use crate::model::{Request, Verb};
use crate::object::{Name, Names, Object, OpaqueBody};
use alloc::format;
use alloc::sync::Arc;
use core::hash::Hasher;

/// Attaches `fields_json`, the interned JSON text described at [`Names::fields`], to the body of a client's request.
pub fn attach_fields(names: &mut Names, body: &mut Object, fields_json: Name) {
    attach(names, &mut body.meta.uid, fields_json);
}

fn attach(names: &mut Names, uid: &mut Name, fields_json: Name) {
    let placeholder = format!("{}#{:x}", names.text(*uid), names.hash_of(fields_json));
    *uid = names.intern(&placeholder);
    names.set_fields(*uid, fields_json);
}

/// Attaches a body whose text is `json`, after any fields.
pub(crate) fn attach_body(names: &mut Names, request: &mut Request, json: &str, body: OpaqueBody) {
    let uid = match &mut request.verb {
        Verb::Create(create) => &mut create.object.meta.uid,
        Verb::Update(object) => &mut object.meta.uid,
        Verb::Patch(patch) => patch.uid.get_or_insert_default(),
        _ => return,
    };
    let mut hasher = fnv::FnvHasher::default();
    hasher.write(json.as_bytes());
    let placeholder = names.intern(&format!("{}@{:x}", names.text(*uid), hasher.finish()));
    let entry = (core::mem::replace(uid, placeholder), body);
    Arc::make_mut(&mut names.manifests)
        .bodies
        .insert(placeholder, entry);
}

pub(crate) fn attached_body<'n>(names: &'n Names, request: &Request) -> Option<&'n OpaqueBody> {
    let uid = match &request.verb {
        Verb::Create(create) => create.object.meta.uid,
        Verb::Update(object) => object.meta.uid,
        Verb::Patch(patch) => patch.uid?,
        _ => return None,
    };
    Some(&names.manifests.bodies.get(&uid)?.1)
}

/// Reverses [`attach_fields`] or [`attach_patch_fields`], and returns the interned JSON text of the fields. Also detaches
/// the JSON body of a scenario's action.
pub fn detach_fields(names: &Names, request: &mut Request) -> Option<Name> {
    match &mut request.verb {
        Verb::Create(create) => detach(names, &mut create.object.meta.uid),
        Verb::Update(object) => detach(names, &mut object.meta.uid),
        Verb::Patch(patch) => {
            let (placeholder, mut uid) = (patch.uid?, patch.uid?);
            let fields_json = detach(names, &mut uid);
            patch.uid = Some(uid).filter(|uid| *uid != Name::EMPTY || *uid == placeholder);
            fields_json
        }
        _ => None,
    }
}

fn detach(names: &Names, uid: &mut Name) -> Option<Name> {
    *uid = names.manifests.bodies.get(uid).map_or(*uid, |entry| entry.0);
    let fields_json = names.interned_fields(*uid)?;
    let suffix = format!("#{:x}", names.hash_of(fields_json));
    *uid = names.find(names.text(*uid).strip_suffix(&suffix)?)?;
    Some(fields_json)
}
