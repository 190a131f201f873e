//! The controllers that recreate a namespace's `default` ServiceAccount and `kube-root-ca.crt` ConfigMap, and that
//! delete the tokens of removed ServiceAccounts (upstream: `syncNamespace` and `syncSecret` in `serviceaccount`, and
//! `syncNamespace` in `certificates/rootcacertpublisher`).

use crate::controllers::reconcile::{ReconcileContext, Reconciler, kinds::*};
use crate::model::{ControllerId, Rule};
use crate::object::{Object, ObjectKey};
use alloc::vec::Vec;
use serde_json::Value;

const ACCOUNT_NAME_ANNOTATION: &str = "kubernetes.io/service-account.name";
const ACCOUNT_UID_ANNOTATION: &str = "kubernetes.io/service-account.uid";

pub(crate) const SERVICE_ACCOUNTS: Reconciler = Reconciler {
    id: ControllerId::ServiceAccount,
    index_keys: |cx, object| default_object_key(cx, object, SERVICE_ACCOUNT, "default"),
    sync: ensure_exists,
    ..Reconciler::DEFAULT
};

pub(crate) const ROOT_CA_PUBLISHER: Reconciler = Reconciler {
    id: ControllerId::RootCaPublisher,
    index_keys: |cx, object| default_object_key(cx, object, ("", "ConfigMap"), "kube-root-ca.crt"),
    sync: ensure_exists,
    ..Reconciler::DEFAULT
};

/// Deletes the token Secrets of removed ServiceAccounts. A token is recognised by its annotations, not by its `type`,
/// so that the metadata of Secrets is enough.
pub(crate) const TOKENS: Reconciler = Reconciler {
    id: ControllerId::ServiceAccountToken,
    annotations: &[ACCOUNT_NAME_ANNOTATION, ACCOUNT_UID_ANNOTATION],
    index_keys: |cx, object| {
        if !cx.is_kind(object.kind, ("", "Secret")) {
            return Vec::from_iter(cx.is_kind(object.kind, SERVICE_ACCOUNT).then(|| object.key()));
        }
        let fields = cx.fields(object);
        let name = fields["metadata"]["annotations"][ACCOUNT_NAME_ANNOTATION].as_str();
        Vec::from_iter(name.and_then(|name| cx.key_named(SERVICE_ACCOUNT, object.meta.namespace, name)))
    },
    sync: |cx, key| {
        let recreated_account = cx
            .get(key)
            .filter(|recreated_account| !cx.is_from_snapshot(recreated_account));
        for secret in cx.objects_indexed_under(key) {
            let fields = cx.fields(secret);
            let uid = fields["metadata"]["annotations"][ACCOUNT_UID_ANNOTATION].as_str();
            if cx.known_absent_since(key).is_some()
                || recreated_account
                    .zip(uid)
                    .is_some_and(|(account, uid)| cx.text(account.meta.uid) != uid)
            {
                cx.delete(Rule("CTL-21"), secret);
            }
        }
        Some(())
    },
    ..Reconciler::DEFAULT
};

/// Returns the key of the default object with this `kind` and `name`, if `object` is that object or its Namespace.
fn default_object_key(
    cx: &mut ReconcileContext<'_>,
    object: &Object,
    kind: GroupKind,
    name: &str,
) -> Vec<ObjectKey> {
    Vec::from_iter(if cx.is_kind(object.kind, NAMESPACE) {
        cx.key_named(kind, object.meta.name, name)
    } else {
        (cx.is_kind(object.kind, kind) && cx.text(object.meta.name) == name).then(|| object.key())
    })
}

/// Creates the object if it is known not to exist.
fn ensure_exists(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    (cx.known_absent_since(key).is_some() || cx.is_missing(key)).then_some(())?;
    let object = cx.new_object(key, &Value::Null);
    cx.create(Rule("CTL-20"), object, &Value::Null);
    Some(())
}
