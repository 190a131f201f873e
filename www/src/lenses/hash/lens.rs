use super::answer_line::AnswerLine;
use super::jobs::use_jobs;
use super::stage_panel::StagePanel;
use super::state::{Busy, Comparison, HashAct, HashOptions, HashView, Load, Other, Stage, Subject};
use super::subject_bar::SubjectBar;
use super::template_panel::TemplatePanel;
use super::version_list::VersionList;
use crate::components::InputNotes;
use crate::hooks::{Timeline, use_lens_keys, use_main_tag, use_remote};
use crate::lenses::{LensProps, use_lens_state};
use crate::state::{Inputs, Lens, LensState};
use crate::store::use_cluster;
use crate::store::use_stores;
use crate::ui::{Progress, StepCommand, use_lang};
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use kubeloupe_core::object::Time;
use kubeloupe_formats::template::RevisionComparison;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Default)]
struct Store(Rc<HashView>);

impl Reducible for Store {
    type Action = HashAct;

    fn reduce(self: Rc<Self>, action: HashAct) -> Rc<Self> {
        Rc::new(Store(Rc::new(self.0.after(action))))
    }
}

/// The hash of a pod template: what it is in each version of Kubernetes, and why.
#[component]
pub fn HashLens(LensProps { hidden }: &LensProps) -> Html {
    let (lang, stores, minor) = (use_lang(), use_stores(), use_cluster().minor);
    let store = use_reducer(Store::default);
    let view = store.0.clone();
    let send = use_callback(store.dispatcher(), |action, store| store.dispatch(action));
    let on_load = use_callback((send.clone(), stores.clone()), |load: Load, (send, stores)| {
        stores.shell.clear_problem();
        send.emit(HashAct::Load(Some(Rc::new(load))));
    });
    use_effect_with((minor, send.clone()), |(minor, send)| {
        send.emit(HashAct::Minor(*minor))
    });
    use_effect_with((*hidden, on_load.clone()), move |(hidden, on_load)| {
        let on_load = on_load.clone();
        if !hidden {
            stores
                .lenses
                .set_drop_receiver(Some(Rc::new(move |inputs: Inputs| {
                    if !inputs.files.is_empty() {
                        on_load.emit(Load::files(inputs));
                    }
                })));
        }
        move || stores.lenses.set_drop_receiver(None)
    });
    {
        let (saved, exported, send) = (view.clone(), view.clone(), send.clone());
        let open = move |state: LensState<HashOptions>, _| {
            if let Some(name) = state.options.invalid() {
                return Err(tr!(lang, share_invalid_option, name = name));
            }
            let mut load = Load::from_source(state.source, lang)?;
            load.options = Some(state.options);
            send.emit(HashAct::Minor(minor));
            send.emit(HashAct::Load(Some(Rc::new(load))));
            Ok(())
        };
        use_lens_state(
            Lens::Hash,
            move || saved.saved(minor),
            move || exported.scenario(minor),
            open,
        );
    }
    use_jobs(&view, &send);
    use_tabs_as_steps(&view, &send);
    let count = view.collision_count();
    let subject = use_subject(&view);
    let revisions = use_revisions(&view);
    let comparison = use_comparison(&view, subject.as_ref().filter(|_| revisions.is_none()));
    {
        let (view, send) = (view.clone(), send.clone());
        use_lens_keys(
            *hidden,
            Callback::from(move |event: KeyboardEvent| press(&view, &send, &event)),
        );
    }
    let is_current = view
        .hashes
        .as_ref()
        .is_some_and(|hashes| view.entry() == Some(&hashes.entry) && hashes.count == count);
    let main = use_main_tag();
    let progress = view.busy.map(|busy| match busy {
        Busy::Reading(done, total) => (
            tr!(lang, hash_reading, done = done >> 10, total = total >> 10),
            (done, total),
        ),
        Busy::Tracing(done, total) => (
            tr!(lang, hash_matching, done = done, total = total),
            (done, total),
        ),
    });
    html! {
        <ContextProvider<Callback<HashAct>> context={send.clone()}>
            <@{main} data-main="" class="lens hash-lens" hidden={*hidden}>
                <SubjectBar view={view.clone()} {on_load} />
                <InputNotes notes={view.notes.clone()} />
                <AnswerLine view={view.clone()} subject={subject.clone()} comparison={comparison.clone()} revisions={revisions.clone()} stale={!is_current} />
                if let Some((label, fraction)) = progress {
                    <Progress label={Some(label)} {fraction} on_cancel={send.reform(|_| HashAct::Cancel)} />
                }
                <div class="hash-deck">
                    <TemplatePanel entry={view.entry().cloned()} problem={view.edit_problem.clone()} />
                    if let Some(subject) = subject {
                        <StagePanel view={view.clone()} {subject} {comparison} {revisions} />
                    } else {
                        <section class="hash-stage" aria-busy="true"></section>
                    }
                    <VersionList hashes={view.hashes.clone()} stale={!is_current} minor={view.minor} />
                </div>
            </@>
        </ContextProvider<Callback<HashAct>>>
    }
}

