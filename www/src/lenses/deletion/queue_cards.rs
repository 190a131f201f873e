use super::call_table::CallTable;
use super::queue_card::{Lists, QueueCard};
use crate::cluster::{ObjectId, Source};
use crate::lenses::deletion::legacy::use_desk;
use crate::state::Frame;
use crate::text::queue_name;
use crate::ui::use_lang;
use kubeloupe_core::sim::QueueName;
use std::rc::Rc;
use yew::prelude::*;

/// The evidence of the present step.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Option<Rc<Source>>,
    /// The present step, while something is watched.
    pub frame: Option<Rc<Frame>>,
    /// The chosen thing.
    pub selected: Option<ObjectId>,
}

/// The queues, the calls of the present step, and the owners remembered as absent.
#[component]
pub fn QueueCards(
    Props {
        source,
        frame,
        selected,
    }: &Props,
) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    // Before anything is watched, the queues are those of the cluster as it was found.
    let found = use_memo((source.clone(), frame.is_some()), |_| desk.cluster.queues());
    let queues = frame
        .as_ref()
        .map_or_else(|| found.clone(), |frame| frame.queues.clone());
    let now = frame.as_ref().map_or_else(Default::default, |frame| frame.time);
    let calls = frame
        .as_ref()
        .map(|frame| frame.calls.clone())
        .unwrap_or_default();
    let taken = |queue| {
        queues
            .taken
            .clone()
            .filter(|taken| taken.0 == queue)
            .map(|taken| taken.1)
    };
    let card = |queue: QueueName, purpose: &'static str, lists: Lists| html! { <QueueCard name={queue_name(queue)} {purpose} {lists} taken={taken(queue)} {now} selected={*selected} /> };
    let namespaces = !queues.namespaces.is_empty() || taken(QueueName::Namespace).is_some();
    html! {
        <div class={classes!("queues", namespaces.then_some("with-namespaces"))} role="group" aria-label={tr!(lang, queue_title)}>
            {card(QueueName::GraphChanges, tr!(lang, queue_graph_changes_about), Lists::plain(&queues.graph_changes))}
            {card(QueueName::AttemptToDelete, tr!(lang, queue_delete_about), Lists::queue(&queues.delete))}
            {card(QueueName::AttemptToOrphan, tr!(lang, queue_orphan_about), Lists::queue(&queues.orphan))}
            if namespaces {
                {card(QueueName::Namespace, tr!(lang, queue_namespaces_about), Lists::queue(&queues.namespaces))}
            }
            <CallTable {calls} />
            <QueueCard
                name={tr!(lang, queue_absent)}
                purpose={tr!(lang, queue_absent_about)}
                about={tr!(lang, queue_absent_of, count = queues.absent.count, limit = queues.absent_most)}
                lists={Lists { dim: true, ..Lists::plain(&queues.absent) }}
                {now}
                selected={*selected}
            />
        </div>
    }
}
