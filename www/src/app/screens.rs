use super::help_sheet::HelpSheet;
use super::live_cluster_sheet::LiveClusterSheet;
use super::notes_sheet::NotesSheet;
use super::open_request::OpenRequest;
use super::open_sheet::OpenSheet;
use super::rule_sheet::RuleSheet;
use super::share_sheet::ShareSheet;
use super::source_lists::{DrawingsSheet, ScenariosSheet};
use super::top_bar::TopBar;
use super::version_sheet::VersionSheet;
use super::workbench::use_workbench;
use crate::components::SourceNameListener;
use crate::hooks::use_keys;
use crate::lenses::deletion::DeletionLens;
use crate::lenses::{ExpectationsLens, HashLens, NodesLens};
use crate::state::{Lens, Preset, Sheet};
use crate::store::{use_busy, use_shell};
use crate::ui::{Progress, use_lang};
use yew::prelude::*;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub request: OpenRequest,
}

/// The current lens, and the sheet and progress over it. A visited lens stays mounted.
#[component]
pub fn Screens(props: &Props) -> Html {
    let (stores, shell) = (use_workbench(), use_shell());
    use_keys();
    use_effect_with((shell.lens, stores.clone()), |(_, stores)| stores.loader.sync());
    let opener = use_callback(stores.clone(), |preset, stores| stores.open_preset(preset));
    use_effect_with((props.request.clone(), stores.clone()), |(request, stores)| {
        request.open(stores)
    });
    let (source_names, update) = (
        use_mut_ref(<[Option<String>; Lens::ALL.len()]>::default),
        use_force_update(),
    );
    let names = source_names.clone();
    let on_source_name = use_callback((), move |(lens, name): (Lens, Option<String>), ()| {
        names.borrow_mut()[lens as usize] = name;
        update.force_update();
    });
    let source_name = source_names.borrow()[shell.lens as usize].clone();
    // Deletion is mounted with the workbench, whichever lens is shown.
    let was_workbench = use_mut_ref(|| false);
    *was_workbench.borrow_mut() |= !shell.covered;
    let (visited, hidden) = (
        |lens: Lens| shell.visited[lens as usize],
        |lens: Lens| !shell.shows(lens),
    );
    html! {
        <div class="workbench" data-revealed={shell.revealed.then_some("")}>
            if !shell.covered {
                <TopBar {source_name} />
            }
            <ContextProvider<Callback<Preset>> context={opener}>
            <ContextProvider<SourceNameListener> context={on_source_name}>
                if *was_workbench.borrow() {
                    <DeletionLens hidden={hidden(Lens::Deletion)} />
                }
                if visited(Lens::Nodes) {
                    <NodesLens hidden={hidden(Lens::Nodes)} />
                }
                if visited(Lens::Expectations) {
                    <ExpectationsLens hidden={hidden(Lens::Expectations)} />
                }
                if visited(Lens::Hash) {
                    <HashLens hidden={hidden(Lens::Hash)} />
                }
            </ContextProvider<SourceNameListener>>
            </ContextProvider<Callback<Preset>>>
            <BusyNotice />
            if let Some(open) = shell.sheet {
                {sheet(open)}
            }
        </div>
    }
}

#[component]
fn BusyNotice() -> Html {
    let (lang, stores, shell) = (use_lang(), use_workbench(), use_shell());
    let busy = use_busy().filter(|_| !shell.covered);
    let on_cancel = move |_| {
        stores.shell.cancel_gathering();
        stores.cancel();
    };
    html! {
        <Progress label={busy.map(|busy| busy.label(lang))} fraction={busy.and_then(|busy| busy.share())} {on_cancel} />
    }
}

fn sheet(sheet: Sheet) -> Html {
    match sheet {
        Sheet::Open => html! { <OpenSheet /> },
        Sheet::LiveCluster => html! { <LiveClusterSheet /> },
        Sheet::Drawings => html! { <DrawingsSheet /> },
        Sheet::Scenarios => html! { <ScenariosSheet /> },
        Sheet::Notes => html! { <NotesSheet /> },
        Sheet::Version => html! { <VersionSheet /> },
        Sheet::Share => html! { <ShareSheet /> },
        Sheet::Help => html! { <HelpSheet /> },
        Sheet::Rule(rule) => html! { <RuleSheet {rule} /> },
    }
}
