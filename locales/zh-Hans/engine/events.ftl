event_start = 这是发生任何变化之前的集群。
