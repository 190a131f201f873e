//! Former names of items in [`crate::hash`].

use crate::hash::{
    Fnv1a, HashError, PodTemplateHash, PreparedTemplate, Quantity, Template, Value, ValueMap,
    hash_labels_differ, truncates_replica_set_names, with_collision_count,
};
use alloc::boxed::Box;

#[doc(hidden)]
#[deprecated(note = "renamed to `ValueMap`")]
pub type Members = ValueMap;

#[doc(hidden)]
#[deprecated(note = "renamed to `ExistingReplicaSet`")]
pub use crate::hash::ExistingReplicaSet as NameHolder;

#[doc(hidden)]
#[deprecated(note = "renamed to `truncates_replica_set_names`")]
pub fn names_are_cut(minor: u32) -> bool {
    truncates_replica_set_names(minor)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `hash_labels_differ`")]
pub fn labels_tell_apart(left: &str, right: &str) -> bool {
    hash_labels_differ(left, right)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `with_collision_count`")]
pub fn with_count(state: Fnv1a, collision_count: Option<i32>) -> PodTemplateHash {
    with_collision_count(state, collision_count)
}

impl Value {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `entries`")]
    pub fn members(&self) -> &[(Box<str>, Value)] {
        self.entries()
    }
}

impl Quantity {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `cache_string`")]
    pub fn keep_text(&mut self) {
        self.cache_string()
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `ExpectedType`")]
pub use crate::hash::ExpectedType as Expected;

#[doc(hidden)]
#[deprecated(note = "renamed to `LocalTimeZone`")]
pub use crate::hash::LocalTimeZone as Zone;

impl PreparedTemplate {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `hash_state`")]
    pub fn dump_state(&self) -> Fnv1a {
        self.hash_state()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `to_api_value`")]
    pub fn encoded(&self) -> Value {
        self.to_api_value()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `depends_on_time_zone`")]
    pub fn depends_on_zone(&self) -> bool {
        self.depends_on_time_zone()
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `PreparedTemplate`")]
pub type Prepared = PreparedTemplate;

impl Template {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `with_change`")]
    pub fn changed(&self, change: impl FnOnce(&mut Value)) -> Result<Template, HashError> {
        self.with_change(change)
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `IntegerFormat`")]
pub use crate::hash::IntegerFormat as Integers;

pub(crate) mod analyse {
    use crate::hash::analyse::{AnnotatedDump, DEFAULT_MAX_COLLISION_COUNT, HashSource, find_hash_sources};
    use crate::hash::{Form, HashError, Template};
    use alloc::vec::Vec;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `HashSource`")]
    pub type Maker = HashSource;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `DEFAULT_MAX_COLLISION_COUNT`")]
    pub const MAX_COUNT: i32 = DEFAULT_MAX_COLLISION_COUNT;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `find_hash_sources`")]
    pub fn makers_of(
        template: &Template,
        form: Form,
        label: &str,
        max_count: i32,
    ) -> Result<Vec<HashSource>, HashError> {
        find_hash_sources(template, form, label, max_count)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `DumpedTexts`")]
    pub use crate::hash::analyse::DumpedTexts as Sides;

    #[doc(hidden)]
    #[deprecated(note = "renamed to `AnnotatedDump`")]
    pub type Explained = AnnotatedDump;
}
