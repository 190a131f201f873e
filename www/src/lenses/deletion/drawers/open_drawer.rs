use super::DrawerKind;
use super::advanced::Advanced;
use super::details::Details;
use super::findings::Findings;
use super::forecast::Forecast;
use super::objects::Objects;
use super::parts::full_name;
use super::scenario::Scenario;
use crate::cluster::ObjectId;
use crate::lenses::deletion::state::{use_deletion, use_selection};
use crate::store::use_cluster;
use crate::ui::{Drawer, use_lang};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub open: Option<DrawerKind>,
    pub on_open: Callback<Option<DrawerKind>>,
    /// Asks the picture to show an object that has just been selected.
    pub on_show: Callback<ObjectId>,
}

/// The open drawer, if any.
#[component]
pub fn Drawers(props: &Props) -> Html {
    let (lang, stores, cluster, selected) = (use_lang(), use_deletion(), use_cluster(), use_selection());
    // The search and the expanded cause outlive their drawers, but not the cluster.
    let query = use_state_eq(AttrValue::default);
    let cause = use_state_eq(|| None::<usize>);
    {
        let (query, cause) = (query.setter(), cause.setter());
        use_effect_with(cluster.generation, move |_| {
            query.set(AttrValue::default());
            cause.set(None);
        });
    }
    let (Some(kind), Some(source)) = (props.open, cluster.source.clone()) else {
        return html! { <div hidden=true></div> };
    };
    let on_open = props.on_open.clone();
    let on_select = props.on_show.reform(move |id| {
        stores.workspace.select(Some(id));
        id
    });
    let on_details = {
        let on_select = on_select.clone();
        on_open.reform(move |id| {
            on_select.emit(id);
            Some(DrawerKind::Details)
        })
    };
    let on_cause = {
        let cause = cause.setter();
        on_open.reform(move |index| {
            cause.set(index);
            Some(DrawerKind::Findings)
        })
    };
    let on_list = {
        let query = query.setter();
        on_open.reform(move |()| {
            query.set(AttrValue::default());
            Some(DrawerKind::Objects)
        })
    };
    let (class, title, body) = match kind {
        DrawerKind::Objects => {
            let setter = query.setter();
            let on_query = Callback::from(move |query| setter.set(query));
            (
                "right objects-drawer",
                tr!(lang, objects_title).to_owned(),
                html! { <Objects {source} query={(*query).clone()} {on_query} {on_select} {on_details} /> },
            )
        }
        DrawerKind::Details => match selected {
            Some(id) => (
                "right details-drawer",
                full_name(&source.catalog, id),
                html! { <Details {source} {id} {on_open} {on_select} {on_cause} /> },
            ),
            None => (
                "right details-drawer",
                tr!(lang, details_title).to_owned(),
                html! { <p class="hint">{tr!(lang, details_empty)}</p> },
            ),
        },
        DrawerKind::Findings => (
            "right wide findings-drawer",
            tr!(lang, findings_title).to_owned(),
            html! { <Findings {source} expanded={*cause} {on_cause} {on_open} {on_select} {on_details} /> },
        ),
        DrawerKind::Forecast => (
            "right wide forecast-drawer",
            tr!(lang, forecast_title).to_owned(),
            html! { <Forecast {source} {on_list} {on_details} /> },
        ),
        DrawerKind::Scenario => (
            "right scenario-drawer",
            source.name.clone(),
            html! { <Scenario {on_open} /> },
        ),
        DrawerKind::Advanced => (
            "advanced-drawer",
            tr!(lang, playback_advanced).to_owned(),
            html! { <Advanced /> },
        ),
    };
    html! {
        <div class="deletion-drawer">
            <Drawer key={class} {class} {title} on_close={props.on_open.reform(|()| None)}>{body}</Drawer>
        </div>
    }
}
