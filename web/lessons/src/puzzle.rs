//! Puzzles, for the player and for `kubeloupe run`. Programs, moves, layouts and results travel as JSON.

use super::figure::lesson_error;
use js_sys::Error;
use kubeloupe_formats::Source;
use kubeloupe_formats::text::Lang;
use kubeloupe_puzzle::{Move, Puzzle, Search, review};
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
pub struct PuzzleHandle(Puzzle);

#[wasm_bindgen]
pub struct SearchHandle(Search);

/// Whether a file has a `puzzle` section.
#[wasm_bindgen(js_name = isPuzzle)]
pub fn is_puzzle(text: &str) -> bool {
    kubeloupe_puzzle::is_puzzle(text)
}

/// The report as JSON. Throws a string if the puzzle is invalid.
#[wasm_bindgen(js_name = checkPuzzle)]
pub fn check_puzzle(name: &str, bytes: &[u8], lang: &str, trace: bool) -> Result<String, String> {
    let lang = Lang::of_tag(lang);
    let report = review(Source { name, bytes }, lang, trace).map_err(|error| error.describe(lang))?;
    Ok(report.to_string())
}

#[wasm_bindgen]
impl PuzzleHandle {
    /// The `cause` of an error is that of a `FigureHandle`.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, text: &str, tag: &str) -> Result<Self, Error> {
        let puzzle = Puzzle::read(
            Source {
                name,
                bytes: text.as_bytes(),
            },
            tag,
        );
        puzzle
            .map(Self)
            .map_err(|error| lesson_error(error, Lang::of_tag(tag)))
    }

    pub fn level(&self) -> Result<String, Error> {
        to_json(Ok(self.0.introduction()))
    }

    pub fn describe(&self, program: &str) -> Result<String, Error> {
        to_json(self.0.describe_program(&parse::<Vec<String>>(program)?))
    }

    pub fn play(&self, program: &str, moves: &str, layout: &str) -> Result<String, Error> {
        let (program, moves): (Vec<String>, Vec<Move>) = (parse(program)?, parse(moves)?);
        to_json(self.0.play(&program, &moves, parse(layout)?))
    }

    pub fn search(&self, program: &str, moves: &str, for_goal: bool) -> Result<SearchHandle, Error> {
        let (program, moves): (Vec<String>, Vec<Move>) = (parse(program)?, parse(moves)?);
        self.0
            .search(&program, &moves, for_goal)
            .map(SearchHandle)
            .map_err(to_error)
    }

    pub fn adapt(&self, program: &str, order: &str) -> Result<String, Error> {
        let (program, order): (Vec<String>, Vec<Move>) = (parse(program)?, parse(order)?);
        to_json(self.0.adapt_order(&program, &order))
    }

    pub fn go(&self, program: &str) -> Result<String, Error> {
        self.0
            .go_source(&parse::<Vec<String>>(program)?)
            .map_err(to_error)
    }
}

#[wasm_bindgen]
impl SearchHandle {
    /// Runs one slice, and returns the verdict once there is one.
    pub fn advance(&mut self) -> Result<Option<String>, Error> {
        self.0.advance().map(|verdict| to_json(Ok(verdict))).transpose()
    }

    pub fn states(&self) -> usize {
        self.0.state_count()
    }
}

fn parse<T: DeserializeOwned>(json: &str) -> Result<T, Error> {
    serde_json::from_str(json).map_err(to_error)
}

fn to_json(result: Result<impl Serialize, String>) -> Result<String, Error> {
    serde_json::to_string(&result.map_err(to_error)?).map_err(to_error)
}

fn to_error(message: impl ToString) -> Error {
    Error::new(&message.to_string())
}
