//! The data that the player UI receives. `web/npm/src/puzzle-types.ts` is generated from these types.

use crate::failure::Failure;
use crate::failure_detector::{FailureDetector, unfinished_work};
use crate::game::{Game, MAX_PENDING_EVENTS};
use crate::level::Level;
use crate::moves::Move;
use crate::order::{self, MAX_MOVES};
use crate::picture::{Painter, Viewport};
use crate::program::{self, MAX_LINES, Program, Statement};
use crate::report::MoveReport;
use crate::search::{Scope, Search};
use crate::state::State;
use crate::{captions, go};
use kubeloupe_figures::lesson::{LessonError, ReaderLanguage, RichText, Text};
use kubeloupe_figures::picture::Clip;
use kubeloupe_formats::Source;
use kubeloupe_formats::text::Lang;
use serde::Serialize;
use std::rc::Rc;

/// A puzzle in the learner's language. Its methods take the learner's program and moves, and keep no state.
pub struct Puzzle {
    level: Rc<Level>,
    language: ReaderLanguage,
}

/// What a puzzle shows before the first move.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Level"))]
#[serde(rename_all = "camelCase")]
pub struct Introduction {
    #[cfg_attr(test, ts(type = "RichText"))]
    title: RichText,
    /// The question that the puzzle answers, for lists.
    #[cfg_attr(test, ts(type = "RichText | null"))]
    question: Option<RichText>,
    /// The situation, in a sentence or two.
    #[cfg_attr(test, ts(type = "RichText | null"))]
    story: Option<RichText>,
    /// A hint for the fix.
    #[cfg_attr(test, ts(type = "RichText | null"))]
    hint: Option<RichText>,
    /// The rule to remember, shown once the learner has fixed the program.
    #[cfg_attr(test, ts(type = "RichText | null"))]
    rule: Option<RichText>,
    /// The heading of the program, such as `Reconcile(orders)`.
    heading: String,
    /// The initial program. A line in a block starts with two spaces.
    program: Vec<String>,
    /// The lines that the learner can add.
    palette: Vec<Line>,
    max_lines: usize,
    max_moves: usize,
    /// What the search assumes, as sentences.
    #[serde(rename = "bounds")]
    search_bounds: Vec<String>,
}

/// A line of a program.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Line {
    /// The text without indentation.
    text: String,
    /// Whether it is in the block of the nearest `if` above. Blocks do not nest, and can be empty.
    nested: bool,
    opens_block: bool,
    /// What the line does.
    #[serde(rename = "about")]
    description: String,
    /// The text in pieces.
    parts: Vec<Part>,
}

/// A piece of a line. It is an argument if it has options.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Part {
    text: String,
    /// Each value of the argument, including the current one, with the text of the line that results.
    options: Vec<(String, String)>,
}

/// The state after a list of moves.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Turn {
    /// The animation of the last move. Its last drawing is the state.
    #[cfg_attr(test, ts(type = "Clip"))]
    pub(crate) clip: Clip,
    /// What the last move did, and what follows from it.
    pub(crate) caption: String,
    /// The failure to cause.
    goal: String,
    /// The index of the line that runs next.
    #[serde(rename = "next")]
    next_line: Option<usize>,
    /// The index of the first line that the last move ran, or of its last line if that is where the operator gives up.
    #[serde(rename = "last")]
    last_line: Option<usize>,
    /// The possible moves with their button labels, primary button first. Empty unless the outcome is `open`.
    #[serde(rename = "offers")]
    pub(crate) possible_moves: Vec<(Move, String)>,
    pub(crate) outcome: Outcome,
}

/// `open`: play continues. `broken`: the goal failure happened. `other`: another failure ended the run. `ended`: no
/// move is left.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub(crate) enum Outcome {
    #[serde(rename = "open")]
    InProgress,
    #[serde(rename = "broken")]
    GoalReached,
    #[serde(rename = "other")]
    OtherFailure,
    #[serde(rename = "ended")]
    OutOfMoves,
}

/// The state after a sequence of moves, and the state before the last move with that move's report.
type Replay = (State, Option<(State, MoveReport)>);

