use super::Frame;
use crate::cluster::{Catalog, Live, Mark, ObjectId, Outcomes};
use crate::graph::{EdgeLooks, Look, Node, Picture, Scene, Tally, Tone, tone};
use kubeloupe_core::object::Object;
use kubeloupe_core::sim::{Effect, Item, World};
use kubeloupe_engine::picture::{EdgeStyle, NodeStyle, ReferenceStatus};
use kubeloupe_formats::text::Lang;
use std::collections::{BTreeMap, BTreeSet};

/// What the looks of a picture go by.
pub struct Dress<'a> {
    /// The answer whose fates are marked.
    pub answer: Option<&'a Outcomes>,
    /// The objects asked about.
    pub question: &'a [ObjectId],
    /// What the present step is about.
    pub current: &'a BTreeSet<ObjectId>,
    /// The current step, during playback.
    pub frame: Option<&'a Frame>,
    /// The world that is shown, unless the picture belongs to an earlier catalog.
    pub world: Option<&'a World>,
    /// The objects of the picture.
    pub catalog: &'a Catalog,
    /// The language of badges and labels.
    pub lang: Lang,
    /// What a thing is like now.
    pub live: &'a dyn Fn(ObjectId) -> Live,
    /// Everything that something has happened to since the watching began.
    pub touched: &'a [ObjectId],
}

