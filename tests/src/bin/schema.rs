//! Regenerates `core/src/hash/schema/table.rs` from the tables in `tests/schema`.

use kubeloupe_tests::schema::{read_tables, render_table_source};
use std::path::Path;
use std::process::ExitCode;

fn main() -> ExitCode {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/src/hash/schema/table.rs");
    let result = read_tables().and_then(|tables| std::fs::write(&path, render_table_source(&tables)));
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}
