//! Former names of the methods of [`crate::Lens`].

use crate::lens::Lens;
use kubeloupe_formats::scenario::Scenario;

impl Lens {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_slug`")]
    pub fn of_slug(slug: &str) -> Option<Self> {
        Self::from_slug(slug)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `applies_to`")]
    pub fn plays(self, scenario: &Scenario) -> bool {
        self.applies_to(scenario)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `adjacent`")]
    #[must_use]
    pub fn beside(self, forwards: bool) -> Self {
        self.adjacent(forwards)
    }
}
