use super::thing_name::ObjectName;
use crate::cluster::Source;
use crate::components::{CopyButton, FateMark, RuleLink};
use crate::lenses::deletion::legacy::use_desk;
use crate::state::{IndexedFindings, mark_of};
use crate::ui::use_lang;
use kubeloupe_formats::diagnosis::{CauseReport, StepReport};
use kubeloupe_formats::text::outcome;
use std::rc::Rc;
use yew::prelude::*;

/// How many findings of one cause are listed.
const SHOWN: usize = 100;

/// One root cause.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The open source.
    pub source: Rc<Source>,
    /// Its diagnosis.
    pub diagnosed: Rc<IndexedFindings>,
    /// The index of the cause.
    pub number: usize,
    /// The cause, in `language`.
    pub cause: Rc<CauseReport>,
}

/// The evidence for a cause, the objects that it affects, and the steps that remove it.
#[component]
pub fn CauseDetails(
    Props {
        source,
        diagnosed,
        number,
        cause,
    }: &Props,
) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let thing = |index: usize| source.catalog.by_key(&diagnosed.list()[index].object.key());
    let finding = |index: usize| {
        let (finding, desk) = (&diagnosed.list()[index], desk.clone());
        html! {
            <li key={index}>
                <FateMark mark={mark_of(finding.outcome)} />
                <p>
                    if let Some(thing) = thing(index) {
                        <button type="button" class="thing" onclick={move |_| desk.choose_seen(thing)}><ObjectName source={source.clone()} {thing} /></button>
                    }
                    {format!(" ({}) {} ", outcome(finding.outcome, lang), diagnosed.findings.describe(finding, lang))}
                    <RuleLink rule={finding.rule.0} />
                </p>
            </li>
        }
    };
    let step = |(index, step): (usize, &StepReport)| {
        let commands = step.commands.join("\n");
        let apply = diagnosed.findings.fix(*number, index).map(|fix| {
            let (desk, focus) = (desk.clone(), thing(cause.findings[0]));
            html! { <button type="button" class="ghost" onclick={move |_| desk.playback.apply_fix(&fix, focus)}>{tr!(lang, findings_simulate_fix)}</button> }
        });
        html! {
            <li key={index} class="fix" data-step={step.step}>
                <p><b>{step.label(lang)}</b>{" "}{step.what.clone()}</p>
                for caution in step.cautions(lang) {
                    <p class="caution">{caution}</p>
                }
                if !step.notes.is_empty() {
                    <p class="effects">{step.notes.join(" ")}</p>
                }
                if !commands.is_empty() {
                    <pre tabindex="0" aria-label={tr!(lang, findings_commands)}><code>{commands.clone()}</code></pre>
                }
                <p class="deeds">
                    if !commands.is_empty() {
                        <CopyButton label={tr!(lang, findings_copy_command)} text={Callback::from(move |()| commands.clone())} />
                    }
                    {apply}
                </p>
            </li>
        }
    };
    html! {
        <div class="finding-details">
            for evidence in &cause.evidence {
                <p>{evidence.clone()}</p>
            }
            <ul class="affected">
                for &index in cause.findings.iter().take(SHOWN) {
                    {finding(index)}
                }
            </ul>
            if cause.findings.len() > SHOWN {
                <p>{tr!(lang, app_more, count = cause.findings.len() - SHOWN)}</p>
            }
            <ol class="fixes">
                for numbered in cause.steps.iter().enumerate() {
                    {step(numbered)}
                }
            </ol>
        </div>
    }
}
