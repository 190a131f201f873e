glossary_title = Glossary
prompt_for_commands = This text has kubectl commands, and not manifests. To run them in the simulated cluster, paste them at the $ prompt below the picture.
