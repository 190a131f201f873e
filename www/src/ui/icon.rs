use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Shape {
    Rewind,
    Back,
    Play,
    Pause,
    Step,
    End,
    More,
    Down,
    FoldLeft,
    FoldRight,
    Cross,
    Plus,
    Minus,
    Fit,
    Dot,
    Branch,
    Undo,
    Redo,
    Pen,
    Unfold,
    FoldAll,
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub shape: Shape,
}

/// A decorative icon. Its button needs a label.
#[component]
pub fn Icon(Props { shape }: &Props) -> Html {
    let path = match shape {
        Shape::Rewind => "M2 2h2v10H2zM12.5 2v10L5 7z",
        Shape::Back => "M11 2v10L3 7z",
        Shape::Play => "M3.5 1.5v11L12.5 7z",
        Shape::Pause => "M3 2h3v10H3zM8 2h3v10H8z",
        Shape::Step => "M2.5 2v10L9 7zM10 2h2v10h-2z",
        Shape::End => "M1.5 2v10L9 7zM10 2h2v10h-2z",
        Shape::More => {
            "M2 5.7a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6zm5 0a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6zm5 0a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6z"
        }
        Shape::Down => "M2.5 4.5h9L7 10z",
        Shape::FoldLeft => "M2 2h1.5v10H2zM11.5 2.5v9L5 7z",
        Shape::FoldRight => "M10.5 2H12v10h-1.5zM2.5 2.5v9L9 7z",
        Shape::Cross => {
            "M3.3 2.2 7 5.9l3.7-3.7 1.1 1.1L8.1 7l3.7 3.7-1.1 1.1L7 8.1l-3.7 3.7-1.1-1.1L5.9 7 2.2 3.3z"
        }
        Shape::Plus => "M6.2 2h1.6v4.2H12v1.6H7.8V12H6.2V7.8H2V6.2h4.2z",
        Shape::Minus => "M2 6.2h10v1.6H2z",
        Shape::Undo => "M5.5 1.5v2.7h2.3a4.2 4.2 0 0 1 0 8.4H3.5V11h4.3a2.6 2.6 0 0 0 0-5.2H5.5v2.7L1.5 5z",
        Shape::Redo => "M8.5 1.5v2.7H6.2a4.2 4.2 0 0 0 0 8.4h4.3V11H6.2a2.6 2.6 0 0 1 0-5.2h2.3v2.7l4-3.5z",
        Shape::Pen => {
            "M9.8 1.3a1 1 0 0 1 1.4 0l1.5 1.5a1 1 0 0 1 0 1.4L11.3 5.6 8.4 2.7zM7.5 3.6l2.9 2.9-6 6H1.5V9.6z"
        }
        Shape::Dot => "M7 3a4 4 0 1 0 0 8 4 4 0 0 0 0-8z",
        Shape::Branch => {
            "M4 1.5a1.75 1.75 0 0 0-.75 3.33v4.34a1.75 1.75 0 1 0 1.5 0V8.3c1.3-.5 4.9-.7 5.5-3.5a1.75 1.75 0 1 0-1.53-.1C8.2 6.3 6 6.5 4.75 6.9V4.83A1.75 1.75 0 0 0 4 1.5z"
        }
        Shape::Unfold => "M1 1h5v5H1zM8 1h5v5H8zM1 8h5v5H1zM8 8h5v5H8z",
        Shape::FoldAll => "M3 5h9v7H3zM1 3h9v1.5H2.5V10H1z",
        Shape::Fit => {
            "M1.5 1.5h4V3H3v2.5H1.5zM8.5 1.5h4v4H11V3H8.5zM1.5 8.5H3V11h2.5v1.5h-4zM11 8.5h1.5v4h-4V11H11z"
        }
    };
    html! {
        <svg class="icon" width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><path d={path} fill="currentColor" /></svg>
    }
}
