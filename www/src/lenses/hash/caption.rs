//! The sentence below the picture, which states the result of the open panel.

use super::results::Results;
use super::state::{
    Busy, Comparison, HashState, HashedTemplate, LabelMatches, Panel, Relation, Search, Suggestion, Verdict,
    version, version_ranges,
};
use crate::store::{Store, use_stores};
use crate::ui::use_lang;
use kubeloupe_formats::catalogue::Piece;
use kubeloupe_formats::privacy::{describe_filtered_hash, is_filtered};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// The main sentence, and further sentences in smaller text.
type Caption = (Html, Vec<String>);

#[derive(Properties, PartialEq)]
pub struct Props {
    pub state: Store<HashState>,
    pub results: Option<Results>,
}

#[component]
pub fn Answer(Props { state, results }: &Props) -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let caption = results
        .as_ref()
        .and_then(|results| panel_caption(state, results, lang));
    let is_busy = caption.is_none()
        || matches!(state.busy, Some(Busy::Reading(..)))
        || state.is_from_cluster && state.load.is_some();
    let (sentence, mut notes) = caption.unwrap_or_else(|| (tr!(lang, hash_computing).into(), Vec::new()));
    let filtered = state
        .workload()
        .filter(|workload| is_filtered(&workload.template));
    notes.extend(filtered.map(|workload| describe_filtered_hash(&workload.title(), lang)));
    let (suggestion, image) = (
        use_memo(state.clone(), |state| state.suggestion()),
        state.collision_image(),
    );
    let next = Option::clone(&suggestion).map(|suggestion| match suggestion {
        Suggestion::SetImage(requests) => {
            notes.push(tr!(lang, hash_suggestion, image = image));
            let cluster = state.cluster.clone();
            Callback::from(move |_| {
                if let Some(cluster) = &cluster {
                    let act = || {
                        stores
                            .document
                            .change(|editor| cluster.act(editor, requests.clone()))
                    };
                    stores.lenses.timeline.step(act);
                }
            })
        }
        Suggestion::Try(text) => {
            notes.push(tr!(lang, hash_suggestion_trial, image = image));
            state.callback(move |state, _| state.enter_text(&text, lang))
        }
    });
    html! {
        <div class="hash-answer" aria-busy={is_busy.to_string()}>
            <div aria-live="polite">
                <p>{sentence}</p>
                <p class="note">{notes.join(if lang == Lang::En { " " } else { "" })}</p>
            </div>
            if let Some(onclick) = next {
                <button type="button" class="primary" {onclick}>{tr!(lang, dock_next)}</button>
            }
        </div>
    }
}

/// Renders a message from `tr_parts!` with its slots in bold.
pub fn emphasized(pieces: Vec<Piece<&String>>) -> Html {
    let render = |piece: Piece<&String>| match piece {
        Piece::Text(text) => html! { {text} },
        Piece::Slot(text) => html! { <b>{text.clone()}</b> },
    };
    pieces.into_iter().map(render).collect()
}

/// Returns `None` while the result is being computed.
fn panel_caption(state: &HashState, results: &Results, lang: Lang) -> Option<Caption> {
    let HashedTemplate { workload, result, .. } = &*results.hashed;
    Some(match state.panel {
        Panel::Overview | Panel::Input | Panel::Versions => name_caption(state, &results.hashed, lang),
        Panel::Compare => match &results.revisions {
            Some(revisions) => (revisions.summary(lang).into(), Vec::new()),
            None => (verdict(results.comparison.as_ref()?, lang), Vec::new()),
        },
        Panel::Identify => matches_caption(state.label_matches.as_ref()?, lang),
        Panel::Collision => {
            let sentence = match &state.search {
                Search::Idle => tr!(
                    lang,
                    hash_search_intro,
                    workload = workload.title(),
                    version = version(result.minor)
                )
                .into(),
                Search::Running { .. } => tr!(lang, hash_searching).into(),
                Search::Found(found) => emphasized(tr_parts!(
                    lang,
                    hash_found,
                    [hash = &found.hash],
                    version = version(found.minor)
                )),
                Search::Failed(cause) => cause.to_string().into(),
            };
            (sentence, Vec::new())
        }
        Panel::Encoding => {
            let sentence = tr_parts!(
                lang,
                hash_encoding,
                [hash = &result.hash],
                sum = result.sum.to_string()
            );
            (emphasized(sentence), Vec::new())
        }
    })
}

