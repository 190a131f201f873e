use super::OpenNow;
use crate::state::Inputs;
use kubeloupe_core::hash::schema::NEWEST_MINOR;
use kubeloupe_core::hash::{Form, HASH_LABEL, HashError, Template, Value, form_of, prepare, unknown_fields};
use kubeloupe_engine::yaml;
use kubeloupe_formats::Source;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::template::{
    Lineage, TemplateObject, TemplateReader, Templates, describe_hash_error, read_templates,
};
use kubeloupe_formats::text::{Lang, describe_error};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Longer texts are not offered for editing.
pub const MAX_EDITED_BYTES: usize = 64 << 10;
/// Values in one object. A pod with a hundred containers has some ten thousand, and what has more could be neither
/// explained nor shown without holding the page up.
const MOST_VALUES: u64 = 20_000;
/// Nodes that the aliases of one YAML document are expanded to: no template needs more, and a document cannot be read in
/// pieces.
const MOST_EXPANDED: u64 = 5_000;
/// Templates that become entries between two checkpoints.
const ENTRIES_PER_SLICE: usize = 8;

/// What this lens reads of anything.
fn limits() -> Limits {
    Limits::default()
        .with(Limit::TemplateValues, MOST_VALUES)
        .with(Limit::AliasExpansion, MOST_EXPANDED)
}

/// Something with a pod template, as it was given.
#[derive(Debug)]
pub struct Entry {
    /// The object.
    pub object: TemplateObject,
    /// Its template without the label that a hash puts there.
    pub template: Template,
    /// Its text for editing, where it is short.
    pub text: Option<Rc<str>>,
    /// It is a changed copy of another one.
    pub changed: bool,
    /// Its position in a revision history. A changed copy has none.
    pub lineage: Lineage,
}

