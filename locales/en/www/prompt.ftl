prompt_simulated = simulated
prompt_label = Simulated kubectl command
prompt_log = kubectl output
prompt_about = Commands run in the simulation, never in a real cluster. The default namespace is { $namespace }.
prompt_equivalent = Equivalent command (press ↑ to edit it):
prompt_run = Run
prompt_completions = Completions
glossary_title = Glossary
