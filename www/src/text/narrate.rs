//! The caption of a step.

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Narration {
    pub text: String,
    /// The ids of the rules that apply, without duplicates.
    pub rules: Vec<&'static str>,
}

impl Narration {
    /// Appends a sentence.
    pub fn add(&mut self, text: &str) {
        if !self.text.is_empty() {
            self.text.push(' ');
        }
        self.text.push_str(text);
    }
}
