use super::input_text;
use crate::ui::use_lang;
use kubeloupe_core::hash::internal::{safe_decode, safe_encode};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The selected template's sum, with which the fields start.
    pub sum: u32,
}

/// The text of both fields. An invalid one leaves the other unchanged.
#[derive(Clone, PartialEq)]
struct Fields {
    sum: String,
    hash: String,
}

impl Fields {
    fn of(sum: u32) -> Self {
        let sum = sum.to_string();
        Fields {
            hash: safe_encode(&sum),
            sum,
        }
    }
}

/// Converts between a sum and its encoded hash.
#[component]
pub fn Encoding(&Props { sum }: &Props) -> Html {
    let (lang, fields) = (use_lang(), use_state_eq(|| Fields::of(sum)));
    let setter = fields.setter();
    use_effect_with(sum, move |&sum| setter.set(Fields::of(sum)));
    let state = fields.clone();
    let on_sum = move |event: InputEvent| {
        let sum = input_text(&event);
        let converted = sum.parse().map_or_else(|_| (*state).clone(), Fields::of);
        state.set(Fields { sum, ..converted });
    };
    let state = fields.clone();
    let on_hash = move |event: InputEvent| {
        let hash = input_text(&event);
        let converted = safe_decode(&hash).map_or_else(|| (*state).clone(), Fields::of);
        state.set(Fields { hash, ..converted });
    };
    let (is_sum, is_hash) = (
        fields.sum.parse::<u32>().is_ok(),
        safe_decode(&fields.hash).is_some(),
    );
    let digits = "0123456789";
    let rows = [
        (tr!(lang, hash_digit), digits.to_owned()),
        (tr!(lang, hash_character), safe_encode(digits)),
    ];
    html! {
        <>
            <label class="hash-field">
                <span>{tr!(lang, hash_checksum)}</span>
                <input type="text" inputmode="numeric" autocomplete="off" maxlength="10" value={fields.sum.clone()} oninput={on_sum} aria-invalid={(!is_sum).to_string()} aria-describedby="hash-encoding-error" />
            </label>
            <label class="hash-field">
                <span>{tr!(lang, hash_encoded)}</span>
                <input type="text" autocomplete="off" spellcheck="false" maxlength="10" value={fields.hash.clone()} oninput={on_hash} aria-invalid={(!is_hash).to_string()} aria-describedby="hash-encoding-error" />
            </label>
            <p id="hash-encoding-error" class="hash-error" aria-live="polite">
                if !is_sum {
                    {tr!(lang, hash_invalid_checksum)}
                } else if !is_hash {
                    {tr!(lang, hash_invalid_encoded)}
                }
            </p>
            <table class="hash-alphabet">
                <tbody>
                    for (heading, characters) in rows {
                        <tr>
                            <th scope="row">{heading}</th>
                            for (digit, character) in digits.chars().zip(characters.chars()) {
                                <td class={classes!((is_sum && is_hash && fields.sum.contains(digit)).then_some("used"))}>{character}</td>
                            }
                        </tr>
                    }
                </tbody>
            </table>
            <p class="note">{tr!(lang, hash_encoding_method)}</p>
        </>
    }
}
