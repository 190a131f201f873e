use super::code_stage::CodeStage;
use super::collide_stage::CollideStage;
use super::compare_stage::CompareStage;
use super::dump_stage::DumpStage;
use super::jobs::use_send;
use super::makers_stage::MakersStage;
use super::overview_stage::overview_stage;
use super::revision_stage::RevisionStage;
use super::state::{Comparison, HashAct, HashView, Stage, Subject};
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_formats::template::RevisionComparison;
use std::rc::Rc;
use yew::prelude::*;

/// What the middle shows.
#[derive(Properties, Clone)]
pub struct Props {
    /// The view.
    pub view: Rc<HashView>,
    /// What is looked at.
    pub subject: Rc<Subject>,
    /// What it is compared with.
    pub comparison: Option<Rc<Comparison>>,
    /// The comparison with the previous revision, which replaces `comparison`.
    pub revisions: Option<Rc<RevisionComparison>>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.view, &other.view)
            && self.subject == other.subject
            && self.comparison == other.comparison
            && self.revisions == other.revisions
    }
}

/// The middle: one of the questions.
#[component]
pub fn StagePanel(
    Props {
        view,
        subject,
        comparison,
        revisions,
    }: &Props,
) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let tabs = [
        (tr!(lang, hash_tab_overview), tr!(lang, hash_tab_overview_about)),
        (tr!(lang, hash_tab_input), tr!(lang, hash_tab_input_about)),
        (tr!(lang, hash_tab_compare), tr!(lang, hash_tab_compare_about)),
        (tr!(lang, hash_tab_versions), tr!(lang, hash_tab_versions_about)),
        (tr!(lang, hash_tab_collision), tr!(lang, hash_tab_collision_about)),
        (tr!(lang, hash_tab_encoding), tr!(lang, hash_tab_encoding_about)),
    ];
    let choices = tabs
        .map(|(title, about)| Segment::explained(title, about))
        .to_vec();
    let on_choose = Callback::from(move |number: usize| {
        send.emit(HashAct::Stage(Stage::of_tab(number).unwrap_or_default()))
    });
    let content = match view.stage {
        Stage::Overview => overview_stage(subject, view.collision_count(), lang),
        Stage::Dump => html! {
            <DumpStage
                subject={subject.clone()}
                comparison={comparison.clone().filter(|_| view.other.is_some())}
                part={view.part}
                all={view.all_fields}
                broken={view.broken}
            />
        },
        Stage::Compare => match revisions {
            Some(revisions) => html! { <RevisionStage revisions={revisions.clone()} /> },
            None => html! { <CompareStage comparison={comparison.clone()} /> },
        },
        Stage::Makers => html! {
            <MakersStage makers={view.makers.clone()} subject={subject.clone()} label={view.label.clone()} entries={view.entries.clone()} chosen={view.chosen} />
        },
        Stage::Collide => html! { <CollideStage search={view.search.clone()} image={view.wanted_image()} /> },
        Stage::Code => html! { <CodeStage sum={subject.row.sum} /> },
    };
    html! {
        <section class="hash-stage" aria-label={tabs[view.stage.tab()].0}>
            <div class="hash-stage-tools">
                <Segments label={tr!(lang, hash_tabs)} {choices} chosen={view.stage.tab()} {on_choose} />
            </div>
            {content}
        </section>
    }
}
