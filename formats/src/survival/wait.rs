//! Finds what the replacements of a workload's Pods have waited for longest.

use super::{Cause, Sample};
use kubeloupe_core::object::{Duration, Time};

/// A start that takes no longer than this is not worth naming.
const USUAL_START: Duration = Duration::from_secs(30);

/// Something that delays a replacement.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Wait {
    Noticing,
    Gate,
    Toleration,
    Quota,
    Detach,
    Start,
}

impl Wait {
    pub(super) fn id(self) -> &'static str {
        ["noticing", "gate", "toleration", "quota", "detach", "start"][self as usize]
    }
}

/// How a workload with these samples has become complete at `time`.
pub(super) fn cause_of_replacement(samples: &[Sample], time: Time) -> Cause {
    let (mut totals, mut end) = (Vec::<(Wait, Duration)>::new(), time);
    let (mut toleration, mut fallback) = (None, Cause::Replaced);
    for sample in samples.iter().rev().take_while(|sample| sample.state.is_short()) {
        let length = std::mem::replace(&mut end, sample.time) - sample.time;
        let wait = match &sample.state.cause {
            Cause::Noticing => Wait::Noticing,
            Cause::Gate | Cause::GateClosed | Cause::AllZonesDown => Wait::Gate,
            &Cause::Toleration(duration) => {
                toleration = toleration.or((time - sample.time >= duration).then_some(duration));
                Wait::Toleration
            }
            Cause::Pending("attached", _) => Wait::Detach,
            Cause::Pending("refused-quota", _) => Wait::Quota,
            Cause::Starting => Wait::Start,
            // The earlier waits would not have ended these.
            Cause::Terminating(pod) => {
                fallback = Cause::Removed(pod.clone());
                break;
            }
            cause if cause.can_last() => break,
            _ => continue,
        };
        match totals.iter_mut().find(|total| total.0 == wait) {
            Some(total) => total.1.0 += length.0,
            None => totals.push((wait, length)),
        }
    }
    // Something else, such as the deletion of the Node, has ended the wait for the eviction.
    if toleration.is_none() && totals.iter().any(|total| total.0 == Wait::Toleration) {
        totals.retain(|total| total.0 > Wait::Toleration);
    }
    let start = totals
        .iter()
        .find(|total| total.0 == Wait::Start && total.1 > USUAL_START)
        .copied();
    let longest = totals.into_iter().max_by_key(|total| total.1);
    let cause = match longest {
        Some((Wait::Toleration, _)) => toleration.map_or(fallback, Cause::ReplacedAfter),
        Some((wait, length))
            if length > USUAL_START || wait != Wait::Start && fallback == Cause::Replaced =>
        {
            Cause::Waited(wait, length)
        }
        _ => fallback,
    };
    match start.filter(|_| start != longest) {
        Some((_, length)) => Cause::SlowStart(Box::new(cause), length),
        None => cause,
    }
}
