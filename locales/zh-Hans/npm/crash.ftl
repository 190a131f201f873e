# www/boot.js has a copy of the crash_ messages. Update it with `UPDATE_EXPECT=1 npm run build` in web/npm.

crash_title = kubeloupe 因内部错误而停止。
crash_recovered = 你的工作内容已保留，可以恢复，也可以保存为场景文件。
crash_not_recovered = 无法恢复你的工作内容。你的文件没有被修改。
crash_restore = 重启并恢复
crash_restart = 重启
crash_save_scenario = 保存场景
crash_save_report = 保存错误报告
crash_report = 错误报告
crash_privacy = 报告记录了错误以及当时打开的内容，不会发送到任何地方。
crash_too_large = 场景太大，无法自动恢复。请先保存场景，刷新页面后再打开保存的文件。
crash_start_failed = kubeloupe 无法启动
element_all_stopped = 此页面上的所有模拟都已停止，页面的其他部分不受影响。
