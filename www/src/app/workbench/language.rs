//! Changes the language.

use super::Workbench;

use kubeloupe_formats::text::Lang;

impl Workbench {
    /// The host has loaded the language's messages.
    pub fn set_language(&self, lang: Lang) {
        self.shell.state.update(|state| state.language = lang);
        if lang == Lang::Zh && !self.shell.has_chinese_results.replace(true) {
            self.translate_results();
        }
    }

    /// Captions and findings hold their text in every language that was loaded when they were computed.
    fn translate_results(&self) {
        self.playback.refresh();
        self.forecast.diagnose_again();
    }
}
