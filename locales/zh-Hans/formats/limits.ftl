limit_headline = 未模拟
limit_name = { $limit ->
    [admission-webhook] 准入 Webhook
    [webhook-backend] Webhook 失去后端
    [admission-policy] 准入策略
    [resource-quota] 资源配额
    [limit-range] LimitRange
    [pod-security] Pod 安全性准入
    [system-priority-class] 系统 PriorityClass 的保护
    [node-capacity] 节点容量
    [pod-placement] Pod 之间的调度约束
    [custom-scheduling] 自定义调度
    [device-claims] 设备分配
    [job-deadline] Job 的期限
    [job-exit-code] 退出码
    [cron-schedule] CronJob 的时间表
    [incomplete-workload] 不完整的工作负载
    [other-controller] 其他控制器的重建
    [gitops-sync] Argo CD 或 Flux 的重建
    [kubelet-object] kubelet 的重建
    [api-server-object] API 服务器的重建
    [protection-finalizer] 保护性 finalizer
    [load-balancer] 云负载均衡器
    [volume-snapshot] 卷快照
    [storage-driver] CSI 驱动的设置
   *[permissions] 权限
}
limit_effect = { $limit ->
    [admission-webhook] Webhook 可能拒绝删除、finalizer 的移除或新建的 Pod。
    [webhook-backend] Webhook 将失去其 Service 或最后一个就绪的 Pod，需要它的请求都会失败。请先删除或修改该 Webhook。
    [admission-policy] 所绑定的策略可能拒绝删除或新建的 Pod。
    [resource-quota] 配额已用尽，或晚于被删除的 Pod 创建，因此可能延迟或拒绝替代 Pod。
    [limit-range] 该限制范围晚于被删除的 Pod 创建，因此可能拒绝替代 Pod。
    [pod-security] Pod 模板似乎不符合命名空间强制执行的级别，因此新建的 Pod 可能被拒绝。
    [system-priority-class] 真实的 API 服务器会拒绝删除系统 PriorityClass。
    [node-capacity] 被删除节点上的 Pod 请求了资源。若其他节点没有余量，替代 Pod 将保持 Pending。
    [pod-placement] Pod 亲和性、拓扑分布约束或主机端口可能使被删除节点上的 Pod 无法调度到其他节点。
    [custom-scheduling] 新建的 Pod 要等待其他调度器，或等待调度门控被移除。
    [device-claims] 新建的 Pod 可能无法接管被删除 Pod 的设备；若没有其他空闲设备，将保持 Pending。
    [job-deadline] 替代 Pod 会从头运行，因此 Job 可能超过期限而失败。
    [job-exit-code] 该 Job 的失效策略取决于退出码。假设被删除的 Pod 以 137 退出。
    [cron-schedule] 正在运行的 Job 一旦消失，CronJob 可能立即启动错过的那次运行。
    [incomplete-workload] 缺少该工作负载的规约或部分依赖对象，因此不预测替代 Pod 和服务中断。
    [other-controller] 其控制者属主仍然存在，相应的控制器可能创建替代对象。
    [gitops-sync] 除非源中已不再包含该对象，否则 Argo CD 或 Flux 会在下次同步时重建它。
    [kubelet-object] kubelet 会重建其 Lease 和镜像 Pod。静态 Pod 会继续运行。
    [api-server-object] API 服务器会重建其自有对象，其中一些仅在重启时重建。
    [protection-finalizer] 对象不再被使用后，内置控制器会移除该 finalizer。预测将其视为 Operator 的 finalizer。
    [load-balancer] 云控制器会删除负载均衡器（其地址可能随之释放），然后移除 finalizer。
    [volume-snapshot] 若 deletionPolicy 为 Delete，快照的数据会被销毁。
    [storage-driver] 该驱动的卷将改用默认的挂接和挂载设置，因此新建的 Pod 可能无法启动。
   *[permissions] 用户、工作负载和控制器将失去由此授予的权限。
}