fn name_caption(
    state: &HashState,
    HashedTemplate { workload, result, .. }: &HashedTemplate,
    lang: Lang,
) -> Caption {
    let (title, minor, kind) = (workload.title(), version(result.minor), workload.named_kind());
    let relation = Relation::of(state, result);
    let sentence = match &result.name {
        Some(name) if matches!(relation, Some(Relation::Trial | Relation::OtherName(_))) => tr_parts!(
            lang,
            hash_would_name,
            [name = name],
            version = minor,
            kind = kind,
            workload = title
        ),
        Some(name) => tr_parts!(
            lang,
            hash_names,
            [name = name],
            version = minor,
            kind = kind,
            workload = title
        ),
        None => tr_parts!(
            lang,
            hash_value,
            [hash = &result.hash],
            version = minor,
            workload = title
        ),
    };
    let mut notes = Vec::from_iter(relation.map(|relation| relation.describe(lang)));
    notes.extend(
        state
            .collision_count()
            .map(|count| tr!(lang, hash_uses_count, count = count.to_string())),
    );
    notes.extend((!result.is_verified).then(|| tr!(lang, hash_defaults_unverified).into()));
    notes.extend(result.depends_on_zone.then(|| tr!(lang, hash_time_zone).into()));
    if notes.is_empty() {
        notes.push(tr!(lang, hash_purpose, kind = workload.object.kind));
    }
    (emphasized(sentence), notes)
}

fn matches_caption(all: &LabelMatches, lang: Lang) -> Caption {
    let newer_cluster = all.matches.iter().find_map(|found| found.workload.newer_cluster);
    let mut unmatched = (all.unmatched > 0).then(|| match newer_cluster {
        Some(minor) => tr!(lang, hash_labels_unchecked, minor = minor),
        None => tr!(lang, hash_labels_unmatched, count = all.unmatched),
    });
    let sentence = if all.matched > 0 {
        let versions = version_ranges(&all.best_minors);
        emphasized(tr_parts!(
            lang,
            hash_labels_matched,
            [versions = &versions],
            count = all.matched,
            total = all.matches.len()
        ))
    } else {
        unmatched
            .take()
            .unwrap_or_else(|| tr!(lang, hash_no_labels).into())
            .into()
    };
    (sentence, unmatched.into_iter().collect())
}

fn verdict(comparison: &Comparison, lang: Lang) -> Html {
    let sides = [&comparison.first, &comparison.second];
    let [hash, other] = sides.map(|side| &side.result.hash);
    let [first, second] = match comparison.verdict {
        Verdict::VersionsAgree | Verdict::VersionsDiffer => sides.map(|side| version(side.result.minor)),
        _ => sides.map(|side| side.workload.label(lang)),
    };
    let count = comparison.differences.len();
    emphasized(match comparison.verdict {
        Verdict::Same => tr_parts!(lang, hash_same, [hash = hash], first = first, second = second),
        Verdict::Collision => tr_parts!(
            lang,
            hash_collision,
            [hash = hash],
            first = first,
            second = second,
            count = count
        ),
        Verdict::Equivalent => tr_parts!(
            lang,
            hash_equivalent,
            [hash = hash, other = other],
            first = first,
            second = second,
            count = count
        ),
        Verdict::Different => tr_parts!(
            lang,
            hash_different,
            [hash = hash, other = other],
            first = first,
            second = second,
            count = count
        ),
        Verdict::VersionsAgree => tr_parts!(
            lang,
            hash_versions_agree,
            [hash = hash],
            first = first,
            second = second
        ),
        Verdict::VersionsDiffer => tr_parts!(
            lang,
            hash_versions_differ,
            [hash = hash, other = other],
            first = first,
            second = second,
            count = count
        ),
    })
}
