//! Makes invisible characters in names visible.

use crate::state::{is_invisible, visible_text};
use kubeloupe_core::object::Names;
use kubeloupe_core::slices::WorkBudget;

/// Replaces control, bidirectional and zero-width characters with their code points. No cluster accepts such names,
/// but a dump can contain anything. Returns `None` if there are none.
pub async fn visible_names(names: &Names, work_budget: &mut WorkBudget) -> Option<Names> {
    let mut has_invisible = false;
    for (_, text) in names.iter() {
        // Without an early exit, the test for printable ASCII can be vectorised.
        let is_printable = text
            .bytes()
            .fold(true, |all, byte| all & matches!(byte, b' '..=b'~'));
        has_invisible |= !is_printable && text.chars().any(is_invisible);
        work_budget.record_work(1 + text.len() / 128).await;
    }
    if !has_invisible {
        return None;
    }
    let mut plain = Names::default();
    for (name, text) in names.iter() {
        let mut shown = visible_text(text);
        // Another name can already have this spelling.
        while name.index() >= plain.len()
            && (plain.find(&shown).is_some() || (shown != text && names.find(&shown).is_some()))
        {
            shown.push('′');
        }
        let made = plain.intern(&shown);
        debug_assert_eq!(made, name, "every string keeps its number");
        work_budget.record_work(4 + text.len() / 32).await;
    }
    Some(plain)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kubeloupe_core::object::Name;

    #[test]
    fn bidirectional_characters_are_spelled_out() {
        let mut names = Names::default();
        let turned = names.intern("web-\u{202E}dab");
        let same = names.intern("web-⟨U+202E⟩dab");
        let message = names.intern("two\nlines, 中文");
        let visible_names = |names| {
            kubeloupe_core::slices::run_to_completion(visible_names(names, &mut WorkBudget::default()))
        };
        let plain = visible_names(&names).unwrap();
        assert_eq!(plain.text(turned), "web-⟨U+202E⟩dab′");
        assert_eq!(plain.text(same), "web-⟨U+202E⟩dab");
        assert_eq!(plain.text(message), "two\nlines, 中文");
        assert_eq!(plain.text(Name::POD), "Pod");
        let ordinary = Names::default();
        assert!(visible_names(&ordinary).is_none());
    }
}
