use super::jobs::use_send;
use super::picker::{Group, Picker};
use super::state::{HashAct, HashView, Load, Other, version};
use crate::hooks::gather_list;
use crate::state::{FILE_TYPES, LensSource};
use crate::store::{Stores, use_stores};
use crate::ui::use_lang;
use kubeloupe_core::hash::schema::{NEWEST_MINOR, OLDEST_MINOR};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// What is asked about.
#[derive(Properties, Clone)]
pub struct Props {
    /// The view.
    pub view: Rc<HashView>,
    /// Opens other templates.
    pub on_load: Callback<Load>,
}

impl PartialEq for Props {
    /// There may be thousands of entries to choose from, and most changes of the view are about none of them.
    fn eq(&self, other: &Self) -> bool {
        let (ours, theirs) = (&*self.view, &*other.view);
        Rc::ptr_eq(&ours.entries, &theirs.entries)
            && (ours.chosen, ours.minor, ours.count, ours.other)
                == (theirs.chosen, theirs.minor, theirs.count, theirs.other)
    }
}

/// Which template, in which version, with which collisionCount, compared with what; and where templates come from.
#[component]
pub fn SubjectBar(Props { view, on_load }: &Props) -> Html {
    let (lang, send, stores) = (use_lang(), use_send(), use_stores());
    let entries = |without: Option<usize>| -> Vec<(String, String)> {
        let entries = view.entries.iter().enumerate();
        entries
            .filter(|(place, _)| Some(*place) != without)
            .map(|(place, entry)| (format!("entry {place}"), entry.label(lang)))
            .collect()
    };
    let versions = |without: Option<u32>| -> Vec<(String, String)> {
        (OLDEST_MINOR..=NEWEST_MINOR)
            .rev()
            .filter(|minor| Some(*minor) != without)
            .map(|minor| (format!("minor {minor}"), version(minor)))
            .collect()
    };
    let plain = |choices| vec![Group { name: "", choices }];
    let number = |value: &str| {
        value
            .rsplit(' ')
            .next()
            .and_then(|number| number.parse::<u32>().ok())
    };
    let on_entry = {
        let send = send.clone();
        Callback::from(move |value: String| {
            if let Some(place) = number(&value) {
                send.emit(HashAct::Choose(place as usize));
            }
        })
    };
    let on_minor = {
        let send = send.clone();
        Callback::from(move |value: String| {
            if let Some(minor) = number(&value) {
                send.emit(HashAct::Minor(minor));
            }
        })
    };
    let on_other = {
        let send = send.clone();
        Callback::from(move |value: String| {
            let other = number(&value).map(|number| match value.starts_with("entry") {
                true => Other::Entry(number as usize),
                false => Other::Minor(number),
            });
            send.emit(HashAct::Other(other));
        })
    };
    let on_count = {
        let stores = stores.clone();
        move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let (text, is_number) = (field.value(), field.check_validity());
            match text.trim().parse::<i32>() {
                Ok(count) if count >= 0 => {
                    stores.shell.clear_problem();
                    send.emit(HashAct::Count(Some(count)));
                }
                // A field of numbers shows no text that is none, so an empty text is no number or nothing.
                Err(_) if text.trim().is_empty() && is_number => send.emit(HashAct::Count(None)),
                _ => stores.shell.report(tr!(lang, hash_invalid_count)),
            }
        }
    };
    let on_files = {
        let on_load = on_load.clone();
        move |event: Event| {
            if let Some(files) = event
                .target_unchecked_into::<HtmlInputElement>()
                .files()
                .filter(|files| files.length() > 0)
            {
                let on_load = on_load.clone();
                gather_list(files, move |inputs| on_load.emit(Load::files(inputs)));
            }
        }
    };
    let on_cluster = {
        let on_load = on_load.clone();
        move |_: MouseEvent| {
            let (on_load, stores) = (on_load.clone(), stores.clone());
            spawn_local(async move {
                match open_cluster(&stores).await {
                    Ok(load) => on_load.emit(load),
                    Err(problem) => stores.shell.report(problem),
                }
            });
        }
    };
    let on_samples = on_load.reform(|_| Load::samples());
    let other = match view.other {
        None => String::new(),
        Some(Other::Entry(place)) => format!("entry {place}"),
        Some(Other::Minor(minor)) => format!("minor {minor}"),
    };
    let mut others = plain(vec![(String::new(), "—".to_owned())]);
    others.push(Group {
        name: tr!(lang, hash_another_template),
        choices: entries(Some(view.chosen)),
    });
    others.push(Group {
        name: tr!(lang, hash_another_version),
        choices: versions(Some(view.minor)),
    });
    let own = view.entry().and_then(|entry| entry.object.collision_count);
    let placeholder = own.map_or_else(
        || tr!(lang, hash_count_unset).to_owned(),
        |count| count.to_string(),
    );
    html! {
        <div class="question hash-question">
            <Picker class="hash-subject" label={tr!(lang, hash_subject)} groups={plain(entries(None))} picked={format!("entry {}", view.chosen)} on_pick={on_entry} />
            <Picker label={"Kubernetes"} groups={plain(versions(None))} picked={format!("minor {}", view.minor)} on_pick={on_minor} />
            <label class="hash-pick hash-count"><span>{"collisionCount"}</span>
                <input type="number" min="0" max="2147483647" {placeholder} value={view.count.map(|count| count.to_string()).unwrap_or_default()} oninput={on_count} />
            </label>
            <Picker label={tr!(lang, hash_compare_with)} groups={others} picked={other} on_pick={on_other} />
            <div class="grow"></div>
            <div class="hash-sources">
                <label class="file ghost">{tr!(lang, hash_open_files)}<input type="file" multiple=true accept={FILE_TYPES} onchange={on_files} /></label>
                <button type="button" class="ghost" onclick={on_cluster}>{tr!(lang, hash_from_cluster)}</button>
                <button type="button" class="ghost" onclick={on_samples}>{tr!(lang, hash_samples)}</button>
            </div>
        </div>
    }
}

async fn open_cluster(stores: &Stores) -> Result<Load, String> {
    let lang = stores.shell.language();
    if let Some(scenario) = &stores.forecast.state().scenario {
        return Load::from_source(LensSource::Scenario(scenario.script.clone()), lang);
    }
    let inputs = stores
        .cluster
        .read_again()
        .await
        .filter(|_| stores.cluster.has_templates());
    let mut load = Load::files(inputs.ok_or(tr!(lang, hash_no_cluster_templates))?);
    load.cluster = stores.cluster.source();
    load.source = stores
        .cluster
        .unedited_sample()
        .map(|sample| LensSource::Preset(sample.slug.to_owned()));
    Ok(load)
}
