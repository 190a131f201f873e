use crate::error::internal_error;
use std::panic::set_hook;
use wasm_bindgen::throw_val;

/// Installs a hook that throws each panic as a JavaScript error. Without it, the module traps with only the message
/// "unreachable". After a panic, the WebAssembly instance must not be used, because no destructors have run.
pub(crate) fn install_hook() {
    set_hook(Box::new(|panic| throw_val(internal_error(&panic.to_string()))));
}
