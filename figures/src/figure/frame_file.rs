//! The JSON file that stores a figure's drawings, so that a page can show them without the simulator. It has one
//! frame for each important event of a [`Story`], which is a scenario that was simulated to its end.

use super::{FigureError, Story, Width};
use crate::picture::{Clip, Drawing, Group, Keyframe};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_formats::text::Lang;
use serde::Serialize;
use serde_json::ser::{Formatter, Serializer};
use std::io;

const MAX_FRAMES: usize = 120;
/// The size limit of a file with animations, about 80 kB with gzip. A larger file is written without them, and the
/// player interpolates between its frames.
const MAX_ANIMATED_BYTES: usize = 1_200_000;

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
    /// The view that the figure shows.
    #[cfg_attr(test, ts(type = "'deletion' | 'nodes' | 'expectations' | 'hash'"))]
    pub lens: &'static str,
    /// The scenario file, so that the page can open it in the full player, which runs the simulator.
    pub source: ScenarioFile,
    /// The frames, in order.
    pub frames: Vec<Frame>,
    /// The drawings at a width of 288 px.
    pub narrow: Sheet,
    /// The drawings at a width of 640 px.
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
    /// Each distinct group of shapes, once.
    pub groups: Vec<Group>,
    /// For each frame, indexes into `groups`, from back to front.
    pub frames: Vec<Vec<usize>>,
}

impl Sheet {
    /// Draws the key frames, and, if `animated` is set, returns the animation that leads to each. The animations
    /// refer to the sheet's `groups`.
    fn new(story: &Story, width: Width, lang: Lang, animated: bool) -> (Self, Vec<Vec<Keyframe>>) {
        let (event_indexes, mut clip) = (story.key_frames(), Clip::default());
        let mut sheet = Sheet::default();
        for &index in &event_indexes {
            let drawing = story.draw(index, width, lang);
            (sheet.width, sheet.height) = (drawing.width, drawing.height);
            sheet.frames.push(clip.intern(drawing.groups));
        }
        let animations = event_indexes.windows(2).filter(|_| animated).map(|pair| {
            story.animate(&mut clip, pair[0], pair[1], width.into(), lang);
            clip.take_keyframes()
        });
        let mut motion: Vec<Vec<Keyframe>> = animations.collect();
        // The versions of a group are alike, so the file compresses better if they are neighbours.
        let (groups, new_indexes) = clip.into_groups_by_key();
        let keyframes = motion.iter_mut().flatten().map(|keyframe| &mut keyframe.groups);
        for index in keyframes.chain(&mut sheet.frames).flatten() {
            *index = new_indexes[*index];
        }
        sheet.groups = groups;
        (sheet, motion)
    }
}

/// A frame file with animations. Viewers that do not support `motion` ignore that field.
#[derive(Serialize)]
struct AnimatedFile {
    #[serde(flatten)]
    file: FrameFile,
    motion: Motion,
}

/// For each width, the intermediate drawings that lead to each frame after the first.
#[derive(Serialize)]
struct Motion {
    narrow: Vec<Vec<Keyframe>>,
    wide: Vec<Vec<Keyframe>>,
}

/// Writes whole numbers without a fraction.
struct ShortNumbers;

impl Formatter for ShortNumbers {
    fn write_f64<W: ?Sized + io::Write>(&mut self, writer: &mut W, value: f64) -> io::Result<()> {
        write!(writer, "{value}")
    }
}

/// Serializes `file` with `<` escaped, so that the text can be pasted into a `script` element.
pub(crate) fn to_json(file: &impl Serialize) -> String {
    let mut json = Vec::new();
    // Writing to a vector cannot fail.
    let _ = file.serialize(&mut Serializer::with_formatter(&mut json, ShortNumbers));
    String::from_utf8_lossy(&json).replace('<', "\\u003c")
}

impl FrameFile {
    /// Draws the key frames. Fails if there are too many, or if the scenario's `expect` does not hold.
    pub fn new(story: &Story, lang: Lang) -> Result<Self, FigureError> {
        let failures = story.failed_expectations();
        if !failures.is_empty() {
            return Err(FigureError::Expectations(failures));
        }
        let event_indexes = story.key_frames();
        if event_indexes.len() > MAX_FRAMES {
            return Err(FigureError::TooManyFrames(MAX_FRAMES));
        }
        let frames = event_indexes
            .iter()
            .map(|&index| &story.events()[index])
            .map(|event| Frame {
                event: event.name,
                caption: event.caption(lang).to_owned(),
                position: event.position,
                seconds: event.time.0 as f64 / 1e9,
            });
        let sheet = |width| Sheet::new(story, width, lang, false).0;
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
        to_json(self)
    }

    /// Like [`Self::to_json`], with the motion between the frames of `story`, unless that makes the file too large.
    pub fn to_animated_json(&self, story: &Story, lang: Lang) -> String {
        let [(narrow, narrow_motion), (wide, wide_motion)] =
            [Width::Narrow, Width::Wide].map(|width| Sheet::new(story, width, lang, true));
        let json = to_json(&AnimatedFile {
            file: FrameFile {
                narrow,
                wide,
                ..self.clone()
            },
            motion: Motion {
                narrow: narrow_motion,
                wide: wide_motion,
            },
        });
        if json.len() <= MAX_ANIMATED_BYTES {
            json
        } else {
            self.to_json()
        }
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
