//! The controllers of volumes, claims, attachments and device claims.

pub(crate) mod attachments;
pub(crate) mod binder;
pub(crate) mod disks;
pub(crate) mod provisioners;
pub(crate) mod resource_claims;
pub(crate) mod volume_matching;
pub(crate) mod volume_phases;
pub(crate) mod volumes;
