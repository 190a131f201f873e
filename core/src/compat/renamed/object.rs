//! Former names of items in [`crate::object`].

use crate::object::{
    ConditionStatus, DiscoveryFailure, Expression, GroupFailure, Kind, KindId, Kinds, LabelSelector, Name,
    Names, NamespaceCondition, ObjectMeta, Operator, OwnerReference, RevisionOwnerFacts, RevisionOwnerSpec,
    RevisionOwnerStatus, Time, TolerationOperator,
};

#[doc(hidden)]
#[deprecated(note = "renamed to `RevisionOwnerFacts`")]
pub type RevisedSetFacts = RevisionOwnerFacts;

#[doc(hidden)]
#[deprecated(note = "renamed to `RevisionOwnerSpec`")]
pub type RevisedSetSpec = RevisionOwnerSpec;

#[doc(hidden)]
#[deprecated(note = "renamed to `RevisionOwnerStatus`")]
pub type RevisedSetStatus = RevisionOwnerStatus;

#[doc(hidden)]
#[deprecated(note = "renamed to `KindSource`")]
pub use crate::object::KindSource as KnownFrom;

impl ConditionStatus {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `parse`")]
    pub fn of_text(text: &str) -> Self {
        Self::parse(text)
    }
}

impl TolerationOperator {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `parse`")]
    pub fn of_text(text: &str) -> Self {
        Self::parse(text)
    }
}

impl Operator {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `parse`")]
    pub fn of_text(names: &mut Names, text: &str) -> Self {
        Self::parse(names, text)
    }
}

impl DiscoveryFailure {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_groups`")]
    pub fn of_groups(names: &Names, groups: impl IntoIterator<Item = GroupFailure>) -> Option<Self> {
        Self::from_groups(names, groups)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `affects`")]
    pub fn concerns(&self, group_version: Name) -> bool {
        self.affects(group_version)
    }
}

impl Kinds {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `find_served`")]
    pub fn served(&self, api_version: Name, kind: Name) -> Option<KindId> {
        self.find_served(api_version, kind)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `find_by_api_version`")]
    pub fn known(&self, api_version: Name, kind: Name) -> Option<KindId> {
        self.find_by_api_version(api_version, kind)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `declare_missing_from`")]
    pub fn declare_later(&mut self, newer: &Kinds) {
        self.declare_missing_from(newer)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `find_by_group`")]
    pub fn of_group(&self, group: Name, kind: Name) -> Option<KindId> {
        self.find_by_group(group, kind)
    }
}

impl ObjectMeta {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `grace_period_is_zero`")]
    pub fn grace_is_over(&self) -> bool {
        self.grace_period_is_zero()
    }
}

impl LabelSelector {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `invalid_expression`")]
    pub fn invalid(&self) -> Option<&Expression> {
        self.invalid_expression()
    }
}

impl Kind {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `preferred_api_version`")]
    pub fn preferred(&self) -> Name {
        self.preferred_api_version()
    }
}

impl Time {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `truncate_to_seconds`")]
    pub const fn as_stored(self) -> Self {
        self.truncate_to_seconds()
    }
}

impl OwnerReference {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `blocks_owner_deletion`")]
    pub fn blocks(&self) -> bool {
        self.blocks_owner_deletion()
    }
}

impl Names {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `interned_fields`")]
    pub fn fields_name(&self, uid: Name) -> Option<Name> {
        self.interned_fields(uid)
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `NamespaceCondition`")]
pub type ConditionFact = NamespaceCondition;
