use super::defaults::{self, dependent_kind};
use super::{Editor, Popup, object_title};
use crate::cluster::{Mark, ObjectId, Outcomes, Source};
use crate::lenses::deletion::marks::destroyed_volumes;
use crate::lenses::deletion::model::{Change, MenuAction, TAINT_KEY};
use crate::lenses::deletion::panel::outcome_note;
use crate::lenses::deletion::state::{use_forecast, use_playback, use_policy_forecasts};
use crate::text::policy_name;
use crate::ui::{Menu, MenuItem, command_line, use_lang};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::object::{Facts, ObjectMeta};
use kubeloupe_core::sim::World;
use kubeloupe_figures::picture::Rect;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::object_json;
use std::rc::Rc;
use yew::prelude::*;

const POLICIES: [Cascade; 3] = [Cascade::Background, Cascade::Foreground, Cascade::Orphan];
const DEFAULT_FINALIZER: &str = "example.com/hold";
/// Further owners and finalizers are removed in the details.
const MAX_REMOVALS: usize = 3;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub editor: Editor,
    pub source: Rc<Source>,
    pub id: ObjectId,
    pub anchor: Rect,
    /// The menu of a new object offers no deletion, shows no commands, and keeps clear of the other boxes.
    pub is_new: bool,
    pub on_details: Callback<()>,
}

/// An object at the step that is shown.
struct Metadata {
    owners: Vec<String>,
    finalizers: Vec<String>,
    terminating: bool,
    /// Whether it is a Node with the taint that this menu adds.
    is_tainted: bool,
}

#[component]
pub fn ObjectMenu(props: &Props) -> Html {
    let &Props {
        ref editor,
        ref source,
        id,
        anchor,
        is_new,
        ..
    } = props;
    let (lang, forecast, editing) = (use_lang(), use_forecast(), use_playback().is_editing());
    let stores = &editor.stores;
    let metadata = stores
        .workspace
        .with_world(|world| metadata(world, source, id, editing))
        .flatten();
    let offers_deletion = metadata.is_some() && !is_new;
    let policies = use_policy_forecasts(offers_deletion.then_some(id));
    let item = |label: String, note: Html, action: MenuAction| {
        let detail = stores
            .kubectl_for(&action)
            .filter(|_| !is_new)
            .as_deref()
            .map(command_line)
            .unwrap_or_default();
        html! { <MenuItem {label} {note} {detail} on_select={editor.callback(move |editor, ()| editor.perform(&action))} /> }
    };
    let change = |label, change| item(label, Html::default(), MenuAction::Change(id, change));
    let open = |popup| editor.callback(move |editor, ()| editor.open(popup));
    let replay = |cascade| {
        editor.callback(move |editor, ()| {
            editor.stores.playback.start_over();
            editor.stores.set_cascade(cascade);
            editor.stores.playback.play_preview();
        })
    };
    // Once a target's deletion has started, a second DELETE is rarely wanted, but another policy is.
    let replays =
        !editing && forecast.targets.contains(&id) && metadata.as_ref().is_none_or(|meta| meta.terminating);
    let budget = MenuAction::AddBudget(id);
    let offers_budget = !is_new
        && stores
            .workspace
            .with_world(|world| budget.to_scenario_action(source, world).is_ok())
            == Some(true);
    let kind = dependent_kind(source.catalog.kind_of(id));
    let claims = if editing && !is_new {
        unused_claims(source, id)
    } else {
        Vec::new()
    };
    html! {
        <div class="object-menu">
            <Menu label={object_title(source, id)} {anchor} avoids_controls={is_new} on_close={editor.on_close()}>
                if replays {
                    <p class="menu-heading" aria-hidden="true">{tr!(lang, menu_delete_again)}</p>
                    for cascade in POLICIES {
                        <MenuItem label={policy_name(lang, cascade)} note={note(lang, &forecast.policies[cascade as usize])} on_select={replay(cascade)} />
                    }
                    <hr />
                } else if offers_deletion {
                    <p class="menu-heading" aria-hidden="true">{tr!(lang, menu_delete, object = object_title(source, id))}</p>
                    for cascade in POLICIES {
                        {item(policy_name(lang, cascade).to_owned(), note(lang, &policies[cascade as usize]), MenuAction::Delete(id, cascade))}
                    }
                    <hr />
                }
                if let Some(Metadata { owners, finalizers, terminating, is_tainted }) = &metadata {
                    <MenuItem label={tr!(lang, menu_add_dependent)} note={Html::from(kind)} on_select={editor.callback(move |editor, ()| editor.add(kind, Some(id)))} />
                    <MenuItem label={tr!(lang, menu_add_other_dependent)} on_select={open(Popup::Kinds(id, anchor))} />
                    <MenuItem label={tr!(lang, menu_add_owner)} on_select={open(Popup::ChooseOwner(id))} />
                    for (index, owner) in owners.iter().enumerate().take(MAX_REMOVALS) {
                        {change(tr!(lang, menu_remove_owner, object = owner), Change::RemoveOwner(index))}
                    }
                    // The API server refuses new finalizers on a terminating object.
                    if !terminating && !finalizers.iter().any(|name| name == DEFAULT_FINALIZER) {
                        {change(tr!(lang, menu_add_finalizer).to_owned(), Change::AddFinalizer(DEFAULT_FINALIZER.to_owned()))}
                    }
                    if editing && !terminating {
                        <MenuItem label={tr!(lang, menu_add_timed_finalizer)} on_select={open(Popup::Finalizer(id))} />
                    }
                    for name in finalizers.iter().take(MAX_REMOVALS) {
                        {change(tr!(lang, menu_remove_finalizer, name = name), Change::RemoveFinalizer(name.clone()))}
                    }
                    for name in claims {
                        {change(tr!(lang, menu_use_claim, name = name), Change::UseClaim(name.clone()))}
                    }
                    if offers_budget {
                        {item(tr!(lang, menu_add_budget).to_owned(), "maxUnavailable: 1".into(), budget)}
                    }
                    // A snapshot runs no controller that would evict.
                    if source.catalog.kind_of(id) == "Node" {
                        {item(if *is_tainted { tr!(lang, menu_untaint) } else { tr!(lang, menu_taint) }.to_owned(), Html::default(), MenuAction::Taint(id, !is_tainted))}
                    }
                    <hr />
                    if editing {
                        <MenuItem label={tr!(lang, menu_rename)} on_select={open(Popup::Rename(id, anchor))} />
                    }
                } else if !editing && !source.catalog.is_absent(id) {
                    {item(tr!(lang, menu_recreate).to_owned(), Html::default(), MenuAction::Recreate(id))}
                }
                <MenuItem label={tr!(lang, menu_details)} on_select={&props.on_details} />
                if editing && metadata.is_some() {
                    {item(tr!(lang, menu_erase).to_owned(), Html::default(), MenuAction::Erase(id))}
                }
            </Menu>
        </div>
    }
}

