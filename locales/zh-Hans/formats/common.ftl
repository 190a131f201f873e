common_labelled = { $label }：{ $text }
common_sentences = { $first }{ $second }
common_and_more = { $names } 及另外 { $count } 个
common_assumptions = 假设
