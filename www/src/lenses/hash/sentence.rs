use kubeloupe_formats::catalogue::Piece;
use yew::prelude::*;

/// Renders a message from `tr_parts!` with its slots in bold.
pub fn emphasized<T: ToString>(pieces: Vec<Piece<T>>) -> Html {
    let render = |piece: Piece<T>| match piece {
        Piece::Text(text) => html! { {text} },
        Piece::Slot(text) => html! { <b>{text.to_string()}</b> },
    };
    pieces.into_iter().map(render).collect()
}
