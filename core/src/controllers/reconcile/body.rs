//! Carries the allow-listed fields of a client's POST or PUT to the reconcilers.
//!
//! Fields are looked up by uid, and a request body has no uid of its own. So the body gets a placeholder uid, which the
//! world replaces by the original before the API server sees it.

use crate::model::{Request, Verb};
use crate::object::{Name, Names, Object};
use alloc::format;

/// Attaches `fields`, the JSON text described at [`Names::fields`], to the body of a client's request.
pub fn attach_fields(names: &mut Names, body: &mut Object, fields: Name) {
    let placeholder = format!("{}#{:x}", names.text(body.meta.uid), names.hash_of(fields));
    body.meta.uid = names.intern(&placeholder);
    names.set_fields(body.meta.uid, fields);
}

/// Reverses [`attach_fields`] and returns the fields.
pub(crate) fn detach_fields(names: &Names, request: &mut Request) -> Option<Name> {
    let uid = match &mut request.verb {
        Verb::Create(create) => &mut create.object.meta.uid,
        Verb::Update(object) => &mut object.meta.uid,
        _ => return None,
    };
    let fields = names.fields_name(*uid)?;
    let suffix = format!("#{:x}", names.hash_of(fields));
    *uid = names.find(names.text(*uid).strip_suffix(&suffix)?)?;
    Some(fields)
}
