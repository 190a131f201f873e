use super::workbench::use_workbench;
use crate::browser::{store_cluster_settings, stored_base, stored_namespace};
use crate::components::SheetFrame;
use crate::ui::use_lang;
use kubeloupe_formats::live::{Base, Namespace};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Reads the cluster whose API shares the page's origin. No request is sent before the button is pressed.
#[component]
pub fn LiveClusterSheet() -> Html {
    let (lang, stores) = (use_lang(), use_workbench());
    let (base, namespace, metadata_only) = (use_node_ref(), use_node_ref(), use_node_ref());
    let inputs = [&base, &namespace, &metadata_only].map(NodeRef::clone);
    let behind_proxy = stores.host().behind_proxy;
    let on_read = move |_| {
        let [Some(base), Some(namespace), Some(metadata_only)] =
            inputs.each_ref().map(NodeRef::cast::<HtmlInputElement>)
        else {
            return;
        };
        let (base_text, namespace_text) = (base.value(), namespace.value());
        match (Base::parse(&base_text), Namespace::parse(&namespace_text)) {
            (Ok(base), Ok(namespace)) => {
                store_cluster_settings(&base_text, namespace_text.trim());
                stores.shell.set_sheet(None);
                stores.shell.enter_workbench();
                stores.read_cluster(base, namespace, !metadata_only.checked());
            }
            (Err(_), _) => stores.shell.report(tr!(lang, cluster_bad_base)),
            (_, Err(_)) => stores.shell.report(tr!(lang, cluster_bad_namespace)),
        }
    };
    html! {
        <SheetFrame title={tr!(lang, cluster_title)}>
            <p>{tr!(lang, cluster_lead)}</p>
            if behind_proxy {
                <p><b>{tr!(lang, cluster_here)}</b></p>
            } else {
                <pre>{"kubectl proxy --www=dist/app --www-prefix=/loupe/"}</pre>
            }
            <label class="check">
                <input id="cluster-metadata-only" type="checkbox" ref={metadata_only} />
                <span>{tr!(lang, cluster_metadata_only)}<small>{tr!(lang, cluster_metadata_only_about)}</small></span>
            </label>
            <p class="sheet-field">
                <label for="cluster-namespace">{tr!(lang, cluster_namespace)}</label>
                <input id="cluster-namespace" type="text" ref={namespace} value={stored_namespace()} placeholder={tr!(lang, cluster_namespace_all)}
                    aria-describedby="cluster-namespace-about" autocomplete="off" autocapitalize="none" spellcheck="false" />
                <small id="cluster-namespace-about">{tr!(lang, cluster_namespace_about)}</small>
            </p>
            <label class="sheet-field">
                {tr!(lang, cluster_base)}
                <input id="cluster-base" type="text" ref={base} value={stored_base()} autocomplete="off" spellcheck="false" />
            </label>
            <p><button type="button" class="primary" onclick={on_read}>{tr!(lang, cluster_read)}</button></p>
        </SheetFrame>
    }
}
