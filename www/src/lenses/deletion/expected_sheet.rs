use crate::components::SheetFrame;
use crate::state::OpenScenario;
use crate::ui::use_lang;
use std::rc::Rc;
use yew::prelude::*;

/// Of which scenario.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The scenario.
    pub told: Rc<OpenScenario>,
}

/// What a scenario expects of each object, and what there is, in the words of scenario files.
#[component]
pub fn ExpectedSheet(Props { told }: &Props) -> Html {
    let lang = use_lang();
    html! {
        <SheetFrame title={tr!(lang, scenario_checks_passed, passed = told.as_expected(), count = told.expectations.len())} class="expected">
            <div class="scroll" tabindex="0" role="region" aria-label={tr!(lang, scenario_checks)}>
                <table>
                    <thead><tr><th scope="col">{tr!(lang, scenario_object)}</th><th scope="col">{tr!(lang, scenario_expected)}</th><th scope="col">{tr!(lang, scenario_actual)}</th><th scope="col"><span class="unseen">{tr!(lang, scenario_result)}</span></th></tr></thead>
                    <tbody>
                        for (number, one) in told.expectations.iter().enumerate() {
                            <tr key={number} class={if one.ok { "ok" } else { "bad" }}>
                                <th scope="row">{one.reference.clone()}</th>
                                <td>{one.expected.clone()}</td>
                                <td>{one.actual.clone()}</td>
                                <td>{if one.ok { tr!(lang, scenario_passed) } else { tr!(lang, scenario_failed) }}</td>
                            </tr>
                        }
                    </tbody>
                </table>
            </div>
        </SheetFrame>
    }
}
