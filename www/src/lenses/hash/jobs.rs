//! The lens's background work. Each job follows the state that it depends on.

use super::state::{Busy, Finder, Finding, HashAct, HashView, Hashing, Load, Search, Tracing};
use crate::hooks::load_yaml;
use crate::store::use_stores;
use crate::ui::{use_job, use_lang};
use kubeloupe_formats::template::describe_hash_error;
use std::rc::Rc;
use yew::prelude::*;

/// Bytes to read between checkpoints.
const SLICE_BYTES: usize = 64 << 10;
/// Collision candidates to try between checkpoints.
const SLICE_TRIES: u32 = 4_096;

/// The lens's dispatcher.
#[hook]
pub fn use_send() -> Callback<HashAct> {
    use_context().unwrap_or_default()
}

/// Reads files, hashes the selected template, matches labels to versions and searches for collisions.
#[hook]
pub fn use_jobs(view: &HashView, dispatch: &Callback<HashAct>) {
    let (lang, stores) = (use_lang(), use_stores());
    let report = Callback::from(move |problem: String| stores.shell.report(problem));

    let (send, fail, is_empty) = (dispatch.clone(), report.clone(), view.entries.is_empty());
    use_job(view.load.clone(), async move |load, mut job| {
        let load = load?;
        // The editor uses YAML whatever the format of the files.
        if !load_yaml().await {
            fail.emit(tr!(lang, open_yaml_unavailable).to_owned());
            return None;
        }
        let (mut reading, mut chunks) = load.start(lang);
        let read = loop {
            if job.checkpoint().await? {
                let (read, total) = reading.progress();
                send.emit(HashAct::Busy(Some(Busy::Reading(read, total))));
            }
            if let Some(index) = reading.wanted() {
                let chunk = chunks.next(index, lang).await;
                job.checkpoint().await?;
                match chunk {
                    Ok(chunk) => reading.supply(chunk),
                    Err(cause) => break Err(cause),
                }
            }
            match reading.advance(SLICE_BYTES) {
                Ok(false) => {}
                done => break done.and_then(|_| reading.finish()),
            }
        };
        match read {
            Ok(read) => {
                send.emit(HashAct::Open(Rc::new(read.entries)));
                send.emit(HashAct::Notes(read.notes.into()));
                fail.emit(tr!(lang, hash_skipped, cause = read.left_out?));
            }
            Err(cause) => {
                fail.emit(tr!(lang, hash_open_failed, cause = cause));
                send.emit(HashAct::Load(is_empty.then(|| Rc::new(Load::samples()))));
            }
        }
        Some(())
    });

    let send = dispatch.clone();
    use_job(
        (view.entry().cloned(), view.collision_count()),
        async move |(entry, count), mut job| {
            let mut hashing = Hashing::new(entry?, count);
            while !hashing
                .advance()
                .map_err(|error| report.emit(describe_hash_error(&error, lang)))
                .ok()?
            {
                job.checkpoint().await?;
            }
            send.emit(HashAct::Hashes(Rc::new(hashing.finish())));
            Some(())
        },
    );

    let send = dispatch.clone();
    use_job(view.unmatched.clone(), async move |entries, mut job| {
        let mut tracing = Tracing::new(&entries?);
        while !tracing.advance() {
            if job.checkpoint().await? {
                let (done, total) = tracing.progress();
                send.emit(HashAct::Busy(Some(Busy::Tracing(done as u64, total as u64))));
            }
        }
        send.emit(HashAct::Makers(Rc::new(tracing.finish())));
        Some(())
    });

    let send = dispatch.reform(HashAct::Search);
    let target = view
        .entry()
        .filter(|_| matches!(view.search, Search::On(..)))
        .cloned();
    use_job(
        (target, view.wanted_image(), view.minor),
        async move |(entry, image, minor), mut job| {
            let fail = |error| send.emit(Search::Failed(describe_hash_error(&error, lang).into()));
            let mut finder = Finder::new(&entry?, &image, minor).map_err(fail).ok()?;
            let result = loop {
                let yielded = job.checkpoint().await?;
                match finder.advance(SLICE_TRIES).map_err(fail).ok()? {
                    Finding::On(tried, expected) if yielded => send.emit(Search::On(tried, expected)),
                    Finding::On(..) => {}
                    Finding::Met(collision) => break Search::Met(collision.into()),
                    Finding::Nothing => break Search::Idle,
                }
            };
            send.emit(result);
            Some(())
        },
    );
}
