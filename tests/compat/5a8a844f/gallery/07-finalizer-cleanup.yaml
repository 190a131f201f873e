lesson:
  title: { en: A finalizer gives a controller time, zh: finalizer 给控制器留出时间 }
tree: |
  Service/public finalizer=service.kubernetes.io/load-balancer-cleanup:40s
steps:
  - say:
      en: The Service has a cloud load balancer, and a finalizer that stands for it.
      zh: 这个 Service 有一个云负载均衡器，以及一个代表它的 finalizer。
  - kubectl: kubectl delete service public
    say:
      en: The API server only sets `deletionTimestamp`. The controller starts to clean up.
      zh: API 服务器只设置 `deletionTimestamp`。控制器开始清理。
  - assert: [{ has: [{ ref: Service *, count: 0 }] }]
    say:
      en: The controller removes its finalizer, and the Service is gone.
      zh: 控制器移除它的 finalizer，Service 随之消失。
