answer:
  en: A Deployment starts a rollout only when its Pod template, `spec.template`, changes. Pushing an image under the same tag or editing a ConfigMap leaves the template as it was. Use a new tag, or run `kubectl rollout restart`.
  zh: 只有 Pod 模板（`spec.template`）发生变化时，Deployment 才会开始上线。用同一个标签推送镜像或修改 ConfigMap，都不会改变模板。请使用新的镜像标签，或运行 `kubectl rollout restart`。
figure: 2
check:
  say:
    en: "If your change started a rollout, there is a new revision:"
    zh: 如果你的改动触发了上线，就会有一个新的修订版本：
  command: kubectl rollout history deployment NAME -n NAMESPACE
cases:
  - id: same-tag
    question:
      en: Why didn't my Pods pick up the new image with the same tag?
      zh: 镜像标签相同时，Pod 为什么没有用上新镜像？
    asked:
      en: [force a deployment to pull latest again, kubectl apply says unchanged, pods still run the old image]
      zh: [镜像更新后 Pod 没有更新, 强制重新拉取 latest 镜像, 一直是旧镜像]
    answer:
      en: "Pushing the same tag does not change the template, so nothing rolls out. Change the tag, or run `kubectl rollout restart` if the container has `imagePullPolicy: Always`."
      zh: "推送同一个标签不会改变模板，所以不会上线。请更换标签；如果容器设置了 `imagePullPolicy: Always`，也可以运行 `kubectl rollout restart`。"
    fix: new-tag
  - id: configmap
    question:
      en: Why don't my Pods restart when a ConfigMap or Secret changes?
      zh: 修改 ConfigMap 或 Secret 之后，Pod 为什么没有重启？
    asked:
      en: [configmap change not picked up, how to restart all pods of a deployment, what does kubectl rollout restart do]
      zh: [修改配置后不生效, 如何重启 Deployment, 滚动重启]
    answer:
      en: The template has only the object's name, so run `kubectl rollout restart` to replace the Pods. In a running container, mounted files are updated after a delay, but environment variables and `subPath` mounts are not.
      zh: 模板中只有该对象的名称，所以需要运行 `kubectl rollout restart` 来替换 Pod。在运行中的容器里，挂载的文件会延迟更新，但环境变量和 `subPath` 挂载不会更新。
    fix: restart
  - id: restart-pods
    question:
      en: How do I restart a Deployment's Pods without changing anything?
      zh: 如何在不做任何修改的情况下重启 Deployment 的 Pod？
    asked:
      en: [rolling restart of a deployment]
      zh: [滚动重启 Pod]
    answer:
      en: Run `kubectl rollout restart`, which changes an annotation of the Pod template. By default, that starts a rolling update, but with the `Recreate` strategy, all Pods stop at once.
      zh: 运行 `kubectl rollout restart`，它会修改 Pod 模板的一个注解。默认情况下这会开始一次滚动更新，但如果策略是 `Recreate`，所有 Pod 会同时停止。
    fix: restart
  - id: unexpected-rollout
    question:
      en: What started this unexpected rollout?
      zh: 这次意外的上线是什么触发的？
    asked:
      en: [why did all my pods restart, who changed my deployment, new replicaset although nothing changed]
      zh: [Pod 为什么全部重建了, 谁修改了 Deployment, 莫名其妙的滚动更新]
    answer:
      en: Something changed the Pod template, perhaps only one of its labels or annotations. Compare the last two revisions, where a new `kubectl.kubernetes.io/restartedAt` annotation means that someone requested a restart.
      zh: 有东西改动了 Pod 模板，也许只是其中的一个标签或注解。请比较最近的两个修订版本；如果 `kubectl.kubernetes.io/restartedAt` 注解变了，说明有人请求了重启。
    fix: compare-revisions
  - id: paused
    question:
      en: I changed the template, so why does nothing happen?
      zh: 我改了模板，为什么毫无反应？
    messages:
      # recorded
      - '«can''t restart paused deployment» (run rollout resume first)'
      # recorded
      - 'you «cannot rollback a paused deployment»'
    answer:
      en: The Deployment may be paused, in which case it stores changes without rolling them out, and kubectl refuses to restart it or roll it back. Run `kubectl rollout resume`.
      zh: Deployment 可能已被暂停。此时它只保存改动而不上线，kubectl 也会拒绝重启或回滚它。请运行 `kubectl rollout resume`。
    fix: resume
  - id: immutable-selector
    question:
      en: Why does applying my Deployment fail with "field is immutable"?
      zh: 应用 Deployment 时为什么报 field is immutable？
    asked:
      en: [change the selector of a deployment, helm upgrade fails after changing matchLabels]
      zh: [selector 无法修改, 修改 matchLabels 报错, 选择器不可变]
    messages:
      # recorded
      - 'The «Deployment» "web" is invalid: «spec.selector: Invalid value»: {"matchLabels":{"app":"web","tier":"front"}}: «field is immutable»'
    answer:
      en: A Deployment's `spec.selector` cannot change after it is created. Restore the old selector in your manifest, or delete the Deployment with `--cascade=orphan` and create it again, which keeps the old Pods running.
      zh: Deployment 创建之后，`spec.selector` 就不能再修改。请在清单中恢复原来的选择器，或者用 `--cascade=orphan` 删除 Deployment 再重新创建，这样旧 Pod 会继续运行。
    fix: replace-selector
  - id: hash-suffix
    question:
      en: What is `pod-template-hash`, and where does a name like web-5669f7dd7f come from?
      zh: "`pod-template-hash` 是什么？web-5669f7dd7f 这样的名称从何而来？"
    answer:
      en: The suffix is a hash that the Deployment controller computes from the Pod template. It names the ReplicaSet and labels its Pods, so it changes when `spec.template` does, but not when you scale.
      zh: 这个后缀是 Deployment 控制器根据 Pod 模板算出的哈希值。它用于给 ReplicaSet 命名并作为其 Pod 的标签，所以 `spec.template` 改变时它会变，扩缩容时则不会。
    step: 4
