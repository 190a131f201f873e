authoring_invalid_option = invalid { $option } "{ $value }"; valid values: { $choices }
authoring_file_unavailable = the file was not provided
authoring_lesson_invalid = The `lesson` section is not used, so the figure has generated captions. { $cause }
authoring_lesson_ignored = The `lesson` section is not used, because a lesson cannot load `files`. Put their content under `objects`.
authoring_no_challenge = This file has no challenge.
authoring_values_omitted = The figure has placeholders instead of private values. To publish one field of its files, name it under `pin`. To publish all, use `--include-private-values`, or `includePrivateValues` in a plugin or a block.
