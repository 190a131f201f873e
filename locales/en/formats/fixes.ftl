### The purpose of a fix, and what an incomplete dump lacks. The engine does not link these.

fix_missing_kind = add the missing objects to the dump: kubectl get { $resource } -A
fix_missing_crds = add the CRDs, which show whether the kind is served: kubectl get crd
fix_missing_group_version = fix API discovery for { $group }, then export the dump again
fix_missing_content = add the content that the namespace's conditions report: kubectl get { $resources }
fix_missing_simulation_stopped = the simulation stopped before the outcome was known
fix_goal_complete_deletion = to complete its deletion
fix_goal_keep_object = to keep it
fix_goal_repair_references = to correct it
