//! Definitions of the terms that captions and lessons use, and the search for their mentions.

use kubeloupe_formats::text::Lang;

/// A glossary entry in one language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Term {
    /// The heading.
    pub name: &'static str,
    /// One or two sentences.
    pub definition: &'static str,
    /// The phrases that refer to the term, separated by `|`.
    phrases: &'static str,
}

/// All terms, in the order of their English names.
pub fn terms(lang: Lang) -> Vec<Term> {
    let term = |phrases: &'static str, definition| Term {
        name: phrases.split('|').next().unwrap_or(phrases),
        definition,
        phrases,
    };
    macro_rules! terms {
        ($($phrases:ident: $definition:ident,)*) => { vec![$(term(tr!(lang, $phrases), tr!(lang, $definition))),*] };
    }
    terms! {
        glossary_absent_owner_cache: glossary_absent_owner_cache_about,
        glossary_api_server: glossary_api_server_about,
        glossary_attempt_to_delete: glossary_attempt_to_delete_about,
        glossary_attempt_to_orphan: glossary_attempt_to_orphan_about,
        glossary_background: glossary_background_about,
        glossary_block_owner_deletion: glossary_block_owner_deletion_about,
        glossary_circuit_breaker: glossary_circuit_breaker_about,
        glossary_collision_count: glossary_collision_count_about,
        glossary_controller: glossary_controller_about,
        glossary_dangling: glossary_dangling_about,
        glossary_dependent: glossary_dependent_about,
        glossary_discovery: glossary_discovery_about,
        glossary_drain: glossary_drain_about,
        glossary_eviction: glossary_eviction_about,
        glossary_expectations: glossary_expectations_about,
        glossary_finalizer: glossary_finalizer_about,
        glossary_foreground: glossary_foreground_about,
        glossary_full_disruption: glossary_full_disruption_about,
        glossary_garbage_collector: glossary_garbage_collector_about,
        glossary_grace_period: glossary_grace_period_about,
        glossary_graph_builder: glossary_graph_builder_about,
        glossary_graph_changes: glossary_graph_changes_about,
        glossary_heartbeat: glossary_heartbeat_about,
        glossary_informer: glossary_informer_about,
        glossary_kubelet: glossary_kubelet_about,
        glossary_lease: glossary_lease_about,
        glossary_operator: glossary_operator_about,
        glossary_orphan: glossary_orphan_about,
        glossary_owner: glossary_owner_about,
        glossary_owner_reference: glossary_owner_reference_about,
        glossary_partial_disruption: glossary_partial_disruption_about,
        glossary_pod_disruption_budget: glossary_pod_disruption_budget_about,
        glossary_pod_template: glossary_pod_template_about,
        glossary_rate_limiter: glossary_rate_limiter_about,
        glossary_reclaim_policy: glossary_reclaim_policy_about,
        glossary_reconcile: glossary_reconcile_about,
        glossary_resource_version: glossary_resource_version_about,
        glossary_selector: glossary_selector_about,
        glossary_slow_start: glossary_slow_start_about,
        glossary_solid: glossary_solid_about,
        glossary_sync: glossary_sync_about,
        glossary_taint: glossary_taint_about,
        glossary_template_hash: glossary_template_hash_about,
        glossary_terminating: glossary_terminating_about,
        glossary_toleration: glossary_toleration_about,
        glossary_ttl: glossary_ttl_about,
        glossary_uid: glossary_uid_about,
        glossary_virtual_node: glossary_virtual_node_about,
        glossary_waiting: glossary_waiting_about,
        glossary_watch: glossary_watch_about,
        glossary_watch_event: glossary_watch_event_about,
        glossary_work_queue: glossary_work_queue_about,
        glossary_zone: glossary_zone_about,
    }
}

