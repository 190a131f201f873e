//! When the lens shows the table of zones, and what the user does with it.

use super::{FaultKind, FaultTarget, LoadedScenario, NodesState};
use crate::lenses::automatic_actions;
use crate::state::NodeSettings;
use kubeloupe_core::object::Time;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_engine::document::{ChangeName, UserAction};
use kubeloupe_engine::zone_table::{
    NoPatch, Patch, Row, TableError, ZoneTable, is_disruption, remove_disruptions,
};
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;
use std::rc::Rc;

type Offer = Result<Rc<Patch>, NoPatch>;

#[derive(Clone, Default)]
pub struct TableState {
    /// The latest table. It stays visible while a newer one is computed.
    result: Option<(TableRequest, Result<Table, TableError>)>,
    /// The completed part of that work, from 0 to 1.
    pub progress: f64,
    pub selected: Option<ObjectRef>,
    /// The change for one row of one table.
    offer: Option<((Table, usize), Offer)>,
    /// The changes that the user has tried, with their workloads.
    tried: Vec<(ObjectRef, Rc<Patch>)>,
    /// Whether the user has gone back to a table that is not computed yet.
    is_returning: bool,
}

/// A table that is compared by identity.
#[derive(Clone)]
pub struct Table(Rc<ZoneTable>);

impl PartialEq for Table {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::ops::Deref for Table {
    type Target = ZoneTable;

    fn deref(&self) -> &ZoneTable {
        &self.0
    }
}

/// Everything that determines a table.
#[derive(Clone, PartialEq)]
pub struct TableRequest {
    loaded: Rc<LoadedScenario>,
    settings: NodeSettings,
    actions: Vec<UserAction>,
}

impl TableRequest {
    pub async fn compute(&self, progress: &dyn Fn(f64)) -> Result<Table, TableError> {
        let mut scenario = Scenario {
            objects: self.loaded.objects.clone(),
            ..self.loaded.scenario.clone()
        };
        self.settings.write_to(&mut scenario.config);
        let table = ZoneTable::compute(scenario, &self.actions, progress, &mut WorkBudget::default()).await?;
        Ok(Table(table.into()))
    }
}

impl NodesState {
    /// Whether the user can ask for the table. The built-in examples are about gates, and play their own failures.
    pub fn offers_table(&self) -> bool {
        let start = &*self.document().scenario.start;
        let fits =
            |loaded: &Rc<LoadedScenario>| loaded.scenario.actions.is_empty() && loaded.roster.zones.len() > 1;
        self.plan().is_none()
            && start.preset().is_none()
            && self.partial().is_none()
            && self.error.is_none()
            && (self.options().table || self.loaded.as_ref().is_some_and(fits))
    }

    fn is_disrupted(&self) -> bool {
        self.document().actions.iter().any(is_disruption)
    }

    /// `None` unless the table is wanted now. A failure or a drain replaces it with the picture of what happens.
    pub fn table_request(&self) -> Option<TableRequest> {
        Some(TableRequest {
            loaded: self.loaded.clone().filter(|_| self.awaits_table())?,
            settings: self.settings(),
            actions: automatic_actions(self.document()),
        })
    }

    fn awaits_table(&self) -> bool {
        self.options().table && self.offers_table() && !self.is_disrupted()
    }

    pub fn has_table_for(&self, request: &TableRequest) -> bool {
        self.table
            .result
            .as_ref()
            .is_some_and(|result| result.0 == *request)
    }

    pub fn set_table(&mut self, request: TableRequest, result: Result<Table, TableError>) {
        // The picture shows the placement that the table is about.
        let time = result.as_ref().ok().map(|table| table.time());
        self.table.result = Some((request, result));
        let is_returning = std::mem::take(&mut self.table.is_returning);
        if let Some(time) = time.filter(|_| is_returning || self.tried_patch().is_some()) {
            self.go_to(time);
        }
    }

    /// Whether the table, or its progress, stands below the picture.
    pub fn shows_table(&self) -> bool {
        self.awaits_table() && !matches!(self.table.result, Some((_, Err(_))))
    }

    /// Why there is no table, although one is wanted.
    pub fn table_problem(&self, lang: Lang) -> Option<String> {
        match &self.table.result {
            _ if self.options().table && self.partial().is_some() && self.error.is_none() => {
                Some(tr!(lang, table_too_large).to_owned())
            }
            Some((_, Err(error))) if self.awaits_table() => Some(error.describe(lang)),
            _ => None,
        }
    }

    /// The table to draw, which can be that of an earlier state.
    pub fn shown_table(&self) -> Option<&Table> {
        self.table
            .result
            .as_ref()
            .filter(|_| self.awaits_table())?
            .1
            .as_ref()
            .ok()
    }

    pub fn current_table(&self) -> Option<&Table> {
        self.shown_table().filter(|_| {
            self.table_request()
                .is_some_and(|request| self.has_table_for(&request))
        })
    }

