authoring_invalid_option = invalid { $option } "{ $value }"; valid values: { $choices }
authoring_file_unavailable = the file was not provided
authoring_lesson_invalid = The `lesson` section is not used, so the figure has generated captions. { $cause }
authoring_lesson_ignored = The `lesson` section is not used, because a lesson cannot load `files`. Put their content under `objects`.
authoring_no_challenge = This file has no challenge.
authoring_file_not_text = It is not a text file. A figure can list a folder or an archive only if it has `steps` or `assume`.
