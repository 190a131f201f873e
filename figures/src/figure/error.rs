use super::deletion::{MAX_BOXES, MAX_DELETION_OBJECTS};
use kubeloupe_core::sim::HistoryError;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_formats::LoadError;
use kubeloupe_formats::result::ExpectationResult;
use kubeloupe_formats::text::{Lang, describe_error};

/// Why a scenario cannot become a figure.
#[derive(Debug)]
pub enum FigureError {
    /// The file is invalid.
    Load(LoadError),
    /// The scenario has no objects that this view (deletion, nodes, expectations or hash) can draw.
    NothingToShow(Lens),
    /// There are more objects than this limit.
    TooManyObjects(usize),
    /// There are more edges than this limit.
    TooManyEdges(usize),
    /// The run has more steps than this limit.
    TooManySteps(u32),
    /// There are more frames (one for each important event) than this limit.
    TooManyFrames(usize),
    /// These two objects have the same UID.
    SharedUid(String, String),
    /// The simulation rejected an action.
    Run(HistoryError),
    /// These checks failed. Each has its index in `expect.objects`.
    Expectations(Vec<(usize, ExpectationResult)>),
}

impl FigureError {
    /// The cause and the remedy.
    pub fn describe(&self, lang: Lang) -> String {
        match self {
            Self::Load(error) => describe_error(error, lang),
            Self::NothingToShow(lens) => tr!(lang, figure_nothing_to_show, lens = lens.slug()),
            Self::TooManyObjects(MAX_BOXES) => tr!(lang, figure_too_many_shown_objects, limit = MAX_BOXES),
            Self::TooManyObjects(MAX_DELETION_OBJECTS) => tr!(
                lang,
                figure_too_many_objects_to_hide,
                limit = MAX_DELETION_OBJECTS,
                shown = MAX_BOXES
            ),
            Self::TooManyObjects(limit) => tr!(lang, figure_too_many_objects, limit = *limit),
            Self::TooManyEdges(limit) => tr!(lang, figure_too_many_edges, limit = *limit),
            Self::TooManySteps(limit) => tr!(lang, figure_too_many_steps, limit = *limit),
            Self::TooManyFrames(limit) => tr!(lang, figure_too_many_frames, limit = *limit),
            Self::SharedUid(first, second) => tr!(lang, figure_shared_uid, first = first, second = second),
            Self::Run(error) => tr!(lang, figure_action_rejected, cause = format!("{error:?}")),
            Self::Expectations(failures) => {
                let lines = failures.iter().map(|(index, result)| {
                    tr!(
                        lang,
                        figure_expectation_failed,
                        index = *index,
                        object = result.reference,
                        expected = result.expected,
                        actual = result.actual
                    )
                });
                lines.collect::<Vec<_>>().join("\n")
            }
        }
    }
}

impl From<HistoryError> for FigureError {
    fn from(error: HistoryError) -> Self {
        Self::Run(error)
    }
}

impl std::fmt::Display for FigureError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.describe(Lang::En))
    }
}

impl std::error::Error for FigureError {}
