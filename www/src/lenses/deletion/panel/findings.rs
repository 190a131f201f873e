use super::parts::{button, limited_list, object_link};
use crate::cluster::{ObjectId, Source};
use crate::components::{CopyButton, FateMark, LessonLink, RuleLink};
use crate::lenses::deletion::model::{IndexedFindings, SimulatedFix, mark_of};
use crate::lenses::deletion::state::{DeletionStores, use_deletion, use_forecast};
use crate::ui::{Icon, Shape, use_lang};
use kubeloupe_formats::diagnosis::internal::CauseReport;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::outcome;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// How many causes, and how many findings of one cause, are listed. The report has all of them.
const MAX_ROWS: usize = 100;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub source: Rc<Source>,
    /// The index of the expanded cause.
    pub expanded: Option<usize>,
    pub on_cause: Callback<Option<usize>>,
    pub on_select: Callback<ObjectId>,
    pub on_details: Callback<ObjectId>,
}

/// The root causes, most urgent first. One can be expanded to its evidence and remedies.
#[component]
pub fn Findings(props: &Props) -> Html {
    let (lang, stores, forecast) = (use_lang(), use_deletion(), use_forecast());
    let causes = use_memo((forecast.findings().cloned(), lang), |(findings, lang)| {
        let causes = findings
            .iter()
            .flat_map(|findings| findings.findings.causes(*lang));
        causes.take(MAX_ROWS).collect::<Vec<_>>()
    });
    let expanded_node = use_node_ref();
    use_effect_with((props.expanded, expanded_node.clone()), |(_, node)| {
        if let Some(element) = node.cast::<Element>() {
            let options = web_sys::ScrollIntoViewOptions::new();
            options.set_block(web_sys::ScrollLogicalPosition::Nearest);
            element.scroll_into_view_with_scroll_into_view_options(&options);
        }
    });
    let Some(findings) = forecast.findings() else {
        return html! { <p class="hint">{tr!(lang, progress_computing)}</p> };
    };
    let row = |index: usize| {
        let cause = &causes[index];
        let is_only = causes.len() == 1;
        let is_expanded = is_only || props.expanded == Some(index);
        let first = &findings.list()[cause.findings[0]];
        let onclick = {
            let (id, on_select) = (
                props.source.catalog.by_key(&first.object.key()),
                props.on_select.clone(),
            );
            props.on_cause.reform(move |_| {
                if let Some(id) = id {
                    on_select.emit(id);
                }
                (!is_expanded).then_some(index)
            })
        };
        html! {
            <div ref={if is_expanded { expanded_node.clone() } else { NodeRef::default() }} data-cause={cause.id}>
                <button type="button" class="cause" aria-expanded={is_expanded.to_string()} {onclick}>
                    <FateMark mark={mark_of(first.outcome)} />
                    <span>{&cause.what}</span>
                    <small>{tr!(lang, findings_count, count = cause.findings.len())}</small>
                    <Icon shape={Shape::Down} />
                </button>
                if is_expanded { {cause_details(lang, &stores, props, findings, index, cause)} }
            </div>
        }
    };
    let omission = forecast
        .revised
        .as_ref()
        .and_then(|revised| revised.omission(lang));
    let report = {
        let stores = stores.clone();
        Callback::from(move |()| stores.findings_text())
    };
    html! {
        <>
            if let Some(revised) = &forecast.revised {
                <p class="callout changed" role="status">{revised.summary(lang)}</p>
            }
            if omission.is_none() || !findings.list().is_empty() {
                <p>{findings.findings.summary(lang).join(" ")}</p>
            }
            if let Some(omission) = omission { <p>{omission}</p> }
            {limited_list(lang, "causes", findings.findings.causes(lang).len(), MAX_ROWS, &row)}
            <p class="actions"><CopyButton label={tr!(lang, findings_copy_report)} text={report} /></p>
        </>
    }
}

fn cause_details(
    lang: Lang,
    stores: &DeletionStores,
    props: &Props,
    findings: &IndexedFindings,
    cause_index: usize,
    cause: &CauseReport,
) -> Html {
    let catalog = &props.source.catalog;
    let finding = |index: usize| &findings.list()[cause.findings[index]];
    let object = |index: usize| catalog.by_key(&finding(index).object.key());
    let affected = |index: usize| {
        let finding = finding(index);
        html! {
            <>
                if let Some(id) = object(index) { {object_link(catalog, id, &props.on_details)} }
                {format!(" ({}) {} ", outcome(finding.outcome, lang), findings.findings.describe(finding, lang))}
                <RuleLink rule={finding.rule.0} />
            </>
        }
    };
    let remedy = |index: usize| {
        let step = &cause.steps[index];
        let commands = step.commands.join("\n");
        let simulate = SimulatedFix::of(&findings.findings, cause_index, cause, index).map(|fix| {
            let (stores, focus, on_cause) = (stores.clone(), object(0), props.on_cause.clone());
            let onclick = Callback::from(move |_| {
                // The fix renumbers the causes.
                on_cause.emit(None);
                stores.playback.apply_fix(&fix, focus);
            });
            button(tr!(lang, findings_simulate_fix), onclick)
        });
        html! {
            <div class="remedy" data-remedy={step.step}>
                <p><b>{step.label(lang)}</b>{" "}{&step.what}</p>
                for caution in step.cautions(lang) { <p class="caution">{caution}</p> }
                if !step.notes.is_empty() { <p class="hint">{step.notes.join(" ")}</p> }
                if !commands.is_empty() { <pre><code>{&commands}</code></pre> }
                <p class="actions">
                    {simulate}
                    if !commands.is_empty() {
                        <CopyButton label={tr!(lang, findings_copy_command)} text={Callback::from(move |()| commands.clone())} />
                    }
                </p>
            </div>
        }
    };
    html! {
        <div class="cause-details">
            for evidence in &cause.evidence { <p>{evidence}</p> }
            <LessonLink lesson={cause.lesson.map(AttrValue::from)} />
            <h3>{tr!(lang, findings_affected)}</h3>
            {limited_list(lang, "cause-objects", cause.findings.len(), MAX_ROWS, &affected)}
            if !cause.steps.is_empty() { <h3>{tr!(lang, findings_remedies)}</h3> }
            {limited_list(lang, "remedies", cause.steps.len(), usize::MAX, &remedy)}
        </div>
    }
}