/// An `Err(String)` is a message to show to the learner.
impl Puzzle {
    pub fn read(source: Source<'_>, language_tag: &str) -> Result<Self, LessonError> {
        let level = Level::read(source)?;
        let language = ReaderLanguage::new(language_tag, &level.spec.lang);
        Ok(Puzzle {
            level: level.into(),
            language,
        })
    }

    pub fn introduction(&self) -> Introduction {
        let Level { spec, vocabulary, .. } = &*self.level;
        let rich_text = |text: &Option<Text>| text.as_ref().map(|text| self.language.rich_text(text));
        let palette_line = |&statement| {
            self.describe_line(program::Line {
                statement,
                nested: false,
            })
        };
        Introduction {
            title: self.language.rich_text(&spec.title),
            question: rich_text(&spec.question),
            story: rich_text(&spec.story),
            hint: rich_text(&spec.hint),
            rule: rich_text(&spec.rule),
            heading: format!("Reconcile({})", vocabulary.object_name),
            program: vocabulary.program_lines(&self.level.program),
            palette: self.level.palette.iter().map(palette_line).collect(),
            max_lines: MAX_LINES,
            max_moves: MAX_MOVES,
            search_bounds: captions::search_bounds(&self.level, self.lang()),
        }
    }

    pub fn describe_program(&self, lines: &[String]) -> Result<Vec<Line>, String> {
        Ok(self
            .parse(lines)?
            .0
            .into_iter()
            .map(|line| self.describe_line(line))
            .collect())
    }

    pub fn play(&self, lines: &[String], moves: &[Move], viewport: Viewport) -> Result<Turn, String> {
        let (program, lang, level) = (self.parse(lines)?, self.lang(), &*self.level);
        let game = Game {
            level,
            program: &program,
        };
        let (state, last_move) = self.replay(game, moves)?;
        let before = last_move.as_ref().map_or(&state, |(before, _)| before);
        let painter = Painter::new(game, viewport, &[before, &state], lang);
        let (clip, mut sentences) = match &last_move {
            Some((_, report)) => (
                painter.move_clip(before, &state, report, moves.len()),
                captions::caption(game, &state, report, lang),
            ),
            None => (
                painter.still_clip(&state),
                vec![tr!(lang, turn_start, name = level.vocabulary.object_name)],
            ),
        };
        let (goal, mut possible_moves) = (level.goal(&program), game.possible_moves(&state));
        let mut detector = FailureDetector::default();
        let report = last_move.as_ref().map(|(_, report)| report);
        let mut last_line = report.and_then(|report| Some(report.lines()?.0));
        let (outcome, outcome_sentence) = match detector.failure(game, &state) {
            Some(failure) if failure.is_lack_of_progress() => {
                // A replay continues through the cycle. The reconcile that leads into it need not be one that repeats.
                let is_start = report.is_none() || detector.failure(game, before).is_none();
                let repeats = game.fair_move(&state).is_some();
                let exit_line = report
                    .and_then(MoveReport::exit_line)
                    .filter(|_| !(is_start && repeats));
                last_line = exit_line.or(last_line);
                let sentence = captions::progress_explanation(level, failure, exit_line, repeats, lang);
                let outcome = match goal.is_none_or(|goal| goal == failure) {
                    true => Outcome::GoalReached,
                    false => Outcome::OtherFailure,
                };
                (outcome, (is_start || exit_line.is_some()).then_some(sentence))
            }
            Some(failure) if goal.is_none_or(|goal| goal == failure) => (
                Outcome::GoalReached,
                Some(captions::failure_explanation(
                    level, before, &state, failure, lang,
                )),
            ),
            Some(failure) => (
                Outcome::OtherFailure,
                Some(captions::failure_message(level, failure, lang)),
            ),
            None if possible_moves.is_empty() => (Outcome::OutOfMoves, None),
            None if moves.len() == MAX_MOVES => (
                Outcome::OutOfMoves,
                Some(tr!(lang, turn_too_many_moves, max = MAX_MOVES)),
            ),
            None if state.pending_events.len() >= MAX_PENDING_EVENTS => (
                Outcome::InProgress,
                Some(tr!(lang, turn_pending_event_limit, max = MAX_PENDING_EVENTS)),
            ),
            None if goal.is_some_and(Failure::is_leak) && unfinished_work(game, &state) == goal => (
                Outcome::InProgress,
                Some(tr!(lang, turn_leak_not_certain).to_owned()),
            ),
            None => (Outcome::InProgress, None),
        };
        sentences.extend(outcome_sentence);
        possible_moves.retain(|_| outcome == Outcome::InProgress);
        Ok(Turn {
            clip,
            caption: captions::join_sentences(&sentences, lang),
            goal: captions::goal_message(level, goal, lang),
            next_line: game.next_line(&state).filter(|_| outcome == Outcome::InProgress),
            last_line,
            possible_moves: possible_moves
                .into_iter()
                .map(|next_move| (next_move, captions::move_label(game, &state, next_move, lang)))
                .collect(),
            outcome,
        })
    }

