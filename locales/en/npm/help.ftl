help_program =
    { $program } simulates Kubernetes controllers and explains what they do.

    Commands:
    { $commands }

    Run `{ $program } COMMAND --help` for a command's options, or `{ $program } --version` for the version.
    Add --lang zh for Chinese.

    { $input }
    Exit codes: 0 for success; 1 for a finding, a failed expectation or a --fail-on condition; 2 for an error.

help_options = Options:
help_file_input = Inputs are JSON or YAML, optionally in a gzip, tar or zip file. Use - for standard input.
help_live_input = The cluster is read through kubectl with GET requests only. To read files, use kubeloupe.
dump_details =
    DUMP is kubectl's JSON or YAML output, a folder, tar or zip archive of such files, or - for standard input;
    gzip is supported. Skipped files are reported. This command covers the built-in controllers; add your custom
    resources:

      { $command }

    DUMP can also be manifests, which then run on assumed Nodes with names such as zone-a-01.
    Without -n, all namespaces are included. Without --kubernetes, the version is inferred from the dump.
    To read a cluster without a dump, use kubectl loupe.

option_zones_namespace = read only the workloads of this namespace (default: all namespaces)
live_zones_details =
    The plugin takes no FILE. It reads the cluster's Nodes, workloads, Pods, storage, Services, budgets, autoscalers and
    webhook configurations, with GET requests only.
live_details =
    The namespace defaults to that of the context. Because deletions cross namespaces, the whole cluster is read, with GET
    requests only. Where that is forbidden, only the namespace is read. Forbidden resources are reported.

    Only the metadata of Secrets is requested. Client-side kubectl apply copies a Secret's data into an annotation, which
    the API server sends with the metadata and kubeloupe discards. Use --skip-secrets to avoid that transfer.

forecast_summary = Predicts what a deletion would destroy, re-create or leave stuck. Nothing is deleted.
forecast_details =
    Name the targets as for kubectl delete. They are deleted in the order given.

      deploy/web svc/web -n shop
      deploy web api -n shop
      deployment.apps/shop/web
      all,pvc -l 'app=web,tier in (cache,db)'
      -f manifest.yaml
      -f release.yaml --helm-uninstall -n shop

    Without --cascade, all policies are compared. kubectl delete uses background; default is a DELETE request without a
    policy, for which the API server chooses one by kind.

    Each object has one outcome:
      ✕ deleted        it is removed
      + created        a controller creates it
      ◆ orphaned       it remains without an owner, or loses one of its owners
      ~ changed        it is modified, for example adopted or released
      ■ stuck          it stays in Terminating
      ◐ deleting       its deletion is still in progress when the simulation ends
      ● kept           it remains because another owner exists
      ▲ uncollectable  it remains although none of its owners can be resolved
      · untouched      it is not affected, and not listed

    { $input }

    Exit code 1 means that a --fail-on condition is met under one of the simulated policies:
      unsafe         the verdict is not "no harm found"; use this in CI
      data-loss      a volume or external data is destroyed, or a claim's data is at risk
      stuck          an object stays in Terminating, or waits for an operator's finalizer
      outage         a Service, a host or a workload stops working, or a Job fails
      interruption   a Service has no ready pod for a time; unsafe does not include this
      not-simulated  something that can change the outcome is neither simulated nor accepted

diagnose_summary = Finds the root causes of stuck deletions, pods on failed nodes, stalled rollouts and invalid owner references.
diagnose_details =
    Findings are grouped by root cause. Each cause lists read-only commands that confirm it, then a fix, then a last resort.
    Fixes are simulated, and list what else they delete. No command is run for you. Outcomes:
      ■ stuck            the object is or will be Terminating, and no controller removes it
      ✕ will be deleted  a controller is about to delete it
      ◐ slow             its deletion is in progress
      ▲ uncollectable    none of its owners can be resolved, but it is never collected
      ◆ loses reference  it remains, without one of its owners
      ● stays            it remains, on a failed node, in a stalled rollout or with an invalid reference
      ? cannot verify    the input lacks objects, which the finding names

    { $input }

    Exit code 1 means that there is a finding other than "cannot verify". Exit code 2 includes input without objects.

