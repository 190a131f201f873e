//! The files that Share offers in every lens.

use super::Workbench;
use crate::browser::download;
use crate::state::{LensSource, Sheet, scenario};
use crate::ui::paint;
use serde_json::Value;
use wasm_bindgen_futures::spawn_local;

impl Workbench {
    /// The scenario file of the lens that is shown.
    pub fn lens_scenario(&self) -> String {
        let Some(exports) = self.lenses.exports(self.shell.state().lens) else {
            return self.scenario_text();
        };
        let text = (exports.scenario)();
        let Some(source) = self
            .cluster
            .source()
            .filter(|_| (exports.state)().source == LensSource::Cluster)
        else {
            return text;
        };
        let mut cluster = scenario(&source, &[], self.forecast.state().cascade);
        let Ok(Value::Object(mut file)) = serde_json::from_str(&text) else {
            return format!(
                "{text}\nkinds: {}\nobjects: {}\n",
                cluster["kinds"], cluster["objects"]
            );
        };
        if !file.contains_key("objects") {
            file.extend(["kinds", "objects"].map(|field| (field.to_owned(), cluster[field].take())));
        }
        format!("{:#}", Value::Object(file))
    }

    /// Downloads the shown picture as SVG or PNG.
    pub fn save_picture(&self, png: bool) {
        // The sheet would cover a part of what is measured.
        self.shell.set_sheet(None);
        let stores = self.clone();
        spawn_local(async move {
            paint().await;
            let saved = match stores.lenses.export_picture() {
                None => false,
                Some(picture) if png => picture.save_png("kubeloupe.png").await,
                Some(picture) => download("kubeloupe.svg", "image/svg+xml", &picture.text),
            };
            if !saved {
                stores.shell.set_sheet(Some(Sheet::Share));
                stores.shell.report(tr!(stores.shell.language(), share_no_image));
            }
        });
    }
}
