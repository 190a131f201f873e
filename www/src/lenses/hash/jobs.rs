//! The lens's background work. Each job restarts when the state that it depends on changes.

use super::state::{
    Busy, CollisionFinder, HashAction, HashState, LabelMatches, LoadRequest, Search, VersionTable,
    match_label,
};
use crate::browser::load_yaml;
use crate::store::use_stores;
use crate::ui::{use_job, use_lang};
use kubeloupe_formats::template::describe_hash_error;
use std::rc::Rc;
use yew::prelude::*;

/// Bytes to read between checkpoints.
const SLICE_BYTES: usize = 64 << 10;
/// Collision candidates to try between checkpoints.
const SLICE_TRIES: u32 = 4_096;

/// Reads files, hashes the selected template in every version, matches labels to versions and searches for collisions.
#[hook]
pub fn use_jobs(state: &HashState, dispatch: &Callback<HashAction>) {
    let (lang, stores) = (use_lang(), use_stores());
    let report = Callback::from(move |problem: String| stores.shell.report(problem));

    let (send, fail, is_empty) = (dispatch.clone(), report.clone(), state.workloads.is_empty());
    use_job(state.load.clone(), async move |load, mut job| {
        let load = load?;
        // The editor uses YAML whatever the format of the files.
        if !load_yaml().await {
            fail.emit(tr!(lang, open_yaml_unavailable).to_owned());
            return None;
        }
        let downloaded = load.download(lang).await;
        let (mut reader, mut chunks) = load.start(lang);
        let result = loop {
            if let Err(cause) = &downloaded {
                break Err(cause.clone());
            }
            if job.checkpoint().await? {
                let (done, total) = reader.progress();
                send.emit(HashAction::SetBusy(Busy::Reading(done, total)));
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
        let finish = |action| send.emit(HashAction::FinishLoad(load.clone(), Box::new(action)));
        match result {
            Ok(read) => {
                finish(HashAction::Open(read.workloads, read.notes));
                fail.emit(tr!(lang, hash_skipped, cause = read.skip_reason?));
            }
            Err(cause) => {
                fail.emit(tr!(lang, hash_open_failed, cause = cause));
                finish(HashAction::Load(
                    is_empty.then(|| Rc::new(LoadRequest::samples())),
                ));
            }
        }
        Some(())
    });

    let send = dispatch.clone();
    use_job(
        (state.workload().cloned(), state.collision_count()),
        async move |(workload, count), mut job| {
            let fail = |error| report.emit(describe_hash_error(&error, lang));
            let mut table = VersionTable::new(workload?, count);
            while !table.advance().map_err(fail).ok()? {
                job.checkpoint().await?;
            }
            send.emit(HashAction::SetVersions(Rc::new(table)));
            Some(())
        },
    );

    let send = dispatch.clone();
    use_job(state.matching.clone(), async move |workloads, mut job| {
        let workloads = workloads?;
        let labelled: Vec<_> = (workloads.iter().filter(|workload| !workload.is_edited))
            .filter_map(|workload| Some((workload, workload.object.hash_label.as_ref()?)))
            .collect();
        let mut matches = Vec::new();
        for (workload, label) in &labelled {
            matches.push(match_label(workload, label));
            if job.checkpoint().await? {
                send.emit(HashAction::SetBusy(Busy::Matching(
                    matches.len() as u64,
                    labelled.len() as u64,
                )));
            }
        }
        send.emit(HashAction::SetLabelMatches(Rc::new(LabelMatches::new(matches))));
        Some(())
    });

    let send = dispatch.reform(HashAction::SetSearch);
    let target = state.workload().filter(|_| state.search.is_running()).cloned();
    use_job(
        (target, state.collision_image(), state.minor),
        async move |(workload, image, minor), mut job| {
            let fail = |error| send.emit(Search::Failed(describe_hash_error(&error, lang).into()));
            let mut finder = CollisionFinder::new(&workload?, &image, minor)
                .map_err(fail)
                .ok()?;
            loop {
                let yielded = job.checkpoint().await?;
                let search = finder.advance(SLICE_TRIES).map_err(fail).ok()?;
                if !search.is_running() {
                    send.emit(search);
                    return Some(());
                }
                if yielded {
                    send.emit(search);
                }
            }
        },
    );
}
