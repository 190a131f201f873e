use super::cause_details::CauseDetails;
use crate::cluster::Source;
use crate::components::{CopyButton, FateMark};
use crate::lenses::deletion::legacy::{Act, use_desk};
use crate::state::{IndexedFindings, mark_of};
use crate::ui::use_lang;
use kubeloupe_formats::diagnosis::CauseReport;
use std::rc::Rc;
use yew::prelude::*;

/// The findings.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
    /// What is wrong with it.
    pub diagnosed: Option<Rc<IndexedFindings>>,
    /// The index of the expanded cause.
    pub cause: Option<usize>,
}

/// How many causes are listed.
const SHOWN: usize = 100;

/// The root causes, the most urgent first. One of them can be expanded.
#[component]
pub fn FindingsPanel(props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let causes = use_memo((props.diagnosed.clone(), lang), |(diagnosed, lang)| {
        let causes = diagnosed
            .iter()
            .flat_map(|diagnosed| diagnosed.findings.causes(*lang));
        causes.take(SHOWN).map(Rc::new).collect::<Vec<_>>()
    });
    let Some(diagnosed) = &props.diagnosed else {
        return html! { <div class="findings"><p class="nothing">{tr!(lang, progress_computing)}</p></div> };
    };
    let row = |(number, cause): (usize, &Rc<CauseReport>)| {
        let (open, desk) = (props.cause == Some(number), desk.clone());
        let first = &diagnosed.list()[cause.findings[0]];
        let thing = props.source.catalog.by_key(&first.object.key());
        let onclick = move |_: MouseEvent| {
            desk.act(Act::Cause((!open).then_some(number)));
            if let Some(thing) = thing {
                desk.choose_seen(thing);
            }
        };
        html! {
            <li key={number} class={classes!(open.then_some("open"))} data-cause={cause.id}>
                <button type="button" class="finding" aria-expanded={open.to_string()} {onclick}>
                    <FateMark mark={mark_of(first.outcome)} />
                    <span>{cause.what.clone()}</span>
                    <span class="when">{tr!(lang, findings_count, count = cause.findings.len())}</span>
                </button>
                if open {
                    <CauseDetails source={props.source.clone()} diagnosed={diagnosed.clone()} {number} cause={cause.clone()} />
                }
            </li>
        }
    };
    let report = {
        let desk = desk.clone();
        Callback::from(move |()| desk.findings_text())
    };
    let hidden = diagnosed.findings.causes(lang).len() - causes.len();
    html! {
        <div class="findings" tabindex="0" role="region" aria-label={tr!(lang, findings_title)}>
            <div class="findings-head">
                <p>{diagnosed.findings.summary(lang).join(" ")}</p>
                if !causes.is_empty() {
                    <CopyButton label={tr!(lang, findings_copy_report)} text={report} />
                }
            </div>
            <ul class="finding-list">
                for numbered in causes.iter().enumerate() {
                    {row(numbered)}
                }
            </ul>
            if hidden > 0 {
                <p class="nothing">{tr!(lang, app_more, count = hidden)}</p>
            }
        </div>
    }
}
