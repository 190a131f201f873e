use crate::cluster::{Catalog, ObjectId, OwnerState, Ownership, Source, ownerships};
use crate::components::RuleLink;
use crate::lenses::deletion::legacy::use_desk;
use crate::text::reference_class;
use crate::ui::use_lang;
use kubeloupe_core::sim::ReferenceClass;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// Whose references.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
    /// The thing.
    pub thing: ObjectId,
    /// Grows when the world that is shown changes.
    pub revision: u64,
    /// The references stand above already, to be changed.
    pub edited: bool,
}

/// More dependents than these are counted.
const DEPENDENTS: usize = 12;

/// A thing's owners, each with how the collector classes it now and why, and its dependents.
#[component]
pub fn ReferenceList(
    Props {
        source,
        thing,
        edited,
        ..
    }: &Props,
) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let entry = source.catalog.get(*thing);
    let owners = entry.object.as_ref().map_or_else(Vec::new, |read| {
        desk.with_world(|world| {
            // What is gone keeps the references that it had.
            let now = world
                .api()
                .get(&read.key())
                .filter(|now| now.meta.uid == read.meta.uid)
                .unwrap_or(read);
            ownerships(world, &source.catalog, now)
        })
        .unwrap_or_default()
    });
    let choose = |thing: Option<ObjectId>| {
        let desk = desk.clone();
        move |_: MouseEvent| {
            if let Some(thing) = thing {
                desk.choose_seen(thing);
            }
        }
    };
    let dependents = &entry.dependents;
    html! {
        <div class="ownership">
            if entry.object.is_some() && !edited {
                <h3>{tr!(lang, owner_references)}</h3>
                if owners.is_empty() {
                    <p class="none">{tr!(lang, owner_no_references)}</p>
                }
                <ul class="references">
                    for owner in &owners {
                        <li>
                            {owner_class(lang, owner)}
                            <div>
                                <button type="button" class="thing" onclick={choose(owner.thing)}>
                                    <em class="kind">{source.catalog.text(owner.reference.kind).to_owned()}</em><b>{source.catalog.text(owner.reference.name).to_owned()}</b>
                                </button>
                                <small>{owner_because(lang, &source.catalog, owner)}</small>
                                <small class="flags">{flags(owner)}</small>
                            </div>
                            <RuleLink rule={owner.rule} />
                        </li>
                    }
                </ul>
            }
            if !dependents.is_empty() {
                <h3>{tr!(lang, owner_dependents, count = dependents.len())}</h3>
                <ul class="dependents">
                    for &dependent in dependents.iter().take(DEPENDENTS) {
                        <li key={dependent.0}>
                            <button type="button" class="thing" onclick={choose(Some(dependent))}>
                                <em class="kind">{source.catalog.kind_of(dependent).to_owned()}</em><b>{source.catalog.name_of(dependent).to_owned()}</b>
                            </button>
                        </li>
                    }
                    if dependents.len() > DEPENDENTS {
                        <li class="more">{tr!(lang, app_more, count = dependents.len() - DEPENDENTS)}</li>
                    }
                </ul>
            }
        </div>
    }
}

fn class_word(class: Option<ReferenceClass>) -> &'static str {
    match class {
        None => "unknown",
        Some(ReferenceClass::Solid) => "solid",
        Some(ReferenceClass::Dangling) => "dangling",
        Some(ReferenceClass::Waiting) => "waiting",
    }
}

/// The class of a reference, as a badge.
pub fn owner_class(lang: Lang, owner: &Ownership) -> Html {
    html! { <span class={classes!("class", class_word(owner.class))}>{owner.class.map_or(tr!(lang, owner_class_unknown), |class| reference_class(lang, class))}</span> }
}

/// Why a reference is of its class.
pub fn owner_because(lang: Lang, catalog: &Catalog, owner: &Ownership) -> String {
    match owner.because {
        OwnerState::Lives => tr!(lang, owner_exists).to_owned(),
        OwnerState::Assumed => tr!(lang, owner_assumed).to_owned(),
        OwnerState::Waits => tr!(lang, owner_waits).to_owned(),
        OwnerState::Deleting => tr!(lang, owner_deleting).to_owned(),
        OwnerState::Gone => tr!(lang, owner_missing).to_owned(),
        OwnerState::OtherUid => tr!(lang, owner_other_uid).to_owned(),
        OwnerState::Elsewhere(namespace) => tr!(lang, owner_elsewhere, namespace = catalog.text(namespace)),
        OwnerState::UnknownKind => tr!(
            lang,
            owner_kind_unknown,
            kind = catalog.text(owner.reference.api_version)
        ),
        OwnerState::WrongScope => tr!(lang, owner_scope).to_owned(),
    }
}

fn flags(owner: &Ownership) -> String {
    let mut flags = Vec::new();
    if owner.reference.controller == Some(true) {
        flags.push("controller");
    }
    if owner.reference.blocks() {
        flags.push("blockOwnerDeletion");
    }
    flags.join(", ")
}
