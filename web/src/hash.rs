//! Computes pod template hashes, and searches for collisions.

use crate::Sources;
use crate::error::{input_error, invalid_option_error, js_error};
use crate::sources::budget_bytes;
use crate::value::report_to_js;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::hash::analyse::DEFAULT_MAX_COLLISION_COUNT;
use kubeloupe_core::hash::internal::{safe_decode, safe_encode};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::forecast::internal::with_skipped_input;
use kubeloupe_formats::forecast::provenance::Provenance;
use kubeloupe_formats::template::TemplateReader;
use kubeloupe_formats::template::internal::{
    CollisionReport, HashOptions, HashReport, Templates, describe_hash_error, parse_minors,
};
use kubeloupe_formats::text::{Lang, describe_notes};
use kubeloupe_formats::tr;
use kubeloupe_formats::versions::parse_minor;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Reads the pod templates of inputs.
#[wasm_bindgen]
pub struct TemplatesHandle {
    reader: TemplateReader<'static>,
    lang: Lang,
}

#[wasm_bindgen]
impl TemplatesHandle {
    /// Starts reading `sources`.
    #[wasm_bindgen(constructor)]
    pub fn new(sources: Sources, language: &str) -> Self {
        TemplatesHandle {
            reader: sources.into_template_reader(),
            lang: Lang::of_tag(language),
        }
    }

    /// Reads about `budget` kilobytes. Returns whether everything is read.
    pub fn advance(&mut self, budget: u32) -> Result<bool, JsValue> {
        let done = self.reader.advance(budget_bytes(budget));
        done.map_err(|error| input_error(&error, self.lang))
    }

    /// The index of the streamed input whose next chunk is needed, if any.
    #[wasm_bindgen(js_name = wanted)]
    pub fn awaited_source(&self) -> Option<usize> {
        self.reader.awaited_source()
    }

    /// Supplies the next chunk of the input that `awaited_source` returned. An empty chunk marks the end of that input.
    pub fn supply(&mut self, chunk: &[u8]) {
        self.reader.supply(chunk);
    }
}

impl TemplatesHandle {
    fn finish(self) -> Result<Templates, JsValue> {
        let mut templates = Templates::default();
        let result = self.reader.finish_into(&mut templates);
        result.map_err(|error| input_error(&error, self.lang))?;
        Ok(templates)
    }
}

/// The hashes of pod templates, with their explanations.
#[wasm_bindgen(js_name = HashAnswer)]
#[derive(Debug)]
pub struct HashResult {
    report: HashReport,
    /// Whether the input is complete, and the Kubernetes version inferred from it.
    provenance: Provenance,
    /// Notes on what was assumed or skipped while the input was read.
    notes: Vec<Note>,
}

#[wasm_bindgen(js_class = HashAnswer)]
impl HashResult {
    /// The report as one line of JSON.
    pub fn json(&self) -> String {
        self.provenance.annotate_json(self.report.to_json())
    }

    /// The report as plain text. `language` is `en` or `zh`.
    pub fn text(&self, language: &str) -> String {
        let lang = Lang::of_tag(language);
        let report = with_skipped_input(
            self.report.text(lang),
            &self.notes,
            &Cluster::default(),
            lang,
            false,
        );
        self.provenance.annotate_text(report, lang)
    }

    /// The report as a plain object.
    pub fn value(&self) -> Result<JsValue, JsValue> {
        report_to_js(&self.report, &self.provenance, || Ok(self.json()))
    }

    /// For each manifest of a running workload, a sentence that says whether applying it replaces the pods.
    pub fn answers(&self, language: &str) -> Vec<String> {
        self.report.answers(Lang::of_tag(language))
    }

    /// Appends the skipped input and the inferred version to a Markdown report.
    pub fn annotate(&self, report: String, language: &str) -> String {
        let lang = Lang::of_tag(language);
        let report = with_skipped_input(report, &self.notes, &Cluster::default(), lang, true);
        self.provenance.annotate_text(report, lang)
    }

    /// Notes about the input and the report, one per line.
    #[wasm_bindgen(js_name = remarks)]
    pub fn notes(&self, language: &str) -> String {
        let lang = Lang::of_tag(language);
        let mut lines = describe_notes(&self.notes, &Cluster::default(), lang);
        lines.extend(self.report.warnings(lang));
        lines.extend(self.provenance.describe(lang));
        lines.join("\n")
    }

    /// Whether some template could not be hashed.
    #[wasm_bindgen(js_name = hasErrors)]
    pub fn has_errors(&self) -> bool {
        self.report.has_errors()
    }

    /// Whether every template could be hashed, and some Kubernetes version reproduces each hash label that can be
    /// checked.
    #[wasm_bindgen(js_name = isExplained)]
    pub fn is_explained(&self) -> bool {
        self.report.is_explained()
    }
}

/// Computes the hash of every pod template that `reader` has read. For a ReplicaSet, the report also names the versions
/// that produce its label.
///
/// `kubernetes` is a version such as `1.37`, or `all`. `collision_count` overrides the count in each object's status.
/// `explain` adds each field's contribution, and the differences between revisions, two templates or two versions.
#[wasm_bindgen(js_name = hashTemplates)]
pub fn compute_hashes(
    reader: TemplatesHandle,
    kubernetes: Option<String>,
    collision_count: Option<i32>,
    explain: bool,
) -> Result<HashResult, JsValue> {
    let lang = reader.lang;
    let minors = parse_minors(kubernetes.as_deref())
        .ok_or_else(|| invalid_version_error(kubernetes.as_deref(), &["all"], lang))?;
    let templates = reader.finish()?;
    let provenance = provenance_of(&templates, kubernetes.as_deref());
    let options = HashOptions {
        minors: provenance
            .inferred_version
            .as_ref()
            .map_or(minors, |version| vec![version.minor]),
        collision_count,
        explain,
        // The largest collisionCount to try when reproducing a ReplicaSet's hash label.
        most: DEFAULT_MAX_COLLISION_COUNT.max(collision_count.unwrap_or(0)),
    };
    Ok(HashResult {
        provenance,
        report: HashReport::of_templates(&templates, &options, |error| describe_hash_error(error, lang)),
        notes: templates.notes().to_vec(),
    })
}

