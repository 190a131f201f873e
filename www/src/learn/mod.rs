//! The home screen, the lesson list and the lesson player.

mod challenge;
mod home;
mod list;
mod pictures;
mod player;
mod prediction;
mod progress;
mod rich_text;

pub use home::Home;
pub use list::LessonList;
pub use player::LessonPlayer;
