use kubeloupe_core::hash::analyse::{CollisionSearch, SearchState, find_hash_sources};
use kubeloupe_core::hash::internal::{Form, prepare};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::hash::{Template, pod_template_hash};
use serde_json::Value;
use std::path::Path;
use std::time::Instant;

/// The cost of hashing one pod template.
pub struct HashCost {
    /// The length of the hashed text in the newest Kubernetes version.
    pub hashed_text_bytes: usize,
    /// Hashes per second of the template as the API server stores it, in the newest Kubernetes version.
    pub stored_hashes_per_second: f64,
    /// Hashes of the manifest per second, including defaulting.
    pub manifest_hashes_per_second: f64,
    /// The time to hash the stored template in all Kubernetes versions.
    pub all_versions_seconds: f64,
    /// The time to try every version and 22 collision counts for a `pod-template-hash` label that matches none of them.
    pub label_search_seconds: f64,
    /// The time to find a colliding template.
    pub collision_seconds: f64,
}

/// Measures the first template in `pod-template-hash-real.json` whose ID starts with `id_prefix`.
pub fn measure_hashing(id_prefix: &str) -> HashCost {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("vectors/hash/pod-template-hash-real.json");
    let text = std::fs::read_to_string(path).expect("the vectors are readable");
    let rows: Vec<Value> = serde_json::from_str(&text).expect("the vectors are valid JSON");
    let row = rows.iter().find(|row| {
        row["id"]
            .as_str()
            .is_some_and(|row_id| row_id.starts_with(id_prefix))
    });
    let manifest = crate::replay::template_from_json(&row.expect("the template exists")["rawTemplate"])
        .expect("the template is valid");
    let defaulted_template = prepare(&manifest, Form::Manifest, NEWEST_MINOR).expect("the template is valid");
    let stored_template = Template::new(defaulted_template.to_api_value()).expect("the template is valid");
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
        hashed_text_bytes: defaulted_template.dump().len(),
        stored_hashes_per_second: hashes_per_second(&|| {
            let hash = pod_template_hash(&stored_template, NEWEST_MINOR, None);
            hash.expect("the template is valid").sum
        }),
        manifest_hashes_per_second: hashes_per_second(&|| {
            let defaulted_template = prepare(&manifest, Form::Manifest, NEWEST_MINOR);
            defaulted_template.expect("the template is valid").hash(None).sum
        }),
        all_versions_seconds: fastest_seconds(&mut || {
            for minor in OLDEST_MINOR..=NEWEST_MINOR {
                pod_template_hash(&stored_template, minor, None).expect("the template is valid");
            }
        }),
        label_search_seconds: fastest_seconds(&mut || {
            assert_eq!(
                find_hash_sources(&stored_template, Form::Stored, "5555555555", 20),
                Ok(Vec::new())
            );
        }),
        collision_seconds: fastest_seconds(&mut || {
            let mut search = CollisionSearch::new(&manifest, &stored_template, Form::Stored, NEWEST_MINOR)
                .expect("the templates are valid");
            while let SearchState::Searching { .. } = search.run(10_000).expect("the templates are valid") {}
        }),
    }
}
