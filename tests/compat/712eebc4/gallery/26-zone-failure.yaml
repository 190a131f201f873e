lesson:
  title: { en: An application loses a zone, zh: 应用失去一个可用区 }
zones: 3
tree: |
  Deployment/web replicas=3
  StatefulSet/db replicas=3
steps:
  - say:
      en: Both workloads have a Pod in each zone.
      zh: 两个工作负载在每个可用区各有一个 Pod。
  - fail: zone-a
    at: 30s
    say:
      en: zone-a fails, and each workload loses a Pod before Kubernetes notices.
      zh: zone-a 发生故障。Kubernetes 还没有发现，每个工作负载就已各失去一个 Pod。
  - at: 7m
    assert: [{ happens: workloadRecovered Deployment default/web }, { happens: workloadStuck StatefulSet default/db (terminating) }]
    say:
      en: After about six minutes, the Deployment replaces its Pod. The StatefulSet waits, because its old Pod stays Terminating.
      zh: 大约六分钟后，Deployment 替换了它的 Pod。StatefulSet 则在等待，因为它的旧 Pod 一直处于 Terminating。
  - recover: zone-a
    say:
      en: When the zone returns, `db` recovers too. No Pod of `web` moves back.
      zh: 可用区恢复后，`db` 也恢复了。`web` 的 Pod 不会迁回。
