use kubeloupe_core::hash::analyse::{CollisionSearch, SearchState, find_hash_sources};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::hash::{Form, Template, pod_template_hash, prepare};
use serde_json::Value;
use std::path::Path;
use std::time::Instant;

/// The cost of hashing one pod template.
pub struct HashCost {
    /// The length of the hashed text in the newest version.
    pub dump_bytes: usize,
    /// Hashes of the stored template per second, in the newest version.
    pub stored_hashes_per_second: f64,
    /// Hashes of the manifest per second, including defaulting.
    pub manifest_hashes_per_second: f64,
    /// The time to hash the stored template in all versions.
    pub all_versions_seconds: f64,
    /// The time to search every version and 22 collision counts for a label that matches none of them.
    pub label_search_seconds: f64,
    /// The time to find a colliding template.
    pub collision_seconds: f64,
}

/// Measures the first template in `pod-template-hash-real.json` whose ID starts with `id`.
pub fn measure_hashing(id: &str) -> HashCost {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("vectors/hash/pod-template-hash-real.json");
    let text = std::fs::read_to_string(path).expect("the vectors are readable");
    let rows: Vec<Value> = serde_json::from_str(&text).expect("the vectors are valid JSON");
    let row = rows
        .iter()
        .find(|row| row["id"].as_str().is_some_and(|name| name.starts_with(id)));
    let manifest = crate::replay::template_from_json(&row.expect("the template exists")["rawTemplate"])
        .expect("the template is valid");
    let prepared = prepare(&manifest, Form::Manifest, NEWEST_MINOR).expect("the template is valid");
    let stored = Template::new(prepared.to_api_value()).expect("the template is valid");
    let hashes_per_second = |work: &dyn Fn() -> u32| {
        // Keep the fastest run, which other processes disturbed the least.
        let run = || {
            let start = Instant::now();
            let mut sum = 0_u32;
            for _ in 0..2_000 {
                sum = sum.wrapping_add(work());
            }
            assert_ne!(sum, 1, "the sum is used, so the work is not optimized away");
            2_000.0 / start.elapsed().as_secs_f64()
        };
        (0..5).map(|_| run()).fold(0.0, f64::max)
    };
    let fastest_seconds = |work: &mut dyn FnMut()| {
        let run = |work: &mut dyn FnMut()| {
            let start = Instant::now();
            work();
            start.elapsed().as_secs_f64()
        };
        (0..5).map(|_| run(work)).fold(f64::MAX, f64::min)
    };
    HashCost {
        dump_bytes: prepared.dump().len(),
        stored_hashes_per_second: hashes_per_second(&|| {
            let hash = pod_template_hash(&stored, NEWEST_MINOR, None);
            hash.expect("the template is valid").sum
        }),
        manifest_hashes_per_second: hashes_per_second(&|| {
            let prepared = prepare(&manifest, Form::Manifest, NEWEST_MINOR);
            prepared.expect("the template is valid").hash(None).sum
        }),
        all_versions_seconds: fastest_seconds(&mut || {
            for minor in OLDEST_MINOR..=NEWEST_MINOR {
                pod_template_hash(&stored, minor, None).expect("the template is valid");
            }
        }),
        label_search_seconds: fastest_seconds(&mut || {
            assert_eq!(
                find_hash_sources(&stored, Form::Stored, "5555555555", 20),
                Ok(Vec::new())
            );
        }),
        collision_seconds: fastest_seconds(&mut || {
            let mut search = CollisionSearch::new(&manifest, &stored, Form::Stored, NEWEST_MINOR)
                .expect("the templates are valid");
            while let SearchState::Searching { .. } = search.run(10_000).expect("the templates are valid") {}
        }),
    }
}
