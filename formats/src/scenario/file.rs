//! Reads a scenario file and the dumps that it lists.

use super::action::{DraftAction, OneAction};
use super::application::{DumpPolicy, read_listed};
use super::derive::{Variants, check_limit, fail, read_document};
use super::fault::Monitor;
use super::flags::{Flags, set_if_some};
use super::manifests::read_manifests;
use super::resolve::resolve;
use super::schema::{DeclaredKind, ScenarioField};
use super::tree::{has_section, read_tree};
use super::{Expectation, Loader, Scenario, Until, pod_names};
use crate::dump::{Accumulator, Note, are_manifests, read_listed_file};
use crate::error::WarningKind;
use crate::error::{LoadError, Place, Problem};
use crate::imported::ImportNote;
use crate::input::{Context, ReadError, Seed, Source, source_error};
use crate::limits::{Limit, Limits};
use crate::manifest::ListedManifest;
use crate::version_choice::VersionChoice;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::internal::Contents;
use kubeloupe_core::object::{Name, Names};
use kubeloupe_core::sim::Knowledge;
use kubeloupe_core::sim::{Config, Schedule, World};
use serde_json::Value;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// A parsed scenario file whose references to kinds, nodes and zones are not resolved yet.
#[derive(Default)]
pub(super) struct ScenarioFile {
    pub(super) title: String,
    pub(super) config: Config,
    /// The Kubernetes version, and overrides of its version-dependent behaviours (switches) and feature gates.
    pub(super) version_choice: VersionChoice,
    pub(super) seed: Option<u64>,
    pub(super) schedule: Option<Schedule>,
    pub(super) kinds: Vec<DeclaredKind>,
    pub(super) unsynced_monitors: Vec<Monitor>,
    pub(super) ignored_resources: Vec<Monitor>,
    files: Vec<String>,
    pub(super) generated_topology: Option<super::Topology>,
    pub(super) zones: Vec<super::zones::Zone>,
    pub(super) actions: Vec<DraftAction>,
    pub(super) until: Option<Until>,
    pub(super) max_steps: Option<u64>,
    pub(super) expectations: Vec<Expectation>,
    /// The objects parsed from `objects` and from the dumps under `files`.
    pub(super) accumulator: Accumulator,
    /// The manifests under `objects`.
    pub(super) manifests: Vec<ListedManifest>,
    has_format_version: bool,
    is_short_form: bool,
    should_assume: bool,
    imported: Vec<ImportNote>,
    controllers: Option<Vec<&'static str>>,
    /// Whether the objects are a dump of a running cluster.
    is_snapshot: bool,
    /// Whether the controllers create missing objects, such as a Deployment's pods, before the scenario starts.
    should_settle: Option<bool>,
    /// Whether the objects are applied to an empty cluster.
    is_authored: bool,
    replaced_names: Vec<(Name, Name)>,
    pub(super) flags: Vec<Flags>,
}

/// Reads a scenario.
pub(super) fn read(
    source: Source<'_>,
    loader: Loader<'_>,
    limits: Limits,
    version: &VersionChoice,
) -> Result<Scenario, LoadError> {
    let scenario = read_as_written(source, loader, limits, version)?;
    if !pod_names::has_unresolved_name(&scenario) {
        return Ok(scenario);
    }
    let mut file = super::read_expanded(source, limits.for_scenario())?;
    file.as_object_mut().map(|fields| fields.remove("lesson"));
    pod_names::resolve_scenario(&file, false, &mut |file| {
        let text = file.to_string();
        let resolved = Source {
            bytes: text.as_bytes(),
            ..source
        };
        read_as_written(resolved, loader, limits, version)
    })
}

