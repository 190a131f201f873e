//! The simulated kubectl. Its script is shared with lessons: see `web/npm/src/lesson/prompt.ts`.

use crate::store::use_stores;
use js_sys::{Array, Function, Promise, Reflect};
use kubeloupe_engine::kubectl::{Completion, LogEntry, Reply};
use serde_json::{Value, json};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// An instance of the `DockPrompt` class.
    type PromptScript;
    #[wasm_bindgen(method)]
    fn update(this: &PromptScript, lang: &str, namespace: &str, equivalents: Vec<String>);
}

thread_local! {
    static CLASS: RefCell<Option<Function>> = const { RefCell::new(None) };
}

/// Sets the `DockPrompt` class, which the host supplies.
#[wasm_bindgen(js_name = setPromptClass)]
pub fn set_prompt_class(class: Function) {
    CLASS.set(Some(class));
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The namespace of commands without `-n`.
    pub namespace: AttrValue,
    /// The commands that correspond to what the user did by other means. They end the history.
    #[prop_or_default]
    pub equivalents: Vec<String>,
    /// Runs an input at the shown step. Returns `None` if there is no cluster to run it against.
    pub run: Callback<String, Option<Reply>>,
    pub complete: Callback<String, Vec<Completion>>,
}

/// A prompt with history and completion. It is one field in the dock, which makes room for its log.
#[component]
pub fn Prompt(props: &Props) -> Html {
    let (lang, host, script) = (
        crate::ui::use_lang(),
        use_node_ref(),
        use_mut_ref(|| None::<PromptScript>),
    );
    let latest = use_mut_ref(|| props.clone());
    let (document, render) = (use_stores().document, use_force_update());
    let (chosen, run_in_lens) = (document.prompt_namespace(), props.run.clone());
    let namespace = chosen.clone().map_or(props.namespace.clone(), AttrValue::from);
    let run_and_store = move |input| {
        let reply = run_in_lens.emit(input);
        document.store_files();
        if document.prompt_namespace() != chosen {
            render.force_update();
        }
        reply
    };
    latest.replace(Props {
        run: run_and_store.into(),
        ..props.clone()
    });
    let slot = script.clone();
    use_effect_with(host.clone(), move |host| {
        let handlers = [run as fn(&Props, String) -> Value, complete].map(|handle| {
            let latest = latest.clone();
            Closure::<dyn Fn(String) -> String>::new(move |line| {
                let props = latest.borrow().clone();
                handle(&props, line).to_string()
            })
        });
        let prepare = Closure::<dyn Fn() -> Promise>::new(|| {
            wasm_bindgen_futures::future_to_promise(async { Ok(crate::browser::load_yaml().await.into()) })
        });
        if let Some((class, host)) = CLASS.with_borrow(Clone::clone).zip(host.cast::<Element>()) {
            let arguments = Array::of4(
                &host,
                handlers[0].as_ref(),
                handlers[1].as_ref(),
                prepare.as_ref(),
            );
            slot.replace(
                Reflect::construct(&class, &arguments)
                    .ok()
                    .map(JsCast::unchecked_into),
            );
        }
        move || drop((handlers, prepare))
    });
    let context = (lang, namespace, props.equivalents.clone());
    use_effect_with(context, move |(lang, namespace, equivalents)| {
        if let Some(script) = &*script.borrow() {
            script.update(lang.tag(), namespace, equivalents.clone());
        }
    });
    html! { <div ref={host} class="prompt"></div> }
}

fn run(props: &Props, line: String) -> Value {
    let describe_entry = |entry: &LogEntry| {
        let mut fields = json!(entry);
        fields["watch"] = json!(entry.watch);
        fields
    };
    let describe = |reply: Reply| {
        json!({
            "entries": Vec::from_iter(reply.entries.iter().map(describe_entry)),
            "editor": reply.editor,
            "hasChanged": !reply.requests.is_empty(),
            "isWatching": reply.is_watching,
        })
    };
    props.run.emit(line).map(describe).into()
}

fn complete(props: &Props, line: String) -> Value {
    // The line may become a command that reads YAML.
    if !line.is_empty() {
        wasm_bindgen_futures::spawn_local(async { _ = crate::browser::load_yaml().await });
    }
    let describe = |Completion { word, line }| json!({ "word": word, "line": line });
    props.complete.emit(line).into_iter().map(describe).collect()
}
