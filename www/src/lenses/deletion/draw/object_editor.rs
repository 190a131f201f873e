use super::deed_panel::DeedPanel;
use super::edit_field::EditField;
use super::owner_editor::OwnerEditor;
use crate::cluster::{ObjectId, Source};
use crate::lenses::deletion::legacy::{Act, use_desk};
use crate::state::{Change, Edit, ObjectField, Rejection, RejectionReason};
use crate::ui::use_lang;
use kubeloupe_core::object::Name;
use std::rc::Rc;
use yew::prelude::*;

/// What is edited.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
    /// The thing.
    pub thing: ObjectId,
    /// A history is watched, so that changes are requests.
    pub watching: bool,
    /// Grows when the world that is shown changes.
    pub revision: u64,
}

/// Everything that can be changed of the chosen thing: at the start its references, its metadata and whether it is
/// there; in the running cluster what requests can do.
#[component]
pub fn ObjectEditor(props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let catalog = &props.source.catalog;
    let Some(object) = catalog.get(props.thing).object.clone() else {
        return html! { <p class="note">{tr!(lang, editor_absent)}</p> };
    };
    let text = |name: Name| AttrValue::from(catalog.text(name).to_owned());
    let key = object.key();
    let commit = |change: fn(String) -> Result<Change, Rejection>| {
        let desk = desk.clone();
        Callback::from(move |text: String| desk.draw(&Edit::Change(key, change(text)?)))
    };
    let act = |edit: Edit| {
        let desk = desk.clone();
        move |_: MouseEvent| {
            if let Err(refusal) = desk.draw(&edit) {
                desk.shell.report(refusal.reason.message(lang));
            }
        }
    };
    let meta = &object.meta;
    let finalizers = lines(meta.finalizers.iter().map(|&name| catalog.text(name).to_owned()));
    let labels = lines(
        meta.labels
            .iter()
            .map(|&(key, value)| format!("{}={}", catalog.text(key), catalog.text(value))),
    );
    let namespaced = catalog.kinds().get(object.kind).is_namespaced();
    html! {
        <div class="object-editor">
            <OwnerEditor source={props.source.clone()} thing={props.thing} watching={props.watching} revision={props.revision} />
            if !props.watching {
                <details class="more-fields" open=true>
                    <summary>{tr!(lang, editor_more)}</summary>
                    <EditField id="edit-name" label={tr!(lang, editor_name)} value={text(meta.name)} on_commit={commit(|text| Ok(Change::Name(text)))} />
                    <EditField id="edit-namespace" label={tr!(lang, editor_namespace)} value={text(meta.namespace)} fixed={!namespaced} about={if namespaced { "" } else { tr!(lang, editor_no_namespace) }} on_commit={commit(|text| Ok(Change::Namespace(text)))} />
                    <EditField id="edit-uid" label={"UID"} value={text(meta.uid)} about={tr!(lang, editor_uid_about)} on_commit={commit(|text| Ok(Change::Uid(text)))} />
                    <EditField id="edit-finalizers" label={tr!(lang, editor_finalizers)} value={finalizers} about={tr!(lang, editor_finalizers_about)} lines=true on_commit={commit(|text| Ok(Change::Finalizers(parts(&text))))} />
                    <EditField id="edit-labels" label={tr!(lang, editor_labels)} value={labels} about={tr!(lang, editor_labels_about)} lines=true on_commit={commit(|text| read_labels(&text))} />
                </details>
                <div class="deeds">
                    <button type="button" class="ghost" onclick={act(Edit::Duplicate(key))}>{tr!(lang, editor_duplicate)}</button>
                    <button type="button" class="ghost danger" onclick={act(Edit::Remove(key))}>{tr!(lang, editor_remove)}</button>
                </div>
            } else {
                <p class="note">{tr!(lang, editor_immutable)}</p>
            }
            <DeedPanel source={props.source.clone()} thing={props.thing} revision={props.revision} />
        </div>
    }
}

fn lines(parts: impl Iterator<Item = String>) -> AttrValue {
    parts.collect::<Vec<String>>().join("\n").into()
}

fn parts(text: &str) -> Vec<String> {
    let lines = text.lines().map(str::trim);
    lines.filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

fn read_labels(text: &str) -> Result<Change, Rejection> {
    let labels = parts(text).into_iter().map(|line| match line.split_once('=') {
        Some((key, value)) => Ok((key.trim().to_owned(), value.trim().to_owned())),
        None => Err(Rejection::at(
            ObjectField::Labels,
            RejectionReason::NotLabel(line),
        )),
    });
    Ok(Change::Labels(labels.collect::<Result<_, Rejection>>()?))
}
