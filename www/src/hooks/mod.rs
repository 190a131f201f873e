//! What connects the state to the page: the desk that does things, and hooks for time, keys and pointers.

mod board;
mod breath {
    pub use crate::ui::{TimeSlicer as Breath, now_ms, paint};
}
mod canvas_pen;
mod clipboard;
mod cluster;
mod desk;
mod download;
mod drawing;
mod files;
mod fixes;
mod gather;
mod lens_state;
mod moving;
mod palette;
mod picture;
mod reload;
mod scripts;
mod settings;
mod sharing;
mod use_address;
mod use_colours;
mod use_drop;
mod use_keys;
mod use_place;
mod use_scene;
mod use_theme;
mod use_view;
mod use_wheel;
mod yaml;

pub use board::{Board, Painter, Places};
pub use breath::now_ms;
pub use clipboard::copy;
pub use cluster::{behind_proxy, keep_cluster, kept_base, kept_namespace};
pub use desk::Desk;
pub use download::download;
pub use drawing::Saving;
pub use files::read_text;
pub use picture::picture_of;
pub use reload::use_reload;
pub use use_address::use_address;
pub use use_colours::use_colours;
pub use use_drop::{gather_list, open_list, use_drop};
pub use use_keys::{use_keys, use_lens_keys};
pub use use_place::use_size;
pub use use_scene::use_scene;
pub use use_theme::use_theme;
pub use use_view::{use_desk, use_lang, use_main_tag, use_view};
pub use use_wheel::use_wheel;
pub use yaml::load_yaml;
