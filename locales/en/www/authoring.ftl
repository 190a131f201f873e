authoring_invalid_option = invalid { $option } "{ $value }"; valid values: { $choices }
authoring_file_unavailable = the file was not provided