/// Like [`read`], without resolving the names of generated Pods.
fn read_as_written(
    source: Source<'_>,
    loader: Loader<'_>,
    limits: Limits,
    version: &VersionChoice,
) -> Result<Scenario, LoadError> {
    let mut names = Names::default();
    let limits = limits.for_scenario();
    let mut context = Context::new(&mut names, limits);
    // Keep all fields, because `controllers` may come after `objects`.
    context.keep_workload_fields = true;
    context.keep_node_fields = true;
    let mut file = ScenarioFile::read(source, &mut context)?;
    let place = Place {
        source: source.name.to_owned(),
        document: 1,
        ..Place::default()
    };
    let read_rewritten = |file: Value, loader: Loader<'_>| {
        let text = file.to_string();
        let rewritten = Source {
            bytes: text.as_bytes(),
            ..source
        };
        read_as_written(rewritten, loader, limits, version)
            .map_err(|error| super::short::relocate(error, source))
    };
    if file.should_assume {
        if file.is_snapshot || !file.is_authored && !file.is_short_form {
            return Err(LoadError::for_field(
                place,
                "assume".to_owned(),
                Problem::AssumeNotAuthored,
            ));
        }
        return read_rewritten(read_with_assumptions(source, loader, limits)?, loader);
    } else if file.is_short_form {
        return read_rewritten(super::read_expanded(source, limits)?, loader);
    }
    if file.is_authored {
        file.controllers.get_or_insert_with(|| vec!["*"]);
    }
    if file.is_snapshot {
        file.config.knowledge = Knowledge::Partial(Default::default());
    }
    match &file.controllers {
        Some(names) => file
            .config
            .select(ControllerSet::from_names(names.iter().copied()).unwrap_or_default()),
        None => file.config.select(ControllerSet::BASIC),
    }
    context.keep_workload_fields = file.config.runs_workloads() && !file.is_snapshot;
    context.keep_node_fields =
        (file.config.runs_node_controllers() || file.config.runs_reconcilers()) && !file.is_snapshot;
    if !file.has_format_version {
        return Err(LoadError::for_document(place, Problem::MissingField("kubeloupe")));
    }
    if file.is_authored && file.is_snapshot {
        return Err(LoadError::for_field(
            place,
            "authored".to_owned(),
            Problem::AuthoredSnapshot,
        ));
    }
    if !file.is_authored && !file.zones.is_empty() {
        return Err(LoadError::for_field(
            place,
            "zones".to_owned(),
            Problem::ZonesNotAuthored,
        ));
    }
    file.config.has_zones = !file.zones.is_empty();
    file.version_choice = file.version_choice.merged_with(version);
    let listed = load_files(&file.files, source, loader, limits)?;
    read_files(&mut context, &mut file, &listed)?;
    drop(listed);
    let imported = std::mem::take(&mut file.imported);
    let (is_authored, should_settle) = (file.is_authored, file.should_settle.unwrap_or(file.is_authored));
    let mut contents = Contents::default();
    let generated = Arc::make_mut(&mut contents.generated);
    generated.replacements = file.replaced_names.drain(..).collect();
    let (mut scenario, provided_nodes) = resolve(file, names, contents, place, limits)?;
    if scenario.config.is_snapshot() {
        crate::manifest::keep_conditions(&mut scenario.cluster, scenario.epoch, &scenario.objects);
    }
    if is_authored {
        super::authored::start(&mut scenario, &provided_nodes, should_settle);
    } else if should_settle {
        let config = scenario.config.clone();
        super::settle::settle(&mut scenario, config);
    }
    add_import_notes(&mut scenario.notes, &imported);
    Ok(scenario)
}

/// Reads a source that contains a single action.
pub(super) fn read_draft_action(
    source: Source<'_>,
    world: &mut World,
    limits: Limits,
) -> Result<(DraftAction, Place), LoadError> {
    let (keep_workload_fields, keep_node_fields) = (
        world.config().runs_workloads(),
        world.config().runs_node_controllers() || world.config().runs_reconcilers(),
    );
    let cluster = world.cluster_mut();
    let mut context = Context::new(Arc::make_mut(&mut cluster.names), limits);
    context.keep_workload_fields = keep_workload_fields;
    context.keep_node_fields = keep_node_fields;
    let mut action = None;
    read_document(source, &mut context, &mut |input| {
        OneAction::read(input).map(|draft| action = Some(draft))
    })?;
    let place = Place {
        source: source.name.to_owned(),
        ..Place::default()
    };
    match action {
        Some(mut action) => {
            action.set_manifest(read_tree(source, limits).unwrap_or_default());
            Ok((action, place))
        }
        // `OneVerb` is the error that an action must have exactly one verb.
        None => Err(LoadError::for_document(place, Problem::OneVerb)),
    }
}

/// The names listed under `files`.
pub(super) fn files_needed(source: Source<'_>, limits: Limits) -> Result<Vec<String>, LoadError> {
    let mut names = Names::default();
    let mut context = Context::new(&mut names, limits.for_scenario());
    Ok(ScenarioFile::read(source, &mut context)?.files)
}

