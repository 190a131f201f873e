//! The benchmarks of `cargo xtask bench` that run natively instead of in WebAssembly. `bench SECTION…` prints a
//! Markdown table for each.
//!
//! Each row is measured in its own process, because the allocator would reuse memory freed by an earlier row and hide
//! the usage of later ones.

use kubeloupe_core::object::Duration;
use kubeloupe_tests::bench::{collector, dump, hash, nodes, rewind, workloads};
use std::process::{Command, Stdio};

struct Section {
    name: &'static str,
    title: &'static str,
    header: &'static str,
    rows: &'static [fn() -> String],
}

const SECTIONS: [Section; 6] = [
    Section {
        name: "collector",
        title: "Background deletion of one owner",
        header: "Dependents | Time per object | Steps per second | Memory per object",
        rows: &[
            || collector_row(10_000),
            || collector_row(100_000),
            || collector_row(1_000_000),
        ],
    },
    Section {
        name: "dump",
        title: "From JSON to a forecast",
        header: "Objects | Reading and preparation | Forecast | Diagnosis | Memory held",
        rows: &[|| dump_row(200), || dump_row(1_000)],
    },
    Section {
        name: "rewind",
        title: "Rewinding",
        header: "Steps | Forward | Slowest of 12 seeks",
        rows: &[|| rewind_row(100_000)],
    },
    Section {
        name: "hash",
        title: "Pod template hashes",
        header: "Template | Stored, per second | Manifests, per second | All versions | Matching a label | Finding a collision",
        rows: &[|| hash_row("create-nginx"), || hash_row("kubeadm-coredns")],
    },
    Section {
        name: "workloads",
        title: "Rolling updates of Deployments with 100 pods",
        header: "Deployments | Creation | Update | Update per pod | Peak memory",
        rows: &[|| rollout_row(10), || rollout_row(100), || rollout_row(1_000)],
    },
    Section {
        name: "nodes",
        title: "One of three zones fails for an hour",
        header: "Nodes | Pods | Start | Outage | Pods evicted | Peak memory",
        rows: &[|| outage_row(500, 15_000), || outage_row(5_000, 150_000)],
    },
];

fn main() {
    let args: Vec<String> = std::env::args().skip(1).collect();
    if let [flag, name, row_index] = &args[..]
        && flag == "--row"
    {
        let row_index: usize = row_index.parse().expect("a row number");
        return println!("| {} |", find_section(name).rows[row_index]());
    }
    for section in args.iter().map(|name| find_section(name)) {
        let separator = "|---".repeat(section.header.split('|').count());
        println!("\n## {}\n\n| {} |\n{separator}|", section.title, section.header);
        for row_index in 0..section.rows.len() {
            let status = Command::new(std::env::current_exe().expect("the program has a path"))
                .args(["--row", section.name, &row_index.to_string()])
                .stdin(Stdio::null())
                .status();
            assert!(status.is_ok_and(|status| status.success()), "the row failed");
        }
    }
}

fn find_section(name: &str) -> &'static Section {
    let found = SECTIONS.iter().find(|section| section.name == name);
    found.expect("xtask passes only known sections")
}

fn collector_row(dependent_count: u32) -> String {
    let cost = collector::measure_collection(dependent_count);
    format!(
        "{dependent_count} | {:.1} µs | {:.0} | {}",
        cost.seconds * 1e6 / f64::from(dependent_count),
        cost.steps as f64 / cost.seconds,
        cost.bytes_per_object
            .map_or("unknown".to_owned(), |bytes| format!("{bytes:.0} bytes")),
    )
}

fn dump_row(deployment_count: u32) -> String {
    let cost = dump::measure_dump(deployment_count, 98);
    format!(
        "{} | {} | {} | {} | {}",
        cost.object_count,
        format_time(cost.prepare_seconds),
        format_time(cost.forecast_seconds),
        format_time(cost.diagnose_seconds),
        format_memory(cost.resident_bytes),
    )
}

fn rewind_row(steps: usize) -> String {
    let cost = rewind::measure_rewind(steps);
    let [forward, slowest] = [cost.forward_seconds, cost.worst_seek_seconds].map(format_time);
    format!("{} | {forward} | {slowest}", cost.steps)
}

fn hash_row(id_prefix: &str) -> String {
    let cost = hash::measure_hashing(id_prefix);
    let [all_versions, label_search, collision] = [
        cost.all_versions_seconds,
        cost.label_search_seconds,
        cost.collision_seconds,
    ]
    .map(format_time);
    format!(
        "{id_prefix} | {:.0} | {:.0} | {all_versions} | {label_search} | {collision}",
        cost.stored_hashes_per_second, cost.manifest_hashes_per_second
    )
}

fn rollout_row(deployment_count: u32) -> String {
    let cost = workloads::measure_rollout(deployment_count, 100);
    format!(
        "{deployment_count} | {} | {} | {:.1} µs | {}",
        format_time(cost.creation.seconds),
        format_time(cost.update.seconds),
        cost.update.seconds * 1e6 / f64::from(deployment_count * 100),
        format_memory(cost.peak_bytes),
    )
}

fn outage_row(node_count: u32, pod_count: u32) -> String {
    let duration = Duration::from_secs(3_600);
    let cost = nodes::measure_outage(nodes::Outage {
        node_count,
        pod_count,
        duration,
    });
    format!(
        "{node_count} | {pod_count} | {} | {} | {} | {}",
        format_time(cost.load_seconds),
        format_time(cost.seconds),
        cost.deleted_pods,
        format_memory(cost.growth_and_peak_bytes.map(|(_, peak)| peak)),
    )
}

fn format_time(seconds: f64) -> String {
    if seconds < 0.1 {
        format!("{:.1} ms", seconds * 1e3)
    } else {
        format!("{seconds:.2} s")
    }
}

fn format_memory(bytes: Option<u64>) -> String {
    bytes.map_or("unknown".to_owned(), |bytes| {
        format!("{:.0} MB", bytes as f64 / 1e6)
    })
}
