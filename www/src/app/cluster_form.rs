use crate::hooks::{behind_proxy, keep_cluster, kept_base, kept_namespace};
use crate::store::use_stores;
use crate::ui::use_lang;
use kubeloupe_formats::live::{Base, Namespace};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Reading the cluster whose API is on the page's own origin. Nothing is asked of it before the button is pressed.
#[component]
pub fn ClusterForm() -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let (base, namespace, metadata_only) = (use_node_ref(), use_node_ref(), use_node_ref());
    let on_read = {
        let (stores, base, namespace, metadata_only) = (
            stores.clone(),
            base.clone(),
            namespace.clone(),
            metadata_only.clone(),
        );
        move |_| {
            let text_of = |field: &NodeRef| {
                let field = field.cast::<HtmlInputElement>();
                field.map(|field| field.value()).unwrap_or_default()
            };
            let (text, within) = (text_of(&base), text_of(&namespace));
            let metadata_only = metadata_only
                .cast::<HtmlInputElement>()
                .is_some_and(|field| field.checked());
            match (Base::parse(&text), Namespace::parse(&within)) {
                (Ok(base), Ok(namespace)) => {
                    keep_cluster(&text, within.trim());
                    stores.shell.set_sheet(None);
                    stores.shell.enter_workbench();
                    stores.read_cluster(base, namespace, !metadata_only);
                }
                (Err(_), _) => stores.shell.report(tr!(lang, cluster_bad_base)),
                (_, Err(_)) => stores.shell.report(tr!(lang, cluster_bad_namespace)),
            }
        }
    };
    html! {
        <section class="cluster" aria-labelledby="cluster-title">
            <h3 id="cluster-title">{tr!(lang, cluster_title)}</h3>
            if behind_proxy() {
                <p><b>{tr!(lang, cluster_here)}</b>{" "}{tr!(lang, cluster_lead)}</p>
            } else {
                <p>{tr!(lang, cluster_lead)}</p>
                <p><code>{"kubectl proxy --www=dist/app --www-prefix=/loupe/"}</code></p>
            }
            <p class="choice"><input id="cluster-metadata-only" type="checkbox" ref={metadata_only} /><label for="cluster-metadata-only">{tr!(lang, cluster_metadata_only)}<small>{tr!(lang, cluster_metadata_only_about)}</small></label></p>
            <p class="choice noted"><label for="cluster-namespace">{tr!(lang, cluster_namespace)}</label><input id="cluster-namespace" type="text" ref={namespace} value={kept_namespace()} placeholder={tr!(lang, cluster_namespace_all)} aria-describedby="cluster-namespace-about" autocomplete="off" autocapitalize="none" spellcheck="false" /><small id="cluster-namespace-about">{tr!(lang, cluster_namespace_about)}</small></p>
            <p class="choice"><label for="cluster-base">{tr!(lang, cluster_base)}</label><input id="cluster-base" type="text" ref={base} value={kept_base()} autocomplete="off" spellcheck="false" /></p>
            <p><button type="button" class="primary" onclick={on_read}>{tr!(lang, cluster_read)}</button></p>
        </section>
    }
}
