authoring_invalid_option = { $option } 的值“{ $value }”无效；有效值：{ $choices }
authoring_file_unavailable = 未提供该文件
