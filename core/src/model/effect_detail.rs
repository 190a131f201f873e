/// More information about one [`Effect`](super::Effect); see
/// [`World::last_effect_details`](crate::sim::World::last_effect_details).
///
/// `Effect` is exhaustive and cannot gain variants or fields, so new information is added here.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum EffectDetail {
    /// The name of the built-in controller that made a call, such as `pvc-protection`. Several controllers share one
    /// [`Actor`](super::Actor).
    Caller(&'static str),
}