impl PartialEq for Entry {
    /// An entry is read once and never changes.
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Entry {
    fn new(object: TemplateObject, text: Option<Rc<str>>, language: Lang) -> Result<Self, String> {
        let lang = language;
        let refuse = |error| format!("{}: {}", object.reference(), describe_hash_error(&error, lang));
        let template = object.template.clone().map_err(refuse)?.without_hash_label();
        let misspelt = unknown_fields(&template).map_err(refuse)?;
        if !misspelt.is_empty() {
            return Err(refuse(HashError::UnknownFields(misspelt)));
        }
        prepare(&template, object.form, NEWEST_MINOR).map_err(refuse)?;
        let text = text.or_else(|| written(&object, &template));
        Ok(Entry {
            object,
            template,
            text,
            changed: false,
            lineage: Lineage::default(),
        })
    }

    /// What it is called: `Deployment shop/web`.
    pub fn title(&self) -> String {
        self.object.reference()
    }

    /// The title, marked if the entry is an edited copy.
    pub fn label(&self, lang: Lang) -> String {
        if self.changed {
            tr!(lang, hash_edited, title = self.title())
        } else {
            self.title()
        }
    }

    /// The same, taken for another form.
    #[must_use]
    pub fn taken_as(&self, form: Form) -> Entry {
        Entry {
            object: TemplateObject {
                form,
                ..self.object.clone()
            },
            template: self.template.clone(),
            text: self.text.clone(),
            changed: self.changed,
            lineage: self.lineage.clone(),
        }
    }

    /// The same object with another template: what a change of it would be.
    #[must_use]
    pub fn with_template(&self, template: Template) -> Entry {
        let object = TemplateObject {
            template: Ok(template.clone()),
            ..self.object.clone()
        };
        Entry {
            text: written(&object, &template),
            object,
            template,
            changed: true,
            lineage: Lineage::default(),
        }
    }
}

/// The object as YAML: what is hashed of it, and what says where it belongs.
fn written(object: &TemplateObject, template: &Template) -> Option<Rc<str>> {
    let written = yaml::document(&manifest(object, template));
    (written.len() <= MAX_EDITED_BYTES).then(|| written.into())
}

/// The smallest object that has this identity and template.
pub(super) fn manifest(object: &TemplateObject, template: &Template) -> Value {
    let text = |text: &str| Value::text(text);
    let member = |name: &str, value: Value| (Box::from(name), value);
    let map = Value::from;
    if object.kind.is_empty() {
        return template.value().clone();
    }
    let mut metadata = vec![member("name", text(&object.name))];
    if !object.namespace.is_empty() {
        metadata.push(member("namespace", text(&object.namespace)));
    }
    if let Some(label) = &object.hash_label {
        metadata.push(member("labels", map(vec![member(HASH_LABEL, text(label))])));
    }
    let held = template.value().clone();
    let below = |name: &str, value| map(vec![member(name, value)]);
    let (api, held) = match object.kind.as_str() {
        "CronJob" => (
            "batch/v1",
            member(
                "spec",
                below("jobTemplate", below("spec", below("template", held))),
            ),
        ),
        "Job" => ("batch/v1", member("spec", below("template", held))),
        "PodTemplate" => ("v1", member("template", held)),
        "ReplicationController" => ("v1", member("spec", below("template", held))),
        _ => ("apps/v1", member("spec", below("template", held))),
    };
    let mut members = vec![
        member("apiVersion", text(api)),
        member("kind", text(&object.kind)),
        member("metadata", map(metadata)),
        held,
    ];
    if let Some(count) = object.collision_count {
        members.push(member(
            "status",
            below("collisionCount", Value::Int(i64::from(count))),
        ));
    }
    map(members)
}

/// Reads the templates of files, a slice at a time.
pub struct TemplateReading {
    /// The files belong to a scenario.
    pub(super) is_scenario: bool,
    language: Lang,
    /// `None` once everything is read.
    reader: Option<TemplateReader<'static>>,
    progress: (u64, u64),
    /// The text of each small file, by name. A file with a single object is edited as it was written.
    texts: BTreeMap<String, Rc<str>>,
    templates: Templates,
    /// How many of the templates have become entries.
    taken: usize,
    /// What is open on the page, where that is what is read again.
    now: Option<OpenNow>,
    entries: Vec<Rc<Entry>>,
    /// Why the first template that cannot be hashed is skipped.
    left_out: Option<String>,
}

/// The result of a [`TemplateReading`].
#[derive(Debug)]
pub struct ReadTemplates {
    /// The objects with a template.
    pub entries: Vec<Rc<Entry>>,
    /// Why an object is skipped, if one is.
    pub left_out: Option<String>,
    /// The reader's notes about the files.
    pub notes: Vec<Note>,
}

impl TemplateReading {
    /// Starts reading. Errors are reported in `language`.
    pub fn new(inputs: Inputs, language: Lang) -> Self {
        let mut reader = TemplateReader::with_limits(limits());
        let mut texts = BTreeMap::new();
        for file in inputs.files {
            if (1..=MAX_EDITED_BYTES).contains(&file.bytes.len())
                && let Ok(text) = std::str::from_utf8(&file.bytes)
                && !text.starts_with('[')
            {
                texts.insert(file.name.clone(), text.into());
            }
            match file.blob {
                Some(blob) => reader.add_streamed(file.name, blob.size() as u64, file.found),
                None if file.found => reader.add_found(file.name, file.bytes),
                None => reader.add(file.name, file.bytes),
            }
        }
        for (name, why) in inputs.passed_over {
            reader.note_skipped_file(name, why);
        }
        TemplateReading {
            is_scenario: false,
            language,
            progress: reader.progress(),
            reader: Some(reader),
            texts,
            templates: Templates::default(),
            taken: 0,
            now: None,
            entries: Vec::new(),
            left_out: None,
        }
    }

    /// The same for the files of what is open on the page: of their objects come those that are still there, as they
    /// are called now.
    #[must_use]
    pub fn of_open(self, now: OpenNow) -> Self {
        TemplateReading {
            now: Some(now),
            ..self
        }
    }

