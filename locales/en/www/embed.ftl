embed_web_page = Web page
embed_create = Embed
embed_about = A figure that readers can step through
embed_copy = Copy HTML
embed_save = Save { $name }
embed_instructions = Put the file next to your page, and serve the npm package's dist folder at /kubeloupe/. The file contains the whole scenario, so every reader can see it.
embed_player_instead = This HTML embeds the player, which loads more slowly than a figure. A figure is not possible: { $cause }
embed_too_large = The scenario is larger than { $limit } MB.
