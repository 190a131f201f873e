lesson:
  title: { en: A NoExecute taint and three tolerations, zh: 一个 NoExecute 污点和三种容忍度 }
tree: |
  Node/gpu-1
    Pod/web
    Pod/trainer tolerates=maintenance:2m
    Pod/logs tolerates=*
steps:
  - say:
      en: Three Pods run on the node, each with other tolerations.
      zh: 节点上运行着三个 Pod，它们的容忍度各不相同。
  - kubectl: kubectl taint node gpu-1 maintenance:NoExecute
    at: terminating Pod */web
    say:
      en: "`web` does not tolerate the taint, and is evicted at once."
      zh: "`web` 不容忍这个污点，立即被驱逐。"
  - at: terminating Pod */trainer
    assert: [{ happens: terminating Pod */trainer, at: 119s..122s }]
    say:
      en: "`trainer` tolerates it for two minutes."
      zh: "`trainer` 可以容忍它两分钟。"
  - assert: [{ has: [{ ref: Pod */logs, count: 1 }] }]
    say:
      en: "`logs` tolerates every taint, and stays."
      zh: "`logs` 容忍所有污点，所以留了下来。"
