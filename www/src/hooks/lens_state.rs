use super::Desk;
use crate::state::{Act, Lens, LensExports, LensRequest, LensSource, LensState, Script};
use kubeloupe_formats::scenario::Scenario;
use serde_json::Value;
use std::rc::Rc;
use std::sync::Arc;

impl Desk {
    /// Registers the functions that return the state of a lens.
    pub fn register_lens(&self, lens: Lens, exports: LensExports) {
        self.0.lenses.borrow_mut()[lens as usize] = Some(Rc::new(exports));
    }

    /// Hands a scenario to the lens that is shown, or switches to Deletion if that lens cannot play it.
    pub(super) fn route_scenario(&self, script: Script, scenario: Arc<Scenario>) {
        let lens = self.view().lens;
        if !lens.plays(&scenario) {
            return self.act(Act::Look(Lens::Deletion));
        }
        self.act(Act::Version(scenario.config.minor));
        let state = LensState {
            source: LensSource::Scenario(script),
            position: 0,
            options: Value::Null,
        };
        self.act(Act::Request(
            lens,
            Rc::new(LensRequest {
                state,
                scenario: Some(scenario),
            }),
        ));
    }
}
