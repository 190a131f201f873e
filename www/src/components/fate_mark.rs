use crate::cluster::Mark;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub mark: Mark,
}

/// The symbol of a fate. Screen readers ignore it, so name the fate next to it.
#[component]
pub fn FateMark(Props { mark }: &Props) -> Html {
    html! { <i class={classes!("mark", mark.word())} aria-hidden="true"></i> }
}
