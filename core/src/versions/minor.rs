use core::ops::RangeInclusive;

/// The minor versions for which the simulation was compared in full with the upstream source.
pub const COMPARED_MINORS: RangeInclusive<u32> = 29..=38;

/// The minor versions that can be simulated. Those before `COMPARED_MINORS` behave like 1.29, except for each
/// [`Switch`](super::Switch) marked `Evidence::Older`.
pub const SUPPORTED_MINORS: RangeInclusive<u32> = 16..=38;

/// The version that is used if none is given or inferred. It does not change when a release is added, so that scenario
/// files and shared links that name no version keep their results.
pub const DEFAULT_MINOR: u32 = 37;

/// A minor version that was checked only against the source of a release candidate, and that candidate's version.
pub const RELEASE_CANDIDATE: Option<(u32, &str)> = Some((38, "1.38.0-rc.0"));

/// How thoroughly a minor version's behaviour was checked against the upstream source.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Evidence {
    /// The source was compared line by line.
    Compared,
    /// Only some API server behaviour was checked. Everything else is assumed to match 1.29.
    Older,
}

impl Evidence {
    /// Returns `None` if 1.`minor` is not supported.
    pub fn for_minor(minor: u32) -> Option<Self> {
        if COMPARED_MINORS.contains(&minor) {
            Some(Evidence::Compared)
        } else if SUPPORTED_MINORS.contains(&minor) {
            Some(Evidence::Older)
        } else {
            None
        }
    }
}