fixes:
  - id: compare-revisions
    title:
      en: Find what changed in the template
      zh: 找出模板中的改动
    say:
      en: Print each of the last two revisions that the history lists, and compare them. Then look for the changed field in `managedFields`, whose `manager` names the client that set it.
      zh: 分别输出历史中最近的两个修订版本，并进行比较。然后在 `managedFields` 中查找发生变化的字段，其 `manager` 指出了设置它的客户端。
    commands:
      - kubectl rollout history deployment NAME -n NAMESPACE --revision=REVISION
      - kubectl get deployment NAME -n NAMESPACE -o yaml --show-managed-fields
    risk:
      en: These commands only read. A manager is a program, not a person, and a field that was removed has no manager.
      zh: 这些命令只读取数据。管理者是程序而不是人，而且已被移除的字段没有管理者。
  - id: new-tag
    title:
      en: Give each build its own tag
      zh: 为每次构建使用单独的标签
    say:
      en: A new tag or digest changes the template, and lets you roll back to the previous image. Change it in your manifest too.
      zh: 新的标签或摘要会改变模板，也让你能够回滚到上一个镜像。请同时修改清单。
    commands:
      - kubectl set image deployment NAME -n NAMESPACE CONTAINER=IMAGE
      - kubectl rollout status deployment NAME -n NAMESPACE
    risk:
      en: This replaces every Pod, and the rollout gets stuck if the image cannot be pulled. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 这会替换所有 Pod；如果镜像无法拉取，上线就会卡住。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: restart
    title:
      en: Restart the Deployment
      zh: 重启 Deployment
    say:
      en: Read the Deployment's strategy first. The restart writes the current time into an annotation of the template, which starts an ordinary rollout. The new Pods read the current ConfigMaps and Secrets.
      zh: 请先查看 Deployment 的策略。重启会把当前时间写入模板的一个注解，从而开始一次普通的上线。新的 Pod 会读取当前的 ConfigMap 和 Secret。
    commands:
      - kubectl get deployment NAME -n NAMESPACE -o jsonpath='{.spec.strategy}'
      - kubectl rollout restart deployment NAME -n NAMESPACE
    risk:
      en: "With the `Recreate` strategy, every Pod stops at once, and the application is down until a new one is ready. A rollback does not restore a ConfigMap or an overwritten tag. With `imagePullPolicy: IfNotPresent`, nodes that have the old image keep using it, so the Pods can run different builds."
      zh: "如果策略是 `Recreate`，所有 Pod 会同时停止，应用将中断到新 Pod 就绪为止。回滚不会恢复 ConfigMap 或被覆盖的镜像标签。如果设置的是 `imagePullPolicy: IfNotPresent`，已有旧镜像的节点会继续使用它，于是各个 Pod 可能运行不同的构建。"
  - id: resume
    title:
      en: Resume a paused Deployment
      zh: 恢复已暂停的 Deployment
    say:
      en: "If the Deployment has `spec.paused: true`, find out why it was paused, and then resume it."
      zh: "如果 Deployment 设置了 `spec.paused: true`，请先弄清暂停的原因，再恢复它。"
    commands:
      - kubectl rollout resume deployment NAME -n NAMESPACE
    risk:
      en: All changes that were made to the template during the pause roll out together. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 暂停期间对模板所做的全部改动会一起上线。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: replace-selector
    title:
      en: Recreate the Deployment with another selector
      zh: 用新的选择器重新创建 Deployment
    say:
      en: Delete only the Deployment, and apply the new manifest. When the new Pods are ready, delete each old ReplicaSet whose labels do not match the new selector, because nothing manages it any more.
      zh: 只删除 Deployment 本身，再应用新的清单。新 Pod 就绪后，删除标签与新选择器不匹配的每个旧 ReplicaSet，因为它们已经无人管理。
    commands:
      - kubectl delete deployment NAME -n NAMESPACE --cascade=orphan
      - kubectl apply -n NAMESPACE -f FILE
      - kubectl rollout status deployment NAME -n NAMESPACE
      - kubectl delete replicaset REPLICASET -n NAMESPACE
    risk:
      en: Both sets of Pods run at once, and you lose the old revisions. Check that your Services select the new Pods before you delete the old ones. Without `--cascade=orphan`, the first command deletes all the Pods.
      zh: 两组 Pod 会同时运行，旧的修订版本也会丢失。删除旧 Pod 之前，请确认 Service 能选中新 Pod。如果不加 `--cascade=orphan`，第一条命令会删除所有 Pod。
