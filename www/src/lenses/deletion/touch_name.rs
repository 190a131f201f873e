use crate::cluster::{Source, Touch, call};
use crate::text::queue_name;
use kubeloupe_formats::text::Lang;

/// What a breakpoint is on, in words.
pub fn touch_name(lang: Lang, source: Option<&Source>, touch: Touch) -> String {
    let thing = |thing| {
        source.map_or_else(String::new, |source| {
            call(&source.catalog, &source.catalog.get(thing).identity)
        })
    };
    match touch {
        Touch::Thing(one) => thing(one),
        Touch::Decision(one) => tr!(lang, breakpoint_decision, object = thing(one)),
        Touch::Rule(rule) => tr!(lang, rule_title, rule = rule),
        Touch::Queue(queue) => queue_name(queue).to_owned(),
        Touch::Kind(kind) => kind.label(lang).to_owned(),
    }
}
