use super::state::{Msg, Options, Preset, SIDES};
use super::{PanelProps, text};
use crate::ui::use_lang;
use yew::prelude::*;

/// The presets, and the totals of each run.
#[component]
pub fn Summary(PanelProps { state, act }: &PanelProps) -> Html {
    let lang = use_lang();
    let options = &state.options;
    let unchanged = state
        .preset()
        .filter(|preset| [Options::default(), preset.options()].contains(options))
        .map(|preset| preset.slug);
    let outcomes = use_memo([0, 1].map(|side| state.series(side).cloned()), |runs| {
        runs.clone()
            .map(|series| series.map(|series| series.outcome()).unwrap_or_default())
    });
    html! {
        <section class="nodes-answer" aria-label={tr!(lang, nodes_result)}>
            <div class="presets" role="group" aria-label={tr!(lang, nodes_presets)}>
                <span class="caption">{tr!(lang, nodes_presets)}</span>
                for preset in Preset::ALL {
                    <button type="button" class="ghost" data-preset={preset.slug} aria-pressed={(unchanged == Some(preset.slug)).to_string()} onclick={act.reform(move |_| Msg::Preset(preset))}>{(preset.label)(lang)}</button>
                }
            </div>
            <div class="outcomes">
                for side in 0..=usize::from(options.compares) {
                    <div class="outcome" data-side={SIDES[side]} data-complete={state.is_complete(side).to_string()}>
                        if options.compares {
                            <button type="button" class="ghost side" aria-pressed={(options.side == side).to_string()} title={tr!(lang, nodes_side_label)} onclick={act.reform(move |_| Msg::Show(side))}>{SIDES[side]}</button>
                        }
                        <dl class="spoiler">
                            for (label, value, first) in text::outcome(lang, &outcomes[side]) {
                                <div key={label}><dt>{label}</dt><dd><b>{value}</b>if let Some(first) = first { <small>{first}</small> }</dd></div>
                            }
                        </dl>
                        <span class="running" role="status">{text::progress(lang, state, side)}</span>
                    </div>
                }
            </div>
        </section>
    }
}
