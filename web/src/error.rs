//! Builds the JavaScript errors that the bindings throw. Each has a `code` property.

use js_sys::{Error, JsString, Object, Reflect};
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::forecast::internal::SelectionError;
use kubeloupe_formats::text::{Lang, describe_error};
use kubeloupe_formats::{LoadError, Problem, tr};
use wasm_bindgen::JsValue;

/// The error for invalid input. Its `code` is `yaml` if the input needs the YAML parser and none is registered, and
/// otherwise `input`. Its `place` property locates the error by `source`, `document`, `line`, `column` and `field`,
/// where they are known. Its `reason` is `manifests` if manifests were given in place of a scenario.
pub(crate) fn input_error(error: &LoadError, lang: Lang) -> JsValue {
    let code = match error.problem {
        Problem::YamlNotBuiltIn => "yaml",
        _ => "input",
    };
    let exception = js_error(&describe_error(error, lang), code);
    if error.problem == Problem::Manifests {
        set_property(&exception, "reason", JsString::from("manifests").into());
    }
    let js_location = Object::new();
    let LoadError {
        place: location,
        field,
        ..
    } = error;
    for (name, text) in [("source", &location.source), ("field", field)] {
        if !text.is_empty() {
            set_property(&js_location, name, JsString::from(text.as_str()).into());
        }
    }
    // Lines and columns are below 2^53, so the casts are exact.
    let numbers = [
        ("document", f64::from(location.document)),
        ("line", location.line as f64),
        ("column", location.column as f64),
    ];
    for (name, number) in numbers {
        if number > 0.0 {
            set_property(&js_location, name, JsValue::from_f64(number));
        }
    }
    set_property(&exception, "place", js_location.into());
    exception
}

/// The error for a step that is not possible in the current state, with the code `rejected` and a `reason`.
pub(crate) fn rejected_error(message: &str, reason: &str) -> JsValue {
    let exception = js_error(message, "rejected");
    set_property(&exception, "reason", JsString::from(reason).into());
    exception
}

/// The error for an invalid selection of objects to delete. Its `code` is `input` for a manifest, `option` for a
/// label selector, and otherwise `target`.
pub(crate) fn selection_error(error: &SelectionError, notes: &[Note], lang: Lang) -> JsValue {
    let code = match error {
        SelectionError::Unreadable(error) => return input_error(error, lang),
        SelectionError::MissingField { .. } => "input",
        SelectionError::Selector { .. } => "option",
        _ => "target",
    };
    js_error(&error.describe_with_notes(notes, lang), code)
}

/// The error for a value that is not one of an option's choices, with the code `option`.
pub(crate) fn invalid_option_error(option: &str, value: &str, choices: &[&str], lang: Lang) -> JsValue {
    let choices = choices.join(lang.comma());
    let message = tr!(
        lang,
        error_invalid_option,
        option = option,
        value = value,
        choices = choices
    );
    js_error(&message, "option")
}

/// The error for a broken invariant, with the code `stopped`. The panic hook calls this, so it must not use the
/// message catalogue, which may be the source of the panic.
pub(crate) fn internal_error(details: &str) -> JsValue {
    let message = format!(
        "kubeloupe stopped because of an internal error. Please report it with your input. Details: {details}"
    );
    js_error(&message, "stopped")
}

pub(crate) fn js_error(message: &str, code: &str) -> JsValue {
    let error: JsValue = Error::new(message).into();
    set_property(&error, "code", JsString::from(code).into());
    error
}

fn set_property(object: &JsValue, name: &str, value: JsValue) {
    // Setting a property on a new object cannot fail.
    let _ = Reflect::set(object, &JsString::from(name), &value);
}
