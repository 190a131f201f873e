//! Access to the browser's storage, which can be unavailable or full.

use serde_json::Value;
use std::sync::LazyLock;
use web_sys::Storage;

const CLUSTER_BASE_KEY: &str = "kubeloupe.cluster-base";
const CLUSTER_NAMESPACE_KEY: &str = "kubeloupe.cluster-namespace";

/// A key of `sessionStorage` that the page's script uses too, by its name in `www/tab-keys.json`.
pub fn shared_key(name: &str) -> &'static str {
    static KEYS: LazyLock<Value> =
        LazyLock::new(|| serde_json::from_str(include_str!("../../tab-keys.json")).unwrap_or_default());
    KEYS[name].as_str().expect("tab-keys.json has the name")
}

pub fn local_storage() -> Option<Storage> {
    web_sys::window()?.local_storage().ok()?
}

pub fn session_storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}

/// Reads a setting from `localStorage`.
pub fn stored_setting(key: &str) -> Option<String> {
    local_storage()?.get_item(key).ok()?
}

/// Writes a setting to `localStorage`. If that fails, the setting only applies to this visit.
pub fn store_setting(key: &str, text: &str) {
    if let Some(storage) = local_storage() {
        let _ = storage.set_item(key, text);
    }
}

/// The base path of the API that was last read.
pub fn stored_base() -> String {
    stored_setting(CLUSTER_BASE_KEY).unwrap_or_else(|| "/".to_owned())
}

/// The namespace that was last read. Empty for all namespaces.
pub fn stored_namespace() -> String {
    stored_setting(CLUSTER_NAMESPACE_KEY).unwrap_or_default()
}

pub fn store_cluster_settings(base: &str, namespace: &str) {
    store_setting(CLUSTER_BASE_KEY, base);
    store_setting(CLUSTER_NAMESPACE_KEY, namespace);
}
