//! Writes YAML as kubectl does.

use serde::Serialize;

/// Block YAML that parses back to the same value. Lists are not indented, and long lines are not folded.
pub fn to_yaml(value: &impl Serialize) -> String {
    let options = serde_saphyr::ser_options! {
        compact_list_indent: true,
        folded_wrap_chars: usize::MAX,
        prefer_block_scalars: true,
    };
    serde_saphyr::to_string_with_options(value, options).expect("JSON values can be written as YAML")
}

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_formats::Source;
    use kubeloupe_formats::limits::Limits;
    use kubeloupe_formats::scenario::internal::read_tree;
    use serde_json::json;

    /// kubectl refuses such a block otherwise, although YAML allows it.
    #[test]
    fn a_block_that_starts_with_a_tab_states_its_indentation() {
        assert_eq!(to_yaml(&json!({ "a": "\tb\nc" })), "a: |2-\n  \tb\n  c\n");
        assert_eq!(to_yaml(&json!({ "a": "b\n\tc" })), "a: |-\n  b\n  \tc\n");
    }

    #[test]
    fn output_parses_back_to_the_same_value() {
        let texts = [
            "yes",
            "1e9",
            "",
            "two\nlines",
            "two\nlines\n\n",
            " led\n by a space",
            "\n",
            "a \nb",
            "ends:",
            "<&>",
            "007",
            "-v",
            "a b",
            "true",
            "1Gi",
            "a: b",
            "<<",
            "x\r\ny",
            "\u{1b}[0m",
            "2026-01-01",
            "# a",
            "---\nb",
            "\ta\nb",
        ];
        for text in texts {
            let value = json!({ text: [{ "a": text, "b": [text, [], {}, null, 0.5, [[1]]] }], "z": text });
            let yaml = to_yaml(&value);
            let source = Source {
                name: "",
                bytes: yaml.as_bytes(),
            };
            assert_eq!(
                read_tree(source, Limits::default()).as_ref(),
                Ok(&value),
                "{yaml}"
            );
        }
    }
}
