//! Lets the [writer](super::writer) simulate the runs of a source one at a time, and then compile that source without
//! simulating them again.

use super::LessonError;
use crate::figure::Story;
use kubeloupe_engine::scenario_file::ScenarioFile;
use std::cell::RefCell;

thread_local! {
    /// It is `None` outside [`with`].
    static STORIES: RefCell<Option<Vec<Story>>> = const { RefCell::new(None) };
}

/// Runs `work`, whose simulations are taken from `stories` or added to them. All must belong to one lesson, because they
/// are recognised by their scenario alone.
pub(super) fn with<T>(stories: &mut Vec<Story>, work: impl FnOnce() -> T) -> T {
    STORIES.set(Some(std::mem::take(stories)));
    let result = work();
    *stories = STORIES.take().unwrap_or_default();
    result
}

pub(super) fn find_or(
    file: ScenarioFile,
    simulate: impl FnOnce(ScenarioFile) -> Result<Story, LessonError>,
) -> Result<Story, LessonError> {
    let is_same = |story: &&Story| story.file().text == file.text;
    if let Some(story) = STORIES.with_borrow(|stories| stories.iter().flatten().find(is_same).cloned()) {
        return Ok(story);
    }
    let story = simulate(file)?;
    STORIES.with_borrow_mut(|stories| stories.iter_mut().for_each(|stories| stories.push(story.clone())));
    Ok(story)
}
