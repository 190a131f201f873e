use crate::cluster::ObjectId;
use crate::lenses::deletion::legacy::use_desk;
use crate::state::{ItemList, QueueItem, QueueView};
use crate::text::{format_duration, queue_name, short_kind, shorten};
use crate::ui::use_lang;
use kubeloupe_core::gc::GraphChangeKind;
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// One queue.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What the queue is called in Kubernetes.
    pub name: &'static str,
    /// What the queue holds, in a few words.
    pub purpose: &'static str,
    /// The item that the current step took from it.
    #[prop_or_default]
    pub taken: Option<QueueItem>,
    /// What stands beside the name; the number of items where nothing is given.
    #[prop_or_default]
    pub about: Option<String>,
    /// What is in it.
    pub lists: Lists,
    /// Virtual time.
    pub now: Time,
    /// The chosen thing.
    pub selected: Option<ObjectId>,
}

/// The lists of a queue.
#[derive(Clone, PartialEq, Default)]
pub struct Lists {
    /// What waits.
    pub listed: ItemList,
    /// What a worker has in hand.
    pub at_work: ItemList,
    /// What was put off.
    pub later: ItemList,
    /// What is listed is only remembered, and nobody will take it.
    pub dim: bool,
}

impl Lists {
    /// A list without workers.
    pub fn plain(list: &ItemList) -> Self {
        Lists {
            listed: list.clone(),
            ..Lists::default()
        }
    }

    /// A work queue.
    pub fn queue(queue: &QueueView) -> Self {
        Lists {
            listed: queue.listed.clone(),
            at_work: queue.at_work.clone(),
            later: queue.later.clone(),
            dim: false,
        }
    }
}

/// The longest name of an item that is shown whole.
const NAME: usize = 20;

/// A queue with what is in it: waiting, in a worker's hands, put off until later.
#[component]
pub fn QueueCard(props: &Props) -> Html {
    let lang = use_lang();
    let lists = &props.lists;
    let about = props
        .about
        .clone()
        .unwrap_or_else(|| lists.listed.count.to_string());
    let taken = props
        .taken
        .clone()
        .filter(|item| !lists.at_work.items.contains(item));
    let empty = taken.is_none() && lists.listed.count + lists.at_work.count + lists.later.count == 0;
    html! {
        <div class="card" data-queue={props.name} tabindex="0" role="group" aria-label={format!("{} {about}", props.name)}>
            <h3><code>{props.name}</code><small>{about.clone()}</small></h3>
            <p class="purpose">{props.purpose}</p>
            if empty {
                <span class="empty">{tr!(lang, queue_empty)}</span>
            }
            <Items {taken} list={lists.listed.clone()} dim={lists.dim} now={props.now} selected={props.selected} />
            if lists.at_work.count > 0 {
                <h4>{tr!(lang, queue_processing)}</h4>
                <Items list={lists.at_work.clone()} dim=false now={props.now} selected={props.selected} />
            }
            if lists.later.count > 0 {
                <h4>{tr!(lang, queue_delayed)}</h4>
                <Items list={lists.later.clone()} dim=true now={props.now} selected={props.selected} />
            }
        </div>
    }
}

#[derive(Properties, Clone, PartialEq)]
struct ItemsProps {
    list: ItemList,
    #[prop_or_default]
    taken: Option<QueueItem>,
    dim: bool,
    now: Time,
    selected: Option<ObjectId>,
}

#[component]
fn Items(props: &ItemsProps) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let listed = &props.list.items;
    // The keys keep waiting items in the DOM, so that only new ones are animated. `index` is `None` for the taken item.
    let item = |item: &QueueItem, index: Option<usize>| {
        let repeats = index.map(|index| {
            listed[..index]
                .iter()
                .filter(|other| (&other.kind, &other.name) == (&item.kind, &item.name))
                .count()
        });
        let key = format!("{:?}", (&item.kind, &item.name, repeats));
        let (desk, thing) = (desk.clone(), item.thing);
        let onclick = move |_: MouseEvent| {
            if let Some(thing) = thing {
                desk.choose_seen(thing);
            }
        };
        let class = classes!(
            "item",
            index.is_none().then_some("taken"),
            props.dim.then_some("dim"),
            (thing.is_some() && thing == props.selected).then_some("chosen"),
        );
        html! {
            <button {key} type="button" {class} {onclick} title={format!("{} {}", item.kind, item.name)}>
                if let Some(change) = item.change { <em>{change_word(change)}</em> }
                <em class="kind">{short_kind(&item.kind)}</em>{shorten(&item.name, NAME)}
                if let Some(due) = item.due { <small>{later(lang, due, props.now, item.failures)}</small> }
                if index.is_none() { <small>{tr!(lang, queue_taken)}</small> }
            </button>
        }
    };
    let left_out = props.list.count.saturating_sub(props.list.items.len());
    html! {
        <div class="items">
            for one in props.taken.iter() { {item(one, None)} }
            for (index, one) in listed.iter().enumerate() { {item(one, Some(index))} }
            if left_out > 0 { <span class="more">{tr!(lang, app_more, count = left_out)}</span> }
        </div>
    }
}

/// The words of the graph builder's own changes, which are the API's and the same in every language.
fn change_word(change: GraphChangeKind) -> &'static str {
    match change {
        GraphChangeKind::Add => "add",
        GraphChangeKind::Update => "update",
        GraphChangeKind::Delete => "delete",
        GraphChangeKind::VirtualDelete => "virtual delete",
    }
}

fn later(lang: Lang, due: Time, now: Time, failures: u32) -> String {
    let duration = format_duration(lang, due - now);
    match failures {
        0 => tr!(lang, duration_from_now, duration = duration),
        _ => tr!(lang, queue_retry, duration = duration, attempt = failures + 1),
    }
}
