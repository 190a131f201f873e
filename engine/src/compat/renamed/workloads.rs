//! Former names of items in [`crate::workloads`].
