cli_unknown_command = unknown command { $name }.
cli_list_commands = The commands are { $commands }. Run `{ $program } --help` for details.
cli_did_you_mean = Did you mean { $name }? { $remedy }
cli_unknown_option = { $command } has no option { $option }.
cli_see_help = Run `{ $program } { $command } --help` for usage.
cli_unexpected_value = { $option } takes no value.
cli_missing_value = { $option } needs a value: { $option } { $value }.
cli_invalid_value = invalid value "{ $value }" for { $option }.
cli_use_choice = Valid values: { $choices }.
cli_use_integer = Use an integer from 0 to { $max }.
cli_use_hash = A pod-template-hash has at most 10 characters, from 4 5 6 7 8 9 b c d f.
cli_example = Example: { $command }
cli_two_formats = the output can be { $first } or { $second }, not both.
cli_use_one_format = Use one of -o, --json and --markdown.
cli_puzzle_option = { $name } is a puzzle, to which --{ $option } does not apply. Remove the option.
cli_explore_conflict = --explore cannot be combined with --{ $option }.
cli_moves_without_explore = --moves applies only to --explore. Add --explore.
cli_events_conflict = --events cannot be combined with --{ $option }.
cli_markdown_conflict = --markdown cannot be combined with --json.
cli_json_needs_compare = --json requires --compare GRAPH.
cli_missing_dump = { $command } needs a dump of the cluster's objects.
cli_create_dump = Use `kubectl loupe { $command }`, or create a dump: { $kubectl } > dump.json
cli_missing_scenario = run needs a scenario file.
cli_missing_template = hash needs a file with a pod template.
cli_missing_target = forecast needs an object to delete.
cli_add_target = Add KIND/NAME, KIND -l SELECTOR, -f FILE or --drain NODE. If a local path has the same name as the target, use --delete KIND/NAME.
cli_all_with_selector = --all and --selector cannot be used together
cli_remove_all_or_selector = Remove one of them.
cli_stdin_twice = the dump and the manifest cannot both be standard input.
cli_save_input = Save the dump or the manifest to a file.
cli_kustomize_conflict = -k cannot be used with -f or -R
cli_use_kustomize_or_filename = Pass either a kustomization folder or manifests.
cli_uninstall_with_targets = --helm-uninstall takes its targets from -f only.
cli_pass_helm_manifest = Remove the other targets, and pass the output of `helm get manifest RELEASE` to -f.
cli_fail_on = the condition --fail-on { $condition } is met.
cli_fail_on_policy = the condition --fail-on { $condition } is met, but only with --cascade={ $policies }. To check only kubectl's default policy, add --cascade background.
cli_version_count = versions takes either two versions or no arguments.
cli_rule_count = explain takes at most one rule id.
cli_unknown_rule = unknown rule id "{ $id }".
cli_list_rules = Run `kubeloupe explain` to list all rules.
cli_unexpected_argument = unexpected argument { $argument }.
cli_use_kubeloupe = To read a file, use `kubeloupe { $command } FILE`.
file_is_scenario = { $name } looks like a scenario: try `kubeloupe run { $path }`.
file_is_dump = { $name } looks like a dump: try `kubeloupe forecast { $path } --delete KIND/NAMESPACE/NAME`.
file_not_found = file not found: { $path }.
file_check_path = Paths are relative to the current folder. Use `-` for standard input.
file_denied = cannot read { $path }: permission denied.
file_check_permissions = Check the file's owner and permissions.
file_unreadable = cannot read { $path }: { $cause }
file_stdout_failed = cannot write to standard output: { $cause }
file_too_large = { $path } exceeds the limit of { $max } GiB.
file_reduce_input = Include fewer namespaces or resource types.
file_zip_too_large = The zip archive { $path } exceeds the limit of { $max } MiB.
file_extract_archive = Extract it, and use the folder.
file_empty_folder = { $path } contains no supported files.
file_name_pattern = File names must match { $pattern }.
file_dump_names = In a folder, only .json, .jsonl, .ndjson, .yaml, .yml and .dot files are read, also with .gz. Name an archive directly.
file_too_deep = { $path } is nested more than { $max } levels deep.
file_too_many = the folders contain more than { $max } files.
file_use_subfolder = Specify only the folder that contains the dump.
file_no_manifests = { $path } contains no manifests.
file_use_manifests = Specify a folder with .yaml, .yml or .json files.
file_outside_folder = the scenario refers to { $name }, which is outside its folder.
file_allow_outside = Move the file into the scenario's folder, or add --any-files if you trust the scenario.
kubectl_timeout = the request timed out
kubectl_get_failed = GET { $path } failed: { $cause }.
kubectl_list_failed = cannot list { $resource }: the API server answered with status { $status }.
kubectl_check_zones_access = The table needs the Nodes and the Pods. If you may list Pods in only one namespace, name it with -n.
kubectl_check_connection = Check the connection with `kubectl cluster-info`.
kubectl_not_started = kubectl cannot be started: { $cause }.
kubectl_install = Install kubectl and add it to PATH.
kubectl_exited = kubectl { $command } stopped with exit code { $code }.
kubectl_killed = kubectl { $command } was terminated by { $signal }.
kubectl_check_context = Check --context and --kubeconfig with `kubectl config get-contexts`.
kubectl_check_kustomization = Check that kubectl kustomize can build the folder.
progress_discovery = discovering API resources
progress_listing = reading: { $done } of { $total } resources, { $objects } objects
progress_reading = reading: { $percent }%
progress_reading_stream = reading: { $megabytes } MB
progress_preparing = syncing controllers: { $objects } objects, { $steps } steps
progress_running = simulating: { $steps } steps
progress_running_at = simulating: { $steps } steps, { $time }

