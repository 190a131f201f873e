//! Opens a shared link as the web app does. The input is the URL fragment, or the JSON inside it.
#![no_main]

#[macro_use]
extern crate kubeloupe_formats;

// The app is a binary, so its modules are compiled here. These do not use Yew or the browser.
#[allow(unused)]
#[path = "../../www/src"]
mod www {
    pub mod cluster;
    pub mod lenses {
        pub mod deletion {
            pub mod model;
        }
    }
    pub mod state;
    pub mod stored {
        pub mod content;
        pub mod deletion;
    }
    pub mod text;
}
#[allow(unused)]
mod messages {
    use kubeloupe_formats::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

use kubeloupe_core::slices::{WorkBudget, run_to_completion};
use kubeloupe_core::sim::Config;
use kubeloupe_formats::text::Lang;
use kubeloupe_fuzz::seeds;
use lenses::deletion::model::{DumpParser, Workspace};
use state::{Inputs, ScenarioPreview, Setup, SharedCluster, Start, link_content, unpack_text};
use std::sync::Arc;
use stored::content;
use stored::deletion::Place;
use www::*;

/// The number of steps that each phase of a simulation may take.
const MAX_STEPS: u32 = 200;

libfuzzer_sys::fuzz_target!(init: seeds::write(links), |text: &str| {
    let json = link_content(text).map_or_else(|| text.parse().ok(), Result::ok);
    let Some((saved, migration)) = json.and_then(content::read) else { return };
    if let Ok(link) = saved.to_link() {
        let (decoded, _) = content::read(link_content(&link).unwrap().unwrap()).unwrap();
        // A lens is one of the app's views of a cluster.
        assert_eq!((decoded.minor, decoded.lens()), (saved.minor, saved.lens()));
    }
    if let Some(shared) = &saved.cluster {
        replay_link(shared, migration.and_then(|migration| migration.place));
    }
});

/// Simulates the cluster stored in a link, with the actions of the link's author.
fn replay_link(shared: &SharedCluster, place: Option<Place>) -> Option<()> {
    let start = shared.start().or_else(|| observed_start(shared))?;
    let mut editor = shared.editor(start, Lang::En).ok()?;
    let setup = editor.document().scenario.clone();
    let mut workspace = open_workspace(&setup)?;
    workspace.warm_up(MAX_STEPS).then_some(())?;
    if let Some(place) = place {
        // The links of earlier releases are simulated up to each step that they name.
        let mut steps = place.chosen.iter().map(|(step, _)| *step).chain(place.step);
        steps.all(|step| step <= MAX_STEPS as usize).then_some(())?;
        (editor, _) = place.play(&mut workspace, setup, shared).ok()?;
    }
    workspace.follow(editor.document()).ok()?;
    workspace.play(|run| run.run_ahead(MAX_STEPS))?.ok().map(drop)
}

fn observed_start(shared: &SharedCluster) -> Option<Start> {
    let minor = shared.minor().unwrap_or(Config::default().minor);
    let inputs = Inputs::of_shared(shared);
    let parser = DumpParser::new(&inputs, minor, Lang::En);
    let budget = &mut WorkBudget::default();
    let dump = run_to_completion(parser.finish_in_slices(budget)).ok()?;
    Some(Start::Observed(run_to_completion(dump.into_state(budget)).into()))
}

fn open_workspace(setup: &Setup) -> Option<Workspace> {
    let budget = &mut WorkBudget::default();
    let Some(read) = setup.read(Lang::En).ok()?.map(Arc::new) else {
        return Some(run_to_completion(Workspace::in_slices(setup.observed()?, budget)));
    };
    let (scenario, mut previewed) = (setup.settings.configure(&read), None);
    if let Some(file) = setup.file() {
        let mut preview = ScenarioPreview::new(file, scenario.clone());
        preview.advance(MAX_STEPS.into()).then_some(())?;
        previewed = Some(preview.finish());
    }
    Some(run_to_completion(Workspace::of_scenario(
        read.title.clone(),
        &scenario,
        previewed,
        budget,
    )))
}

fn links() -> Vec<Vec<u8>> {
    let mut links = seeds::fields("tests/compat/v0.1.0/app.json", "hash");
    let contents: Vec<String> = links
        .iter()
        .filter_map(|link| unpack_text(link.get(4..)?))
        .collect();
    links.extend(contents);
    links.extend(include_str!("link-seeds.jsonl").lines().map(str::to_owned));
    links.into_iter().map(String::into_bytes).collect()
}
