authoring_invalid_option = { $option } 的值“{ $value }”无效；有效值：{ $choices }
authoring_file_unavailable = 未提供该文件
authoring_lesson_invalid = 未使用 `lesson` 部分，因此图示使用自动生成的说明文字。{ $cause }
authoring_lesson_ignored = 未使用 `lesson` 部分，因为课程不能加载 `files`。请把其内容放到 `objects` 下。
authoring_no_challenge = 此文件没有挑战。
authoring_values_omitted = 图示中的私密值已被占位符替代。若要发布其文件中的某个字段，请在 `pin` 下写明。若要全部发布，请使用 `--include-private-values`，或在插件或代码块中使用 `includePrivateValues`。