/// A scenario that has `assume`, in the long form, with the objects of its files and with its assumptions.
pub fn read_with_assumptions(
    source: Source<'_>,
    loader: Loader<'_>,
    limits: Limits,
) -> Result<Value, LoadError> {
    let listed = load_files(&files_needed(source, limits)?, source, loader, limits)?;
    let mut file = read_tree(source, limits)?;
    super::application::read_whole(&listed, true, limits)?.add_to(&mut file);
    super::short::expand(file, source)
}

/// Loads the entries of `files`, each with its name.
fn load_files(
    names: &[String],
    source: Source<'_>,
    loader: Loader<'_>,
    limits: Limits,
) -> Result<Vec<(String, Vec<u8>)>, LoadError> {
    let mut total_bytes = source.bytes.len() as u64;
    let files = names.iter().enumerate().map(|(index, name)| {
        let file_error = |problem| {
            let place = Place {
                source: source.name.to_owned(),
                document: 1,
                ..Place::default()
            };
            LoadError::for_field(place, format!("files[{index}]"), problem)
        };
        let content = loader(name).map_err(|reason| {
            file_error(Problem::File {
                name: name.clone(),
                reason,
            })
        })?;
        total_bytes = total_bytes.saturating_add(content.len() as u64);
        limits.check(Limit::InputBytes, total_bytes).map_err(file_error)?;
        Ok((name.clone(), content))
    });
    files.collect()
}

/// Reads the manifests and dumps that are listed under `files`.
fn read_files(
    context: &mut Context<'_>,
    file: &mut ScenarioFile,
    listed: &[(String, Vec<u8>)],
) -> Result<(), LoadError> {
    if let Some((name, _)) = listed.first().filter(|_| file.is_authored)
        && let Some(application) = read_listed(listed, DumpPolicy::Decline, context.limits)?
    {
        let objects = Value::from(application.objects);
        let text = objects.to_string();
        read_listed_file(
            Source {
                name,
                bytes: text.as_bytes(),
            },
            context,
            &mut file.accumulator,
        )?;
        file.manifests.extend(ListedManifest::all_in(objects));
        file.imported.extend(application.imported);
        file.accumulator.notes.extend(application.notes);
        return Ok(());
    }
    for (name, bytes) in listed {
        let source = Source { name, bytes };
        read_listed_file(source, context, &mut file.accumulator)?;
        // Manifests beside a dump are whole. The dump stays filtered, unless the scheduler needs its fields.
        if !file.zones.is_empty() || file.is_authored && are_manifests(&[source]) {
            let trees = super::read_trees(source, context.limits)?;
            file.manifests.extend(ListedManifest::all_in(trees.into()));
        }
    }
    Ok(())
}

/// Puts the entries of `imported` before a scenario's own notes.
fn add_import_notes(notes: &mut Vec<Note>, imported: &[ImportNote]) {
    let (mut places, mut added) = (BTreeMap::<_, VecDeque<_>>::new(), Vec::new());
    for entry in imported {
        match entry {
            ImportNote::FaultPlace { object, place } => {
                places.entry(object.as_str()).or_default().push_back(place)
            }
            ImportNote::WrittenZones(_) => {}
            _ => added.push(Note::Import(Box::new(entry.clone()))),
        }
    }
    for note in notes.iter_mut() {
        if let Note::Warning(warning) = note
            && let WarningKind::InvalidFields { object, .. }
            | WarningKind::RemovedApiVersion { object, .. }
            | WarningKind::ObjectRefused { object, .. } = &warning.kind
            && let Some((kind, path)) = object.split_once(' ')
            && let Some(name) = path.rsplit('/').next()
            && let Some(place) = places
                .get_mut(&*format!("{kind} {name}"))
                .and_then(VecDeque::pop_front)
        {
            (warning.place.source, warning.place.line) = (place.file.clone(), place.line);
        }
    }
    notes.splice(0..0, added);
}

impl ScenarioFile {
    /// Parses a scenario file. If a JSON file repeats a key, the file is parsed again without the overridden entries.
    fn read(source: Source<'_>, context: &mut Context<'_>) -> Result<Self, LoadError> {
        Self::read_rejecting_duplicate_keys(source, context).or_else(|error| {
            if are_manifests(&[source]) && !has_section(source, "kubeloupe") && !super::is_short_form(source)
            {
                return Err(source_error(source.name, Problem::Manifests));
            }
            let has_duplicate_key =
                matches!(&error.problem, Problem::Syntax(text) if text.starts_with("duplicate field"));
            let bytes = &has_duplicate_key
                .then(|| super::repeated_keys::blank_overridden_entries(source.bytes))
                .flatten()
                .ok_or(error)?;
            Self::read_rejecting_duplicate_keys(Source { bytes, ..source }, context)
        })
    }

