//! Lists the wins and dead ends of a challenge for its author, as `kubeloupe run --explore` does.

use super::changes::Changes;
use super::harmful_commands::{HarmfulCommands, insert_harmful_commands};
use super::search::{Bounds, Scope, Search, Status};
use super::text::ReaderLanguage;
use super::{Attempt, LessonError, Script, is_lesson};
use kubeloupe_formats::Source;
use kubeloupe_formats::text::Lang;
use serde::Serialize;

const MIN_DEFAULT_MOVES: usize = 3;
const MIN_WAITS: usize = 2;
const DEFAULT_RUNS: usize = 5_000;
/// The limit on simulations when the author sets the number of moves.
const MAX_RUNS: usize = 50_000;

/// The result of searching a challenge.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Exploration {
    pub title: String,
    /// Whether a move is the choice of a setting.
    pub settings: bool,
    pub bounds: Bounds,
    /// The number of moves up to which every sequence was tried. It is below the bound if the runs were used up.
    pub completed_moves: usize,
    pub runs: usize,
    pub states: usize,
    /// The states that are neither wins nor dead ends within the bounds.
    pub undecided: usize,
    pub wins: Vec<Route>,
    pub dead_ends: Vec<Route>,
    pub harmful_commands: HarmfulCommands,
}

/// The shortest of several sequences that end alike.
#[derive(Serialize)]
pub struct Route {
    /// The inputs, as in a solution.
    #[serde(rename = "do")]
    pub inputs: Vec<String>,
    /// The number of states that this route stands for.
    pub count: usize,
    /// Whether the first of `unmet` can no longer be met.
    pub lost: bool,
    /// The texts of the lost goal, or else of the unmet goals.
    pub unmet: Vec<String>,
    /// What has happened to the objects by the end of the run.
    #[serde(flatten)]
    pub changes: Changes,
}

/// Tries every sequence of at most `max_moves` moves. The default is at least the length of each right solution.
pub fn explore(source: Source<'_>, max_moves: Option<usize>, lang: Lang) -> Result<Exploration, LessonError> {
    explore_in(source, None, max_moves, lang)
}

/// Like [`explore`]. `view` is used if the file names no view.
pub fn explore_in(
    source: Source<'_>,
    view: Option<kubeloupe_engine::lenses::Lens>,
    max_moves: Option<usize>,
    lang: Lang,
) -> Result<Exploration, LessonError> {
    let script = is_lesson(source)
        .then(|| Script::read(source, view))
        .transpose()?;
    let Some((script, challenge)) = script
        .as_ref()
        .and_then(|script| Some((script, script.challenge.as_ref()?)))
    else {
        let error = LessonError::new("", |lang| tr!(lang, lesson_explore_no_challenge).to_owned());
        return Err(error.locate(source));
    };
    let start = challenge.start().map_err(|error| error.locate(source))?;
    let (language, (moves, waits)) = (script.language(lang.tag()), challenge.solution_lengths());
    let has_settings = !challenge.settings.is_empty();
    let bounds = Bounds {
        moves: max_moves.unwrap_or(match has_settings {
            true => challenge.settings.len(),
            false => moves.max(MIN_DEFAULT_MOVES),
        }),
        waits: challenge.wait.map_or(0, |_| waits.max(MIN_WAITS)),
        runs: max_moves.map_or(DEFAULT_RUNS, |_| MAX_RUNS),
    };
    let (search, routes) = find_routes(&start, Scope::Offered, bounds, &language);
    let (is_dead, mut wins, mut dead_ends, mut undecided) = (search.dead_ends(), Vec::new(), Vec::new(), 0);
    let is_same_win = |known: &Route, route: &Route| {
        known.changes.is_like(&route.changes) && !has_settings && has_moves_of(route, known)
    };
    for (index, (route, state)) in routes.into_iter().zip(&search.states).enumerate() {
        let follows_dead_end = state
            .origin
            .as_ref()
            .is_some_and(|(previous, _)| is_dead[*previous]);
        if state.status == Status::Solved {
            add_route(&mut wins, route, is_same_win);
        } else if !has_settings && !is_dead[index] {
            undecided += 1;
        } else if has_settings || !follows_dead_end {
            add_route(&mut dead_ends, route, |known, route| {
                (known.lost, &known.unmet) == (route.lost, &route.unmet)
                    && (route.lost || known.changes.is_like(&route.changes))
            });
        }
    }
    // The moves of the right solutions are few, so their sequences can be tried beyond the bounds.
    if !has_settings && search.completed_moves() < moves {
        let (search, routes) = find_routes(&start, Scope::Solutions, Bounds { moves, ..bounds }, &language);
        for (route, _) in
            (routes.into_iter().zip(&search.states)).filter(|(_, state)| state.status == Status::Solved)
        {
            if !wins.iter().any(|known| is_same_win(known, &route)) {
                wins.push(route);
            }
        }
    }
    Ok(Exploration {
        title: script.plain_title(&language),
        settings: has_settings,
        bounds,
        completed_moves: search.completed_moves(),
        runs: search.run_count,
        states: search.states.len(),
        undecided,
        wins,
        dead_ends,
        harmful_commands: insert_harmful_commands(&start),
    })
}

/// Runs a search to its end. Returns it with the route to each of its states.
fn find_routes(
    start: &Attempt,
    scope: Scope,
    bounds: Bounds,
    language: &ReaderLanguage,
) -> (Search, Vec<Route>) {
    let mut search = Search::new(start, scope, bounds);
    let (mut routes, mut found) = (Vec::new(), Some((0, start.clone())));
    loop {
        routes.extend(found.map(|(index, attempt)| {
            let lost_goal = attempt.lost_goal().map(|goal| goal.text.clone());
            let lost_goal = lost_goal.or_else(|| attempt.unmet_goals().last().filter(|_| attempt.is_lost()));
            Route {
                inputs: search.path(index),
                count: 1,
                lost: lost_goal.is_some(),
                unmet: (lost_goal
                    .map_or_else(|| attempt.unmet_goals().collect(), |text| vec![text])
                    .iter())
                .map(|text| language.plain_text(text))
                .collect(),
                changes: Changes::between(start.world(), attempt.story().world()),
            }
        }));
        if search.is_finished() {
            return (search, routes);
        }
        found = search.step();
    }
}

/// Counts `route` under the first known route that stands for it, or else appends it.
fn add_route(routes: &mut Vec<Route>, route: Route, stands_for: impl Fn(&Route, &Route) -> bool) {
    match routes.iter_mut().find(|known| stands_for(known, &route)) {
        Some(known) => known.count += 1,
        None => routes.push(route),
    }
}

/// Whether `route` has every move of `other`.
fn has_moves_of(route: &Route, other: &Route) -> bool {
    (other.inputs.iter()).all(|input| input == "wait" || route.inputs.contains(input))
}
