event_start = This is the cluster before anything changes.
