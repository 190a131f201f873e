use kubeloupe_core::controllers::node_lifecycle::{NodeFlags, Rate};
use kubeloupe_core::object::Duration;
use kubeloupe_core::sim::Config;
use kubeloupe_core::versions::{Switch, Switches};

/// The settings of the node lifecycle controller.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct NodeSettings {
    pub flags: NodeFlags,
    /// The feature gate `NodeControllerLeaseCircuitBreaker`.
    pub breaker: bool,
    /// See `NodesConfig::taint_during_pass`.
    pub taint_during_pass: bool,
}

/// A flag of kube-controller-manager (K-1 to K-7).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Flag {
    MonitorPeriod,
    GracePeriod,
    StartupGrace,
    EvictionRate,
    SecondaryRate,
    LargeThreshold,
    UnhealthyThreshold,
}

impl NodeSettings {
    /// The defaults of a minor version.
    pub fn of(minor: u32) -> Self {
        let switches = Switches::of_minor(minor);
        NodeSettings {
            flags: NodeFlags::defaults_for(switches),
            taint_during_pass: Config::default().nodes.taint_during_pass,
            breaker: switches.has(Switch::NodeLeaseCircuitBreaker),
        }
    }

    /// The settings of a scenario.
    pub fn from_config(config: &Config) -> Self {
        NodeSettings {
            flags: config.nodes.flags,
            taint_during_pass: config.nodes.taint_during_pass,
            breaker: config.switches().has(Switch::NodeLeaseCircuitBreaker),
        }
    }
}

impl Flag {
    /// In the order of the sliders.
    pub const ALL: [Flag; 7] = [
        Flag::MonitorPeriod,
        Flag::GracePeriod,
        Flag::StartupGrace,
        Flag::EvictionRate,
        Flag::SecondaryRate,
        Flag::LargeThreshold,
        Flag::UnhealthyThreshold,
    ];

    /// The name without `--`, which is also its key in links.
    pub fn name(self) -> &'static str {
        match self {
            Flag::MonitorPeriod => "node-monitor-period",
            Flag::GracePeriod => "node-monitor-grace-period",
            Flag::StartupGrace => "node-startup-grace-period",
            Flag::EvictionRate => "node-eviction-rate",
            Flag::SecondaryRate => "secondary-node-eviction-rate",
            Flag::LargeThreshold => "large-cluster-size-threshold",
            Flag::UnhealthyThreshold => "unhealthy-zone-threshold",
        }
    }

    pub fn is_duration(self) -> bool {
        matches!(self, Flag::MonitorPeriod | Flag::GracePeriod | Flag::StartupGrace)
    }

    /// The values that its slider offers: seconds, nodes per second, nodes, or a fraction.
    pub fn stops(self) -> &'static [f32] {
        match self {
            Flag::MonitorPeriod => &[1.0, 2.0, 3.0, 5.0, 7.0, 10.0, 15.0, 20.0, 30.0],
            Flag::GracePeriod => &[
                10.0, 15.0, 20.0, 30.0, 40.0, 50.0, 60.0, 75.0, 90.0, 120.0, 180.0, 300.0,
            ],
            Flag::StartupGrace => &[10.0, 20.0, 30.0, 45.0, 60.0, 75.0, 90.0, 120.0, 180.0, 300.0],
            Flag::EvictionRate => &[0.0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0],
            Flag::SecondaryRate => &[0.0, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0],
            Flag::LargeThreshold => &[0.0, 5.0, 10.0, 20.0, 50.0, 100.0, 200.0, 500.0, 1000.0, 5000.0],
            Flag::UnhealthyThreshold => &[
                0.1, 0.2, 0.3, 0.35, 0.4, 0.45, 0.5, 0.55, 0.6, 0.65, 0.7, 0.8, 0.9, 1.0,
            ],
        }
    }

    pub fn get(self, settings: &NodeSettings) -> f32 {
        let flags = &settings.flags;
        let seconds = |duration: Duration| (duration.0 / 1_000_000) as f32 / 1e3;
        match self {
            Flag::MonitorPeriod => seconds(flags.monitor_period),
            Flag::GracePeriod => seconds(flags.monitor_grace_period),
            Flag::StartupGrace => seconds(flags.startup_grace_period),
            Flag::EvictionRate => flags.eviction_rate.get(),
            Flag::SecondaryRate => flags.secondary_eviction_rate.get(),
            Flag::LargeThreshold => flags.large_cluster_size_threshold as f32,
            Flag::UnhealthyThreshold => flags.unhealthy_zone_threshold.get(),
        }
    }

    #[must_use]
    pub fn set(self, mut settings: NodeSettings, value: f32) -> NodeSettings {
        let flags = &mut settings.flags;
        let whole = value as i64;
        match self {
            Flag::MonitorPeriod => flags.monitor_period = Duration::from_secs(whole),
            Flag::GracePeriod => flags.monitor_grace_period = Duration::from_secs(whole),
            Flag::StartupGrace => flags.startup_grace_period = Duration::from_secs(whole),
            Flag::EvictionRate => flags.eviction_rate = Rate::new(value),
            Flag::SecondaryRate => flags.secondary_eviction_rate = Rate::new(value),
            Flag::LargeThreshold => {
                flags.large_cluster_size_threshold = i32::try_from(whole).unwrap_or(i32::MAX);
            }
            Flag::UnhealthyThreshold => flags.unhealthy_zone_threshold = Rate::new(value),
        }
        settings
    }

    pub fn nearest_stop(self, settings: &NodeSettings) -> usize {
        let value = self.get(settings);
        let distance = |stop: f32| (stop - value).abs();
        let stops = self.stops().iter().enumerate();
        let nearest = stops.min_by(|(_, left), (_, right)| distance(**left).total_cmp(&distance(**right)));
        nearest.map_or(0, |(index, _)| index)
    }
}
