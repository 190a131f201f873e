//! Tracks a reader's progress through a lesson.

use super::{Choice, Lesson, Prediction, Step};
use kubeloupe_formats::text::Lang;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The current page and the answers so far. The pages are the lesson's steps, followed by its challenge.
#[derive(Clone)]
pub struct Player {
    lesson: Rc<Lesson>,
    page: usize,
    /// One for each page.
    answers: Vec<Answer>,
}

#[derive(Clone, Default)]
struct Answer {
    selected: BTreeSet<usize>,
    checked: bool,
}

/// The result of the reader's answer to a [`Prediction`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Feedback {
    /// Whether the selection agrees with the run.
    pub correct: bool,
    /// `false` if the reader revealed the answer without giving one.
    pub answered: bool,
    /// For each choice that the reader got wrong, what really happens in the run.
    pub reasons: Vec<String>,
}

impl Answer {
    fn mistakes<'p>(&self, prediction: &'p Prediction) -> impl Iterator<Item = &'p Choice> {
        let choices = prediction.choices.iter().enumerate();
        choices.filter_map(|(index, choice)| {
            (choice.correct != self.selected.contains(&index)).then_some(choice)
        })
    }
}

impl Player {
    /// Starts on the first page.
    pub fn new(lesson: Rc<Lesson>) -> Self {
        let page_count = lesson.steps.len() + usize::from(lesson.challenge.is_some());
        Player {
            lesson,
            page: 0,
            answers: vec![Answer::default(); page_count],
        }
    }

    pub fn lesson(&self) -> &Rc<Lesson> {
        &self.lesson
    }

    /// The current page, from 0.
    pub fn page(&self) -> usize {
        self.page
    }

    /// The number of pages.
    pub fn pages(&self) -> usize {
        self.answers.len()
    }

    /// Moves to a page, or to the last page if `page` is too large. Answers are kept.
    pub fn go_to(&mut self, page: usize) {
        self.page = page.min(self.pages() - 1);
    }

    pub fn back(&mut self) {
        self.go_to(self.page.saturating_sub(1));
    }

    /// Checks the answer to this page's prediction if it is still unchecked, or else moves to the next page.
    pub fn forward(&mut self) {
        if self.is_asking() {
            self.answers[self.page].checked = true;
        } else {
            self.go_to(self.page + 1);
        }
    }

    /// The current step, or `None` on the challenge's page.
    pub fn step(&self) -> Option<&Step> {
        self.lesson.steps.get(self.page)
    }

    /// Whether the page has a prediction that has not been checked.
    pub fn is_asking(&self) -> bool {
        self.prediction().is_some() && !self.answers[self.page].checked
    }

    /// Toggles a choice of an unchecked prediction. If the prediction has a single answer, the choice replaces the
    /// current selection instead.
    pub fn toggle(&mut self, choice: usize) {
        let unchecked_prediction = self
            .prediction()
            .filter(|prediction| self.is_asking() && choice < prediction.choices.len());
        let Some(&Prediction { multiple, .. }) = unchecked_prediction else {
            return;
        };
        let selected = &mut self.answers[self.page].selected;
        if !multiple {
            selected.clear();
        }
        if !selected.remove(&choice) {
            selected.insert(choice);
        }
    }

    /// Whether a choice on this page is selected.
    pub fn is_selected(&self, choice: usize) -> bool {
        self.answers[self.page].selected.contains(&choice)
    }

    /// The result of this page's prediction, once it is checked.
    pub fn feedback(&self, lang: Lang) -> Option<Feedback> {
        let answer = &self.answers[self.page];
        let mistakes: Vec<_> = answer
            .mistakes(self.prediction().filter(|_| answer.checked)?)
            .collect();
        Some(Feedback {
            correct: mistakes.is_empty(),
            answered: mistakes.is_empty() || !answer.selected.is_empty(),
            reasons: mistakes
                .iter()
                .filter_map(|choice| Some(choice.reason.as_ref()?.plain(lang)))
                .collect(),
        })
    }

    /// The number of correct answers, and the number of predictions.
    pub fn score(&self) -> (usize, usize) {
        let pages = self.lesson.steps.iter().zip(&self.answers);
        let predictions = pages.filter_map(|(step, answer)| Some((step.prediction.as_ref()?, answer)));
        let correct = predictions
            .clone()
            .filter(|(prediction, answer)| answer.checked && answer.mistakes(prediction).next().is_none());
        (correct.count(), predictions.count())
    }

    fn prediction(&self) -> Option<&Prediction> {
        self.step()?.prediction.as_ref()
    }
}
