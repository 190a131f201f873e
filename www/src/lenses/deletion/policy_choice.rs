use crate::cluster::{Mark, Outcomes};
use crate::components::FateMark;
use crate::lenses::deletion::legacy::use_desk;
use crate::store::PolicyForecasts;
use crate::text::{format_time, policy_description, policy_name};
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_core::analyse::{Cascade, Fate, Reason};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// The policies.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The policy chosen.
    pub cascade: Cascade,
    /// What would happen under each.
    pub answers: PolicyForecasts,
    /// Something is asked about.
    pub asked: bool,
    /// The forecasts were cancelled.
    pub stopped: bool,
}

/// The four policies side by side, each with what it would do.
#[component]
pub fn PolicyChoice(
    Props {
        cascade,
        answers,
        asked,
        stopped,
    }: &Props,
) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let on_choose = Callback::from(move |number: usize| desk.set_cascade(Cascade::ALL[number]));
    let choices = Cascade::ALL
        .into_iter()
        .map(|one| {
            let answer = answers[one as usize].as_deref();
            let about = match answer {
                _ if !asked => String::new(),
                None if *stopped => tr!(lang, progress_cancelled).to_owned(),
                None => tr!(lang, progress_computing).to_owned(),
                Some(answer) => in_a_few_words(lang, one, answer, answers),
            };
            let content = html! {
                <>
                    <b>{policy_name(lang, one)}</b>
                    <span class="counts spoiler" data-policy={plain(one)}>
                        if let Some(answer) = answer.filter(|_| *asked) {
                            {counts(lang, answer)}
                        }
                    </span>
                    <small class="spoiler">{about}</small>
                </>
            };
            Segment {
                content,
                about: policy_description(lang, one).into(),
            }
        })
        .collect::<Vec<_>>();
    html! {
        <Segments class="policies" label={tr!(lang, policy_title)} {choices} chosen={*cascade as usize} {on_choose} />
    }
}

/// The word for tests and style sheets, the same in every language.
fn plain(cascade: Cascade) -> &'static str {
    match cascade {
        Cascade::Background => "background",
        Cascade::Foreground => "foreground",
        Cascade::Orphan => "orphan",
        Cascade::ApiDefault => "default",
    }
}

/// How many objects meet which fate.
pub(super) fn counts(lang: Lang, answer: &Outcomes) -> Html {
    html! {
        for mark in Mark::COUNTED.into_iter().filter(|&mark| answer.counts.of(mark) > 0) {
            <span class={classes!("count", mark.word())} title={mark.label(lang)}>
                <FateMark {mark} />{answer.counts.of(mark)}<span class="unseen">{format!(" {}", mark.label(lang))}</span>
            </span>
        }
    }
}

/// What is most worth knowing about an answer in half a line.
fn in_a_few_words(lang: Lang, cascade: Cascade, answer: &Outcomes, all: &PolicyForecasts) -> String {
    let destroyed = answer.impact.caused().filter(|one| one.destroys_data()).count();
    if destroyed > 0 {
        return tr!(lang, policy_volumes_destroyed, count = destroyed);
    }
    if cascade == Cascade::ApiDefault {
        let same = |other: &Cascade| {
            let other = all[*other as usize].as_deref();
            other.is_some_and(|other| same_outcome(answer, other))
        };
        // Background first: it is what the API does with almost every kind.
        if let Some(other) = [Cascade::Background, Cascade::Orphan, Cascade::Foreground]
            .iter()
            .find(|other| same(other))
        {
            return tr!(lang, policy_same_as, policy = policy_name(lang, *other));
        }
    }
    let refused = answer.impact.forecast.verdicts.iter().any(|verdict| {
        verdict
            .why
            .first()
            .is_some_and(|because| because.reason == Reason::Refused)
    });
    if refused {
        return tr!(lang, policy_rejected).to_owned();
    }
    if !answer.impact.forecast.quiescent {
        return tr!(lang, policy_never_ends).to_owned();
    }
    if Mark::COUNTED.iter().all(|&mark| answer.counts.of(mark) == 0) {
        return tr!(lang, forecast_no_changes).to_owned();
    }
    let later = answer
        .impact
        .if_finalized
        .iter()
        .filter(|one| one.fate == Fate::Deleted)
        .count();
    if later > 0 {
        return tr!(lang, policy_deleted_later, count = later);
    }
    let stuck = answer.counts.of(Mark::Stuck);
    if stuck > 0 {
        return tr!(lang, policy_stuck, count = stuck);
    }
    let forecast = &answer.impact.forecast;
    let targets = forecast.verdicts.iter().filter(|verdict| {
        verdict.fate == Fate::Deleted && forecast.question.delete.contains(&verdict.object.key())
    });
    match targets.filter_map(|verdict| verdict.at).max() {
        Some(at) => tr!(
            lang,
            policy_target_gone,
            time = format_time(lang, at),
            count = forecast.question.delete.len()
        ),
        None => tr!(lang, policy_never_ends).to_owned(),
    }
}

fn same_outcome(one: &Outcomes, other: &Outcomes) -> bool {
    one.counts == other.counts
        && one.impact.forecast.verdicts.len() == other.impact.forecast.verdicts.len()
        && one
            .impact
            .forecast
            .verdicts
            .iter()
            .zip(&other.impact.forecast.verdicts)
            .all(|(one, other)| {
                one.object.meta.uid == other.object.meta.uid && one.fate == other.fate && one.at == other.at
            })
}
