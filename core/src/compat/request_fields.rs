//! Passes the fields that reconcilers read (see [`fields_read`](crate::controllers::fields_read)) from a client's POST,
//! PUT or PATCH to the reconcilers.
//!
//! Fields are looked up by UID, and a request body has no UID of its own, so the body gets a placeholder UID. The
//! simulation restores the body's original `uid` value, which may be empty, before the API server sees the request.

use crate::model::{Patch, Request, Verb};
use crate::object::{Name, Names, Object};
use alloc::format;

/// Attaches `fields_json`, the interned JSON text described at [`Names::fields`], to the body of a client's request.
pub fn attach_fields(names: &mut Names, body: &mut Object, fields_json: Name) {
    attach(names, &mut body.meta.uid, fields_json);
}

/// Like [`attach_fields`], for a patch. The fields in `fields_json` are merged into those of the object.
pub fn attach_patch_fields(names: &mut Names, patch: &mut Patch, fields_json: Name) {
    attach(names, patch.uid.get_or_insert_default(), fields_json);
}

fn attach(names: &mut Names, uid: &mut Name, fields_json: Name) {
    let placeholder = format!("{}#{:x}", names.text(*uid), names.hash_of(fields_json));
    *uid = names.intern(&placeholder);
    names.set_fields(*uid, fields_json);
}

/// Reverses [`attach_fields`] or [`attach_patch_fields`], and returns the interned JSON text of the fields.
pub fn detach_fields(names: &Names, request: &mut Request) -> Option<Name> {
    let uid = match &mut request.verb {
        Verb::Create(create) => &mut create.object.meta.uid,
        Verb::Update(object) => &mut object.meta.uid,
        Verb::Patch(patch) => patch.uid.as_mut()?,
        _ => return None,
    };
    let fields_json = names.interned_fields(*uid)?;
    let suffix = format!("#{:x}", names.hash_of(fields_json));
    *uid = names.find(names.text(*uid).strip_suffix(&suffix)?)?;
    if let Verb::Patch(patch) = &mut request.verb {
        patch.uid = patch.uid.filter(|uid| *uid != Name::EMPTY);
    }
    Some(fields_json)
}
