//! Spells out control, bidirectional and zero-width characters.

use std::fmt::Write;

pub fn visible_text(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for character in text.chars() {
        if is_invisible(character) {
            // Writing into a string cannot fail.
            let _ = write!(plain, "⟨U+{:04X}⟩", u32::from(character));
        } else {
            plain.push(character);
        }
    }
    plain
}

pub fn is_invisible(character: char) -> bool {
    match character {
        '\n' | '\t' => false,
        '\u{00AD}' | '\u{061C}' | '\u{180E}' | '\u{FEFF}' => true,
        '\u{200B}'..='\u{200F}' | '\u{2028}'..='\u{202E}' | '\u{2060}'..='\u{206F}' => true,
        '\u{E0000}'..='\u{E007F}' => true,
        _ => character.is_control(),
    }
}
