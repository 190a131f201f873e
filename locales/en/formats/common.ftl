### Punctuation and lists.

common_labelled = { $label }: { $text }
common_sentences = { $first } { $second }
common_and_more = { $names } and { $count } more
common_assumptions = Assumptions