    /// Bytes read, of how many.
    pub fn progress(&self) -> (u64, u64) {
        self.progress
    }

    /// The index of the streamed file whose next chunk is needed, if any.
    pub fn wanted(&self) -> Option<usize> {
        self.reader.as_ref()?.awaited_source()
    }

    /// Supplies the next chunk of that file. An empty chunk ends it.
    pub fn supply(&mut self, chunk: &[u8]) {
        if let Some(reader) = &mut self.reader {
            reader.supply(chunk);
        }
    }

    /// Reads about `bytes` more. Returns whether that was all.
    pub fn advance(&mut self, bytes: usize) -> Result<bool, String> {
        let describe = |error| describe_error(&error, self.language);
        if let Some(reader) = &mut self.reader {
            let done = reader.advance(bytes).map_err(describe)?;
            self.progress = reader.progress();
            if let Some(reader) = self.reader.take_if(|_| done) {
                reader.finish_into(&mut self.templates).map_err(describe)?;
                let mut seen = BTreeSet::new();
                for object in self.templates.objects() {
                    if !seen.insert(&object.source) {
                        self.texts.remove(&object.source);
                    }
                }
            }
            return Ok(false);
        }
        let batch: Vec<_> = (self.templates.with_lineages().into_iter())
            .skip(self.taken)
            .take(ENTRIES_PER_SLICE)
            .map(|(object, lineage)| (object.clone(), lineage.clone()))
            .collect();
        self.taken += batch.len();
        for (object, lineage) in batch {
            let text = self.texts.remove(&object.source);
            self.take(object, lineage, text);
        }
        Ok(self.taken == self.templates.objects().len())
    }

    /// What was read. It is an error if there is no entry.
    pub fn finish(mut self) -> Result<ReadTemplates, String> {
        if let Some(now) = &self.now {
            let mut drawn = now.without_template();
            if self.left_out.is_none() && (!drawn.is_empty() || self.entries.is_empty()) {
                let lang = self.language;
                if drawn.len() > 5 {
                    let more = tr!(lang, hash_more, count = drawn.split_off(5).len());
                    drawn.push(more);
                }
                self.left_out = Some(if drawn.is_empty() {
                    tr!(lang, hash_no_workloads).to_owned()
                } else {
                    tr!(lang, hash_drawn, names = drawn.join(", "))
                });
            }
        }
        match self.left_out {
            Some(why) if self.entries.is_empty() => Err(why),
            left_out => Ok(ReadTemplates {
                entries: self.entries,
                left_out,
                notes: self.templates.notes().to_vec(),
            }),
        }
    }

