use js_sys::{Error, JsString, Object, Reflect};
use kubeloupe_formats::forecast::SelectionError;
use kubeloupe_formats::text::{Lang, describe_error};
use kubeloupe_formats::{LoadError, Problem, tr};
use wasm_bindgen::JsValue;

/// The error of an input that was refused. Its `code` tells programs what is wrong: `yaml` when it is YAML and nobody
/// has handed over a parser, otherwise `input`; its `place` where: `source`, `document`, `line`, `column`, `field`, as far as they are known.
pub(crate) fn refused(error: &LoadError, lang: Lang) -> JsValue {
    let code = match error.problem {
        Problem::YamlNotBuiltIn => "yaml",
        _ => "input",
    };
    let failed = failure(&describe_error(error, lang), code);
    let place = Object::new();
    let LoadError { place: at, field, .. } = error;
    for (name, text) in [("source", &at.source), ("field", field)] {
        if !text.is_empty() {
            set(&place, name, JsString::from(text.as_str()).into());
        }
    }
    // Numbers in a place are below 2^53.
    let numbers = [
        ("document", f64::from(at.document)),
        ("line", at.line as f64),
        ("column", at.column as f64),
    ];
    for (name, number) in numbers {
        if number > 0.0 {
            set(&place, name, JsValue::from_f64(number));
        }
    }
    set(&failed, "place", place.into());
    failed
}

/// The error of a step that cannot be taken now, with the code `rejected` and its `reason`.
pub(crate) fn not_possible(message: &str, reason: &str) -> JsValue {
    let failed = failure(message, "rejected");
    set(&failed, "reason", JsString::from(reason).into());
    failed
}

/// The error of a selection: code `input` for a manifest, `option` for a selector, otherwise `target`.
pub(crate) fn no_target(error: &SelectionError, lang: Lang) -> JsValue {
    let code = match error {
        SelectionError::Unreadable(error) => return refused(error, lang),
        SelectionError::MissingField { .. } => "input",
        SelectionError::Selector { .. } => "option",
        _ => "target",
    };
    failure(&error.describe(lang), code)
}

/// The error for a value that is not one of an option's choices, with the code `option`.
pub(crate) fn invalid_option(option: &str, value: &str, choices: &[&str], lang: Lang) -> JsValue {
    let choices = choices.join(lang.comma());
    let message = tr!(
        lang,
        error_invalid_option,
        option = option,
        value = value,
        choices = choices
    );
    failure(&message, "option")
}

/// The error of a broken invariant, with the code `stopped`. The panic hook calls this, so it must not use the
/// catalogue, which may be what panicked.
pub(crate) fn stopped(panic: &str) -> JsValue {
    let message = format!(
        "kubeloupe stopped because of an internal error. Please report it with your input. Details: {panic}"
    );
    failure(&message, "stopped")
}

pub(crate) fn failure(message: &str, code: &str) -> JsValue {
    let error: JsValue = Error::new(message).into();
    set(&error, "code", JsString::from(code).into());
    error
}

fn set(object: &JsValue, name: &str, value: JsValue) {
    // An object that was just made takes any member.
    let _ = Reflect::set(object, &JsString::from(name), &value);
}
