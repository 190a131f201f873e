//! Compiles a lesson into a frame file: JSON with the text and drawings of all its scenes (pages) in one language.

use super::compiled::{
    self, Answer, ChallengeIntro, Layout, Layouts, LessonFile, Question, SceneOption, SceneSheet,
};
use super::cursor::Cursor;
use super::error::within_budget;
use super::steps::Scene;
use super::text::ReaderLanguage;
use super::topic::Topic;
use super::{Attempt, LessonError, Prediction, Script};
use crate::figure::{Frame, FrameFile, Sheet, Staging, Viewport, Width, to_json};
use crate::picture::{Clip, Keyframe, synchronize};
use kubeloupe_engine::budget;
use kubeloupe_formats::text::Lang;

/// The gap in pixels between variants, the runs that a lesson shows side by side.
const VARIANT_GAP: f64 = 16.0;
/// The heights in pixels that the player takes from the picture for the labels of variants, and for the prompt.
const VARIANT_LABEL_HEIGHT: f64 = 44.0;
const PROMPT_HEIGHT: f64 = 96.0;
const MAX_PIXELS: f64 = 4_000.0;
/// If the compiled JSON exceeds this size, or drawing exceeds its budget, the lesson is compiled again without animations.
const MAX_ANIMATED_BYTES: usize = 4_000_000;

impl Layout {
    /// The viewport of each of `count` variants, and how many fit side by side.
    pub(super) fn variant_viewport(self, count: usize) -> (Viewport, usize) {
        let (min_width, gaps) = (Width::Narrow.pixels(), VARIANT_GAP * (count - 1) as f64);
        let width = self.width.clamp(min_width, MAX_PIXELS);
        let column_width = ((width - gaps) / count as f64).floor();
        let (width, columns) = if column_width >= min_width {
            (column_width, count)
        } else {
            (width, 1)
        };
        let label_height = if count > 1 { VARIANT_LABEL_HEIGHT } else { 0.0 };
        let viewport = Viewport {
            width,
            height: self
                .height
                .map(|height| (height - label_height).clamp(0.0, MAX_PIXELS)),
            interactive: false,
        };
        (viewport, columns)
    }
}

impl From<Width> for Layout {
    fn from(width: Width) -> Self {
        Layout {
            width: width.pixels(),
            height: None,
        }
    }
}

impl Default for Layouts {
    /// The two widths of a figure.
    fn default() -> Self {
        Layouts {
            narrow: Some(Width::Narrow.into()),
            wide: Some(Width::Wide.into()),
        }
    }
}

impl Script {
    /// The frame file for a language tag, as JSON in which `<` is escaped.
    pub fn compile(&self, language_tag: &str, layouts: Layouts) -> Result<String, LessonError> {
        let language = self.language(language_tag);
        let start = || {
            self.challenge
                .as_ref()
                .map(|challenge| challenge.start())
                .transpose()
        };
        let (attempt, _) = self.within_budget(start)?;
        let task_scene = (attempt.as_ref().filter(|_| self.has_steps))
            .map(|attempt| Scene::of_task(attempt, self.top_level_scenes().count()));
        let scenes: Vec<&Scene> = self.scenes.iter().chain(&task_scene).collect();
        let (lesson, _) = self.within_budget(|| self.compile_script(&scenes, attempt.as_ref(), &language))?;
        let mut file = LessonFile {
            kubeloupe_figure: 1,
            title: self.plain_title(&language),
            lang: language.generated_text_lang.tag(),
            lens: self.view.slug(),
            source: self.source.clone(),
            frames: self.frames(&language),
            narrow: None,
            wide: None,
            lesson,
        };
        let mut draw = |is_animated| {
            let draw_sheet = |layout: Option<Layout>| {
                Some(self.draw_sheet(&scenes, layout?, language.generated_text_lang, is_animated))
            };
            let draw_sheets = || Ok((draw_sheet(layouts.narrow), draw_sheet(layouts.wide)));
            (file.narrow, file.wide) = within_budget(budget::DRAWING, draw_sheets)?.0;
            Ok::<_, LessonError>(to_json(&file))
        };
        match draw(true) {
            Ok(json) if json.len() <= MAX_ANIMATED_BYTES => Ok(json),
            _ => draw(false).map_err(|error| error.locate(self.source())),
        }
    }

