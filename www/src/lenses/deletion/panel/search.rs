//! Finds and orders the rows of the object list.

use crate::cluster::{Catalog, Mark, ObjectId, Outcomes, Source, StuckState};
use crate::text::short_kind;
use kubeloupe_core::Map;
use kubeloupe_core::analyse::internal::ObjectOutcome;
use kubeloupe_core::object::Name;

/// The number of ways in which a name can match. See [`Query::rank`].
const NAME_RANKS: usize = 4;

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Row {
    pub id: ObjectId,
    /// The number of the object's owners that are listed above it.
    pub depth: u8,
}

/// The objects that match `query`, each namespace as trees of owners and dependents.
///
/// Without search words, the objects that the deletion affects come first, led by destroyed volumes. With them, the
/// named kind and the closest names come first.
pub fn search(source: &Source, outcomes: Option<&Outcomes>, query: &str) -> Vec<Row> {
    let (catalog, forest) = (&source.catalog, &source.forest);
    let mut query = Query::parse(query);
    let mut sections: [Vec<Row>; 2 * NAME_RANKS] = Default::default();
    for (_, roots) in forest.namespaces() {
        // Each entry has its owner's section and depth, if the owner is listed.
        let mut stack: Vec<(ObjectId, Option<(usize, u8)>)> =
            roots.iter().rev().map(|&id| (id, None)).collect();
        while let Some((id, owner)) = stack.pop() {
            let place = query.matches(catalog, outcomes, id).then(|| {
                if !query.words.is_empty() {
                    return (query.rank(catalog, id), 0);
                }
                let section = outcomes.map_or(0, |outcomes| relevance(outcomes, id));
                match owner {
                    Some((owners, depth)) if owners == section => (section, depth.saturating_add(1)),
                    _ => (section, 0),
                }
            });
            if let Some((section, depth)) = place {
                sections[section].push(Row { id, depth });
            }
            stack.extend(forest.children(id).iter().rev().map(|&child| (child, place)));
        }
    }
    sections.concat()
}

fn relevance(outcomes: &Outcomes, id: ObjectId) -> usize {
    let verdict = outcomes.finalized_verdict(id).or(outcomes.verdict(id));
    match verdict {
        None => 3,
        Some(verdict) if !outcomes.impact.is_relevant(verdict) => 2,
        Some(verdict) => usize::from(!verdict.destroys_data()),
    }
}

/// Search words and filters. All words must match; filters with the same prefix are alternatives.
#[derive(Default)]
struct Query {
    kinds: Vec<String>,
    namespaces: Vec<String>,
    fates: Vec<String>,
    words: Vec<String>,
    /// The lowercase name and the short name of each kind.
    kind_names: Map<Name, (String, String)>,
}

impl Query {
    fn parse(text: &str) -> Self {
        let mut query = Query::default();
        for word in text.to_lowercase().split_whitespace() {
            let (list, value) = match word.split_once(':') {
                Some(("kind" | "k", value)) => (&mut query.kinds, value),
                Some(("ns" | "namespace" | "n", value)) => (&mut query.namespaces, value),
                Some(("fate" | "f", value)) => (&mut query.fates, value),
                _ => (&mut query.words, word),
            };
            if !value.is_empty() {
                list.push(value.to_owned());
            }
        }
        query
    }

    fn matches(&mut self, catalog: &Catalog, outcomes: Option<&Outcomes>, id: ObjectId) -> bool {
        let identity = &catalog.get(id).identity;
        let (kind, short) = &*self.kind_names.entry(identity.kind).or_insert_with(|| {
            let kind = catalog.kind_of(id).to_lowercase();
            let short = short_kind(&kind).to_string();
            (kind, short)
        });
        let (namespace, name) = (catalog.namespace_of(id), catalog.name_of(id));
        let any = |filters: &[String], test: &dyn Fn(&str) -> bool| {
            filters.is_empty() || filters.iter().any(|filter| test(filter))
        };
        let is_kind = |word: &str| short == word || word.strip_suffix('s') == Some(kind);
        any(&self.kinds, &|word| kind.starts_with(word) || is_kind(word))
            && any(&self.namespaces, &|word| {
                namespace.starts_with(word) || (word == "-" && namespace.is_empty())
            })
            && any(&self.fates, &|word| {
                let verdict = outcomes.and_then(|outcomes| outcomes.verdict(id));
                let fate = verdict.map_or(ObjectOutcome::Untouched, |verdict| verdict.fate);
                // `stuck` also finds the objects that will be stuck.
                let name = StuckState::of(fate, true).map_or(Mark::of(fate).word(), StuckState::word);
                name.starts_with(word)
            })
            && self.words.iter().map(String::as_str).all(|word| {
                name.contains(word)
                    || namespace.contains(word)
                    || kind.contains(word)
                    || is_kind(word)
                    || catalog.text(identity.uid).starts_with(word)
                    || word.split_once('/').is_some_and(|(before, after)| {
                        (namespace.ends_with(before) || before == kind || is_kind(before))
                            && name.starts_with(after)
                    })
            })
    }

    /// The section of an object that [matches](Self::matches). Objects whose kind a word names come first. Then a whole
    /// name precedes the start of a name, and an owner precedes the dependents that share its name.
    fn rank(&self, catalog: &Catalog, id: ObjectId) -> usize {
        let (entry, name) = (catalog.get(id), catalog.name_of(id));
        let (kind, short) = &self.kind_names[&entry.identity.kind];
        let names_kind = self.words.iter().any(|word| {
            let word = word.split('/').next().unwrap_or(word);
            word == kind || word == short || word.strip_suffix('s') == Some(kind)
        });
        let ranks = self
            .words
            .iter()
            .map(|word| match word.rsplit('/').next().unwrap_or(word) {
                word if name == word => usize::from(!entry.owners.is_empty()),
                word if name.starts_with(word) => 2,
                _ => 3,
            });
        ranks.min().unwrap_or(3) + if names_kind { 0 } else { NAME_RANKS }
    }
}

#[cfg(test)]
mod tests {
    use super::search;
    use crate::cluster::Sample;
    use crate::lenses::deletion::model::{opened_full_dump, opened_sample};

    #[test]
    fn rows_follow_owners_until_search_words_rank_them() {
        let source = opened_sample(Sample::BASIC);
        let cases = [
            ("ns:shop", "api .token web .shared .web-1 ..web-1-a ..web-1-b"),
            ("kind:rs kind:pods", "web-1 .web-1-a .web-1-b"),
            ("ns:-", "shop"),
            ("WEB-1-b", "web-1-b"),
            ("deploy web", "web"),
            ("shop/to", "token"),
            ("u-shared", "shared"),
            ("shop kind:secret kind:namespace", "shop token"),
            ("web api", ""),
        ];
        for (query, expected) in cases {
            let rows = search(&source, None, query).into_iter();
            let names = rows.map(|row| ".".repeat(row.depth.into()) + source.catalog.name_of(row.id));
            assert_eq!(names.collect::<Vec<_>>().join(" "), expected, "{query}");
        }
    }

    #[test]
    fn a_word_that_names_a_kind_puts_that_kind_first() {
        let source = opened_full_dump();
        for (query, kind) in [
            ("node", "Node"),
            ("nodes", "Node"),
            ("node worker-1", "Node"),
            ("node/worker-1", "Node"),
            ("worker-1", "Node"),
            ("lease worker-1", "Lease"),
            ("service", "Service"),
            ("role", "Role"),
        ] {
            let first = search(&source, None, query)[0].id;
            assert_eq!(source.catalog.kind_of(first), kind, "{query}");
        }
    }
}
