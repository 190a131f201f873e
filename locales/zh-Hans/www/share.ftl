share_rejected = 此视图无法打开该链接或文件。{ $cause }
share_invalid_options = 其中的设置已损坏，或来自更新版本的 kubeloupe。请索取新的链接。
share_invalid_option = 设置“{ $name }”的值无效。请索取新的链接。
share_unknown_preset = 此版本的 kubeloupe 没有名为“{ $name }”的预设。请改为索取场景文件。
