//! The message that follows each of the reader's inputs in a challenge.

use super::changes::Changes;
use super::compiled::{Message, RichText};
use super::goal::Goal;
use super::text::ReaderLanguage;
use super::{Attempt, Text};
use kubeloupe_core::object::Duration;
use kubeloupe_engine::text::format_duration;
use kubeloupe_formats::text::Lang;

/// The most objects that one sentence names.
const MAX_NAMES: usize = 3;

/// Describes `attempt`, which the latest input produced from `previous`. `wrong_solutions` are the ones that the author
/// explained, each simulated to its end. A description that `strings` cannot replace is omitted in a third language.
pub(super) fn feedback(
    attempt: &Attempt,
    previous: &Attempt,
    wrong_solutions: &[(Attempt, Text)],
    language: &ReaderLanguage,
) -> Option<Message> {
    let (challenge, lang) = (&attempt.challenge, language.generated_text_lang);
    let authored_or = |explanation: Option<&Text>, key, text: &str| match explanation {
        Some(explanation) => language.rich_text(explanation),
        None => language.replaceable_text(text, Some(key), None),
    };
    let mut wrong_solutions = wrong_solutions.iter();
    let lost_goal_reason = attempt.lost_goal().and_then(|goal| goal.explanation.as_ref());
    let (tone, text) = if attempt.is_solved() {
        let mut endings = challenge.endings.iter();
        let ending = endings.find(|ending| ending.is_met(attempt.story(), attempt.cursor.moment));
        let explanation = ending.map(|ending| &ending.text).or(challenge.why.as_ref());
        (
            "right",
            authored_or(explanation, "allGoalsMet", tr!(lang, lesson_feedback_solved)),
        )
    } else if let Some((_, why)) = wrong_solutions.find(|(wrong, _)| matches_wrong_solution(attempt, wrong)) {
        ("wrong", language.rich_text(why))
    } else if let Some(goal) = unmet_goals(attempt)
        .next()
        .filter(|_| !challenge.settings.is_empty())
    {
        // Each choice of settings is a whole attempt, which has run to its end.
        ("wrong", explain_unmet_goal(goal, attempt, language)?)
    } else if let Some((harm, _)) = attempt.harm.as_ref().filter(|_| lost_goal_reason.is_none()) {
        let tone = if harm.is_final() { "wrong" } else { "neutral" };
        (
            tone,
            attempt.harm_text(&Text::literal(|lang| harm.cause(lang)), language),
        )
    } else if attempt.is_lost() {
        (
            "wrong",
            authored_or(
                lost_goal_reason,
                "goalLost",
                tr!(lang, lesson_feedback_goal_failed),
            ),
        )
    } else if attempt.goals().iter().all(|goal| goal.met) {
        let text = tr!(lang, lesson_feedback_goals_met_for_now);
        ("neutral", authored_or(None, "goalsMetForNow", text))
    } else if let Some(hint) = last_goal_hint(attempt) {
        ("neutral", language.rich_text(hint))
    } else if let Some(why) = attempt.failed_goal().and_then(|goal| goal.explanation.as_ref()) {
        // This run has failed, but a later move can still change its past.
        ("neutral", language.rich_text(why))
    } else {
        ("neutral", describe_input(attempt, previous, language)?)
    };
    Some(Message { tone, text })
}

/// Whether the attempt has the same changes and unmet goals as a wrong solution, and a wait that is at least as long.
fn matches_wrong_solution(attempt: &Attempt, wrong_attempt: &Attempt) -> bool {
    attempt.time_waited >= wrong_attempt.time_waited
        && attempt.goals() == wrong_attempt.goals()
        && attempt.cursor.draft.without_times() == wrong_attempt.cursor.draft.without_times()
}

fn unmet_goals(attempt: &Attempt) -> impl Iterator<Item = &Goal> {
    let goals = attempt.challenge.goals.iter().zip(attempt.goals());
    goals.filter(|(_, status)| !status.met).map(|(goal, _)| goal)
}

