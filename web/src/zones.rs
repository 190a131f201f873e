//! Computes the table of zones for manifests or a dump.

use crate::Sources;
use crate::error::{input_error, internal_error, js_error};
use crate::options::CommandOptions;
use crate::value::to_json;
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_engine::zone_table::{
    Column, Condition, Gate, InputOptions, NoPatch, Patch, ReportOptions, TableError, ZoneTable, read_input,
};
use kubeloupe_formats::Source;
use kubeloupe_formats::text::Lang;
use std::cell::Cell;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

type Answer = (ZoneTable, Vec<[Result<Patch, NoPatch>; 2]>);

/// Call `advance` until it is done, then read a report.
#[wasm_bindgen]
pub struct ZonesHandle {
    work: Pin<Box<dyn Future<Output = Result<Answer, TableError>>>>,
    table: Option<ZoneTable>,
    options: ReportOptions,
    fraction: Rc<Cell<f64>>,
    lang: Lang,
}

#[wasm_bindgen]
impl ZonesHandle {
    /// Reads the files, and starts their cluster. `zones` is the JSON of a scenario's field of that name.
    #[wasm_bindgen(constructor)]
    pub fn new(
        files: Sources,
        options: &CommandOptions,
        zones: &str,
        assume: bool,
        patches: bool,
    ) -> Result<Self, JsValue> {
        let (mut input, lang) = (InputOptions::default(), options.lang);
        input.zones = serde_json::from_str(zones).unwrap_or_default();
        (input.assumes_nothing, input.version) = (!assume, options.version.clone());
        let scenario =
            read_input(&files.as_input_files(), &input).map_err(|error| table_error(&error, lang))?;
        let fraction = Rc::new(Cell::new(0.0));
        let done = fraction.clone();
        let work = async move {
            // The patches take several times as long as the table.
            let (budget, share) = (&mut WorkBudget::default(), if patches { 0.1 } else { 1.0 });
            let table = ZoneTable::compute(scenario, &[], &|part| done.set(share * part), budget).await?;
            let mut offers = Vec::new();
            for index in (0..table.rows.len()).filter(|_| patches) {
                done.set(share + (1.0 - share) * index as f64 / table.rows.len() as f64);
                offers.push([
                    table.offer(index, Column::Zone, budget).await,
                    table.offer(index, Column::Upgrade, budget).await,
                ]);
            }
            done.set(1.0);
            Ok((table, offers))
        };
        Ok(ZonesHandle {
            work: Box::pin(work),
            table: None,
            options: ReportOptions::default(),
            fraction,
            lang,
        })
    }

    /// Sets the values of `--fail-on` and `--accept`.
    pub fn gate(&mut self, conditions: Vec<String>, accepted: Vec<String>) {
        let is_chosen = |condition: &Condition| conditions.iter().any(|id| id == condition.id());
        self.options.gate = Gate::new(Condition::ALL.into_iter().filter(is_chosen).collect(), accepted);
    }

    /// Gives the gate an earlier report.
    pub fn baseline(&mut self, name: &str, bytes: &[u8]) -> Result<(), JsValue> {
        let read = self.options.gate.read_baseline(Source { name, bytes });
        read.map_err(|error| table_error(&error, self.lang))
    }

    /// Does one slice of the work. Returns whether it is done. Do not call it again after that, or after an error.
    pub fn advance(&mut self) -> Result<bool, JsValue> {
        if let Poll::Ready(answer) = self.work.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            let (table, offers) = answer.map_err(|error| table_error(&error, self.lang))?;
            (self.table, self.options.offers) = (Some(table), offers);
        }
        Ok(self.table.is_some())
    }

    /// The completed part of the work, from 0 to 1.
    pub fn fraction(&self) -> f64 {
        self.fraction.get()
    }

    /// The report as `text`, `markdown` or `json`.
    pub fn report(&mut self, format: &str, lists_assumptions: bool) -> Result<String, JsValue> {
        self.options.lists_assumptions = lists_assumptions;
        let (table, options) = (self.table()?, &self.options);
        Ok(match format {
            "text" => table.text(options, self.lang),
            "markdown" => table.markdown(options, self.lang),
            _ => to_json(&table.report(options, self.lang)),
        })
    }

    /// One message for each reason why the gate fails.
    pub fn failures(&self) -> Result<Vec<String>, JsValue> {
        Ok(self.options.gate.failures(self.table()?, self.lang))
    }

    /// One message for each option of the gate that has no effect.
    pub fn warnings(&self) -> Result<Vec<String>, JsValue> {
        Ok(self.options.gate.warnings(self.table()?, self.lang))
    }

    fn table(&self) -> Result<&ZoneTable, JsValue> {
        self.table
            .as_ref()
            .ok_or_else(|| internal_error("the table is not finished"))
    }
}

fn table_error(error: &TableError, lang: Lang) -> JsValue {
    match error {
        TableError::Input(error) => input_error(error, lang),
        TableError::OwnNodes => js_error(&error.describe(lang), "option"),
        _ => js_error(&error.describe(lang), "input"),
    }
}