run_summary = Runs scenario files and checks their expected results.
run_details =
    Prints one line of JSON per scenario, with each object's outcome and its causes, the API calls, the Events and the
    results of the checks under `expect`. On a terminal, prints a summary unless --json is set.

    For a lesson, also checks its captions, answers its predictions and runs its challenge's solutions.
    For a Markdown page (.md, .mdx or .markdown), checks each fenced `kubeloupe` block, and reports the page's lines.

    With --explore, tries every short sequence of the challenge's moves and waits, or every combination of its settings,
    and lists the distinct wins and dead ends. Exit code 1 then means that it found no win.

    For a puzzle, checks only that its program can be broken, that its fixes hold and that its wrong fixes fail. The
    JSON has the checks under `puzzle`, and --trace adds the API requests of each run.

    Options override the scenario's settings. For a folder, all *.scenario.yaml and *.scenario.json files in it are run.

graph_summary = Prints a dump's ownership graph in DOT format, or compares it with a running garbage collector's graph.
graph_details =
    DUMP is the same input as for `kubeloupe forecast`. The output is the garbage collector's graph after its caches sync.

    GRAPH is the output of the kube-controller-manager debug endpoint:
      kubectl get --raw /api/v1/namespaces/kube-system/pods/https:NAME:10257/proxy/debug/controllers/garbage-collector-controller/graph

    --compare lists the nodes, edges and flags that differ. Exit code 1 means that there is a difference.
    The endpoint can draw wrong edges when an owner is missing. --compare ignores those edges, and --form upstream
    reproduces them.

hash_summary = Computes pod-template-hash values, and finds which Kubernetes versions produce a ReplicaSet's label.
hash_details =
    FILE is a manifest, the JSON or YAML output of `kubectl get deploy,rs,ds,sts`, a folder, tar or zip archive of such
    files, or - for standard input. API server defaults are applied to manifests.
    Objects from a cluster are hashed unchanged.

    --kubernetes all shows the hashes for every version since 1.8, grouped by value. For a ReplicaSet, the report lists
    the versions and collisionCount values that reproduce its label.

    What --explain shows depends on the input:
      a dump            the fields that changed between each Deployment's consecutive ReplicaSets
      one template      each field's part of the hashed text
      two templates     the fields that make their hashes differ
      --kubernetes all  the changes between Kubernetes versions
    Text and JSON show env values; Markdown hides them.

    --find-collision searches for a template with a different image and the same hash, and shows both ReplicaSet names.
    --encode and --decode need no file.

    Exit code 1 means that no version reproduces a ReplicaSet's label. Exit code 2 means that a template cannot be hashed.
    If a Node in FILE shows that the cluster is newer than every supported version, such a label is reported as unchecked.

versions_summary = Lists how controller behaviour differs between Kubernetes versions.
versions_details =
    Without arguments, lists every version-dependent behaviour by name. To turn one on or off in any version, pass
    --switch NAME=on|off to another command. Those that are new since 1.38 follow only the version.

    With two versions, such as 1.33 1.37, lists the changes from the first to the second. Changes that affect which objects
    exist come before those that affect only requests, Events or messages.

explain_summary = Explains a rule id, such as GC-39.
explain_details =
    Prints the rule's title, explanation and location in the Kubernetes source. Ids are not case-sensitive.
    Without an id, lists all rules.

