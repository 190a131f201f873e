/// What is said about a step, with the rules behind it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Narration {
    /// One or a few sentences.
    pub text: String,
    /// The ids of the rules, each once.
    pub rules: Vec<&'static str>,
}

impl Narration {
    /// A sentence without rules.
    pub fn plain(text: &str) -> Self {
        Narration {
            text: text.to_owned(),
            rules: Vec::new(),
        }
    }

    /// One more sentence.
    pub fn add(&mut self, text: &str) {
        if !self.text.is_empty() {
            self.text.push(' ');
        }
        self.text.push_str(text);
    }
}