steps:
  1:
    en: A Deployment has one ReplicaSet for each version of its **Pod template**, `spec.template`, and each ReplicaSet's name ends in a hash of that template. `replicas` is outside the template, so scaling keeps the same ReplicaSet.
    zh: "**Pod 模板**（`spec.template`）的每个版本都对应 Deployment 的一个 ReplicaSet，其名称以该模板的哈希值结尾。`replicas` 不属于模板，所以扩缩容时仍是同一个 ReplicaSet。"
  2:
    en: The image's name and tag are part of the template, so changing them to `web:v2` calls for a new ReplicaSet.
    zh: 镜像的名称和标签是模板的一部分，所以把它改为 `web:v2` 就需要一个新的 ReplicaSet。
  7:
    en: Changing the image back brings back the first ReplicaSet. The controller first looks for a ReplicaSet with an equal template, and computes a hash only if it finds none. `kubectl rollout undo` relies on this.
    zh: 把镜像改回去，就会重新用上第一个 ReplicaSet。控制器先查找模板相等的 ReplicaSet，找不到时才计算哈希。`kubectl rollout undo` 靠的正是这一点。
  8:
    en: A single different character in the tag gives another hash, and so does a change to the template's labels or annotations. The same tag gives the same template, whatever the registry now stores under it.
    zh: 镜像标签中只要有一个字符不同，就会得到另一个哈希值，修改模板的标签或注解也是如此。而只要镜像标签相同，模板就相同，无论镜像仓库中这个标签现在指向什么。
  9:
    en: The template has only a ConfigMap's name, so editing the ConfigMap does not change the template, and the old Pods keep running. `kubectl rollout restart` adds an annotation to the template, which starts a rollout.
    zh: 模板中只有 ConfigMap 的名称，所以修改 ConfigMap 不会改变模板，旧 Pod 会继续运行。`kubectl rollout restart` 会给模板添加一个注解，从而触发上线。
  10: null
related: [rollout, hash-collisions, cleanup, cascade]
gallery: [rolling-update]
incident: chat
