answer:
  en: A ReplicaSet adopts every Pod that matches its selector and has no controller, whoever created it. If it then has more Pods than `replicas`, it deletes the surplus. Give your Pod labels that the selector does not match.
  zh: 只要 Pod 与选择算符匹配且没有控制器，ReplicaSet 就会收养它，无论它是谁创建的。如果 Pod 因此多于 `replicas`，多余的就会被删除。请给你的 Pod 使用与选择算符不匹配的标签。
figure: 5
check:
  say:
    en: "This shows its selector, and the Pods that it deleted:"
    zh: 这条命令显示它的选择算符，以及它删除过的 Pod：
  command: kubectl describe replicaset NAME -n NAMESPACE
cases:
  - id: pod-deleted
    question:
      en: A Pod that I created by hand is terminated immediately
      zh: 手动创建的 Pod 立刻被终止
    asked:
      en:
        - My copy of a Pod is deleted as soon as it starts
        - My Pod has the same labels as a ReplicaSet
      zh:
        - Pod 刚创建就被删除
        - Pod 的标签与 ReplicaSet 相同
    answer:
      en: If a ReplicaSet has a `SuccessfulDelete` Event for it, that ReplicaSet adopted the Pod by its labels and had one too many. Create the Pod with other labels.
      zh: 如果某个 ReplicaSet 有关于它的 `SuccessfulDelete` 事件，说明这个 ReplicaSet 按标签收养了它，结果多出了一个 Pod。请换用别的标签创建 Pod。
    fix: other-labels
  - id: extra-pod
    question:
      en: I changed a label on a Pod, and now there is an extra Pod
      zh: 修改 Pod 的标签后，多出了一个 Pod
    asked:
      en:
        - How do I detach a Pod from its Deployment for debugging?
      zh:
        - 如何把 Pod 从 Deployment 中摘出来调试？
    answer:
      en: The Pod no longer matches the selector, so its ReplicaSet released it and created a replacement. The released Pod runs until you delete it.
      zh: 这个 Pod 不再与选择算符匹配，所以 ReplicaSet 释放了它，并创建了替代的 Pod。被释放的 Pod 会一直运行，直到你删除它。
    fix: release
  - id: two-controllers
    question:
      en: Why is my object already owned by another controller?
      zh: 为什么提示对象已经属于另一个控制器？
    asked:
      en:
        - SetControllerReference fails with AlreadyOwnedError
        - Two operators manage the same object
      zh:
        - SetControllerReference 报错
        - 两个 Operator 管理同一个对象
    messages:
      # recorded
      - '«Only one reference can have Controller set to true». Found "true" in references for ReplicaSet/copy and ReplicaSet/web'
      # pkg/controller/controllerutil/controllerutil.go in controller-runtime
      - 'Object shop/web-a «is already owned by another» ReplicaSet «controller» web'
    answer:
      en: "Only one owner reference of an object can have `controller: true`. Give each controller its own object, or remove the old reference to hand this one over."
      zh: "一个对象的属主引用中，只能有一个带 `controller: true`。请让每个控制器使用各自的对象，或者移除旧的引用，把对象移交出去。"
    fix: hand-over
  - id: selector
    question:
      en: How do I change a Deployment's selector without downtime?
      zh: 如何在不停机的情况下修改 Deployment 的 selector？
    asked:
      en:
        - spec.selector field is immutable
        - I cannot change matchLabels
      zh:
        - selector 不可变，无法修改
        - 修改 matchLabels 报错
    messages:
      # recorded
      - '«spec.selector: Invalid value»: {"matchLabels":{"app":"api"}}: «field is immutable»'
    answer:
      en: A selector cannot be edited. Delete the Deployment with `--cascade=orphan`, which keeps its Pods running, and create it again with the new selector.
      zh: 选择算符无法修改。请用 `--cascade=orphan` 删除 Deployment，让 Pod 继续运行，再用新的选择算符重新创建它。
    fix: replace
