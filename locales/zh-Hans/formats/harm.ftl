### The verdict of a forecast.

harm_verdict = 结论：{ $verdict }。{ $reasons }
harm_row = 结论
harm_harmful = 有害
harm_cannot_tell = 无法判断
harm_none_found = 未发现危害
harm_data = 数据会丢失或面临风险。
harm_outage = { $count } 个对象停止工作。
harm_stuck = { $count } 个对象会一直卡住。
harm_unknown = 结果取决于未模拟的内容：{ $limits }。
harm_not_assessed = 只有集群的转储才会接受危害检查。
harm_understood = 输入中没有对象会丢失数据、停止工作或一直卡住。
harm_understood_with_discards = 除了腾空会丢弃的 emptyDir 数据之外，输入中没有对象会丢失数据、停止工作或一直卡住。
harm_external_data = 被销毁的外部数据
harm_ephemeral = 临时卷 { $name }
harm_cleanup = { $destroys ->
    [yes] 数据丢失：Operator 会删除它为 { $objects } 管理的资源。{ $advice }
   *[no] Operator 已被配置为保留它为 { $objects } 管理的资源。
}
harm_snapshot_destroyed = 数据丢失：存储系统会删除 { $object } 的数据。若要保留，请先把它的 VolumeSnapshotContent 的 deletionPolicy 设为 Retain。
harm_snapshot_kept = { $object } 的 deletionPolicy 是 Retain，因此存储系统会保留它的数据。
harm_unknown_kind = 输入中没有名为 { $kind } 的自定义类别，因此假定它无害不起作用。
harm_assumed_harmless = 按照要求，假定删除 { $objects } 是无害的。
