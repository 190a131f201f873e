use super::super::parts::{button, field_list};
use super::fields::TextField;
use super::subject::Subject;
use crate::components::CopyButton;
use crate::lenses::deletion::model::{Change, MenuAction};
use crate::text::format_duration;
use kubeloupe_core::object::{Duration, Facts, KindSource, Name, Object, Time};
use kubeloupe_core::sim::World;
use kubeloupe_engine::kubectl;
use kubeloupe_formats::diagnosis::internal::shell_word;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// The object's metadata. Its name, namespace and UID can be changed only in the initial state.
pub fn section(subject: &Subject<'_>) -> Html {
    let (lang, id) = (subject.lang, subject.id);
    let can_rename = subject.can_change && subject.is_editing;
    let section = subject.read(|world, object| {
        let (meta, names) = (&object.meta, &world.cluster().names);
        let text = |name| AttrValue::from(names.text(name).to_owned());
        let labels = meta.labels.iter().map(|&(key, value)| format!("{}={}", text(key), text(value)));
        let labels = labels.collect::<Vec<_>>().join("\n");
        let mut fields = read_only_fields(lang, world, object);
        if !can_rename {
            fields.insert(1, ("uid", text(meta.uid).to_string()));
        }
        if !subject.can_change && !labels.is_empty() {
            fields.push((tr!(lang, details_labels), labels.clone()));
        }
        html! {
            <>
                if can_rename {
                    <TextField label={tr!(lang, editor_name)} value={text(meta.name)} on_commit={subject.commit(|_, text| Ok(Change::Name(text)))} />
                    if meta.namespace != Name::EMPTY {
                        <TextField label={tr!(lang, editor_namespace)} value={text(meta.namespace)} on_commit={subject.commit(|_, text| Ok(Change::Namespace(text)))} />
                    }
                    <TextField label="UID" value={text(meta.uid)} hint={tr!(lang, details_uid_about)} on_commit={subject.commit(|_, text| Ok(Change::Uid(text)))} />
                }
                if subject.can_change {
                    <TextField label={tr!(lang, details_labels)} value={AttrValue::from(labels)} hint={tr!(lang, details_labels_about)} multiline=true on_commit={subject.commit(|lang, text| parse_labels(lang, &text))} />
                }
                {field_list(&fields)}
                if can_rename {
                    <p class="actions">
                        {button(tr!(lang, details_duplicate), subject.perform(MenuAction::Duplicate(id)))}
                        {button(tr!(lang, details_erase), subject.perform(MenuAction::Erase(id)))}
                    </p>
                }
            </>
        }
    });
    section.unwrap_or_else(|| html! { <p class="hint">{tr!(lang, details_absent)}</p> })
}

/// The output of `kubectl get -o yaml` at the shown step.
pub fn yaml(subject: &Subject<'_>) -> Html {
    let lang = subject.lang;
    let result = subject.read(|world, object| {
        let text = |name| world.cluster().names.text(name);
        let kind = world.cluster().kinds.get(object.kind);
        let resource = format!("{}.{}", text(kind.resource), text(kind.group));
        let command = format!(
            "get {} {} -o yaml",
            shell_word(resource.trim_end_matches('.')),
            shell_word(text(object.meta.name))
        );
        let context = kubectl::Context {
            world,
            epoch: subject.source.epoch,
            namespace: text(object.meta.namespace),
            lang,
        };
        kubectl::run(context, &command)
    });
    let Some(result) = result else {
        return html! { <p class="hint">{tr!(lang, details_absent)}</p> };
    };
    let output = result.output.clone();
    html! {
        <>
            <pre class="object-yaml"><code>{result.output}</code></pre>
            if !result.failed {
                <p class="hint">{result.notes.join(" ")}</p>
                <p class="actions"><CopyButton label={tr!(lang, app_copy)} text={Callback::from(move |()| output.clone())} /></p>
            }
        </>
    }
}

fn parse_labels(lang: Lang, text: &str) -> Result<Change, String> {
    let mut labels = Vec::new();
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        let (key, value) = line
            .split_once('=')
            .ok_or_else(|| tr!(lang, invalid_label, line = line))?;
        labels.push((key.trim().to_owned(), value.trim().to_owned()));
    }
    Ok(Change::Labels(labels))
}

fn read_only_fields(lang: Lang, world: &World, object: &Object) -> Vec<(&'static str, String)> {
    let (meta, names) = (&object.meta, &world.cluster().names);
    let kind = world.cluster().kinds.get(object.kind);
    let seconds = |seconds| format_duration(lang, Duration::from_secs(seconds));
    let relative = |time: Time| {
        if time > world.now() {
            tr!(
                lang,
                duration_from_now,
                duration = format_duration(lang, time - world.now())
            )
        } else {
            tr!(
                lang,
                duration_ago,
                duration = format_duration(lang, world.now() - time)
            )
        }
    };
    let pod = match &object.facts {
        Facts::Pod(pod) => Some(pod),
        _ => None,
    };
    let grace = meta
        .deletion_grace_period_s
        .or(pod.map(|pod| pod.termination_grace_period_s));
    let node = pod.map(|pod| pod.node).filter(|&node| node != Name::EMPTY);
    let kind_source = match kind.known_from {
        KindSource::BuiltIn => None,
        KindSource::Crd => Some("CRD"),
        KindSource::Stated => Some(tr!(lang, meta_kind_declared)),
        KindSource::Objects => Some(tr!(lang, meta_kind_inferred)),
    };
    let fields = [
        (
            "apiVersion",
            Some(names.text(kind.preferred_api_version()).to_owned()),
        ),
        ("resourceVersion", Some(meta.resource_version.to_string())),
        (
            "generation",
            (meta.generation > 0).then(|| meta.generation.to_string()),
        ),
        (tr!(lang, meta_created), meta.creation_timestamp.map(relative)),
        (tr!(lang, meta_deleting), meta.deletion_timestamp.map(relative)),
        (tr!(lang, meta_grace), grace.map(seconds)),
        (tr!(lang, meta_node), node.map(|node| names.text(node).to_owned())),
        (tr!(lang, meta_kind_from), kind_source.map(str::to_owned)),
    ];
    fields
        .into_iter()
        .filter_map(|(label, value)| Some((label, value?)))
        .collect()
}
