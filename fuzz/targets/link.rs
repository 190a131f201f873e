//! Opens a shared link as the web app does. The input is the URL fragment, or the JSON inside it.
#![no_main]

#[macro_use]
extern crate kubeloupe_formats;

// The app is a binary, so its modules are compiled here. These do not use Yew or the browser.
#[allow(unused)]
#[path = "../../www/src"]
mod www {
    pub mod cluster;
    pub mod graph;
    pub mod lenses {
        pub mod deletion {
            pub mod model;
        }
    }
    pub mod state;
    pub mod text;
}
#[allow(unused)]
mod messages {
    use kubeloupe_formats::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

use kubeloupe_core::job::{WorkBudget, run_to_completion};
use kubeloupe_core::sim::Config;
use kubeloupe_formats::text::Lang;
use kubeloupe_fuzz::seeds;
use lenses::deletion::model::{DumpParser, Workspace};
use state::{Inputs, SavedState, SharedCluster, unpack_text};
use www::{cluster, graph, lenses, state, text};

/// The number of steps that each phase of a simulation may take.
const MAX_STEPS: u32 = 200;

libfuzzer_sys::fuzz_target!(init: seeds::write(links), |text: &str| {
    let saved = match SavedState::from_link(text) {
        Some(saved) => saved.ok(),
        None => serde_json::from_str(text).ok().and_then(|json| SavedState::from_json(&json)),
    };
    let Some(saved) = saved else { return };
    if let Ok(link) = saved.to_link() {
        let decoded = SavedState::from_link(&link).unwrap().unwrap();
        // A lens is one of the app's views of a cluster.
        assert_eq!((decoded.minor, decoded.lens()), (saved.minor, saved.lens()));
    }
    if let Some(shared) = &saved.cluster {
        replay_link(shared);
    }
});

/// Simulates the cluster stored in a link, and replays the first five actions of the link's author.
fn replay_link(shared: &SharedCluster) -> Option<()> {
    let (mut workspace, saved_position) = (open_workspace(shared)?, &shared.saved_position);
    workspace.warm_up(MAX_STEPS).then_some(())?;
    if shared.scenario_file.is_some() {
        workspace.start_scenario();
    } else {
        let targets = workspace.targets_of(shared);
        workspace.start_deletion(&targets, saved_position.cascade).ok()?;
    }
    for action in saved_position.chosen.iter().take(5) {
        workspace
            .play(|run| run.run_ahead(saved_position.schedule, MAX_STEPS))?
            .ok()?;
        workspace.replay(action).ok()?;
    }
    Some(())
}

fn open_workspace(shared: &SharedCluster) -> Option<Workspace> {
    if let Some(file) = &shared.scenario_file {
        let mut preview = file.clone().preview(Lang::En).ok()?;
        let has_ended = preview.advance(MAX_STEPS.into());
        return has_ended.then(|| Workspace::from_scenario(preview.finish()));
    }
    let minor = shared.minor().unwrap_or(Config::default().minor);
    let (parser, work_budget) = (
        DumpParser::new(Inputs::of_shared(shared), minor, Lang::En),
        &mut WorkBudget::default(),
    );
    let dump = run_to_completion(parser.finish_in_slices(work_budget)).ok()?;
    Some(run_to_completion(dump.into_workspace(work_budget)))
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