/// This lens has no timeline, so the element steps through its tabs.
#[hook]
fn use_tabs_as_steps(view: &HashView, send: &Callback<HashAct>) {
    let length = Stage::ALL.len() - 1;
    let position = view.stage.tab();
    let timeline = Timeline {
        position,
        length,
        complete: view.load.is_none(),
        time: Time::START,
    };
    let send = send.clone();
    let on_command = Callback::from(move |command| {
        if let StepCommand::Seek(tab) = command
            && let Some(stage) = Stage::of_tab(tab.min(length))
        {
            send.emit(HashAct::Stage(stage));
        }
    });
    use_remote(Lens::Hash, timeline, on_command);
}

/// What is looked at; where it cannot be computed, what was looked at before.
#[hook]
fn use_subject(view: &HashView) -> Option<Rc<Subject>> {
    let former = use_mut_ref(|| None::<Rc<Subject>>);
    let computed = use_memo(
        (view.entry().cloned(), view.minor, view.collision_count()),
        |(entry, minor, count)| {
            let subject = Subject::new(entry.as_ref()?, *minor, *count);
            subject.ok().map(Rc::new)
        },
    );
    if let Some(subject) = &*computed {
        former.replace(Some(subject.clone()));
    }
    former.borrow().clone()
}

/// The comparison with the previous revision, which Compare shows unless the user selected another one.
#[hook]
fn use_revisions(view: &HashView) -> Option<Rc<RevisionComparison>> {
    let wanted = view.stage == Stage::Compare && view.other.is_none();
    let computed = use_memo(wanted.then(|| (view.entries.clone(), view.chosen)), |selection| {
        let (entries, chosen) = selection.as_ref()?;
        let objects: Vec<_> = entries
            .iter()
            .map(|entry| (&entry.object, &entry.lineage))
            .collect();
        RevisionComparison::with_previous(&objects, *chosen).map(Rc::new)
    });
    (*computed).clone()
}

/// The comparison that was chosen; without one, that with the nearest older version that comes to another hash.
#[hook]
fn use_comparison(view: &HashView, subject: Option<&Rc<Subject>>) -> Option<Rc<Comparison>> {
    let other = view.other.unwrap_or_else(|| Other::Minor(view.other_minor()));
    let wanted = view.stage == Stage::Compare || view.other.is_some();
    let second = match other {
        Other::Entry(place) => view.entries.get(place).map(|entry| (entry.clone(), view.minor)),
        Other::Minor(minor) => view.entry().map(|entry| (entry.clone(), minor)),
    };
    let count = view.collision_count();
    let computed = use_memo(
        (subject.cloned(), second.filter(|_| wanted), count),
        |(first, second, count)| {
            let (entry, minor) = second.as_ref()?;
            let second = Subject::new(entry, *minor, *count).ok()?;
            Some(Rc::new(Comparison::new(first.clone()?, Rc::new(second))))
        },
    );
    (*computed).clone()
}

fn press(view: &HashView, send: &Callback<HashAct>, event: &KeyboardEvent) -> bool {
    match event.key().as_str() {
        "ArrowLeft" if view.minor > OLDEST_MINOR => send.emit(HashAct::Minor(view.minor - 1)),
        "ArrowRight" if view.minor < NEWEST_MINOR => send.emit(HashAct::Minor(view.minor + 1)),
        "Escape" if view.part.is_some() => send.emit(HashAct::Part(None)),
        key => {
            let Some(stage) = key.parse().ok().and_then(Stage::of_tab) else {
                return false;
            };
            send.emit(HashAct::Stage(stage));
        }
    }
    true
}
