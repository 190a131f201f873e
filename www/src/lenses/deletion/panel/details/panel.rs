use super::super::Page;
use super::super::outcome::requested_outcomes;
use super::super::parts::{button, run, use_spoiler};
use super::subject::Subject;
use super::{finalizers, history, metadata, owners, verdict};
use crate::cluster::{ObjectId, ObjectStatus, Source};
use crate::lenses::deletion::edit::short_message;
use crate::lenses::deletion::model::MenuAction;
use crate::lenses::deletion::state::{ForecastState, use_deletion, use_forecast, use_playback};
use crate::text::policy_name;
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_core::analyse::Cascade;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub source: Rc<Source>,
    pub id: ObjectId,
    pub on_open: Callback<Page>,
    pub on_select: Callback<ObjectId>,
    /// Opens the findings at a cause.
    pub on_cause: Callback<Option<usize>>,
}

/// One object at the shown step: its forecast, references, finalizers, metadata, history and YAML.
#[component]
pub fn Details(props: &Props) -> Html {
    let (lang, stores, forecast, playback) = (use_lang(), use_deletion(), use_forecast(), use_playback());
    // Every rejection renders again, which resets a checkbox whose change was rejected.
    let (tab, rejection, spoiler) = (use_state_eq(|| 0), use_state(|| None::<String>), use_spoiler());
    let (id, catalog) = (props.id, &props.source.catalog);
    let uid = catalog.text(catalog.get(id).identity.uid).to_owned();
    {
        let rejection = rejection.setter();
        use_effect_with(uid.clone(), move |_| rejection.set(None));
    }
    let on_action = {
        let (stores, rejection) = (stores.clone(), rejection.setter());
        Callback::from(move |action: MenuAction| {
            let result = stores.perform(&action);
            rejection.set(result.err().map(|rejection| short_message(&rejection, lang)));
        })
    };
    let (live, is_editing) = (stores.workspace.status(id), playback.is_editing());
    let can_change = if is_editing {
        !(catalog.is_absent(id) || catalog.is_implied(id) || catalog.is_created(id))
    } else {
        !matches!(
            live,
            ObjectStatus::Deleted | ObjectStatus::Absent | ObjectStatus::NotCreated
        )
    };
    let subject = Subject {
        lang,
        stores: &stores,
        source: &props.source,
        id,
        is_editing,
        can_change,
        on_action,
        on_select: &props.on_select,
    };
    let position = playback.frame.as_ref().map(|frame| frame.position);
    let is_end = playback.frame.as_ref().is_some_and(|frame| frame.is_end());
    let is_requested = requested_outcomes(&forecast).is_some();
    let body = match *tab {
        0 => html! {
            <>
                if !is_editing && !catalog.is_absent(id) { {verdict::status(lang, live)} }
                <div class={classes!("object-forecast", spoiler)}>{verdict::section(&subject, forecast.outcomes().map(Rc::as_ref), live, (is_requested, is_end))}</div>
                {actions(&subject, props, &forecast, live)}
                {owners::section(&subject, &props.source)}
                {finalizers::section(&subject)}
            </>
        },
        1 => metadata::section(&subject),
        2 => history::section(&subject, position),
        _ => metadata::yaml(&subject),
    };
    let tabs = [
        tr!(lang, details_overview),
        tr!(lang, meta_title),
        tr!(lang, details_history),
        "YAML",
    ];
    let setter = tab.setter();
    html! {
        <>
            <Segments class="page-tabs" label={tr!(lang, details_title)} choices={tabs.map(Segment::word).to_vec()} chosen={*tab} on_choose={Callback::from(move |tab| setter.set(tab))} />
            <p class="callout deleted" role="alert" hidden={rejection.is_none()}>{(*rejection).clone()}</p>
            // The key resets the typed text for another object.
            <div class="details"><div key={format!("{} {uid}", *tab)}>{body}</div></div>
        </>
    }
}

/// Before the run, a deletion is planned and forecast. During the run, it is a request at the shown step.
fn actions(subject: &Subject<'_>, props: &Props, forecast: &ForecastState, live: ObjectStatus) -> Html {
    let (lang, id, catalog) = (subject.lang, subject.id, &subject.source.catalog);
    let plan = |targets: Vec<ObjectId>| {
        let (stores, on_open) = (subject.stores.clone(), props.on_open.clone());
        run(move || {
            match targets[..] {
                [target] => stores.preview_deletion(target),
                _ => stores.plan_deletion(targets.clone()),
            }
            on_open.emit(Page::Forecast);
        })
    };
    let findings = forecast.findings().and_then(|findings| {
        let indexes = findings.of(id);
        let cause = findings.findings.cause_of(*indexes.first()?);
        let label = tr!(lang, findings_related, count = indexes.len());
        Some(button(&label, props.on_cause.reform(move |_| cause)))
    });
    let can_plan = subject.is_editing
        && !subject.stores.keeps_run()
        && !catalog.is_absent(id)
        && !catalog.is_created(id);
    html! {
        <p class="actions">
            if can_plan && forecast.targets.contains(&id) {
                {button(tr!(lang, details_compare_policies), props.on_open.reform(|_| Page::Forecast))}
            } else if can_plan {
                {button(tr!(lang, details_preview), plan(vec![id]))}
                if !forecast.targets.is_empty() {
                    {button(tr!(lang, details_add_target), plan([&forecast.targets[..], &[id]].concat()))}
                }
            } else if subject.can_change {
                for cascade in [Cascade::Background, Cascade::Foreground, Cascade::Orphan] {
                    {button(&tr!(lang, details_delete, policy = policy_name(lang, cascade)), subject.perform(MenuAction::Delete(id, cascade)))}
                }
            } else if live == ObjectStatus::Deleted {
                {button(tr!(lang, details_recreate), subject.perform(MenuAction::Recreate(id)))}
            }
            {findings}
        </p>
    }
}