## run --explore

explore_sequences =
    { $waits ->
        [0] Tried every sequence of offered moves up to length { $moves }.
       *[other] Tried every sequence of offered moves up to length { $moves }, with up to { $waits } waits before and after each move.
    }
explore_settings = Tried every combination that changes up to { $moves } of the settings.
explore_stopped = The search stopped after { $runs } simulations, before it had finished length { $moves }.
explore_counts = Simulations: { $runs }. Distinct states: { $states }. Undecided within these bounds: { $undecided }.
explore_typed_commands = Typed commands were tried only if a listed solution has them.
explore_wins = Wins: { $count }
explore_dead_ends = Dead ends: { $count }
explore_harmful = Harmful commands inserted into the right solutions: { $tried }. Commands that do not prevent a win: { $count }
explore_columns = Inputs | Outcome
explore_start = (the start)
explore_lost = Lost goal: { $goals }.
explore_unmet = Unmet: { $goals }.
explore_removed = Removed: { $names }.
explore_terminating = Terminating: { $names }.
explore_created = Created: { $names }.
explore_similar = Similar states: { $count }.

## Markdown pages

cli_page_without_blocks = { $name } has no fenced `kubeloupe` block.
cli_page_add_block = Start a block with ```kubeloupe, or name a scenario file instead.
cli_drain_option = --{ $option } applies only to a drain. Add --drain NODE, or remove it.
cli_missing_manifests = zones needs manifests or a dump.
cli_pipe_manifests = Name files or a folder, or use - for standard input, as in: helm template . | kubeloupe zones -
cli_use_zones = Give a number, or names with optional numbers of Nodes, as in eu-west-1a=6,eu-west-1b=2.
cli_baseline_alone = --baseline has no effect without --fail-on.
cli_add_fail_on = Add the conditions, as in --fail-on unsafe,upgrade.
progress_simulating = simulating: { $percent }%
cli_not_text = { $name } is compressed, or is neither UTF-8 nor UTF-16 with a byte order mark. Save it as uncompressed UTF-8.