impl Dress<'_> {
    /// What each box is like.
    pub fn looks(&self, scene: &Scene) -> Vec<Look> {
        let picture = &scene.picture;
        let mut looks: Vec<Look> = picture
            .nodes
            .iter()
            .zip(&picture.weights)
            .zip(&scene.labels)
            .map(|((node, &count), label)| match node {
                Node::Object(thing) => self.look(*thing, label.compact),
                Node::Group(_) => Look {
                    node: NodeStyle {
                        tone: Tone::Group,
                        ..NodeStyle::default()
                    },
                    tally: Some(Tally {
                        all: count,
                        ..Tally::default()
                    }),
                    ..Look::default()
                },
            })
            .collect();
        self.count(picture, &mut looks);
        looks
    }

    /// Playback shows only the current state.
    fn forecast(&self) -> Option<&Outcomes> {
        self.answer.filter(|_| self.frame.is_none())
    }

    fn stored(&self, thing: ObjectId) -> Option<&Object> {
        let world = self.world?;
        let loaded = self.catalog.get(thing).object.as_ref()?;
        let stored = world.api().get(&loaded.key())?;
        (stored.meta.uid == loaded.meta.uid).then_some(stored)
    }

    fn look(&self, thing: ObjectId, compact: bool) -> Look {
        let live = (self.live)(thing);
        let mark = self
            .forecast()
            .map_or(Mark::Untouched, |answer| answer.mark(thing));
        let stored = self.world.zip(self.stored(thing));
        let mut node = NodeStyle {
            tone: tone(live, mark),
            target: self.question.contains(&thing),
            current: self.current.contains(&thing),
            ..stored
                .map(|(world, object)| NodeStyle::of(world, object))
                .unwrap_or_default()
        };
        node.tag = match (live, mark) {
            _ if compact => None,
            (Live::Here, Mark::Deleted) => Some(tr!(self.lang, graph_will_be_deleted)),
            (Live::Gone, Mark::Deleted) => Some(tr!(self.lang, graph_deleted_anyway)),
            (Live::NotYet, _) => Some(tr!(self.lang, graph_not_created)),
            _ => node.tag,
        };
        // The layout does not depend on the step, and leaves room for one row.
        node.limit_rows(usize::from(!compact));
        Look {
            node,
            live: Some(live),
            mark: (mark != Mark::Untouched).then_some(mark),
            tally: None,
        }
    }

    /// Counts in closed groups what will become of their things, and what has. Only things with a verdict or a history are
    /// looked at: nothing else can count.
    fn count(&self, picture: &Picture, looks: &mut [Look]) {
        let mut at_group = |thing: ObjectId, act: &mut dyn FnMut(&mut Look, &mut Tally)| {
            let Some(at) = picture.holder(thing) else { return };
            let Some(mut tally) = looks[at].tally.take() else {
                return;
            };
            act(&mut looks[at], &mut tally);
            looks[at].tally = Some(tally);
        };
        for (thing, mark) in self.forecast().into_iter().flat_map(Outcomes::marks) {
            at_group(thing, &mut |_, tally| tally.count(mark));
        }
        for &thing in self.touched.iter().filter(|_| self.frame.is_some()) {
            if (self.live)(thing) == Live::Gone {
                at_group(thing, &mut |_, tally| {
                    tally.gone += 1;
                    tally.count(Mark::Deleted);
                });
            }
        }
        for &thing in self.current {
            at_group(thing, &mut |look, _| look.node.current = true);
        }
        for &thing in self.question {
            at_group(thing, &mut |look, _| look.node.target = true);
        }
        for look in looks.iter_mut() {
            let Some(tally) = look.tally else { continue };
            look.mark = tally.largest().map(|(mark, _)| mark);
            if tally.gone > 0 && tally.gone >= tally.all {
                look.node.tone = Tone::Gone;
            }
        }
    }

    /// The current references of an object, and those that it has lost, each with its owner.
    fn references(&self, thing: ObjectId, frame: &Frame) -> impl Iterator<Item = (ObjectId, EdgeStyle)> {
        let (entry, dependent) = (self.catalog.get(thing), self.stored(thing));
        let current = dependent
            .into_iter()
            .flat_map(|object| &object.meta.owner_references);
        let current = current.filter_map(|owner| self.catalog.owner(owner, entry.identity.namespace));
        let owners: BTreeSet<ObjectId> = entry
            .owners
            .iter()
            .map(|link| link.owner)
            .chain(current)
            .collect();
        owners.into_iter().map(move |owner| {
            let uid = self.catalog.get(owner).identity.uid;
            let at = |position| frame.edges.at(position, entry.identity.uid, uid);
            let state = at(frame.position);
            let status = ReferenceStatus {
                dependent,
                owner: uid,
                owner_exists: self.stored(owner).is_some(),
                state,
                just_classified: state != at(frame.position.saturating_sub(1)),
            };
            (owner, status.style(self.lang))
        })
    }

    /// The edges at the current step. An edge to a group is removed once all of its references are.
    pub fn edges(&self, picture: &Picture) -> EdgeLooks {
        let mut changed: BTreeMap<(usize, usize), Vec<EdgeStyle>> = BTreeMap::new();
        for &thing in self.touched.iter().filter(|_| self.world.is_some()) {
            let Some((frame, holder)) = self.frame.zip(picture.holder(thing)) else {
                continue;
            };
            for (owner, look) in self.references(thing, frame) {
                let Some(from) = picture
                    .holder(owner)
                    .filter(|&from| from != holder || owner == thing)
                else {
                    continue;
                };
                for to in std::iter::successors(Some(holder), |&inner| picture.inside[inner]) {
                    changed.entry((from, to)).or_default().push(look);
                }
            }
        }
        let known = picture.edges.iter().map(|edge| {
            let mut looks = changed.remove(&(edge.owner, edge.dependent)).unwrap_or_default();
            if looks.len() < edge.count as usize {
                looks.push(EdgeStyle {
                    blocks: edge.blocks,
                    ..EdgeStyle::default()
                });
            }
            let remaining = looks
                .into_iter()
                .min_by_key(|look| (look.removed, look.label.is_none()));
            remaining.unwrap_or_default()
        });
        let known = known.collect();
        let added = changed.into_iter().filter(|((_, to), _)| !picture.open[*to]);
        EdgeLooks {
            known,
            added: added.map(|(ends, looks)| (ends, looks[0])).collect(),
        }
    }
}

/// The things that a step is about.
pub fn current(catalog: &Catalog, frame: &Frame) -> BTreeSet<ObjectId> {
    frame
        .effects
        .iter()
        .filter_map(|effect| match effect {
            Effect::Written { after, .. } => catalog.of_object(after),
            Effect::Delivered { object, .. } => catalog.of_object(object),
            Effect::Dequeued {
                item: Item::Node { identity, .. },
                ..
            }
            | Effect::Decided { item: identity, .. } => catalog.by_identity(identity),
            _ => None,
        })
        .collect()
}
