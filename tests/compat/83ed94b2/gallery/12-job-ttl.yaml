lesson:
  title: { en: A finished Job expires, zh: 已完成的 Job 到期 }
  show: [status]
tree: |
  Job/report ttlSecondsAfterFinished=60
    Pod/report-a finalizer=batch.kubernetes.io/job-tracking
steps:
  - timeline: [Job, Pod]
    say:
      en: "This Job has `ttlSecondsAfterFinished: 60`."
      zh: "这个 Job 设置了 `ttlSecondsAfterFinished: 60`。"
  - actions: [{ at: 30s, patch: { kind: Pod, namespace: default, name: report-a, type: merge, subresource: status, status: { phase: Succeeded } } }]
    at: 31s
    say:
      en: After 30 seconds, its Pod succeeds. The 60 seconds start now.
      zh: 30 秒后，它的 Pod 成功结束。60 秒从现在开始计算。
  - at: terminating Job *
    assert: [{ happens: terminating Job *, at: 89s..92s }]
    say:
      en: The TTL controller deletes the Job in the foreground.
      zh: TTL 控制器以前台方式删除 Job。
  - assert: [{ has: [{ ref: Pod *, count: 0 }] }]
    say:
      en: The Pod is gone too, and with it the logs.
      zh: Pod 也消失了，日志随之消失。
