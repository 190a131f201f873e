use super::use_lang;
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// Describes the work. `None` while there is none.
    pub label: Option<String>,
    /// The amount done and the total, if known.
    pub fraction: Option<(u64, u64)>,
    pub on_cancel: Callback<MouseEvent>,
}

/// Reports long work. It overlays the page, so the layout does not shift when it appears.
#[component]
pub fn Progress(props: &Props) -> Html {
    let lang = use_lang();
    let (value, max) = props
        .fraction
        .map(|(done, total)| (done.to_string(), total.to_string()))
        .unzip();
    html! {
        <div class="busy" role="status" data-busy={props.label.is_some().to_string()}>
            if let Some(label) = &props.label {
                <progress {value} {max} aria-label={label.clone()}></progress>
                <span>{label.clone()}</span>
                <button type="button" class="ghost" onclick={&props.on_cancel}>{tr!(lang, app_cancel)}</button>
            }
        </div>
    }
}
