glossary_title = 术语表
prompt_for_commands = 这段文本是 kubectl 命令，而不是清单。要在模拟集群中运行它们，请将其粘贴到图下方的 $ 提示符处。