    /// An object whose template cannot be hashed is left out.
    fn take(&mut self, mut object: TemplateObject, lineage: Lineage, text: Option<Rc<str>>) {
        // Scenarios give manifests a UID, so only the template shows whether it was defaulted.
        if let (true, Ok(template)) = (self.is_scenario, &object.template) {
            object.form = form_of(template);
        }
        let (object, text) = match &mut self.now {
            None => (object, text),
            Some(now) => match now.of(object) {
                // What was taken out of the drawing is not there.
                None => return,
                Some((object, is_as_read)) => (object, text.filter(|_| is_as_read)),
            },
        };
        match Entry::new(object, text, self.language) {
            Ok(entry) => self.entries.push(Rc::new(Entry { lineage, ..entry })),
            Err(why) => drop(self.left_out.get_or_insert(why)),
        }
    }
}

/// A changed copy of an entry, from its edited text. It is taken for the form that the entry is taken for.
pub fn edited(of: &Entry, text: &str, language: Lang) -> Result<Entry, String> {
    let title = of.title();
    let source = Source {
        name: if of.object.kind.is_empty() {
            &of.object.source
        } else {
            &title
        },
        bytes: text.as_bytes(),
    };
    let objects = read_templates(&[source], limits()).map_err(|error| describe_error(&error, language))?;
    // There is one, or it would have been an error.
    let Some(mut object) = objects.into_iter().next() else {
        return Err(String::new());
    };
    object.form = of.object.form;
    object.source = of.object.source.clone();
    let entry = Entry::new(object, Some(text.into()), language)?;
    Ok(Entry {
        changed: true,
        ..entry
    })
}

#[cfg(test)]
pub(super) fn sample_entries() -> Vec<Rc<Entry>> {
    let mut reading = super::Load::samples().start(Lang::En).0;
    while !reading.advance(1 << 10).expect("samples are readable") {}
    let read = reading.finish().expect("samples are readable");
    assert_eq!((read.left_out, read.notes), (None, Vec::new()));
    read.entries
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn samples_are_read_and_written_back() {
        let entries = sample_entries();
        assert!(entries.len() >= 8);
        for entry in &entries {
            let text = entry.text.as_deref().expect("samples are short");
            let again = edited(entry, text, Lang::En).expect(text);
            assert_eq!(again.template, entry.template, "{text}");
            assert_eq!(again.object.hash_label, entry.object.hash_label);
            let generated = written(&entry.object, &entry.template).expect("short");
            let again = edited(entry, &generated, Lang::En).expect(&generated);
            assert_eq!(again.template, entry.template, "{generated}");
            assert_eq!(again.object.collision_count, entry.object.collision_count);
        }
    }

    #[test]
    fn what_is_too_much_is_refused() {
        let entries = sample_entries();
        let mut bomb = String::from("a: &a [x, x, x, x, x, x, x, x, x]\n");
        for (before, letter) in ('a'..'h').zip('b'..) {
            let nine = vec![format!("*{before}"); 9].join(", ");
            bomb.push_str(&format!("{letter}: &{letter} [{nine}]\n"));
        }
        let bomb = format!("{bomb}spec: {{containers: [{{name: c, args: *h}}]}}\n");
        let env = "{name: a, value: b}, ".repeat(8_000);
        let large = format!("spec: {{containers: [{{name: c, env: [{env}]}}]}}\n");
        for (text, why) in [
            (&bomb, "expanded from aliases"),
            (&large, "20,000 values per object"),
        ] {
            let said = edited(&entries[0], text, Lang::En).expect_err(why);
            assert!(said.contains(why), "{said}");
            let said = edited(&entries[0], text, Lang::Zh).expect_err(why);
            assert!(said.contains("超出上限"), "{said}");
            let mut reading =
                TemplateReading::new(Inputs::one("f.yaml", text.clone().into_bytes()), Lang::En);
            let said = loop {
                if let Err(said) = reading.advance(1 << 16) {
                    break said;
                }
            };
            assert!(said.contains(why), "{said}");
        }
    }

    #[test]
    fn broken_files_are_errors_alone_and_left_out_among_others() {
        let file = |text: &'static str, found| crate::state::Input {
            found,
            ..crate::state::Input::new("f.yaml", text.as_bytes())
        };
        let read = |files| {
            let mut reading = TemplateReading::new(
                Inputs {
                    files,
                    ..Inputs::default()
                },
                Lang::En,
            );
            loop {
                match reading.advance(100) {
                    Ok(true) => {
                        return reading
                            .finish()
                            .map(|read| (read.entries.len(), read.notes.iter().any(Note::is_missing_input)));
                    }
                    Ok(false) => {}
                    Err(why) => return Err(why),
                }
            }
        };
        let why = read(vec![file("kind: [", false)]).unwrap_err();
        assert!(why.contains("f.yaml"), "{why}");
        assert!(read(vec![file("kind: [", true)]).is_err());
        let good = "spec: {containers: [{name: c, image: i}]}";
        assert_eq!(read(vec![file("kind: [", true), file(good, true)]), Ok((1, true)));
        assert!(
            read(vec![file("kind: Pod", false)])
                .unwrap_err()
                .contains("template")
        );
    }
}