    fn read_rejecting_duplicate_keys(
        source: Source<'_>,
        context: &mut Context<'_>,
    ) -> Result<Self, LoadError> {
        let mut file = ScenarioFile::default();
        file.accumulator = read_document(source, context, &mut |input| {
            // Read each top-level key as a `ScenarioField`.
            Variants(None, &mut |_, field| file.apply_field(field)).read(input)
        })?;
        file.manifests = read_manifests(source, context.limits, &mut file.actions);
        Ok(file)
    }

    fn apply_field(&mut self, field: ScenarioField) -> Result<(), ReadError> {
        match field {
            ScenarioField::Kubeloupe(()) => self.has_format_version = true,
            ScenarioField::Title(title) => self.title = title,
            ScenarioField::Kubernetes(minor) => self.version_choice.minor = Some(minor),
            ScenarioField::Switches(switches) => self.version_choice.switches.extend(without_nulls(switches)),
            ScenarioField::FeatureGates(gates) => self.version_choice.gates.extend(without_nulls(gates)),
            ScenarioField::Seed(seed) => self.seed = seed,
            ScenarioField::Schedule(schedule) => self.schedule = Some(schedule),
            ScenarioField::StepByRequest(enabled) => self.config.steps_by_request = enabled == Some(true),
            ScenarioField::Controllers(names) => self.controllers = Some(names),
            ScenarioField::Snapshot(snapshot) => self.is_snapshot = snapshot == Some(true),
            ScenarioField::Resume(_resume) => {}
            ScenarioField::Settle(settle) => self.should_settle = settle,
            ScenarioField::Authored(authored) => self.is_authored = authored == Some(true),
            ScenarioField::GeneratedNames(names) => self.replaced_names.extend(names),
            ScenarioField::Flags(flags) => self.flags.push(flags),
            ScenarioField::Latency(latency) => {
                set_if_some(&mut self.config.latency.watch, latency.watch);
                set_if_some(&mut self.config.latency.api, latency.api);
                set_if_some(&mut self.config.latency.pod_start, latency.pod_start.map(Some));
            }
            ScenarioField::Finalizers(finalizers) => {
                let controllers = &mut self.config.finalizer_controllers;
                for (name, delay) in finalizers {
                    controllers.retain(|(existing, _)| *existing != name);
                    controllers.push((name, delay));
                }
                check_limit(Limit::Finalizers, controllers.len())?;
            }
            ScenarioField::Kinds(kinds) => self.kinds.extend(kinds),
            ScenarioField::UnsyncedMonitors(monitors) => self.unsynced_monitors.extend(monitors),
            ScenarioField::GarbageCollector(settings) => {
                self.ignored_resources.extend(settings.ignored_resources);
                set_if_some(
                    &mut self.config.absent_owner_cache_size,
                    settings.absent_owner_cache_size,
                );
            }
            // `read_document` collects the objects.
            ScenarioField::Objects(()) => {}
            ScenarioField::Generate(topology) => self.generated_topology = Some(topology),
            ScenarioField::Zones(zones) => self.zones = super::zones::read(&zones).map_err(fail)?,
            ScenarioField::Nodes(settings) => settings.apply(&mut self.config),
            ScenarioField::Files(names) => self.files.extend(names),
            ScenarioField::Assume(assume) => self.should_assume = assume == Some(true),
            ScenarioField::Imported(notes) => {
                self.imported = serde_json::from_value(notes).map_err(|_| fail(Problem::InvalidImported))?
            }
            ScenarioField::Actions(actions) => self.actions.extend(actions),
            ScenarioField::Until(until) => self.until = Some(until),
            ScenarioField::MaxSteps(steps) => self.max_steps = steps,
            ScenarioField::Expect(expect) => self.expectations.extend(expect.objects),
            ScenarioField::Tree(_) | ScenarioField::Steps(_) => self.is_short_form = true,
            // `kubeloupe_engine::lesson` and `kubeloupe_puzzle` read these.
            ScenarioField::Lesson(_) | ScenarioField::Puzzle(_) => {}
        }
        Ok(())
    }
}

/// Drops the settings whose value is `null`, so that they keep the Kubernetes version's default.
fn without_nulls<K>(settings: Vec<(K, Option<bool>)>) -> impl Iterator<Item = (K, bool)> {
    settings
        .into_iter()
        .filter_map(|(key, enabled)| Some((key, enabled?)))
}