/// Returns `None` if the object does not exist. Edits apply to the object as it was loaded.
pub(super) fn shown_meta<'a>(
    world: &'a World,
    source: &'a Source,
    id: ObjectId,
    editing: bool,
) -> Option<&'a ObjectMeta> {
    let loaded = source.catalog.get(id).object.as_ref()?;
    let stored = world
        .api()
        .get(&loaded.key())
        .filter(|stored| stored.meta.uid == loaded.meta.uid);
    Some(if editing { &loaded.meta } else { &stored?.meta })
}

/// For a Pod without a claim, the names of a few that it could use, or else the name for a new one.
fn unused_claims(source: &Source, id: ObjectId) -> Vec<String> {
    const CLAIM: &str = "PersistentVolumeClaim";
    let catalog = &source.catalog;
    let Some(pod) = catalog
        .get(id)
        .object
        .as_ref()
        .filter(|_| catalog.kind_of(id) == "Pod")
    else {
        return Vec::new();
    };
    let volumes = object_json(&source.cluster, source.epoch, &[], pod)["spec"]["volumes"].take();
    if volumes
        .as_array()
        .into_iter()
        .flatten()
        .any(|volume| volume["persistentVolumeClaim"].is_object())
    {
        return Vec::new();
    }
    let namespace = catalog.namespace_of(id);
    let claims = catalog
        .objects()
        .filter(|&claim| catalog.kind_of(claim) == CLAIM && catalog.namespace_of(claim) == namespace);
    let mut names = Vec::from_iter(
        claims
            .take(MAX_REMOVALS)
            .map(|claim| catalog.name_of(claim).to_owned()),
    );
    names.extend(
        names
            .is_empty()
            .then(|| defaults::name(catalog, CLAIM, namespace, None)),
    );
    names
}

fn metadata(world: &World, source: &Source, id: ObjectId, editing: bool) -> Option<Metadata> {
    let meta = shown_meta(world, source, id, editing)?;
    let text = |name| world.cluster().names.text(name);
    let owners = meta.owner_references.iter();
    let stored = world.api().get(&MenuAction::key(source, id).ok()?);
    Some(Metadata {
        owners: owners
            .map(|owner| format!("{} {}", text(owner.kind), text(owner.name)))
            .collect(),
        finalizers: meta
            .finalizers
            .iter()
            .map(|&name| text(name).to_owned())
            .collect(),
        terminating: meta.is_deleting(),
        is_tainted: matches!(stored.map(|object| &object.facts), Some(Facts::Node(node)) if node.taints.iter().any(|taint| text(taint.key) == TAINT_KEY)),
    })
}

fn note(lang: Lang, outcomes: &Option<Rc<Outcomes>>) -> Html {
    let Some(outcomes) = outcomes else {
        return "…".into();
    };
    let destroys_data = destroyed_volumes(outcomes) > 0;
    let is_stuck = outcomes.counts.of(Mark::Stuck) > 0;
    let class = classes!(
        "spoiler",
        destroys_data.then_some("destroys"),
        is_stuck.then_some("sticks")
    );
    html! { <span {class}>{outcome_note(lang, outcomes)}</span> }
}
