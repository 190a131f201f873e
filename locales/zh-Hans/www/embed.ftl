embed_web_page = 网页
embed_create = 嵌入
embed_about = 读者可以逐步查看的插图
embed_copy = 复制 HTML
embed_save = 保存 { $name }
embed_instructions = 将该文件放在页面旁，并在 /kubeloupe/ 路径下提供 npm 软件包的 dist 文件夹。该文件包含完整的场景，所有读者都能看到。
embed_player_instead = 此 HTML 嵌入的是播放器，加载速度比插图慢。无法生成插图：{ $cause }
embed_too_large = 场景超过了 { $limit } MB。
