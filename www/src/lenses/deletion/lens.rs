use super::collector_sheet::CollectorSheet;
use super::deck::Deck;
use super::draw::{AddSheet, use_draw_keys};
use super::expected_sheet::ExpectedSheet;
use super::impact_summary::ImpactSummary;
use super::legacy::{Act, Desk, Sheet, use_view};
use super::question_bar::QuestionBar;
use super::script_bar::ScriptBar;
use super::time_panel::TimePanel;
use crate::components::MissingInput;
use crate::hooks::{use_lens_keys, use_main_tag};
use crate::lenses::props::LensProps;
use crate::ui::StepCommand;
use yew::prelude::*;

/// Shows what a deletion removes, and plays it step by step.
#[component]
pub fn DeletionLens(LensProps { hidden }: &LensProps) -> Html {
    let (main, (view, desk)) = (use_main_tag(), use_view());
    use_draw_keys();
    let keys = desk.clone();
    let on_key = move |event: KeyboardEvent| {
        keys.playback.command(match event.key().as_str() {
            " " => StepCommand::Play(!keys.playback.state().playing),
            "ArrowRight" => StepCommand::Next,
            "ArrowLeft" => StepCommand::Back,
            "Home" => StepCommand::Start,
            "End" => StepCommand::End,
            "Escape" => {
                keys.act(Act::Sheet(None));
                return false;
            }
            _ => return false,
        });
        true
    };
    use_lens_keys(*hidden, on_key.into());
    let revision = view.frame.as_ref().map_or(0, |frame| frame.revision);
    let sheet = match (view.sheet, view.source.clone(), view.forecast.scenario.clone()) {
        (Some(Sheet::Add), Some(source), _) => {
            html! { <AddSheet {source} watching={view.frame.is_some()} selected={view.selected} /> }
        }
        (Some(Sheet::Collector), Some(source), _) => html! { <CollectorSheet {source} {revision} /> },
        (Some(Sheet::Expected), _, Some(told)) => html! { <ExpectedSheet {told} /> },
        _ => Html::default(),
    };
    // The key resets the panels for a new source, in which object ids have another meaning.
    html! {
        <ContextProvider<Desk> context={desk}>
        <@{main} class="deletion-lens" data-main="" data-played={view.frame.as_ref().is_some_and(|frame| frame.is_end()).then_some("")} data-advanced={view.advanced.then_some("")} hidden={*hidden}>
            if let (Some(told), Some(source)) = (view.forecast.played().cloned(), view.source.clone()) {
                <ScriptBar {source} {told} frame={view.frame.clone()} sheet={view.sheet} />
            } else {
            <QuestionBar
                source={view.source.clone()}
                question={view.question.clone()}
                cascade={view.forecast.cascade}
                answers={view.forecast.policies.clone()}
                stopped={view.stopped}
                watching={view.frame.is_some()}
                has_script={view.forecast.scenario.is_some()}
            />
            if let Some(source) = view.source.clone().filter(|_| !view.question.is_empty()) {
                <ImpactSummary {source} answer={view.forecast.planned().cloned()} />
            }
            }
            <MissingInput source={view.source.clone()} />
            <Deck key={view.lineage} view={view.clone()} />
            <TimePanel view={view.clone()} />
        </@>
        {sheet}
        </ContextProvider<Desk>>
    }
}
