//! Changes the language, whose messages may have to be loaded first.

use super::Workbench;
use crate::browser::{has_messages, load_messages};
use crate::state::Lens;
use kubeloupe_formats::text::Lang;
use wasm_bindgen_futures::spawn_local;

impl Workbench {
    pub fn set_language(&self, lang: Lang) {
        self.shell.requested_language.set(lang);
        if has_messages(lang) {
            return self.show_language(lang);
        }
        let stores = self.clone();
        spawn_local(async move {
            match load_messages(lang).await {
                Ok(()) => stores.show_language(stores.shell.requested_language.get()),
                Err(problem) => stores.shell.report(problem),
            }
        });
    }

    fn show_language(&self, lang: Lang) {
        self.shell.set_language(lang);
        if lang == Lang::Zh && !self.shell.has_chinese_results.replace(true) {
            self.translate_results();
        }
    }

    /// Captions and findings hold their text in every language that was loaded when they were computed.
    fn translate_results(&self) {
        self.playback.refresh();
        self.forecast.diagnose_again();
        let states = [Lens::Nodes, Lens::Expectations]
            .into_iter()
            .filter_map(|lens| Some((lens, (self.lenses.exports(lens)?.state)())));
        self.restore_lenses(states.collect());
    }
}
