//! Progress reports.

use kubeloupe_formats::live::Progress;
use kubeloupe_formats::text::Lang;

/// The progress of background work.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Busy {
    /// The bytes of the input that have been parsed, and their total.
    Reading(u64, u64),
    /// A running cluster is being listed.
    Listing(Progress),
    /// The controllers are filling their caches.
    WarmingUp,
    /// The steps of a forecast so far.
    Forecasting(u64),
    /// The steps that have been simulated for playback so far.
    RunningAhead(u64),
}

impl Busy {
    /// The completed and the total amount of work, if they are known.
    pub fn share(&self) -> Option<(u64, u64)> {
        match self {
            Busy::Reading(done, all) if *all > 0 => Some((*done, *all)),
            Busy::Listing(progress) if progress.resources > 0 => {
                Some((progress.resources_done as u64, progress.resources as u64))
            }
            _ => None,
        }
    }

    /// The progress message.
    pub fn label(self, lang: Lang) -> String {
        match self {
            Busy::Reading(..) => tr!(lang, progress_reading).to_owned(),
            Busy::Listing(progress) if progress.resources == 0 => tr!(lang, progress_discovering).to_owned(),
            Busy::Listing(progress) => tr!(
                lang,
                progress_listing,
                done = progress.resources_done,
                total = progress.resources,
                count = progress.objects
            ),
            Busy::WarmingUp => tr!(lang, progress_syncing).to_owned(),
            Busy::Forecasting(steps) => tr!(lang, progress_forecasting, count = steps),
            Busy::RunningAhead(steps) => tr!(lang, progress_simulating, count = steps),
        }
    }
}
