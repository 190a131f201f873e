use super::escape::escape_markdown;
use std::fmt::Write as _;

/// A table whose columns are aligned when it is written.
#[derive(Default)]
pub(super) struct Table {
    rows: Vec<Vec<String>>,
}

const COLUMN_GAP: usize = 2;

impl Table {
    pub(super) fn push_row(&mut self, row: Vec<String>) {
        self.rows.push(row);
    }

    /// Appends the table as plain text, without trailing spaces.
    pub(super) fn write_plain_text(&self, text: &mut String) {
        let mut widths: Vec<usize> = Vec::new();
        for cells in &self.rows {
            widths.resize(widths.len().max(cells.len()), 0);
            for (column_width, cell) in widths.iter_mut().zip(cells) {
                *column_width = (*column_width).max(display_width(cell));
            }
        }
        for cells in &self.rows {
            let mut line = String::new();
            for (cell, column_width) in cells.iter().zip(&widths) {
                let padding = column_width + COLUMN_GAP - display_width(cell);
                let _ = write!(line, "{cell}{:padding$}", "");
            }
            text.push_str(line.trim_end());
            text.push('\n');
        }
    }

    /// Appends the table as Markdown, with the first row as its header. Cells are escaped.
    pub(super) fn write_markdown(&self, text: &mut String) {
        for (index, cells) in self.rows.iter().enumerate() {
            let cells: Vec<String> = cells.iter().map(|cell| escape_markdown(cell)).collect();
            let _ = writeln!(text, "| {} |", cells.join(" | "));
            if index == 0 {
                let _ = writeln!(text, "|{}", " --- |".repeat(cells.len()));
            }
        }
    }
}

/// The width of `text` in a terminal. CJK characters take two columns.
fn display_width(text: &str) -> usize {
    let char_width = |c: char| {
        if matches!(c, '\u{1100}'..='\u{115f}' | '\u{2e80}'..='\u{a4cf}' | '\u{ac00}'..='\u{d7a3}' | '\u{f900}'..='\u{faff}' | '\u{fe30}'..='\u{fe6f}' | '\u{ff00}'..='\u{ff60}' | '\u{ffe0}'..='\u{ffe6}')
        {
            2
        } else {
            1
        }
    };
    text.chars().map(char_width).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_align_with_wide_characters() {
        let mut table = Table::default();
        table.push_row(vec!["对象".to_owned(), "a".to_owned(), String::new()]);
        table.push_row(vec!["Pod x".to_owned(), "b".to_owned()]);
        let mut text = String::new();
        table.write_plain_text(&mut text);
        assert_eq!(text, "对象   a\nPod x  b\n");
    }

    #[test]
    fn markdown_cells_are_escaped() {
        let mut table = Table::default();
        table.push_row(vec!["object".to_owned(), "a".to_owned()]);
        table.push_row(vec!["Pod x|y".to_owned(), "<b>".to_owned()]);
        table.push_row(vec!["Pod z".to_owned(), String::new()]);
        let mut text = String::new();
        table.write_markdown(&mut text);
        assert_eq!(
            text,
            "| object | a |\n| --- | --- |\n| Pod x\\|y | \\<b\\> |\n| Pod z |  |\n"
        );
    }
}
