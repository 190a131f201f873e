limit_headline = 未模拟
limit_finalizers = 某个控制器会为 { $finalizers } 执行未被模拟的清理工作。
limit_bound_policy = 策略 { $policy }（{ $binding }）
limit_admission_risk = { $operation ->
    [DELETE] { $control } 可能拒绝对 { $objects } 的 DELETE 请求。被拒绝的对象会保留，等待它的命名空间或属主会一直处于 Terminating。
    [UPDATE] { $control } 可能拒绝对 { $objects } 的 UPDATE 请求，例如移除终结器或属主引用。删除会因此卡住。
    [CREATE] { $control } 可能拒绝为 { $objects } 创建新 Pod 的 CREATE 请求。
   *[PARAMETER] { $control } 失去了它的参数 { $objects }，因此会拒绝所有与之匹配的请求，或者不再检查它们。
    }
limit_name = { $limit ->
    [volume-detach] 卷的解除挂接
    [unread-kind] 未读取的种类
    [admission-webhook] 准入 Webhook
    [webhook-backend] Webhook 失去后端
    [admission-policy] 准入策略
    [resource-quota] 资源配额
    [limit-range] LimitRange
    [pod-security] Pod 安全性准入
    [system-priority-class] 系统 PriorityClass 的保护
    [default-priority-class] 默认优先级
    [node-capacity] 节点容量
    [preemption] 抢占
    [operator-pods] Operator 创建的 Pod
    [unseen-budgets] 输入中可能缺少的预算
    [budget-status] 预算的状态
    [partial-cluster] 输入中可能缺少的 Pod
    [pod-placement] Pod 之间的调度约束
    [volume-placement] 卷可以在哪里使用
    [eviction-admission] 对驱逐的准入控制
    [returning-pod] 可能回到该节点的 Pod
    [pod-affinity] 对被删除 Pod 的亲和性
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
    [aggregated-api] 聚合 API 的失效
    [unready-replacement] 以更少的 Pod 运行
    [empty-volume] 在空卷上运行
    [admission-control] 准入控制的移除
    [traffic] 网络流量
    [workload-policy] 自动扩缩与干扰规则
    [cluster-configuration] 集群配置
    [unclassified-kind] 未知的类别
    [custom-resource] Operator
    [unknown-finalizer] 未知的终结器
    [custom-reference] 自定义资源中的引用
    [unseen-users] 输入中看不到的使用者
    [unseen-dependents] 输入中可能缺少的对象
    [incomplete-input] 无法读取的输入
    [unfinished-simulation] 剩余的模拟过程
    [controllers-off] 被关闭的控制器
    [cluster-service] 为集群提供的服务
    [lost-with-node] 随节点消失的 Pod 和文件
    [operator-removed] Operator 的移除
    [bypassed-budget] 被绕过的干扰预算
    [possible-outage] 输入无法证实的中断
    [regenerated-secret] 内容会改变的 Secret
    [possible-data-loss] 可能的数据丢失
    [claim-users] 使用 PVC 的 Pod
    [approximated-version] 这个 Kubernetes 版本
    [not-assessed] 转储之外的危害
    [unfinished-drain] 腾空的结果
   *[permissions] 权限
}
limit_effect = { $limit ->
    [volume-detach] 驱动会解除卷的挂接，即使仍有 Pod 在使用它。
    [unread-kind] 转储无法表明某个种类没有对象。请把该种类加入转储，或使用 kubectl 插件。
    [admission-webhook] Webhook 可能拒绝删除、finalizer 的移除或新建的 Pod。
    [webhook-backend] Webhook 将失去其 Service 或最后一个就绪的 Pod，需要它的请求都会失败。请先删除或修改该 Webhook。
    [admission-policy] 所绑定的策略可能拒绝删除或新建的 Pod。
    [resource-quota] 配额已用完、比被删除的 Pod 更新，或要求设置资源请求，因此可能延迟或拒绝替换的 Pod。
    [limit-range] 该限制范围晚于被删除的 Pod 创建，因此可能拒绝替代 Pod。
    [pod-security] 新的 Pod 是否符合命名空间强制的级别，取决于该级别的版本或变更性 Webhook，因此它们可能被拒绝。
    [system-priority-class] 真实的 API 服务器会拒绝删除系统 PriorityClass。
    [default-priority-class] 未指定 PriorityClass 的新 Pod 的优先级将变为 0，这会改变它们能抢占谁，以及谁能抢占它们。
    [node-capacity] 新的 Pod 能否获得节点取决于调度器选择哪些节点，或者输入中缺少资源请求或节点的可分配资源。
    [preemption] 有新的 Pod 没有空间，因此调度器可能删除其他节点上优先级更低的 Pod。
    [operator-pods] Operator 可能为它创建 Pod 和预算，而假定的集群中没有这些对象。
    [unseen-budgets] 输入中没有 PodDisruptionBudget，因此可能遗漏了会阻塞腾空的预算。请在转储中加入 poddisruptionbudgets，或使用 kubectl 插件，它能确认集群中没有预算。
    [budget-status] 无法根据输入重现该预算的状态。它的 spec 可能无效，或者部分 Pod 或其控制器可能缺失。
    [partial-cluster] 输入中的 Pod 至多来自一个命名空间，因此该节点上可能还有其他 Pod，其他节点的空间也可能更少。请用 -A 转储所有命名空间。
    [pod-placement] Pod 亲和性、拓扑分布、主机端口或 RuntimeClass 可能使被删除或被封锁节点上的 Pod 无法调度到其他节点。
    [volume-placement] 卷可能无法跟随 Pod 到其他节点：输入中没有它的申领或 PersistentVolume，或者它使用 hostPath 或可用区标签而不是节点亲和性，或者它只允许一个节点却被多个 Pod 共用。
    [eviction-admission] 它匹配驱逐请求，因此可能拒绝驱逐并使腾空无法结束。
    [returning-pod] 模板指定了节点或容忍封锁，因此新 Pod 可能再次在被腾空的节点上启动。
    [pod-affinity] 它的 Pod 必须与其他 Pod 就近运行。如果那些 Pod 正是被删除的，它的下一个 Pod 将保持 Pending。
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
    [load-balancer] 控制器会删除负载均衡器，其地址可能随之释放。如果 Service 带有 finalizer，它会保留到那时。
    [volume-snapshot] 输入中缺少 VolumeSnapshotContent。如果它的 deletionPolicy 是 Delete，快照的数据会被销毁。
    [storage-driver] 该驱动的卷将改用默认的挂接和挂载设置，因此新建的 Pod 可能无法启动。
    [aggregated-api] 该 API 将不再响应，其客户端会因此失败。
    [unready-replacement] 被删除的 Pod 没有得到就绪的替换，剩余的 Pod 可能不够用。
    [empty-volume] 该 PVC 会被重新创建并得到一个空卷，因此新的 Pod 启动时没有原来的数据。
    [admission-control] API 服务器将不再应用这些规则和默认值，因此接受或拒绝的对象可能与以前不同。
    [traffic] 依赖它的请求可能失败，或者不再受到限制。从输入中看不出这些请求来自哪里。
    [workload-policy] 剩余的 Pod 将不再按这种方式扩缩、分组或受到保护。
    [cluster-configuration] 集群的组件会读取它，而缺少它时这些组件的行为没有被模拟。
    [unclassified-kind] 删除这种类别的对象会有什么影响是未知的。
    [custom-resource] 它的 Operator 没有被模拟，可能会删除数据或其他对象。
    [unknown-finalizer] 某个控制器会执行未被模拟的清理工作。
    [custom-reference] 某个字段似乎引用了被删除的对象。读取它的 Operator 或驱动可能失败，也可能重新创建该对象。
    [unseen-users] 输入中看不到的某个使用者可能在使用它，例如通过 API 读取它。
    [unseen-dependents] 被删除的对象可能比输入中显示的更多。转储无法表明某种类别没有任何对象，因此请加入缺少的类别，或使用 kubectl 插件读取集群。
    [incomplete-input] 有一部分输入没有被读取，因此删除影响的对象可能比列出的更多。
    [unfinished-simulation] 模拟在集群稳定下来之前就停止了。
    [controllers-off] 有些控制器没有被选中，因此结果中缺少它们的反应。
    [cluster-service] 它似乎在为集群提供服务，例如插件、Operator 或控制平面的一部分。依赖它的内容没有被模拟。
    [lost-with-node] 没有控制器会替换这个 Pod，或者它的 hostPath 文件会留在被删除或被封锁的节点上。
    [operator-removed] 必须移除其终结器的 Operator 也被删除了。
    [bypassed-budget] 删除 Pod 不会检查这个预算，剩下的就绪 Pod 会少于它的要求。应用可能无法承受。
    [possible-outage] 它可能停止工作，但这取决于输入中看不到的情况，例如由哪个 Pod 接替，或者镜像是否需要拉取凭据。
    [regenerated-secret] 该 Secret 会以新生成的值或密钥重新创建，原来的内容会丢失。依赖原来内容的对象可能停止工作。
    [possible-data-loss] 它的数据可能被销毁。请检查对应的卷及其回收策略。
    [claim-users] 只要还有 Pod 在使用，它就会一直处于 Terminating，而从输入中看不出是否有这样的 Pod。
   *[permissions] 它所适用的用户、工作负载和控制器会失去它授予的权限。
}
limit_accept = 如果你确定这些限制不会造成危害，可以用以下参数接受它们：
limit_accepted = 已按要求接受这些限制：{ $limits }。
limit_accept_unused = 本次预测中没有与 { $patterns } 匹配的限制。