fixes:
  - id: other-labels
    title:
      en: Give your Pod its own labels
      zh: 给 Pod 使用不同的标签
    say:
      en: Change or omit at least one label of the selector. The ReplicaSets of a Deployment also select `pod-template-hash`, so remove that label when you copy one of their Pods.
      zh: 至少修改或去掉选择算符中的一个标签。Deployment 的 ReplicaSet 还会按 `pod-template-hash` 选择，所以复制它们的 Pod 时，请去掉这个标签。
    commands:
      - kubectl run POD -n NAMESPACE --image=IMAGE --labels=app=debug
    risk:
      en: A Service sends traffic to any ready Pod that matches its own selector, so check that too.
      zh: Service 会把流量发给任何与它的选择算符匹配且就绪的 Pod，所以也要检查 Service。
  - id: release
    title:
      en: Release a Pod, and delete it when you are done
      zh: 释放 Pod，用完后删除
    say:
      en: Change a label that the selector uses, which is `app` here. The ReplicaSet creates a replacement and leaves the Pod to you.
      zh: 修改选择算符用到的一个标签，这里是 `app`。ReplicaSet 会创建替代的 Pod，不再管理原来那个。
    commands:
      - kubectl label pod POD -n NAMESPACE app=debug --overwrite
      - kubectl delete pod POD -n NAMESPACE
    risk:
      en: The released Pod keeps running its program. If you restore the label, the ReplicaSet adopts it again and deletes one of its Pods.
      zh: 被释放的 Pod 仍在运行它的程序。如果把标签改回去，ReplicaSet 会再次收养它，并删除自己的一个 Pod。
  - id: hand-over
    title:
      en: Hand the object over to another controller
      zh: 把对象移交给另一个控制器
    say:
      en: "See which owner has `controller: true`, and make sure that it no longer wants the object. Then remove the references, so that the new controller can set its own."
      zh: "先查看哪个属主带有 `controller: true`，并确认它不再需要这个对象。然后移除引用，让新的控制器设置自己的引用。"
    commands:
      - kubectl get KIND NAME -n NAMESPACE -o jsonpath='{.metadata.ownerReferences}'
      - kubectl patch KIND NAME -n NAMESPACE --type=merge -p '{"metadata":{"ownerReferences":null}}'
    risk:
      en: The patch removes every owner. If the old controller still wants the object, it may take it back.
      zh: 这个补丁会移除所有属主。如果旧的控制器仍然需要该对象，可能会把它收回去。
  - id: replace
    title:
      en: Replace the Deployment, and keep its Pods
      zh: 替换 Deployment 并保留 Pod
    say:
      en: Follow the steps to [recreate the Deployment with another selector](template-hash#fix-replace-selector). The new Deployment adopts the old ReplicaSet if the new selector matches its labels. Otherwise, it starts its own Pods, and you delete the old ReplicaSet once they are ready.
      zh: 请按步骤[用新的选择算符重新创建 Deployment](template-hash#fix-replace-selector)。如果新的选择算符与旧 ReplicaSet 的标签匹配，新的 Deployment 就会收养它。否则它会启动自己的 Pod，等这些 Pod 就绪后，你再删除旧的 ReplicaSet。
    risk:
      en: A Service that selects only the old labels loses all its endpoints when the old Pods go.
      zh: 如果 Service 只选择旧的标签，旧 Pod 消失后它就没有任何端点了。
steps:
  2:
    en: The word *controller* on the arrow says that the ReplicaSet manages the Pod `web-a`. If you change the label of that Pod to `app=debug`, the ReplicaSet has no Pod with `app=web`, so it creates a Pod.
    zh: 箭头上的*控制器*一词表示 Pod `web-a` 由这个 ReplicaSet 管理。如果把这个 Pod 的标签改为 `app=debug`，ReplicaSet 就没有带 `app=web` 的 Pod 了，于是它会再创建一个。
  4:
    en: The reverse also happens. When `web-a` gets its old label back, it matches the selector and has no controller, so the ReplicaSet takes it and has one Pod too many.
    zh: 反过来也一样。`web-a` 恢复原来的标签后，它与选择算符匹配，又没有控制器，于是 ReplicaSet 收下它，Pod 就多出了一个。
  5:
    en: The ReplicaSet **adopted** `web-a`, and deleted the much newer Pod. Between Pods of about the same age, the choice is random. Any stray Pod with a matching label can push out one of your real Pods in this way.
    zh: ReplicaSet **收养**了 `web-a`，并删除了明显较新的那个 Pod。如果 Pod 年龄相近，选择就是随机的。任何标签碰巧匹配的 Pod，都可能这样挤掉正常的 Pod。
  6:
    en: "A second ReplicaSet with the same selector, `copy`, cannot adopt `web-a`. An object can have many owners, but only one with `controller: true`."
    zh: "选择算符相同的另一个 ReplicaSet `copy` 无法收养 `web-a`。一个对象可以有多个属主，但只有一个能带 `controller: true`。"
  7:
    en: "`copy` has therefore created its own Pod. When `web` is deleted with `--cascade=orphan`, the garbage collector *orphans* its Pod instead of deleting it, by removing the reference."
    zh: 因此 `copy` 创建了自己的 Pod。用 `--cascade=orphan` 删除 `web` 时，垃圾收集器不会删除它的 Pod，而只是移除引用，把 Pod *孤立*出来。
  9:
    en: A new ReplicaSet also adopts Pods that were created by hand. Here `stray-1` and `stray-2` have `app=web`, so `copy` counts them and creates or deletes only the difference from `replicas`.
    zh: 新的 ReplicaSet 也会收养手动创建的 Pod。这里 `stray-1` 和 `stray-2` 带有 `app=web`，所以 `copy` 把它们计算在内，只创建或删除与 `replicas` 相差的部分。
  10: null
related: [controller, cascade, template-hash]
gallery: [pod-adoption]
incident: import
