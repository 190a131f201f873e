//! What the controls in the picture do. [`ExpectationsPicture`](kubeloupe_figures::figure::ExpectationsPicture) lists
//! their ids.

use super::state::{Comparison, MenuAction, WatchedKind};
use super::store::ExpectationsState;
use crate::components::ControllerMenu;
use crate::store::Store;
use crate::ui::{Activation, Menu, MenuItem, command_line};
use kubeloupe_core::object::Duration;
use kubeloupe_core::sim::EventLoss;
use kubeloupe_engine::lenses::expectations::Scene;
use kubeloupe_engine::text::format_duration;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

const DELAYS_MS: [u32; 4] = [0, 5_000, 60_000, 360_000];
const QUOTAS: [Option<u32>; 4] = [None, Some(2), Some(5), Some(10)];
const REPLICAS: [i32; 3] = [0, 10, 100];

struct Items<'a> {
    comparison: &'a Comparison,
    scene: &'a Scene,
    perform: Callback<MenuAction>,
    lang: Lang,
    /// The name of the Pod whose menu this is.
    pod: &'a str,
    list: Vec<Html>,
}

/// `None` if the control has a menu. The inner `None` is a change of replicas that is out of range.
pub fn immediate_action(comparison: &Comparison, control: &str) -> Option<Option<MenuAction>> {
    let (scene, kind, index) = parse(comparison, control)?;
    let change = match kind {
        "fewer" => -1,
        "more" => 1,
        _ => return None,
    };
    let set = scene.replica_sets.get(index)?;
    Some(comparison.scale(&set.name, |count| count.saturating_add(change)))
}

pub fn control_menu(
    state: &Store<ExpectationsState>,
    activation: &Activation,
    on_close: Callback<()>,
    lang: Lang,
) -> Html {
    let comparison = &*state.comparison.borrow();
    let menu = parse(comparison, &activation.control).and_then(|(scene, kind, index)| {
        let perform = state.callback(ExpectationsState::perform);
        let mut items = Items { comparison, scene, perform, lang, pod: "", list: Vec::new() };
        let label = match kind {
            "api-server" => items.api_server(),
            "controller" => items.controller(),
            "set" => items.replica_set(index)?,
            "pod" => items.pod(index)?,
            _ => items.watch(),
        };
        if kind == "controller" {
            let on_restart = items.perform.reform(|_| MenuAction::Restart);
            return Some(html! { <ControllerMenu {label} anchor={activation.anchor} {on_restart} {on_close}>{for items.list}</ControllerMenu> });
        }
        Some(html! { <Menu key={activation.control.clone()} {label} anchor={activation.anchor} {on_close}>{for items.list}</Menu> })
    });
    menu.unwrap_or_default()
}

/// The scene, the kind and the index of a control.
fn parse<'a>(comparison: &'a Comparison, control: &'a str) -> Option<(&'a Scene, &'a str, usize)> {
    let mut parts = control.split(':');
    let scene = comparison.scenes().get(parts.next()?.parse::<usize>().ok()?)?;
    Some((
        scene,
        parts.next()?,
        parts.next().and_then(|index| index.parse().ok()).unwrap_or(0),
    ))
}

