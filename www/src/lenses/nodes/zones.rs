use super::PanelProps;
use super::state::{Mark, SIDES, zone_note};
use super::zone_card::ZoneCard;
use crate::ui::use_lang;
use yew::prelude::*;

/// The zone cards and their legend. Runs with and without the circuit breaker are shown together.
#[component]
pub fn Zones(PanelProps { state, act }: &PanelProps) -> Html {
    let lang = use_lang();
    let runs = [0, 1].map(|side| state.series(side).cloned());
    let rows = runs.clone().map(|series| series?.index(state.cursor()));
    let samples = use_memo((runs.clone(), rows), |(runs, rows)| {
        [0, 1].map(|side| {
            let (series, index) = runs[side].as_ref().zip(rows[side])?;
            Some((series.rows[index].clone(), series.bits(index)))
        })
    });
    let marks = use_memo(runs, |runs| {
        let zones = || {
            runs.iter()
                .flatten()
                .flat_map(|series| &series.rows)
                .flat_map(|row| row.zones.iter())
        };
        let occurs = |mark: &Mark| zones().any(|zone| zone.count(*mark) > 0);
        Mark::ALL.into_iter().filter(occurs).collect::<Vec<_>>()
    });
    let settings = [0, 1].map(|side| state.options.changes[side].apply(state.base_settings()));
    let paired = state.options.compares && settings[0].breaker != settings[1].breaker;
    html! {
        <section class={classes!("zone-rows", paired.then_some("paired"))} aria-label={tr!(lang, nodes_zones)}>
            for side in (0..2).filter(|side| paired || *side == state.options.side) {
                if paired {
                    <p class="zone-run">
                        <b>{tr!(lang, nodes_breaker_run, side = SIDES[side], enabled = settings[side].breaker)}</b>
                        {" "}{tr!(lang, nodes_breaker_effect, enabled = settings[side].breaker)}
                    </p>
                }
                <div class="zones">
                    if let (Some(fleet), Some((row, bits))) = (&state.fleet, &samples[side]) {
                        for (number, zone) in row.zones.iter().enumerate() {
                            <ZoneCard
                                key={number}
                                fleet={fleet.clone()}
                                {number}
                                zone={zone.clone()}
                                bits={bits.clone()}
                                at={row.at}
                                cursor={state.cursor()}
                                note={zone_note(zone, row, &settings[side])}
                                chosen={state.chosen.clone()}
                                target={state.zone == Some(number)}
                                {act}
                            />
                        }
                    } else {
                        <p class="none">{state.error.as_deref().unwrap_or(tr!(lang, nodes_loading))}</p>
                    }
                </div>
            }
            <ul class="node-legend" aria-label={tr!(lang, nodes_legend)}>
                for mark in marks.iter() {
                    <li><i class={classes!("nd", mark.class())} aria-hidden="true">{mark.symbol()}</i>{mark.label(lang)}</li>
                }
            </ul>
        </section>
    }
}
