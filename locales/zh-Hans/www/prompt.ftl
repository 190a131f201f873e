prompt_simulated = 模拟
prompt_label = 模拟的 kubectl 命令
prompt_log = kubectl 输出
prompt_about = 命令只在模拟中运行，不会影响真实集群。默认命名空间为 { $namespace }。
prompt_equivalent = 等效命令（按 ↑ 编辑）：
prompt_run = 运行
prompt_completions = 补全建议
glossary_title = 术语表
