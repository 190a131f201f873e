//! The lens's background work. Each job restarts when the state that it depends on changes.

use super::state::{
    Busy, CollisionFinder, HashState, LabelMatches, LoadRequest, Search, SimulatedCluster, VersionTable,
    match_label,
};
use crate::browser::load_yaml;
use crate::lenses::deletion::state::use_deletion;
use crate::state::LensSource;
use crate::store::{OpenDocument, Store, Stores, use_busy, use_cluster, use_stores};
use crate::ui::{use_job, use_lang};
use kubeloupe_formats::template::internal::describe_hash_error;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// Bytes to read between checkpoints.
const SLICE_BYTES: usize = 64 << 10;
/// Collision candidates to try between checkpoints.
const SLICE_TRIES: u32 = 4_096;

/// Reads files, hashes the selected template in every version, matches labels to versions and searches for collisions.
#[hook]
pub fn use_jobs(state: &Store<HashState>) {
    let (lang, stores) = (use_lang(), use_stores());
    let shell = stores.shell.clone();
    let report = Callback::from(move |problem: String| shell.report(problem));

    let (store, fail) = (state.clone(), report.clone());
    // A link asks for its templates before its cluster is open.
    let is_opening = use_is_opening();
    let load = state
        .load
        .clone()
        .filter(|load| !load.is_from_cluster || !is_opening);
    use_job(load, async move |request, mut job| {
        let request = request?;
        // The editor uses YAML whatever the format of the files.
        if !load_yaml().await {
            fail.emit(tr!(lang, open_yaml_unavailable).to_owned());
            return None;
        }
        let open = open_document(&stores).filter(|_| request.is_from_cluster);
        let mut cluster = open.as_ref().and_then(SimulatedCluster::new);
        while cluster.as_mut().is_some_and(|cluster| !cluster.advance()) {
            job.checkpoint().await?;
        }
        let load = match request.source {
            Some(LensSource::Cluster) => {
                let load = cluster_request(&stores, open, cluster.as_ref(), lang);
                match job.run(load).await? {
                    Ok(mut load) => {
                        (load.is_from_cluster, load.options) = (true, request.options.clone());
                        Rc::new(load)
                    }
                    Err(cause) => {
                        store.update(|state| state.show_absence(&cause));
                        return None;
                    }
                }
            }
            _ => request.clone(),
        };
        let downloaded = load.download(lang).await;
        let (mut reader, mut chunks) = load.start(lang);
        let result = loop {
            if let Err(cause) = &downloaded {
                break Err(cause.clone());
            }
            if job.checkpoint().await? {
                let (done, total) = reader.progress();
                store.update(|state| state.busy = Some(Busy::Reading(done, total)));
            }
            if let Some(index) = reader.awaited_file() {
                let chunk = chunks.next(index, lang).await;
                job.checkpoint().await?;
                match chunk {
                    Ok(chunk) => reader.supply(chunk),
                    Err(cause) => break Err(cause),
                }
            }
            match reader.advance(SLICE_BYTES) {
                Ok(false) => {}
                done => break done.and_then(|_| reader.finish()),
            }
        };
        store.update(|state| match result {
            _ if !state.is_loading(&request) => {}
            Ok(read) => {
                state.set_load(Some(load));
                match cluster {
                    Some(cluster) => state.open_cluster(cluster.into(), read.workloads, read.notes),
                    None => state.open(read.workloads, read.notes),
                }
                read.skip_reason
                    .inspect(|cause| fail.emit(tr!(lang, hash_skipped, cause = cause)));
            }
            Err(cause) if request.is_from_cluster => state.show_absence(&cause),
            Err(cause) => {
                fail.emit(tr!(lang, hash_open_failed, cause = cause));
                state.set_load(
                    (state.workloads.is_empty() && !state.is_from_cluster)
                        .then(|| Rc::new(LoadRequest::samples())),
                );
            }
        });
        Some(())
    });

    let store = state.clone();
    use_job(
        (state.workload().cloned(), state.collision_count()),
        async move |(workload, count), mut job| {
            let fail = |error| report.emit(describe_hash_error(&error, lang));
            let mut table = VersionTable::new(workload?, count);
            while !table.advance().map_err(fail).ok()? {
                job.checkpoint().await?;
            }
            store.update(|state| state.versions = Some(Rc::new(table)));
            Some(())
        },
    );

    let store = state.clone();
    use_job(state.matching.clone(), async move |workloads, mut job| {
        let workloads = workloads?;
        let labelled: Vec<_> = (workloads.iter().filter(|workload| !workload.is_edited))
            .filter_map(|workload| Some((workload, workload.object.hash_label.as_ref()?)))
            .collect();
        let mut matches = Vec::new();
        for (workload, label) in &labelled {
            matches.push(match_label(workload, label));
            if job.checkpoint().await? {
                store.update(|state| {
                    state.busy = Some(Busy::Matching(matches.len() as u64, labelled.len() as u64))
                });
            }
        }
        store.update(|state| state.set_label_matches(Rc::new(LabelMatches::new(matches))));
        Some(())
    });

    let publish = state.callback(|state, search| state.search = search);
    let target = state.workload().filter(|_| state.search.is_running()).cloned();
    use_job(
        (target, state.collision_image(), state.minor),
        async move |(workload, image, minor), mut job| {
            let fail = |error| publish.emit(Search::Failed(describe_hash_error(&error, lang).into()));
            let mut finder = CollisionFinder::new(&workload?, &image, minor)
                .map_err(fail)
                .ok()?;
            loop {
                let yielded = job.checkpoint().await?;
                let search = finder.advance(SLICE_TRIES).map_err(fail).ok()?;
                if !search.is_running() {
                    publish.emit(search);
                    return Some(());
                }
                if yielded {
                    publish.emit(search);
                }
            }
        },
    );
}

/// Whether a cluster is being opened, or loaded again after a change.
#[hook]
pub fn use_is_opening() -> bool {
    let _renders_on_change = (use_busy(), use_cluster());
    use_deletion().loader.is_running()
}

fn open_document(stores: &Stores) -> Option<OpenDocument> {
    let (cluster, document) = (stores.cluster.state(), stores.document.get());
    cluster
        .is_loaded_from(&document.scenario)
        .then_some(OpenDocument { cluster, document })
}

/// A dump keeps no templates, so they are read again from its files.
async fn cluster_request(
    stores: &Stores,
    open: Option<OpenDocument>,
    simulated: Option<&SimulatedCluster>,
    lang: Lang,
) -> Result<LoadRequest, String> {
    let open = open.ok_or(tr!(lang, hash_no_workloads))?;
    if open.cluster.scenario.is_some() {
        return LoadRequest::of_cluster(&open, simulated, None, lang);
    }
    let mut load = LoadRequest::of_cluster(&open, simulated, stores.cluster.read_again().await, lang)?;
    // A link to a sample needs no templates, because they can be read again.
    let sample = stores
        .cluster
        .sample()
        .filter(|_| !stores.cluster.is_edited(&open.document.scenario));
    load.source = sample.map(|_| LensSource::Cluster);
    Ok(load)
}