/// Splits `text` into parts, and pairs the first mention of each term with that term. The longest phrase wins.
pub fn annotate(text: &str, lang: Lang) -> Vec<(&str, Option<Term>)> {
    let phrases = terms(lang)
        .into_iter()
        .flat_map(|term| term.phrases.split('|').map(move |phrase| (phrase, term)));
    // "Waiting" is one of the garbage collector's classes of owner reference (solid, dangling, waiting), but also an
    // ordinary word. In English, it counts as the term only if it is the whole text, or if the text also mentions
    // "dangling".
    let waiting_is_term = lang != Lang::En || text == "waiting" || text.contains("dangling");
    // "Watch" is also an instruction to the reader, so it needs an article or a possessive.
    let watch_is_term = text.len() == "watch".len()
        || ["a watch", "he watch", "s watch"]
            .iter()
            .any(|noun| text.contains(noun));
    let phrases: Vec<_> = phrases
        .filter(|(phrase, _)| watch_is_term || *phrase != "Watch")
        .filter(|(phrase, _)| waiting_is_term || *phrase != "waiting")
        .collect();
    let (mut parts, mut emitted_end, mut match_end) = (Vec::new(), 0, 0);
    for (start, first_char) in text.char_indices() {
        if start < match_end || first_char.is_ascii() && continues_name(text[..start].chars().rev()) {
            continue;
        }
        let mentions = phrases
            .iter()
            .filter_map(|(phrase, term)| Some((mention_length(&text[start..], phrase)?, *term)));
        let Some((length, term)) = mentions.max_by_key(|(length, _)| *length) else {
            continue;
        };
        match_end = start + length;
        if !parts.iter().any(|(_, part_term)| *part_term == Some(term)) {
            parts.extend([
                (&text[emitted_end..start], None),
                (&text[start..match_end], Some(term)),
            ]);
            emitted_end = match_end;
        }
    }
    parts.push((&text[emitted_end..], None));
    parts.retain(|(part, _)| !part.is_empty());
    parts
}

/// The length of `phrase` or its plural, if `text` starts with it as a whole word.
fn mention_length(text: &str, phrase: &str) -> Option<usize> {
    let (_, rest) = text
        .split_at_checked(phrase.len())
        .filter(|(start, _)| start.eq_ignore_ascii_case(phrase))?;
    if !phrase.is_ascii() {
        return Some(phrase.len());
    }
    let rest = rest.strip_prefix('s').unwrap_or(rest);
    (!continues_name(rest.chars())).then_some(text.len() - rest.len())
}

/// Whether the adjacent characters make a word part of a longer name, such as `zone-a` or `shop/owner`.
fn continues_name(mut adjacent: impl Iterator<Item = char>) -> bool {
    adjacent
        .find(|c| !"-/._=".contains(*c))
        .is_some_and(|c| c.is_ascii_alphanumeric())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bracket_terms(text: &str, lang: Lang) -> String {
        let parts = annotate(text, lang).into_iter();
        parts
            .map(|(part, term)| term.map_or(part.to_owned(), |_| format!("[{part}]")))
            .collect()
    }

    #[test]
    fn marks_the_first_and_longest_mention() {
        assert_eq!(
            bracket_terms("Owner references: an owner reference names an owner.", Lang::En),
            "[Owner references]: an owner reference names an [owner]."
        );
        assert_eq!(
            bracket_terms("属主引用指向带有finalizer的属主。", Lang::ALL[1]),
            "[属主引用]指向带有[finalizer]的[属主]。"
        );
    }

    #[test]
    fn a_general_term_leaves_longer_phrases_and_names_whole() {
        assert_eq!(
            bracket_terms(
                "In kube-controller-manager, watch events reach a controller that watches.",
                Lang::En
            ),
            "In kube-controller-manager, [watch events] reach a [controller] that [watches]."
        );
        assert_eq!(
            bracket_terms("监视事件来自控制器的监视。", Lang::ALL[1]),
            "[监视事件]来自[控制器]的[监视]。"
        );
    }

    #[test]
    fn ignores_names_and_parts_of_words() {
        let text =
            "Release zone-a, shop/owner and the independent finalizer.example.com, waiting for it, and watch";
        assert_eq!(bracket_terms(text, Lang::En), text);
    }

    #[test]
    fn every_phrase_finds_its_own_term() {
        for lang in Lang::ALL {
            for term in terms(lang) {
                for phrase in term.phrases.split('|') {
                    assert_eq!(annotate(phrase, lang), [(phrase, Some(term))]);
                }
            }
        }
    }
}
