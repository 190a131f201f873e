//! A YAML list is read element by element, with the same result as a whole document.

use super::SLICE_SIZES;
use crate::support::data_path;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::dump::internal::DumpReader;
use kubeloupe_formats::forecast::internal::built_in_cluster;
use kubeloupe_formats::text::{Lang, describe_notes};
use kubeloupe_tests::replay::render_metadata;

/// Reads the YAML list `text` twice, element by element and as a whole document, and describes both results. Adding
/// an unused anchor forces the reader to parse the whole document.
fn read_by_element_and_whole(text: &str) -> [String; 2] {
    let describe = |text: &str| {
        let mut results: Vec<String> = Vec::new();
        for slice_size in SLICE_SIZES {
            let mut reader = DumpReader::new(built_in_cluster(37), Options::default());
            reader.add("list.yaml", text.as_bytes());
            let mut slice_count = 0;
            while reader.advance(slice_size).is_ok_and(|progress| !progress.done) {
                slice_count += 1;
            }
            assert!(
                slice_size > 1 || slice_count > 10 || text.contains("&anchor"),
                "{slice_count} slices"
            );
            let (cluster, dump) = reader.finish();
            results.push(match dump {
                Ok(dump) => {
                    let notes = describe_notes(&dump.notes, &cluster, Lang::En).join("\n");
                    let objects = dump.objects.iter().map(|object| {
                        let kind = cluster.names.text(cluster.kinds.get(object.kind).kind);
                        format!("{kind} {}\n", render_metadata(&cluster, object))
                    });
                    format!("{}{notes}", objects.collect::<String>())
                }
                Err(error) => format!("{}: {:?}", error.place.line, error.problem),
            });
        }
        results.dedup();
        assert_eq!(results.len(), 1, "the result depends on the slice size");
        results.remove(0)
    };
    [
        describe(text),
        describe(&text.replacen("apiVersion: v1", "apiVersion: &anchor v1", 1)),
    ]
}

#[test]
fn yaml_list_gives_the_same_result_by_element_and_whole() {
    let dumps = data_path("dumps");
    for name in ["shop-cluster/all-cm-secret.yaml", "stuck-cluster/short.yaml"] {
        let text = std::fs::read_to_string(dumps.join(name)).expect("the input is readable");
        assert!(
            text.len() > 64 << 10,
            "{name} is long enough to be read element by element"
        );
        let [by_element, whole] = read_by_element_and_whole(&text);
        assert!(by_element.len() > 10_000, "{name}");
        assert!(by_element == whole, "{name}");
        let baseline = by_element;
        // Insert list elements that are not Kubernetes objects.
        let with_non_objects = text.replacen(
            "\n- apiVersion",
            "\n- just words\n-\n# nothing\n- - 1\n- apiVersion",
            3,
        );
        let [by_element, whole] = read_by_element_and_whole(&with_non_objects);
        // Ignore the line numbers of skipped elements. When the whole document is read at once, the reader reports the
        // document's first line for all of them.
        let lines_without_line_numbers = |description: &str| -> Vec<String> {
            let without_line_number = |line: &str| match (line.find(", line "), line.find(", items[")) {
                (Some(from), Some(to)) if from < to => format!("{}{}", &line[..from], &line[to..]),
                _ => line.to_owned(),
            };
            description.lines().map(without_line_number).collect()
        };
        let first_difference = std::iter::zip(
            lines_without_line_numbers(&by_element),
            lines_without_line_numbers(&whole),
        )
        .find(|(left, right)| left != right);
        assert_eq!(first_difference, None, "{name}");
        assert_eq!(
            lines_without_line_numbers(&by_element).len(),
            lines_without_line_numbers(&whole).len(),
            "{name}"
        );
        assert!(
            by_element.lines().count() > baseline.lines().count(),
            "skipped elements are reported"
        );
        // An alias in the last item can refer to an anchor in an earlier item. Items may also be indented, as yq prints
        // them.
        let (last_item_offset, earlier_item_offset) = (text.rfind("\n  kind: ").unwrap(), text.len() / 4 * 3);
        let earlier_item_offset =
            earlier_item_offset + text[earlier_item_offset..].find("\n  kind: ").unwrap();
        let (head, body, tail) = (
            &text[..earlier_item_offset],
            &text[earlier_item_offset..last_item_offset],
            &text[last_item_offset..],
        );
        let aliased = format!("{head}\n  a: &a 1{body}\n  a: *a{tail}");
        let indent = |line: &str| if line.starts_with([' ', '-']) { "  " } else { "" };
        let indented: String = text.lines().flat_map(|line| [indent(line), line, "\n"]).collect();
        assert!(
            read_by_element_and_whole(&aliased)[0] == baseline
                && read_by_element_and_whole(&indented)[0] == baseline,
            "{name}"
        );
        let truncated = &text[..text.len() / 10 * 9];
        assert!(
            read_by_element_and_whole(truncated)[0].contains("ListTruncated"),
            "{name}"
        );
        // Both methods report the same error at the same line.
        for invalid_item in [
            "\n- apiVersion: v1\n  kind: Pod\n  metadata: {name: [x}\n- apiVersion",
            "\n- apiVersion: v1\n  kind: Pod\n  metadata:\n    name: 7\n- apiVersion",
            "\n- apiVersion: v1\n  kind: Pod\n  spec: *unknown\n- apiVersion",
        ] {
            let offsets: Vec<usize> = text
                .match_indices("\n- apiVersion")
                .map(|(offset, _)| offset)
                .collect();
            let offset = offsets[offsets.len() / 2];
            let broken = format!(
                "{}{invalid_item}{}",
                &text[..offset],
                &text[offset + "\n- apiVersion".len()..]
            );
            let [by_element, whole] = read_by_element_and_whole(&broken);
            assert!(by_element.len() < 300, "{by_element}");
            assert_eq!(by_element, whole, "{name}");
        }
    }
}
