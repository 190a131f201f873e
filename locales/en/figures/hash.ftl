## Key events

hash_event_start = A Deployment has one ReplicaSet for each version of its pod template. A hash of the template gives each one its name.
hash_event_end = { $count ->
    [0] End of the scenario. The Deployment has no ReplicaSet.
    [1] End of the scenario. The Deployment has 1 ReplicaSet.
   *[other] The Deployment ends with { $count } ReplicaSets. It keeps the old ones for rollbacks.
    }
hash_event_template = { $changed ->
    [yes] The pod template changes. The controller looks for a ReplicaSet with an equal template.
   *[no] The Deployment needs a ReplicaSet for its pod template.
    }
hash_event_serialized = The controller prints the template's Go struct as text, including defaults and empty fields.
hash_event_hashed = { $has_collision_count ->
    [yes] FNV-1a reduces the text and collisionCount to a 32-bit sum: { $sum }.
   *[no] FNV-1a reduces the template's text to a 32-bit sum: { $sum }.
    }
hash_event_named = Each digit of the sum maps to one character, which gives the name { $name }.
hash_event_created = ReplicaSet { $name } is created. The hash is also its pod-template-hash label.
hash_event_collision = A different ReplicaSet is already named { $name }. The controller sets collisionCount to { $count } and retries.
hash_event_reused = { $name } has an equal template, so the controller reuses it and computes no hash.
hash_event_scaled = The Deployment is scaled to { $count }. The replica count is outside the template, so the hash stays the same.
hash_event_rolled_out = { $name } now has all the replicas.

## Figure

hash_figure_template = Pod template
hash_figure_text = Hashed text
hash_figure_bytes = { $count } bytes
hash_figure_go_format = Every field is printed, even an empty one.
hash_figure_json_format = The template is written as JSON.
hash_figure_sum = 32-bit sum
hash_figure_unset = unset
hash_figure_hashes_text = { $function } hashes the text.
hash_figure_hashes_text_and_count = { $function } hashes the text and this count.
hash_figure_retry_hashes_count = The next attempt hashes this count too.
hash_figure_hash = Hash
hash_figure_mapping = Digit to character
hash_figure_name = { $kind } name
hash_figure_name_without_kind = Name
hash_figure_result = Result
hash_figure_name_taken = already taken
hash_figure_current = equal template
hash_figure_same_name = same name
hash_figure_replicas = { $count ->
    [one] 1 replica
   *[other] { $count } replicas
    }
