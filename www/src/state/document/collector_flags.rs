//! The flags of kube-controller-manager that set the pace of the garbage collector.

use kubeloupe_core::sim::Config;
use std::collections::BTreeMap;

/// The flags that the user has changed, by name. This is part of the link format.
pub type CollectorFlags = BTreeMap<String, u32>;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CollectorFlag {
    Workers,
    RequestRate,
    Burst,
}

impl CollectorFlag {
    pub const ALL: [Self; 3] = [Self::Workers, Self::RequestRate, Self::Burst];

    /// The name without `--`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Workers => "concurrent-gc-syncs",
            Self::RequestRate => "kube-api-qps",
            Self::Burst => "kube-api-burst",
        }
    }

    /// The values that its slider offers.
    pub fn stops(self) -> &'static [u32] {
        match self {
            Self::Workers => &[1, 2, 3, 5, 10, 20, 50, 100],
            Self::RequestRate => &[1, 2, 5, 10, 20, 50, 100, 200],
            Self::Burst => &[1, 2, 5, 10, 30, 50, 100, 200],
        }
    }

    /// A request rate without a limit is infinite.
    pub fn get(self, config: &Config) -> f64 {
        match self {
            Self::Workers => config.flags.concurrent_gc_syncs.into(),
            Self::RequestRate if config.flags.kube_api_qps_milli == 0 => f64::INFINITY,
            Self::RequestRate => f64::from(config.flags.kube_api_qps_milli) / 1e3,
            Self::Burst => config.flags.kube_api_burst.into(),
        }
    }

    /// The changed flags, without unknown names and values that no slider offers.
    pub(super) fn valid(flags: &CollectorFlags) -> impl Iterator<Item = (Self, u32)> {
        let known = Self::ALL
            .into_iter()
            .filter_map(|flag| Some((flag, *flags.get(flag.name())?)));
        known.filter(|(flag, value)| flag.stops().contains(value))
    }

    pub(super) fn apply(flags: &CollectorFlags, config: &mut Config) {
        for (flag, value) in Self::valid(flags) {
            match flag {
                Self::Workers => config.flags.concurrent_gc_syncs = value,
                Self::RequestRate => config.flags.kube_api_qps_milli = value * 1_000,
                Self::Burst => config.flags.kube_api_burst = value,
            }
        }
    }
}