    /// Shows the table, and takes back only the disruptions for that. Otherwise shows only the picture.
    pub fn set_shows_table(&mut self, is_shown: bool) {
        let takes_back = is_shown && self.is_disrupted();
        self.change(|editor| {
            if takes_back {
                editor.edit(ChangeName::RemoveAction, 0, |document| {
                    remove_disruptions(&mut document.actions)
                });
            }
            editor.edit_all_versions(|setup| setup.settings.nodes.table = is_shown);
        });
        if takes_back {
            self.table.is_returning = self.current_table().is_none();
            let last_action = self.document().actions.last().map(UserAction::time);
            self.jump_to(
                self.current_table()
                    .map(|table| table.time())
                    .or(last_action)
                    .unwrap_or_default(),
            );
        }
    }

    /// The selected row of the table that is drawn, with its index.
    pub fn selected_row(&self) -> Option<(usize, &Row)> {
        let (table, selected) = (self.shown_table()?, self.table.selected.as_ref()?);
        table
            .rows
            .iter()
            .enumerate()
            .find(|row| row.1.object == *selected)
    }

    /// The index of a row's worst zone in the roster.
    pub fn worst_zone(&self, row: &Row) -> Option<usize> {
        let zones = self.loaded.as_ref()?.initial_zones();
        Some(
            zones
                .iter()
                .find(|zone| Some(zone.name.as_str()) == row.zone())?
                .index,
        )
    }

    /// The row whose zone Next fails: the selected one, or else the first that has a zone.
    pub fn suggested_row(&self) -> Option<&Row> {
        let rows = self.selected_row().map(|row| row.1).into_iter();
        rows.chain(&self.current_table()?.rows)
            .find(|row| row.zone().is_some())
    }

    /// Fails the worst zone of the row with this index, as it failed for the table.
    pub fn watch(&mut self, index: usize) {
        let Some(table) = self.current_table().cloned() else {
            return;
        };
        if let Some(zone) = self.worst_zone(&table.rows[index]) {
            self.go_to(table.time());
            self.inject(FaultKind::Down, FaultTarget::Zone(zone));
        }
    }

    pub(super) fn go_to(&mut self, time: Time) {
        self.requested_time = self.requested_time.max(time);
        self.seek(time);
    }

    /// The table and the row whose change is to be simulated.
    pub fn offer_request(&self) -> Option<(Table, usize)> {
        Some((self.current_table()?.clone(), self.selected_row()?.0))
    }

    pub fn set_offer(&mut self, request: (Table, usize), offer: Result<Patch, NoPatch>) {
        self.table.offer = Some((request, offer.map(Rc::new)));
    }

    /// The change for the selected row, once it has been simulated.
    pub fn offer(&self) -> Option<&Offer> {
        let (request, offer) = self.table.offer.as_ref()?;
        (Some(request) == self.offer_request().as_ref()).then_some(offer)
    }

    /// Applies the offered change, as one action that can be undone.
    pub fn try_patch(&mut self) {
        if let (Some(Ok(patch)), Some((table, index))) = (self.offer().cloned(), self.offer_request()) {
            self.go_to(table.time());
            self.add_requests(patch.requests.clone());
            self.table.tried.push((table.rows[index].object.clone(), patch));
        }
    }

    /// The change that the user has tried on the selected workload, with the index of its action.
    fn tried_action(&self) -> Option<(usize, &Rc<Patch>)> {
        let (actions, selected) = (&self.document().actions, self.table.selected.as_ref()?);
        let mut patches = self.table.tried.iter().rev().filter(|tried| tried.0 == *selected);
        patches.find_map(|(_, patch)| {
            Some((
                actions
                    .iter()
                    .rposition(|action| action.requests() == patch.requests)?,
                patch,
            ))
        })
    }

    /// A link or a reload keeps a tried patch only as an action. This offers the selected workload's patch again, in the
    /// cluster before that action, and returns it if it is the same.
    pub async fn recall_patch(&self) -> Option<(ObjectRef, Patch)> {
        let (_, row) = self.selected_row().filter(|_| self.tried_patch().is_none())?;
        let mut earlier = self.table_request()?;
        let is_patch = |action: &UserAction| row.can_be_patched_by(action.requests());
        let later = earlier
            .actions
            .split_off(earlier.actions.iter().rposition(is_patch)?);
        let table = earlier.compute(&|_| ()).await.ok()?;
        let index = table.rows.iter().position(|other| other.object == row.object)?;
        let patch = table.offer(index, &mut WorkBudget::default()).await.ok()?;
        (patch.requests == later[0].requests()).then(|| (row.object.clone(), patch))
    }

    /// Takes the result of [`NodesState::recall_patch`].
    pub fn set_recalled_patch(&mut self, recalled: Option<(ObjectRef, Patch)>) {
        let tried = recalled.map(|(workload, patch)| (workload, Rc::new(patch)));
        self.table.tried.extend(tried);
    }

    pub fn tried_patch(&self) -> Option<&Rc<Patch>> {
        Some(self.tried_action()?.1)
    }

    pub fn undo_patch(&mut self) {
        if let Some((index, _)) = self.tried_action() {
            self.change(|editor| editor.remove_actions(index..=index));
        }
    }
}