/// Each method that fills a menu returns its name.
impl Items<'_> {
    fn api_server(&mut self) -> String {
        let lang = self.lang;
        self.heading(tr!(lang, expectations_quota));
        for quota in QUOTAS {
            let label = quota.map_or(tr!(lang, expectations_no_quota).into(), |count| {
                tr!(lang, expectations_quota_of, count = count)
            });
            self.item(
                MenuAction::Quota(quota),
                label,
                "",
                Some(quota == self.scene.quota),
            );
        }
        self.list.push(html! { <hr /> });
        self.action(
            MenuAction::CreatePod,
            tr!(lang, expectations_create_pod),
            tr!(lang, expectations_create_pod_help),
        );
        if self.scene.replica_sets.len() == 1 {
            self.action(
                MenuAction::CopyReplicaSet,
                tr!(lang, expectations_copy),
                tr!(lang, expectations_copy_help),
            );
        }
        tr!(lang, expectations_api_server).into()
    }

    fn controller(&mut self) -> String {
        let lang = self.lang;
        self.action(MenuAction::Annotate, tr!(lang, expectations_annotate), "");
        self.action(
            MenuAction::Wait,
            tr!(lang, expectations_wait),
            tr!(lang, expectations_wait_help),
        );
        tr!(lang, expectations_controller).into()
    }

    fn replica_set(&mut self, index: usize) -> Option<String> {
        let (lang, set) = (self.lang, self.scene.replica_sets.get(index)?);
        for count in REPLICAS {
            let label = tr!(lang, expectations_scale, name = set.name, count = count);
            self.action(self.comparison.scale(&set.name, |_| count)?, &label, "");
        }
        if index == 0 && set.counts.stored > 0 {
            self.action(
                MenuAction::DeleteAllPods,
                tr!(lang, expectations_delete_all),
                tr!(lang, expectations_delete_all_help),
            );
        }
        self.list.push(html! { <hr /> });
        self.delays(WatchedKind::ReplicaSet, &DELAYS_MS[..2]);
        Some(format!("ReplicaSet {}", set.name))
    }

    fn pod(&mut self, index: usize) -> Option<String> {
        let (lang, pod) = (
            self.lang,
            self.scene.pods.iter().find(|pod| pod.index == Some(index))?,
        );
        let name = format!("Pod {}", pod.name);
        self.pod = &pod.name;
        self.heading(&name);
        self.action(MenuAction::DeletePod(index), tr!(lang, expectations_delete), "");
        self.action(
            MenuAction::RecreatePod(index),
            tr!(lang, expectations_recreate),
            tr!(lang, expectations_recreate_help),
        );
        self.action(
            MenuAction::RemoveLabels(index),
            tr!(lang, expectations_unlabel),
            "",
        );
        Some(name)
    }

    fn watch(&mut self) -> String {
        let (lang, losses) = (self.lang, &self.scene.pending_losses);
        let label = match self.scene.next_event() {
            Some((kind, name)) => tr!(lang, expectations_lose_named, kind = kind, name = name),
            None => tr!(lang, expectations_lose_next).into(),
        };
        self.action(
            MenuAction::LoseNext,
            &label,
            tr!(lang, expectations_lose_next_help),
        );
        if !losses.contains(&EventLoss::Add) {
            self.action(MenuAction::LoseAdd, tr!(lang, expectations_lose_add), "");
        }
        if !losses.contains(&EventLoss::Deletion) {
            self.action(
                MenuAction::LoseDeletion,
                tr!(lang, expectations_lose_deletion),
                tr!(lang, expectations_lose_deletion_help),
            );
        }
        self.action(
            MenuAction::Relist,
            tr!(lang, expectations_relist),
            tr!(lang, expectations_relist_help),
        );
        self.list.push(html! { <hr /> });
        self.delays(WatchedKind::Pod, &DELAYS_MS);
        tr!(lang, expectations_watch).into()
    }

    fn delays(&mut self, kind: WatchedKind, offered: &[u32]) {
        let lang = self.lang;
        self.heading(&tr!(lang, expectations_delay, kind = format!("{kind:?}")));
        for &millis in offered {
            let delay = Duration::from_millis(millis.into());
            let label = if millis == 0 {
                tr!(lang, expectations_no_delay).into()
            } else {
                format_duration(lang, delay)
            };
            self.item(
                MenuAction::Lag(kind, millis),
                label,
                "",
                Some(delay == self.scene.watch_delays[kind as usize]),
            );
        }
    }

    fn heading(&mut self, text: &str) {
        self.list.push(html! { <p class="menu-heading">{text}</p> });
    }

    fn action(&mut self, action: MenuAction, label: &str, help: &'static str) {
        self.item(action, label.to_owned(), help, None);
    }

    /// The second line is the kubectl command, or else `help`.
    fn item(&mut self, action: MenuAction, label: String, help: &'static str, checked: Option<bool>) {
        let detail = match self.comparison.command_for(&action, self.pod) {
            Some(command) => command_line(&command),
            None => help.into(),
        };
        let (disabled, on_select) = (
            self.scene.replica_sets.is_empty(),
            self.perform.reform(move |()| action.clone()),
        );
        self.list
            .push(html! { <MenuItem {label} {detail} {checked} {disabled} {on_select} /> });
    }
}