    /// The lesson's top-level steps as a figure without options or questions, for static images.
    pub fn frame_file(&self, language_tag: &str) -> FrameFile {
        let language = self.language(language_tag);
        let draw_sheet = |width: Width| {
            let (mut sheet, mut clip) = (Sheet::default(), Clip::default());
            for scene in self.top_level_scenes() {
                let (story, [_, to]) = scene.drawn_cursor().story_and_moments();
                let mut drawing = story.draw_moment(to, width.into(), language.generated_text_lang);
                scene.staging.apply(self.view, &mut drawing);
                (sheet.width, sheet.height) = (drawing.width, drawing.height.max(sheet.height));
                sheet.frames.push(clip.intern(drawing.groups));
            }
            sheet.groups = clip.into_groups();
            sheet
        };
        FrameFile {
            kubeloupe_figure: 1,
            title: self.plain_title(&language),
            lang: language.generated_text_lang.tag(),
            lens: self.view.slug(),
            source: self.source.clone(),
            frames: self.frames(&language),
            narrow: draw_sheet(Width::Narrow),
            wide: draw_sheet(Width::Wide),
        }
    }

    pub(super) fn language(&self, language_tag: &str) -> ReaderLanguage {
        ReaderLanguage::new(language_tag, &self.lang)
    }

    pub(super) fn plain_title(&self, language: &ReaderLanguage) -> String {
        match &self.title {
            Some(title) => language.plain_text(title),
            None => self.scenes[0].cursor().story.scenario().title.clone(),
        }
    }

    fn frames(&self, language: &ReaderLanguage) -> Vec<Frame> {
        let frames = self.top_level_scenes().map(|scene| {
            let (cursor, event) = (scene.cursor(), scene.cursor().event());
            Frame {
                event: cursor.story.events()[cursor.moment.event].name,
                caption: language.plain_text(&scene.caption()),
                position: event.position,
                seconds: event.time.0 as f64 / 1e9,
            }
        });
        frames.collect()
    }

    /// Draws all scenes at one size.
    fn draw_sheet(&self, scenes: &[&Scene], layout: Layout, lang: Lang, is_animated: bool) -> SceneSheet {
        let mut clip = Clip::default();
        let mut sheet = SceneSheet {
            width: layout.variant_viewport(1).0.width,
            height: 0.0,
            groups: Vec::new(),
            frames: Vec::new(),
            columns: layout.variant_viewport(self.variant_labels.len().max(1)).1,
            scenes: Vec::new(),
            results: Vec::new(),
            values: self.draw_values(layout, lang, is_animated),
        };
        for (index, scene) in scenes.iter().enumerate().take_while(|_| !budget::is_exhausted()) {
            let (mut viewport, columns) = layout.variant_viewport(scene.drawn_cursors().len());
            if index == scenes.len() - 1 && self.challenge.iter().any(|challenge| challenge.has_kubectl) {
                viewport.height = viewport.height.map(|height| (height - PROMPT_HEIGHT).max(0.0));
            }
            if let Some(slider) = &scene.slider {
                viewport = slider.shrink(viewport);
            }
            let mut draw = |cursors, staging: &Staging, is_animated, topic: Option<Topic>| {
                let mut clips = draw_variants(
                    &mut clip,
                    (cursors, staging),
                    viewport,
                    lang,
                    is_animated,
                    columns > 1,
                );
                // A picture without a fixed height does not scroll.
                if let Some(topic) = topic.filter(|_| viewport.height.is_some()) {
                    for keyframe in clips.iter_mut().filter_map(|keyframes| keyframes.last_mut()) {
                        topic.mark(keyframe, clip.groups_mut());
                    }
                }
                clips
            };
            let clips = draw(
                scene.drawn_cursors(),
                &scene.staging,
                is_animated && index > 0,
                Some(Topic::of_step(scene)),
            );
            if scene.reveal.is_some() {
                // The result of a question can be anywhere in the picture.
                let staging = Staging {
                    focused: Vec::new(),
                    ..scene.staging.clone()
                };
                let results = draw(
                    scene.revealed_cursors(),
                    &staging,
                    is_animated,
                    Topic::of_answer(scene),
                );
                for last_keyframe in results.iter().filter_map(|keyframes| keyframes.last()) {
                    sheet.height = sheet.height.max(last_keyframe.height);
                }
                sheet.results.resize_with(index, Vec::new);
                sheet.results.push(results);
            }
            for (variant, last_keyframe) in clips.iter().filter_map(|keyframes| keyframes.last()).enumerate()
            {
                sheet.height = sheet.height.max(last_keyframe.height);
                if scene.step.is_some() && index < self.scenes.len() && variant == scene.variant.unwrap_or(0)
                {
                    sheet.frames.push(last_keyframe.groups.clone());
                }
            }
            sheet.scenes.push(clips);
        }
        sheet.groups = clip.into_groups();
        sheet
    }

