//! What the visualizer knows, apart from how it looks. Nothing here knows Yew.

mod aftermath;
#[cfg(test)]
mod aftermath_tests;
mod answer;
mod branch;
mod breakpoints;
mod caption;
mod catalog;
mod chain;
mod diagnosed;
mod dress;
mod ending;
mod filter;
mod forest;
mod frame;
mod lens;
mod lesson;
mod live;
mod log;
mod natural;
mod outline;
mod ownership;
mod plain;
mod player;
mod queues;
mod reading;
mod recorder;
mod script;
#[cfg(test)]
mod script_tests;
mod session;
mod share;
#[cfg(test)]
mod snapshot_tests;
mod source;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod time_tests;
mod touch;
mod version;
mod view;

pub use crate::ui::Speed;
pub use aftermath::Aftermath;
pub use answer::{Answer, Mark};
pub use branch::{BranchView, LONGEST_NAME, Label, descendants, in_order};
pub use breakpoints::{Breakpoint, BreakpointAct, Breakpoints};
pub use caption::narrate;
pub use catalog::{Catalog, ThingId};
pub use chain::{call, main_reason};
pub use diagnosed::{Diagnosed, mark_of};
pub use dress::{Dress, current};
pub use ending::{Difference, Differences, EndOf, Ending, Subject};
pub use filter::Filter;
pub use forest::Forest;
pub use frame::{CallRow, Frame, call_detail};
pub use lens::Lens;
pub use lesson::Lesson;
pub use live::{Live, live, live_on_branch};
pub use log::{Happened, KEPT_AT_EACH_END, ThingLog};
pub use natural::natural;
pub use outline::{Grouping, Opened, Outline, Row, RowId};
pub use ownership::{OwnerState, Ownership, ownerships};
pub use player::MOST_BRANCHES;
pub use player::{Player, PlayerError};
pub use queues::{ItemList, QueueItem, QueueView, Queues};
pub use reading::{Input, Inputs, Read, Reading, Written, is_scenario};
pub use script::{Rehearsed, Script, Told};
pub use session::{MOST_SHARED, Session};
pub use share::{
    Chosen, LensExports, LensRequest, LensSource, LensState, LinkError, SavedState, Shared, SharedPlace,
    add_node_fields, mermaid, node_fields, read_deed, scenario,
};
#[cfg(test)]
pub use share::{link, read_link};
pub use source::{Sample, Source};
#[cfg(test)]
pub use tests::opened_sample;
pub use touch::{EffectKind, STOPPABLE_QUEUES, Touch, rule_of};
pub use version::as_minor;
pub use view::{Act, Busy, MOST_HOPS, Panel, Place, Policies, Scope, Sheet, Stage, Theme, View};
