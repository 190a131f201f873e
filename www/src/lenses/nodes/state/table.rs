//! When the lens shows the table of zones, and what the user does with it.

use super::{FaultKind, FaultPlan, FaultTarget, LoadedScenario, NodesState};
use crate::lenses::automatic_actions;
use crate::state::NodeSettings;
use kubeloupe_core::object::Time;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_engine::document::{ChangeName, UserAction};
use kubeloupe_engine::zone_table::{
    Column, NoPatch, Patch, Row, TableError, ZoneTable, is_disruption, remove_disruptions,
};
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::wire::reference::ObjectRef;
use std::rc::Rc;

/// A table, the index of a row, and a column.
type OfferRequest = (Table, usize, Column);
type Offer = Result<Rc<Patch>, NoPatch>;

#[derive(Clone, Default)]
pub struct TableState {
    /// The latest table. It stays visible while a newer one is computed.
    result: Option<(TableRequest, Result<Table, TableError>)>,
    /// The completed part of that work, from 0 to 1.
    pub progress: f64,
    pub selected: Option<ObjectRef>,
    /// The column of the selected row's cell.
    pub column: Column,
    offer: Option<(OfferRequest, Offer)>,
    /// Whether the shown time is to follow the table that is being computed.
    awaits_time: bool,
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
        let awaits_time = std::mem::take(&mut self.table.awaits_time);
        if let Some(time) = time.filter(|_| awaits_time) {
            self.go_to(time);
        }
    }

    /// Whether the table, or its progress, stands in place of the picture.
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
            self.table.awaits_time = self.current_table().is_none();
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

    /// The row and the column that Next plays: the selected ones, or else the worst that can be watched.
    pub fn suggested_cell(&self) -> Option<(usize, &Row, Column)> {
        let selected = self
            .selected_row()
            .map(|(index, row)| (index, row, self.table.column));
        let rows = self.current_table()?.rows.iter().enumerate();
        let worst = rows.map(|(index, row)| (index, row, row.worse_column()));
        let mut cells = selected.into_iter().chain(worst);
        cells.find(|(_, row, column)| row.can_be_watched(*column))
    }

    /// Repeats the table's run for one cell: the failure of the row's worst zone, or the upgrade. That plays from
    /// the drain which matters most to the row.
    pub fn watch(&mut self, index: usize, column: Column) {
        let (Some(table), Some(loaded)) = (self.current_table().cloned(), self.loaded.clone()) else {
            return;
        };
        let row = &table.rows[index];
        (self.table.selected, self.table.column) = (Some(row.object.clone()), column);
        self.go_to(table.time());
        let mut actions = table.scaling.clone();
        if column == Column::Upgrade {
            actions.extend(table.upgrade.iter().cloned());
        } else if let Some(zone) =
            (loaded.initial_zones().iter()).find(|zone| Some(&*zone.name) == row.zone())
        {
            let (at, kind, target) = (table.time(), FaultKind::Down, FaultTarget::Zone(zone.index));
            actions.push(UserAction::after(
                at,
                FaultPlan { at, kind, target }.operation(&loaded),
            ));
        }
        self.act_with(|editor, _| editor.act_in_turn(&actions, row.start_of(column).max(table.time())));
    }

    pub(super) fn go_to(&mut self, time: Time) {
        self.requested_time = self.requested_time.max(time);
        self.seek(time);
    }

    /// The cell whose change is to be simulated.
    pub fn offer_request(&self) -> Option<OfferRequest> {
        Some((
            self.current_table()?.clone(),
            self.selected_row()?.0,
            self.table.column,
        ))
    }

    pub fn set_offer(&mut self, request: OfferRequest, offer: Result<Patch, NoPatch>) {
        self.table.offer = Some((request, offer.map(Rc::new)));
    }

    /// The change for the selected cell, once it has been simulated.
    pub fn offer(&self) -> Option<&Offer> {
        let (request, offer) = self.table.offer.as_ref()?;
        (Some(request) == self.offer_request().as_ref()).then_some(offer)
    }

    /// Applies the offered change, as its commands would at the prompt.
    pub fn try_patch(&mut self) {
        if let (Some(Ok(patch)), Some(time)) = (
            self.offer().cloned(),
            self.current_table().map(|table| table.time()),
        ) {
            self.go_to(time);
            self.store.log_gesture(Some(patch.commands.join("\n")));
            self.add_requests(patch.requests.clone());
            self.table.awaits_time = true;
        }
    }
}