    fn compile_script(
        &self,
        scenes: &[&Scene],
        attempt: Option<&Attempt>,
        language: &ReaderLanguage,
    ) -> Result<compiled::Script, LessonError> {
        let mut compiled_scenes = Vec::new();
        for scene in scenes {
            compiled_scenes.push(self.compile_scene(scene, language)?);
        }
        let challenge = attempt.map(|attempt| {
            let (challenge, scene) = (&attempt.challenge, scenes.len() - 1);
            compiled_scenes[scene].goals = attempt.goal_states(None, language);
            ChallengeIntro {
                scene,
                hint: language.rich_text(&challenge.hint),
                solution: attempt.solution(language),
                kubectl: challenge.has_kubectl,
                namespace: attempt.namespace().to_owned(),
                wait: challenge.wait.map(|wait| wait.0 as f64 / 1e9),
                incident: challenge.is_incident,
                debrief: challenge.debrief.clone(),
                manifest: challenge.manifest.clone(),
            }
        });
        let mut strings = std::collections::BTreeMap::new();
        for (key, text) in self
            .strings
            .iter()
            .filter(|(_, text)| language.is_same_language(text, &self.scenes[0].text))
        {
            strings.insert(key.clone(), language.plain_text(text));
        }
        let mut script = compiled::Script {
            terms: Vec::new(),
            lang: compiled_scenes[0].text.lang.clone(),
            title: self.title.as_ref().map(|text| language.rich_text(text)),
            question: self.question.as_ref().map(|text| language.rich_text(text)),
            strings,
            variants: self
                .variant_labels
                .iter()
                .map(|text| language.rich_text(text))
                .collect(),
            scenes: compiled_scenes,
            challenge,
        };
        super::terms::link_glossary_terms(&mut script);
        Ok(script)
    }

    fn compile_scene(
        &self,
        scene: &Scene,
        language: &ReaderLanguage,
    ) -> Result<compiled::Scene, LessonError> {
        let (cursor, event) = (scene.cursor(), scene.drawn_cursor().event());
        let options = scene
            .options
            .iter()
            .map(|&index| &self.branches[index])
            .map(|branch| SceneOption {
                label: language.rich_text(&branch.label),
                subject: branch.subject.clone(),
                command: branch.action.command(),
                scene: branch.scene,
                is_main: branch.is_main,
            });
        let slider = scene
            .slider
            .as_ref()
            .map(|slider| slider.compile(scene, language));
        let goal_states =
            |cursor| Vec::from_iter(scene.goals.iter().map(|goal| goal.state(cursor, language)));
        let question = scene.prediction.as_ref().map(|prediction| {
            let branch = scene.reveal.as_ref().and_then(|reveal| reveal.branch);
            let result = scene.revealed_cursors().get(scene.variant.unwrap_or(0));
            Question {
                multiple: prediction.multiple,
                answers: compile_answers(prediction, language),
                explanation: language.rich_text(&prediction.why),
                command: branch.and_then(|branch| self.branches[branch].action.command()),
                goals: result.map(goal_states).unwrap_or_default(),
            }
        });
        Ok(compiled::Scene {
            text: language.rich_text(&scene.caption()),
            heading: scene.heading.as_ref().map(|heading| language.rich_text(heading)),
            step: scene.step,
            seconds: event.time.0 as f64 / 1e9,
            position: event.position,
            variant: scene.variant,
            goals: goal_states(cursor),
            question,
            slider: slider.transpose()?,
            options: options.collect(),
            next: scene.next_scene,
            back: scene.return_scene,
        })
    }
}

/// Draws each variant into `clip`, and returns its keyframes.
fn draw_variants(
    clip: &mut Clip,
    (cursors, staging): (&[Cursor], &Staging),
    viewport: Viewport,
    lang: Lang,
    is_animated: bool,
    is_side_by_side: bool,
) -> Vec<Vec<Keyframe>> {
    let mut clips = Vec::from_iter(cursors.iter().map(|cursor| {
        cursor.append_staged(clip, staging, is_animated, viewport, lang);
        clip.take_keyframes()
    }));
    if is_animated && is_side_by_side {
        for cursor in cursors {
            staging.append(cursor.story.lens(), clip, &|clip| {
                cursor.append_start_drawing(clip, viewport, lang)
            });
        }
        synchronize(&mut clips, &clip.take_keyframes());
    }
    clips
}

pub(super) fn compile_answers(prediction: &Prediction, language: &ReaderLanguage) -> Vec<Answer> {
    let answers = prediction.choices.iter().map(|choice| {
        // Omit a choice's reason if it is not in the language of the prediction's explanation (`why`). Generated reasons
        // exist only in English and Chinese.
        let explanation = choice
            .reason
            .as_ref()
            .filter(|reason| language.is_same_language(reason, &prediction.why));
        // In a question about time, `Some(None)` is the answer "never".
        let label = match choice.label_time {
            Some(time) => {
                let key = time.is_none().then_some("never");
                language.replaceable_text(&choice.label.plain(language.generated_text_lang), key, time)
            }
            None => language.rich_text(&choice.label),
        };
        Answer {
            label,
            correct: choice.correct,
            subject: choice.subject.clone(),
            explanation: explanation.map(|explanation| language.rich_text(explanation)),
        }
    });
    answers.collect()
}
