//! Validates a lesson for its author, as `kubeloupe run` does.

use super::challenge::FIELD;
use super::format::{Outline, parse};
use super::pattern::Pattern;
use super::{Attempt, Challenge, Lesson, LessonError, play_variants, split};
use crate::figure::Story;
use kubeloupe_formats::Source;
use kubeloupe_formats::scenario::locate;
use kubeloupe_formats::text::Lang;
use serde::Serialize;

/// The results for a lesson whose captions all have an event.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Report {
    pub title: String,
    /// The captions, the answer to each prediction, and the result of each solution.
    pub checks: Vec<Check>,
}

/// One line of a [`Report`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Check {
    pub ok: bool,
    /// The path of the checked field.
    pub field: String,
    /// The field's line.
    pub line: u64,
    /// The result of the check, as a sentence.
    pub message: String,
}

/// Reads a lesson, answers its predictions and runs its solutions.
pub fn check(source: Source<'_>, lang: Lang) -> Result<Report, LessonError> {
    let lesson = Lesson::read(source)?;
    let mut checks = Vec::new();
    let mut add = |field: String, ok, message| {
        checks.push(Check {
            ok,
            line: locate(source, &field).line,
            field,
            message,
        });
    };
    let captions = lesson
        .steps
        .iter()
        .filter(|step| step.prediction.is_none())
        .count();
    add(
        "lesson.steps".to_owned(),
        true,
        tr!(lang, lesson_check_captions, count = captions),
    );
    for (index, step) in lesson.steps.iter().enumerate() {
        let Some(prediction) = &step.prediction else {
            continue;
        };
        let correct = prediction.choices.iter().filter(|choice| choice.correct);
        let labels: Vec<_> = correct.map(|choice| choice.label.plain(lang)).collect();
        let (question, answer) = (step.text.plain(lang), labels.join(lang.comma()));
        let message = tr!(
            lang,
            lesson_check_answer,
            question = question,
            count = labels.len(),
            answer = answer
        );
        add(format!("lesson.steps[{index}]"), true, message);
    }
    if let Some(challenge) = &lesson.challenge {
        if challenge
            .start()
            .map_err(|error| error.locate(source))?
            .is_solved()
        {
            add(
                format!("{FIELD}.goals"),
                false,
                tr!(lang, lesson_check_already_solved).to_owned(),
            );
        }
        for (key, solutions, solves) in [
            ("right", &challenge.right, true),
            ("wrong", &challenge.wrong, false),
        ] {
            for (index, solution) in solutions.iter().enumerate() {
                let field = format!("{FIELD}.{key}[{index}]");
                match try_solution(challenge, solution, lang) {
                    Ok(attempt) => add(
                        field,
                        attempt.is_solved() == solves,
                        describe_goals(&attempt, lang),
                    ),
                    Err(message) => add(field, false, message),
                }
            }
        }
    }
    Ok(Report {
        title: lesson.title.plain(lang),
        checks,
    })
}

/// Plays a solution. A failed command is an error even in a wrong solution, which would otherwise pass because of a
/// typo.
fn try_solution(challenge: &Challenge, solution: &[String], lang: Lang) -> Result<Attempt, String> {
    let attempt = Attempt::new(challenge.clone().into(), challenge.chosen_by(solution));
    let mut attempt = attempt.map_err(|error| error.describe(lang))?;
    for command in solution.iter().filter(|_| challenge.settings.is_empty()) {
        let outcome = attempt.run(command, lang);
        if outcome.failed {
            let output = format!("{} {}", outcome.output, outcome.notes.join(" "));
            return Err(tr!(
                lang,
                lesson_check_command_failed,
                command = command,
                output = output.trim()
            ));
        }
    }
    Ok(attempt)
}

fn describe_goals(attempt: &Attempt, lang: Lang) -> String {
    let missed = attempt.goals().iter().filter(|goal| !goal.met);
    let missed: Vec<_> = missed.map(|goal| goal.text.plain(lang)).collect();
    tr!(
        lang,
        lesson_check_goals,
        count = missed.len(),
        goals = missed.join(lang.semicolon())
    )
}

/// Lists the events of a scenario as steps refer to them, with their times and default captions.
///
/// The `lesson` section can be missing or unfinished. If it is valid, the events of its first right solution follow.
pub fn list_events(source: Source<'_>, lang: Lang) -> Result<String, LessonError> {
    let variants = split(source).and_then(|(draft, section)| {
        let outline: Outline = parse(&section)?;
        play_variants(&draft, outline.variants, outline.view.into())
    });
    let mut lines = Vec::new();
    for variant in variants.map_err(|error| error.locate(source))? {
        lines.extend(variant.label.map(|_| format!("in: {}", variant.name)));
        lines.extend(event_table(&variant.story, lang));
    }
    if let Ok(Lesson {
        challenge: Some(challenge),
        ..
    }) = Lesson::read(source)
        && let Ok(attempt) = try_solution(&challenge, &challenge.right[0], lang)
    {
        lines.push(format!("{FIELD}.right[0]:"));
        lines.extend(event_table(attempt.story(), lang));
    }
    Ok(lines.join("\n"))
}

fn event_table(story: &Story, lang: Lang) -> impl Iterator<Item = String> {
    let patterns: Vec<_> = story
        .events()
        .iter()
        .map(|event| Pattern::of(event).to_string())
        .collect();
    let width = patterns.iter().map(String::len).max().unwrap_or(0).min(60);
    story.events().iter().zip(patterns).map(move |(event, pattern)| {
        format!(
            "{:>9}  {pattern:width$}  # {}",
            event.time.to_string(),
            event.caption(lang)
        )
    })
}