    /// Searches from the state after `moves`. If `goal_only` is set, it looks for the puzzle's goal with the moves of
    /// Break it. Otherwise any failure counts, and the puzzle's hazards are searched too.
    pub fn search(&self, lines: &[String], moves: &[Move], goal_only: bool) -> Result<Search, String> {
        let program = self.parse(lines)?;
        let (state, _) = self.replay(
            Game {
                level: &self.level,
                program: &program,
            },
            moves,
        )?;
        let scope = match goal_only {
            true => Scope::Offered(self.level.goal(&program)),
            false => Scope::Check(None),
        };
        Ok(Search::new(
            self.level.clone(),
            program,
            state,
            scope,
            self.lang(),
        ))
    }

    /// The moves that play `order`, which broke another program, on this one, and then finish the run.
    pub fn adapt_order(&self, lines: &[String], order: &[Move]) -> Result<Vec<Move>, String> {
        let (level, program) = (&*self.level, &self.parse(lines)?);
        Ok(order::adapt(
            Game { level, program },
            &order[..order.len().min(MAX_MOVES)],
        ))
    }

    pub fn go_source(&self, lines: &[String]) -> Result<String, String> {
        Ok(go::generate_source(&self.level, &self.parse(lines)?))
    }

    fn lang(&self) -> Lang {
        self.language.generated_text_lang
    }

    fn parse(&self, lines: &[String]) -> Result<Program, String> {
        self.level
            .vocabulary
            .parse(lines, "program")
            .map_err(|error| error.describe(self.lang()))
    }

    fn replay(&self, game: Game<'_>, moves: &[Move]) -> Result<Replay, String> {
        if moves.len() > MAX_MOVES {
            return Err(tr!(self.lang(), turn_too_many_moves, max = MAX_MOVES));
        }
        let (mut state, mut last_move) = (self.level.initial_state.clone(), None);
        for (index, &next_move) in moves.iter().enumerate() {
            let before = state.clone();
            let impossible_error = || tr!(self.lang(), turn_impossible_move, number = index + 1);
            last_move = Some((
                before,
                game.apply(&mut state, next_move).ok_or_else(impossible_error)?,
            ));
        }
        Ok((state, last_move))
    }

    fn describe_line(&self, program::Line { statement, nested }: program::Line) -> Line {
        let vocabulary = &self.level.vocabulary;
        let build_part = |(index, text)| {
            let build_option = |alternative| {
                (
                    vocabulary.statement_parts(alternative).swap_remove(index),
                    vocabulary.statement_text(alternative),
                )
            };
            let options: Vec<_> = vocabulary
                .alternatives(statement, index)
                .into_iter()
                .map(build_option)
                .collect();
            Part {
                text,
                options: if options.len() > 1 { options } else { Vec::new() },
            }
        };
        Line {
            text: vocabulary.statement_text(statement),
            nested,
            opens_block: matches!(statement, Statement::If(_)),
            description: captions::describe_statement(&self.level, statement, self.lang()),
            parts: vocabulary
                .statement_parts(statement)
                .into_iter()
                .enumerate()
                .map(build_part)
                .collect(),
        }
    }
}