/// The error for an unsupported value of `kubernetes`. `other_choices` are the valid values besides versions.
fn invalid_version_error(version: Option<&str>, other_choices: &[&str], lang: Lang) -> JsValue {
    if let Some(minor) = version
        .and_then(parse_minor)
        .filter(|&minor| minor > NEWEST_MINOR)
    {
        return js_error(
            &tr!(lang, error_newer_hash, minor = minor, newest = NEWEST_MINOR),
            "option",
        );
    }
    let range = format!("1.{OLDEST_MINOR} … 1.{NEWEST_MINOR}");
    let choices = [&[range.as_str()], other_choices].concat();
    invalid_option_error("kubernetes", version.unwrap_or_default(), &choices, lang)
}

/// Records whether part of the input is missing. If `kubernetes` is `None`, also infers the version from the input.
fn provenance_of(templates: &Templates, kubernetes: Option<&str>) -> Provenance {
    Provenance {
        incomplete: templates.notes().iter().any(Note::is_missing_input),
        inferred_version: kubernetes.map_or_else(|| templates.infer_version(), |_| None),
        ..Provenance::default()
    }
}

/// The result of a collision search: a template with the same hash as the given template.
#[wasm_bindgen(js_name = CollisionAnswer)]
#[derive(Debug)]
pub struct CollisionResult {
    report: CollisionReport,
    /// Whether the input is complete, and the Kubernetes version inferred from it.
    provenance: Provenance,
    notes: Vec<Note>,
}

#[wasm_bindgen(js_class = CollisionAnswer)]
impl CollisionResult {
    /// Notes on what was assumed or skipped while the input was read, one per line.
    #[wasm_bindgen(js_name = remarks)]
    pub fn notes(&self, language: &str) -> String {
        describe_notes(&self.notes, &Cluster::default(), Lang::of_tag(language)).join("\n")
    }

    /// The report as one line of JSON.
    pub fn json(&self) -> String {
        self.provenance.annotate_json(self.report.to_json())
    }

    /// The report as plain text. `language` is `en` or `zh`.
    pub fn text(&self, language: &str) -> String {
        let lang = Lang::of_tag(language);
        let report = with_skipped_input(
            self.report.text(lang),
            &self.notes,
            &Cluster::default(),
            lang,
            false,
        );
        self.provenance.annotate_text(report, lang)
    }
}

/// Searches for a template that has `image` in its first container and the same hash as the first template that
/// `reader` has read. `kubernetes` is a version such as `1.37`. The search tries a few hundred thousand candidates.
#[wasm_bindgen(js_name = findCollision)]
pub fn search_for_collision(
    reader: TemplatesHandle,
    image: &str,
    kubernetes: Option<String>,
) -> Result<CollisionResult, JsValue> {
    let lang = reader.lang;
    let minors = parse_minors(kubernetes.as_deref()).unwrap_or_default();
    let &[minor] = &minors[..] else {
        return Err(invalid_version_error(kubernetes.as_deref(), &[], lang));
    };
    let templates = reader.finish()?;
    let provenance = provenance_of(&templates, kubernetes.as_deref());
    let minor = provenance
        .inferred_version
        .as_ref()
        .map_or(minor, |version| version.minor);
    let found = match templates.objects().first() {
        Some(object) => CollisionReport::find(object, image, minor),
        None => Ok(None),
    };
    match found {
        Ok(Some(report)) => Ok(CollisionResult {
            report,
            provenance,
            notes: templates.notes().to_vec(),
        }),
        Ok(None) => Err(js_error(tr!(lang, error_no_collision), "input")),
        Err(error) => Err(js_error(&describe_hash_error(&error, lang), "input")),
    }
}

/// The hashes of the pod templates in `sources`. See [`compute_hashes`] for the options.
pub fn hash_templates(
    sources: &Sources,
    kubernetes: Option<String>,
    collision_count: Option<i32>,
    explain: bool,
    language: &str,
) -> Result<HashResult, JsValue> {
    let reader = TemplatesHandle::new(sources.clone(), language);
    compute_hashes(reader, kubernetes, collision_count, explain)
}

/// A template that collides with the first one in `sources`. See [`search_for_collision`] for the options.
pub fn find_collision(
    sources: &Sources,
    image: &str,
    kubernetes: Option<String>,
    language: &str,
) -> Result<CollisionResult, JsValue> {
    search_for_collision(TemplatesHandle::new(sources.clone(), language), image, kubernetes)
}

/// Encodes a template's 32-bit checksum as a hash string (upstream: `SafeEncodeString`).
#[wasm_bindgen(js_name = encodeSum)]
pub fn encode_sum(sum: u32) -> String {
    safe_encode(&sum.to_string())
}

/// Decodes a hash string to its 32-bit checksum. Returns `undefined` if the string is not a valid hash.
#[wasm_bindgen(js_name = decodeHash)]
pub fn decode_hash(hash: &str) -> Option<u32> {
    safe_decode(hash)
}
