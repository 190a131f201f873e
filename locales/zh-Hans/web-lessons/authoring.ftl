authoring_invalid_option = { $option } 的值“{ $value }”无效；有效值：{ $choices }
authoring_file_unavailable = 未提供该文件
authoring_lesson_invalid = 未使用 `lesson` 部分，因此图示使用自动生成的说明文字。{ $cause }
authoring_lesson_ignored = 未使用 `lesson` 部分，因为课程不能加载 `files`。请把其内容放到 `objects` 下。
authoring_no_challenge = 此文件没有挑战。
authoring_file_not_text = 它不是文本文件。只有带 `steps` 或 `assume` 的图示才能列出文件夹或归档。
