//! The Object tab: the shown ReplicaSets, and the others that can be shown.

use super::state::replica_sets;
use super::store::ExpectationsState;
use crate::store::{OpenDocument, Store};
use crate::ui::Select;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

pub fn object_tab(state: &Store<ExpectationsState>, open: &OpenDocument, lang: Lang) -> Html {
    let (comparison, source) = (&*state.comparison.borrow(), open.cluster.source.as_deref());
    let recorder = &comparison.session.primary().recorder;
    let mut keys = recorder.replica_sets.clone();
    keys.extend(source.into_iter().flat_map(replica_sets).map(|(key, _)| key));
    html! {
        <div class="ex-settings">
            for set in &comparison.scenes()[0].replica_sets {
                <section>
                    <h2>{"ReplicaSet "}{&set.name}</h2>
                    <dl class="field-list">
                        <dt>{tr!(lang, expectations_desired)}</dt><dd>{set.counts.desired}</dd>
                        <dt>{tr!(lang, expectations_stored)}</dt><dd>{set.counts.stored}</dd>
                        <dt>{tr!(lang, expectations_cached)}</dt><dd>{set.counts.cached}</dd>
                    </dl>
                </section>
            }
            if let Some(source) = source.filter(|_| !keys.is_empty()) {
                <label class="ex-choice">
                    <b>{tr!(lang, expectations_sets_in, name = source.name)}</b>
                    <Select value={comparison.focus().to_owned()} on_change={state.callback(ExpectationsState::choose)}>
                        <option value="" disabled=true>{tr!(lang, expectations_choose_set)}</option>
                        {for keys.iter().map(|key| html! { <option value={key.clone()}>{key}</option> })}
                    </Select>
                </label>
            }
        </div>
    }
}