option_lang = the language of reports, help and errors (default: en)
option_output = the output format (default: text)
option_json = print JSON
option_markdown = print Markdown
option_kubernetes = the Kubernetes version to simulate
option_switch = override a behaviour listed by `kubeloupe versions`; may be repeated
option_feature_gate = set a feature gate; may be repeated
option_controllers = the controllers to simulate (default: "*", all)
option_now = when the dump was taken, as RFC 3339 (default: its newest timestamp)
option_context = the kubeconfig context
option_kubeconfig = the kubeconfig file
option_as = the user to impersonate
option_as_group = a group to impersonate; may be repeated
option_skip_secrets = do not list Secrets
option_delete = an object to delete; may be repeated
option_all = select all objects of the given kinds
option_passed_to_kubectl = passed to kubectl
option_selector = select by label: =, ==, !=, in, notin, <, >, KEY, !KEY
option_filename = a manifest, a folder of manifests, the output of kubectl apply --prune --dry-run, or -; may be repeated
option_recursive = also search the subfolders of -f
option_kustomize = delete the objects that kubectl kustomize builds from this folder
option_no_effect = accepted as by kubectl; does not change the forecast
option_helm_uninstall = forecast helm uninstall, which keeps some objects; -f is the output of helm get manifest
option_ignore_not_found = skip targets that do not exist
option_namespace = the namespace of targets and objects that have none
option_all_namespaces = look for targets in all namespaces
option_cascade = simulate only this cascading deletion policy
option_fail_on = the conditions that set exit code 1
option_assume_harmless = custom kinds whose deletion you know to be harmless
option_drain = forecast kubectl drain instead of a deletion; repeat it to drain nodes in turn
option_diagnose_namespace = report only this namespace and what blocks its objects
option_diagnose_all_namespaces = report all namespaces
option_events = list the events that a lesson's steps can refer to
option_explore = list the wins and dead ends of a lesson's challenge
option_moves = the most moves in a sequence for --explore (default: 3, or the longest right solution)
option_trace = include every step and its effects in the JSON or Markdown
option_seed = the seed for --schedule random
option_schedule = run concurrent controller steps in a fixed (fair) or random order
option_any_files = allow a scenario to read files outside its folder
option_form = upstream keeps the garbage collector's wrong edges (default: corrected)
option_compare = the DOT output of the garbage collector's debug endpoint
option_graph_json = print the comparison as JSON
option_hash_kubernetes = the kube-controller-manager version (default: inferred, or 1.37)
option_collision_count = override status.collisionCount
option_explain = show what changed between revisions, or what each field contributes
option_find_collision = find a template with this image and the same hash as the first template
option_encode = convert a 32-bit FNV sum to a pod-template-hash
option_decode = convert a pod-template-hash to its 32-bit FNV sum
explain_lesson = The lesson "{ $lesson }" explains this. In the app, open #/learn/{ $lesson }.
option_accept = limits that you know to do no harm, as the report prints them; a final * matches any text
option_drain_force = with --drain, also evict pods that have no controller
option_disable_eviction = with --drain, delete pods regardless of their budgets
option_drain_default = assumed with --drain, unless you set it to false
option_grace_period = with --drain, replace each pod's grace period
option_skip_wait = with --drain, do not wait for pods whose deletionTimestamp is older than this
option_timeout = with --drain, when kubectl gives up; no effect on a deletion
option_pod_selector = with --drain, evict only the pods with these labels
zones_summary = Says what a zone failure and a node upgrade do to each workload, why, and what to change.
zones_files_details =
    FILE has manifests or a dump. It can also be a folder, an archive, or - for standard input:

      helm template . | kubeloupe zones -
      kubectl get all,nodes,pvc,pv,sc,pdb -A -o json | kubeloupe zones -
zones_details =
    Each zone is failed in turn, and each workload gets its worst result. It is safe only if a rule keeps its Pods in more
    than one zone. Then each node is replaced and drained. A workload is safe there only if a budget keeps a Pod ready.
    Manifests run on assumed Nodes, with whatever else they refer to and lack.

    Exit code 1 means that a workload meets a condition of --fail-on:
      outage         it stays down
      interruption   it is down for any time
      degraded       it is down for any time, or stays short of Pods
      not-simulated  the input cannot tell its result
      unsafe         it can go down, its result is unknown, it never started, its spread is not required,
                     it falls below its budget, or it relies on an assumed node pool or Node label
      upgrade        it blocks a node upgrade, can go down during one, or its result there is unknown

    All conditions but the last are about zones. Input that may hold a workload and was not read always fails.
    Jobs and DaemonSets count only if they never start, or a DaemonSet runs in only one zone.
    Exit code 2 includes input without a workload.

option_zones = for manifests without Nodes, the number of zones, or their names and sizes (default: 3)
option_no_assume = give the cluster only its zones and what the manifests contain
option_patches = simulate a change for each workload that is not safe, and print the diffs and commands that help
option_baseline = an earlier --json report; --fail-on then fails only new workloads and new conditions
option_assumptions = list what the results assume
option_accept_workload = workloads that --fail-on ignores; a name alone also works, and a final * matches any text
