//! Text for the forecast summary and the controller selection.

use super::Words;
use crate::state::call_in;
use kubeloupe_core::analyse::Because;
use kubeloupe_core::object::{Name, Names};
use kubeloupe_formats::text::{Lang, explanation};

/// The catalogue of one language.
#[derive(Debug)]
pub struct ImpactWords {
    pub lang: Lang,
    pub summary: &'static str,
    pub assumptions: fn(usize) -> String,
    pub volumes_destroyed: fn(usize) -> String,
    pub deleted_later: fn(usize) -> String,
    pub if_finalized: &'static str,
    pub created: &'static str,
    pub show_all: fn(usize) -> String,
    pub created_in_playback: &'static str,
    pub implied_namespace: &'static str,
    pub controllers: fn(usize, usize) -> String,
    pub controllers_about: &'static str,
    pub controllers_of_scenario: &'static str,
    pub inferred: &'static str,
    pub select_all: &'static str,
    pub syncs: fn(&str, &str) -> String,
    pub why_sync: &'static str,
    reason: fn(&str, &str) -> String,
}

pub(super) static ENGLISH: ImpactWords = ImpactWords {
    lang: Lang::En,
    summary: "Forecast summary",
    assumptions: |count| format!("Assumptions ({count})"),
    volumes_destroyed: |count| match count {
        1 => "destroys 1 volume".to_owned(),
        _ => format!("destroys {count} volumes"),
    },
    deleted_later: |count| format!("{count} deleted if finalized"),
    if_finalized: "Once operators remove their finalizers",
    created: "Created by controllers",
    show_all: |count| format!("Show all {count}"),
    created_in_playback: "This object is created during playback.",
    implied_namespace: "This Namespace is not in the dump. It is assumed to exist because it contains objects.",
    controllers: |selected, all| format!("Controllers: {selected} of {all}"),
    controllers_about: "The selection applies to the open cluster. Node controllers run only in scenarios and on the Nodes page.",
    controllers_of_scenario: "The scenario file selects the controllers.",
    inferred: "inferred",
    select_all: "Select all",
    syncs: |controller, object| format!("The {controller} controller syncs {object}"),
    why_sync: "the object is in the controller's work queue",
    reason: |text, objects| match objects {
        "" => format!("{text}."),
        _ => format!("{text} ({objects})."),
    },
};

pub(super) static CHINESE: ImpactWords = ImpactWords {
    lang: Lang::Zh,
    summary: "预测摘要",
    assumptions: |count| format!("假设（{count}）"),
    volumes_destroyed: |count| format!("销毁 {count} 个卷"),
    deleted_later: |count| format!("终结后删除 {count} 个"),
    if_finalized: "Operator 移除 finalizer 之后",
    created: "由控制器创建",
    show_all: |count| format!("显示全部 {count} 个"),
    created_in_playback: "此对象在回放过程中创建。",
    implied_namespace: "转储中没有此命名空间。由于其中包含对象，假定它存在。",
    controllers: |selected, all| format!("控制器：已选 {selected} 个，共 {all} 个"),
    controllers_about: "此选择适用于当前打开的集群。节点控制器仅在场景和“节点”页面中运行。",
    controllers_of_scenario: "控制器由场景文件指定。",
    inferred: "推断",
    select_all: "全选",
    syncs: |controller, object| format!("{controller} 控制器同步 {object}"),
    why_sync: "该对象在控制器的工作队列中",
    reason: |text, objects| match objects {
        "" => format!("{text}。"),
        _ => format!("{text}（{objects}）。"),
    },
};

impl ImpactWords {
    /// Ends a caption with the language's full stop.
    pub fn sentence(&self, caption: &str) -> String {
        (self.reason)(caption, "")
    }
}

/// One reason of a verdict as a sentence.
pub fn explain(words: &Words, names: &Names, because: &Because) -> String {
    let objects: Vec<String> = because
        .refs
        .iter()
        .filter(|one| one.name != Name::EMPTY)
        .map(|one| call_in(names, one))
        .collect();
    let objects = objects.join(", ");
    if because.rule.is_of_reconciler() {
        (words.impact.reason)(explanation(because, words.impact.lang), &objects)
    } else {
        (words.reason)(because.reason, &objects)
    }
}