/// The goal's `why`, or else its hint, or else a sentence that names it.
fn explain_unmet_goal(goal: &Goal, attempt: &Attempt, language: &ReaderLanguage) -> Option<RichText> {
    if let Some(text) = goal.explanation.as_ref().or(goal.hint.as_ref()) {
        return Some(language.rich_text(text));
    }
    let lang = language.generated_text_lang;
    let text = tr!(
        lang,
        lesson_feedback_goal_unmet,
        goal = language.plain_text(&goal.text)
    );
    let is_readable = language.is_built_in_language(&attempt.challenge.task);
    is_readable.then(|| language.rich_text(&Text::generated(lang, &text)))
}

/// The hint of the only unmet goal, if waiting does not meet that goal.
fn last_goal_hint(attempt: &Attempt) -> Option<&Text> {
    let story = attempt.story();
    let [goal] = Vec::from_iter(unmet_goals(attempt))[..] else {
        return None;
    };
    goal.hint
        .as_ref()
        .filter(|_| !goal.is_met(story, story.last_moment()))
}

/// The latest key event, or else the objects that changed, or else what is still in progress.
fn describe_input(attempt: &Attempt, previous: &Attempt, language: &ReaderLanguage) -> Option<RichText> {
    let (cursor, story, lang) = (&attempt.cursor, attempt.story(), language.generated_text_lang);
    let new_events = cursor.animation_start.event + 1..=cursor.moment.event;
    let mut key_frames = story.key_frames().into_iter();
    // The reader knows their own request. In an incident, a caption could name the cause.
    let is_described = |index: usize| {
        !["end", "request", "heartbeat"].contains(&story.events()[index].name)
            && !attempt.challenge.is_incident
    };
    let latest = key_frames.rfind(|index| new_events.contains(index) && is_described(*index));
    let description = latest
        .map(|index| story.events()[index].caption(lang).to_owned())
        .or_else(|| describe_changes(&Changes::between(previous.world(), attempt.world()), lang));
    if let Some(description) = description {
        let is_readable = language.is_built_in_language(&attempt.challenge.task);
        return is_readable.then(|| language.rich_text(&Text::generated(lang, &description)));
    }
    Some(if let Some(event) = attempt.events_ahead().next() {
        let seconds = (event.time - attempt.now())
            .0
            .unsigned_abs()
            .div_ceil(1_000_000_000);
        let time = Duration::from_secs(seconds as i64);
        let text = tr!(
            lang,
            lesson_feedback_in_progress,
            time = format_duration(lang, time)
        );
        language.replaceable_text(&text, Some("inProgress"), Some(time))
    } else if attempt.time_waited > Duration(0) {
        let time = attempt.now() - previous.now();
        let text = tr!(lang, lesson_feedback_waited, time = format_duration(lang, time));
        language.replaceable_text(&text, Some("waited"), Some(time))
    } else {
        language.replaceable_text(tr!(lang, lesson_feedback_unchanged), Some("unchanged"), None)
    })
}

fn describe_changes(changes: &Changes, lang: Lang) -> Option<String> {
    let list = |subjects: &[String]| {
        let names = subjects[..subjects.len().min(MAX_NAMES)].join(lang.comma());
        let more = subjects.len().saturating_sub(MAX_NAMES);
        (!subjects.is_empty()).then(|| tr!(lang, lesson_feedback_objects, names = names, more = more))
    };
    let sentences = [
        list(&changes.removed).map(|objects| tr!(lang, lesson_feedback_removed, objects = objects)),
        list(&changes.terminating).map(|objects| tr!(lang, lesson_feedback_terminating, objects = objects)),
        list(&changes.created).map(|objects| tr!(lang, lesson_feedback_created, objects = objects)),
    ];
    let sentences = Vec::from_iter(sentences.into_iter().flatten());
    match sentences.is_empty() {
        true => list(&changes.updated).map(|objects| tr!(lang, lesson_feedback_updated, objects = objects)),
        false => Some(sentences.join(super::error::sentence_separator(lang))),
    }
}
