//! Former names of items in [`crate::job`].

use crate::job::RestartableJob;

#[doc(hidden)]
#[deprecated(note = "renamed to `RestartableJob`")]
pub type Repeatable<T> = RestartableJob<T>;
