//! Compares every view with the simulated cluster, at each step of random actions on random clusters.

mod deletion;
pub(crate) mod legibility;
mod sitting;
mod views;

use crate::common::sample;
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::World;
use kubeloupe_figures::figure::Viewport;
use kubeloupe_figures::picture::Drawing;
use kubeloupe_formats::wire::reference::ObjectRef;
use regex_lite::Regex;
use sitting::Sitting;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Wording that fits any action or cause, a raw request, or a sentence with a missing value.
static GENERIC: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"\bA (fault|request|user|controller)\b|sen[dt]s? (a|that) request|You (patch|change the cluster)|\S changes$|^(POST|PATCH|PUT) |  | [.,]|^ |\bnull\b").unwrap()
});

/// Collects faults by kind, so that one run of the test shows all of them.
#[derive(Default)]
struct Faults {
    /// The number of occurrences, and the first one.
    found: BTreeMap<&'static str, (usize, String)>,
    seed: u64,
    /// The view and the step that are being checked.
    place: String,
    picture_count: usize,
}

impl Faults {
    fn check(&mut self, kind: &'static str, is_right: bool, detail: impl std::fmt::Debug) {
        if !is_right {
            self.found
                .entry(kind)
                .or_insert_with(|| (0, format!("seed {}, {}: {detail:?}", self.seed, self.place)))
                .0 += 1;
        }
    }

    fn check_wording(&mut self, text: &str) {
        self.check("generic wording", !GENERIC.is_match(text), text);
    }

    fn check_legibility(&mut self, drawing: &Drawing) {
        self.picture_count += 1;
        let problem = std::panic::catch_unwind(|| legibility::assert_legible(drawing, 12.0)).err();
        self.check(
            "illegible",
            problem.is_none(),
            problem.as_ref().map(|problem| problem.downcast_ref::<String>()),
        );
        for (text, _) in legibility::texts(drawing) {
            self.check(
                "a name keeps only its generated part",
                !text.starts_with("…-"),
                text,
            );
        }
    }

    fn viewport(&self) -> Viewport {
        let (width, height) = [(930.0, 500.0), (390.0, 460.0)][self.seed as usize % 2];
        Viewport {
            width,
            height: Some(height),
            interactive: true,
        }
    }
}

fn subject(world: &World, object: &Object) -> String {
    ObjectRef::of(world.cluster(), object).to_string()
}

#[test]
fn every_view_agrees_with_the_cluster() {
    let mut faults = Faults::default();
    for seed in sample(0..60, 7) {
        let sitting = Sitting::new(seed);
        faults.seed = seed;
        deletion::check(&sitting, &mut faults);
        views::check_nodes(&sitting, &mut faults);
        views::check_expectations(&sitting, &mut faults);
        views::check_figures(&sitting, &mut faults);
    }
    println!("{} pictures were checked.", faults.picture_count);
    assert!(
        faults.picture_count > 500 && faults.found.is_empty(),
        "{:#?}",
        faults.found
    );
}
