//! Access to the browser's storage, which can be unavailable or full.

use web_sys::Storage;

const CLUSTER_BASE_KEY: &str = "kubeloupe.cluster-base";
const CLUSTER_NAMESPACE_KEY: &str = "kubeloupe.cluster-namespace";

pub fn local_storage() -> Option<Storage> {
    web_sys::window()?.local_storage().ok()?
}

pub fn session_storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}

/// Reads a setting from `localStorage`.
pub fn kept(key: &str) -> Option<String> {
    local_storage()?.get_item(key).ok()?
}

/// Writes a setting to `localStorage`. If that fails, the setting only applies to this visit.
pub fn keep(key: &str, text: &str) {
    if let Some(storage) = local_storage() {
        let _ = storage.set_item(key, text);
    }
}

/// The base path of the API that was last read.
pub fn kept_base() -> String {
    kept(CLUSTER_BASE_KEY).unwrap_or_else(|| "/".to_owned())
}

/// The namespace that was last read. Empty for all namespaces.
pub fn kept_namespace() -> String {
    kept(CLUSTER_NAMESPACE_KEY).unwrap_or_default()
}

pub fn keep_cluster(base: &str, namespace: &str) {
    keep(CLUSTER_BASE_KEY, base);
    keep(CLUSTER_NAMESPACE_KEY, namespace);
}
