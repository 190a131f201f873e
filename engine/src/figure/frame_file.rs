use super::{FigureError, Story, Width};
use crate::picture::{Drawing, Group};
use crate::scenario_file::ScenarioFile;
use kubeloupe_formats::text::Lang;
use serde::Serialize;
use std::collections::BTreeMap;

const MAX_FRAMES: usize = 120;

/// The key frames of a scenario in one language.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct FrameFile {
    /// The format version.
    #[cfg_attr(test, ts(type = "1"))]
    pub kubeloupe_figure: u32,
    /// The scenario's title. It can be empty.
    pub title: String,
    /// The language of captions and labels.
    #[cfg_attr(test, ts(type = "'en' | 'zh-Hans'"))]
    pub lang: &'static str,
    #[cfg_attr(test, ts(type = "'deletion' | 'nodes' | 'expectations' | 'hash'"))]
    pub lens: &'static str,
    /// The scenario, for the full player.
    pub source: ScenarioFile,
    /// The frames, in order.
    pub frames: Vec<Frame>,
    /// The drawings at 288 px.
    pub narrow: Sheet,
    /// The drawings at 640 px.
    pub wide: Sheet,
}

/// A key frame.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Frame {
    /// The name of its key event.
    pub event: &'static str,
    /// Plain text.
    pub caption: String,
    /// The number of simulation steps up to this frame.
    pub position: usize,
    /// The virtual time.
    pub seconds: f64,
}

/// The drawings of all frames at one width.
#[derive(Clone, PartialEq, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Sheet {
    /// The width of every drawing.
    pub width: f64,
    /// The height of every drawing.
    pub height: f64,
    /// Each distinct group, once.
    pub groups: Vec<Group>,
    /// For each frame, indexes into `groups`, from back to front.
    pub frames: Vec<Vec<usize>>,
}

impl Sheet {
    fn new(drawings: impl Iterator<Item = Drawing>) -> Self {
        let mut sheet = Sheet::default();
        let mut by_key: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for drawing in drawings {
            (sheet.width, sheet.height) = (drawing.width, drawing.height);
            let indexes = drawing.groups.into_iter().map(|group| {
                let versions = by_key.entry(group.key.clone()).or_default();
                let known = versions
                    .iter()
                    .copied()
                    .find(|&index| sheet.groups[index] == group);
                known.unwrap_or_else(|| {
                    versions.push(sheet.groups.len());
                    sheet.groups.push(group);
                    sheet.groups.len() - 1
                })
            });
            sheet.frames.push(indexes.collect());
        }
        sheet
    }
}

impl FrameFile {
    /// Draws the key frames. Fails if there are too many, or if the scenario's `expect` does not hold.
    pub fn new(story: &Story, lang: Lang) -> Result<Self, FigureError> {
        let failed = story.failed_expectations();
        if !failed.is_empty() {
            return Err(FigureError::Expectations(failed));
        }
        let indexes = story.key_frames();
        if indexes.len() > MAX_FRAMES {
            return Err(FigureError::TooManyFrames(MAX_FRAMES));
        }
        let frames = indexes
            .iter()
            .map(|&index| &story.events()[index])
            .map(|event| Frame {
                event: event.name,
                caption: event.caption(lang).to_owned(),
                position: event.position,
                seconds: event.time.0 as f64 / 1e9,
            });
        let sheet = |width| Sheet::new(indexes.iter().map(|&index| story.draw(index, width, lang)));
        Ok(FrameFile {
            kubeloupe_figure: 1,
            title: story.scenario().title.clone(),
            lang: lang.tag(),
            lens: story.lens().slug(),
            source: story.file().clone(),
            frames: frames.collect(),
            narrow: sheet(Width::Narrow),
            wide: sheet(Width::Wide),
        })
    }

    /// The file's content. `<` is escaped, so that it can be pasted into a `script` element.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self)
            .unwrap_or_default()
            .replace('<', "\\u003c")
    }

    /// The drawing of a frame, if it exists.
    pub fn drawing(&self, frame: usize, width: Width) -> Option<Drawing> {
        let sheet = if width == Width::Narrow {
            &self.narrow
        } else {
            &self.wide
        };
        let groups = sheet
            .frames
            .get(frame)?
            .iter()
            .map(|&index| sheet.groups.get(index).cloned());
        Some(Drawing {
            width: sheet.width,
            height: sheet.height,
            groups: groups.collect::<Option<_>>()?,
        })
    }
}
