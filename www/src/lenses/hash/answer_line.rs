use super::sentence::emphasized;
use super::state::{
    Busy, Comparison, HashView, Search, Stage, Subject, Verdict, by_revision, minors_text, version,
};
use crate::components::RuleLink;
use crate::ui::use_lang;
use kubeloupe_core::Set;
use kubeloupe_formats::template::RevisionComparison;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// What is answered.
#[derive(Properties, Clone)]
pub struct Props {
    /// The view.
    pub view: Rc<HashView>,
    /// What is looked at.
    pub subject: Option<Rc<Subject>>,
    /// What it is compared with.
    pub comparison: Option<Rc<Comparison>>,
    /// The comparison with the previous revision, which replaces `comparison`.
    pub revisions: Option<Rc<RevisionComparison>>,
    /// The hashes of all versions are those of something else: these are being computed.
    pub stale: bool,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.view, &other.view)
            && self.subject == other.subject
            && self.comparison == other.comparison
            && self.revisions == other.revisions
            && self.stale == other.stale
    }
}

/// One sentence that says the answer, with the rules behind it.
#[component]
pub fn AnswerLine(
    Props {
        view,
        subject,
        comparison,
        revisions,
        stale,
    }: &Props,
) -> Html {
    let lang = use_lang();
    let Some(subject) = subject else {
        return html! { <p class="hash-answer" aria-busy="true">{tr!(lang, hash_computing)}</p> };
    };
    let row = &subject.row;
    let (workload, minor) = (subject.entry.title(), version(subject.minor));
    let mut notes: Vec<String> = Vec::new();
    let (text, rules): (Html, &[&'static str]) = match view.stage {
        Stage::Overview | Stage::Dump => {
            let kind = subject.named_kind();
            let text = emphasized(match &row.name {
                Some(name) => tr_parts!(
                    lang,
                    hash_names,
                    [name = name],
                    version = minor,
                    kind = kind,
                    workload = workload
                ),
                None => tr_parts!(
                    lang,
                    hash_value,
                    [hash = &row.hash],
                    version = minor,
                    workload = workload
                ),
            });
            notes.extend(
                view.collision_count()
                    .map(|count| tr!(lang, hash_uses_count, count = count.to_string())),
            );
            if let Some(hashes) = view.hashes.as_ref().filter(|_| !stale) {
                let distinct: Set<&str> = hashes.groups.iter().map(|group| &*group.newest().hash).collect();
                notes.push(tr!(lang, hash_distinct, count = distinct.len()));
            }
            notes.extend((!row.certain).then(|| tr!(lang, hash_defaults_unverified).into()));
            notes.extend(row.depends_on_zone.then(|| tr!(lang, hash_time_zone).into()));
            (
                text,
                if by_revision(&subject.entry) {
                    &["HS-17", "HS-19"]
                } else {
                    &["HS-3", "SP-3"]
                },
            )
        }
        Stage::Compare => match (revisions, comparison) {
            (Some(revisions), _) => (revisions.summary(lang).into(), &["HS-6"]),
            (None, Some(compared)) => (verdict(compared, lang), &["HS-5", "HS-6"]),
            (None, None) => (tr!(lang, hash_computing).into(), &[]),
        },
        Stage::Makers => {
            let text = match &view.makers {
                Some(makers) if makers.made.is_empty() => tr!(lang, hash_no_labels).into(),
                Some(makers) if makers.explained == 0 => {
                    tr!(lang, hash_labels_unmatched, count = makers.unexplained).into()
                }
                Some(makers) => {
                    if makers.unexplained > 0 {
                        notes.push(tr!(lang, hash_labels_unmatched, count = makers.unexplained));
                    }
                    let versions = minors_text(makers.likeliest.iter().copied());
                    emphasized(tr_parts!(
                        lang,
                        hash_labels_matched,
                        [versions = &versions],
                        count = makers.explained,
                        total = makers.made.len()
                    ))
                }
                None => tr!(lang, hash_computing).into(),
            };
            (text, &["HS-11", "HS-12"])
        }
        Stage::Collide => {
            let text = match &view.search {
                Search::Idle => tr!(lang, hash_search_intro, workload = workload, version = minor).into(),
                Search::On(..) => tr!(lang, hash_searching).into(),
                Search::Met(found) => emphasized(tr_parts!(
                    lang,
                    hash_found,
                    [hash = &found.hash],
                    version = version(found.minor)
                )),
                Search::Failed(cause) => cause.to_string().into(),
            };
            (text, &["HS-9"])
        }
        Stage::Code => {
            let text = tr_parts!(lang, hash_encoding, [hash = &row.hash], sum = row.sum.to_string());
            (emphasized(text), &["HS-1", "HS-4"])
        }
    };
    let space = if lang == Lang::En { " " } else { "" };
    let notes: String = notes.iter().flat_map(|note| [space, note]).collect();
    let is_partial = match view.stage {
        Stage::Overview | Stage::Dump => *stale,
        Stage::Makers => matches!(view.busy, Some(Busy::Tracing(..))),
        Stage::Compare | Stage::Collide | Stage::Code => false,
    };
    let is_former = matches!(view.busy, Some(Busy::Reading(..)));
    html! {
        <div class="hash-answer" aria-busy={(is_partial || is_former).to_string()}>
            <p aria-live="polite">{text}{notes}</p>
            <span class="rules">
                for &rule in rules {
                    <RuleLink {rule} />
                }
            </span>
        </div>
    }
}

fn verdict(compared: &Comparison, lang: Lang) -> Html {
    let sides = [&compared.first, &compared.second];
    let [hash, other] = sides.map(|side| &side.row.hash);
    let [a, b] = if compared.first.minor == compared.second.minor {
        sides.map(|side| side.entry.label(lang))
    } else {
        sides.map(|side| version(side.minor))
    };
    let count = compared.differences.len();
    emphasized(match compared.verdict {
        Verdict::Same => tr_parts!(lang, hash_same, [hash = hash], first = a, second = b),
        Verdict::Collision => tr_parts!(
            lang,
            hash_collision,
            [hash = hash],
            first = a,
            second = b,
            count = count
        ),
        Verdict::EqualAllTheSame => tr_parts!(
            lang,
            hash_equivalent,
            [hash = hash, other = other],
            first = a,
            second = b,
            count = count
        ),
        Verdict::Different => tr_parts!(
            lang,
            hash_different,
            [hash = hash, other = other],
            first = a,
            second = b,
            count = count
        ),
        Verdict::VersionsAgree => tr_parts!(lang, hash_versions_agree, [hash = hash], first = a, second = b),
        Verdict::VersionsDiffer => tr_parts!(
            lang,
            hash_versions_differ,
            [hash = hash, other = other],
            first = a,
            second = b,
            count = count
        ),
    })
}
