answer:
  en: If a ReplicaSet's name is already taken, the Deployment controller raises `status.collisionCount` and hashes the template again with that count. One collision is harmless. A count that keeps rising means that something, such as a webhook, changes each new ReplicaSet's template.
  zh: 如果 ReplicaSet 的名称已被占用，Deployment 控制器会增加 `status.collisionCount`，再带上这个计数重新计算模板的哈希。一次冲突并无害处。如果计数一直增长，说明有东西（例如 Webhook）在修改每个新 ReplicaSet 的模板。
figure: 3
check:
  say:
    en: "Run this twice to see whether the count rises; no output means no collision:"
    zh: 运行两次，看看计数是否在增长；没有输出表示没有发生过冲突：
  command: kubectl get deployment NAME -n NAMESPACE -o jsonpath='{.status.collisionCount}'
cases:
  - id: endless-replicasets
    question:
      en: Why does my Deployment keep creating new ReplicaSets?
      zh: Deployment 为什么一直在创建新的 ReplicaSet？
    asked:
      en: [thousands of replicasets, replicaset explosion after a mutation policy, collisionCount keeps increasing]
      zh: [出现大量 ReplicaSet, 无限创建 ReplicaSet, collisionCount 一直增加]
    answer:
      en: If `collisionCount` keeps rising, a mutating webhook is probably changing each ReplicaSet's template, so that none equals the Deployment's. Pause the Deployment, and stop the webhook from changing ReplicaSets.
      zh: 如果 `collisionCount` 一直增长，很可能是某个变更 Webhook 在修改每个 ReplicaSet 的模板，使它们都与 Deployment 的模板不相等。请暂停 Deployment，并让该 Webhook 不再修改 ReplicaSet。
    fix: stop-mutation
  - id: name-taken
    question:
      en: Why does my Deployment have a `collisionCount` of 1?
      zh: Deployment 的 `collisionCount` 为什么是 1？
    asked:
      en: [what if two templates get the same hash, two replicasets with the same template]
      zh: [两个模板的哈希值相同会怎样, 哈希冲突]
    answer:
      en: The name of a new ReplicaSet was taken once, and the controller chose another. Equal hashes are very rare, so look for a ReplicaSet that lost its labels and its owner, and still runs Pods.
      zh: 新 ReplicaSet 的名称曾被占用过一次，于是控制器另选了一个。哈希值恰好相同的情况极其罕见，所以请查找失去了标签和属主、却仍在运行 Pod 的 ReplicaSet。
    fix: delete-released
  - id: different-hash
    question:
      en: Why did the same template get a different `pod-template-hash`?
      zh: 同一个模板为什么得到了不同的 `pod-template-hash`？
    asked:
      en: [predict the pod-template-hash, hash differs between clusters]
      zh: [不同集群的哈希值不一样, 如何获取当前的 ReplicaSet]
    answer:
      en: The hash also depends on `collisionCount`, on the API server's defaults and on the Kubernetes version. Do not compute it or compare templates by it, but read the current ReplicaSet's name from the Deployment.
      zh: 哈希值还取决于 `collisionCount`、API 服务器填入的默认值和 Kubernetes 版本。不要自己计算它，也不要用它比较模板，而应从 Deployment 读取当前 ReplicaSet 的名称。
    fix: read-current
  - id: upgrade
    question:
      en: Does a different hash after an upgrade restart my Pods?
      zh: 升级后哈希值变了，Pod 会重启吗？
    answer:
      en: A different hash alone replaces no Pods. The controller finds the current ReplicaSet by comparing templates, whatever its name.
      zh: 仅仅哈希值不同，不会替换任何 Pod。控制器通过比较模板来查找当前的 ReplicaSet，与名称无关。
    step: 7
fixes:
  - id: read-current
    title:
      en: Read the current ReplicaSet's name
      zh: 读取当前 ReplicaSet 的名称
    say:
      en: The `NewReplicaSet` line names the ReplicaSet whose template equals the Deployment's.
      zh: "`NewReplicaSet` 一行给出了模板与 Deployment 相等的那个 ReplicaSet。"
    commands:
      - kubectl describe deployment NAME -n NAMESPACE
    risk:
      en: It only reads.
      zh: 这条命令只读取数据。
  - id: stop-mutation
    title:
      en: Pause the Deployment, and correct the webhook
      zh: 暂停 Deployment，并修正 Webhook
    say:
      en: A paused Deployment creates no ReplicaSets. Find the webhook that matches `replicasets` or `*`, and change its rules or its policy so that it changes Pods instead. Resume the Deployment only after that.
      zh: 暂停的 Deployment 不会创建 ReplicaSet。找到匹配 `replicasets` 或 `*` 的 Webhook，修改它的规则或策略，让它改为修改 Pod。完成之后再恢复 Deployment。
    commands:
      - kubectl rollout pause deployment NAME -n NAMESPACE
      - kubectl get mutatingwebhookconfigurations -o custom-columns='NAME:.metadata.name,RESOURCES:.webhooks[*].rules[*].resources'
      - kubectl rollout resume deployment NAME -n NAMESPACE
    risk:
      en: You cannot roll out or roll back during the pause, and resuming starts a rollout. A change to the webhook affects every workload that it matches. With the `Recreate` strategy, a rollout stops every Pod before it starts a new one.
      zh: 暂停期间无法上线或回滚，而恢复会触发一次上线。修改 Webhook 会影响它匹配的所有工作负载。如果策略是 `Recreate`，上线时会先停止所有 Pod，再启动新的。
  - id: delete-released
    title:
      en: Delete a ReplicaSet that has lost its owner
      zh: 删除失去属主的 ReplicaSet
    say:
      en: A ReplicaSet whose owner is `<none>` still holds its name and runs its Pods. Delete it if the Deployment's own Pods are ready. The count stays as it is, and needs no repair.
      zh: 属主为 `<none>` 的 ReplicaSet 仍然占着名称，并继续运行它的 Pod。如果 Deployment 自己的 Pod 已经就绪，就可以删除它。计数会保持不变，也不需要修复。
    commands:
      - kubectl get replicasets -n NAMESPACE -o custom-columns='NAME:.metadata.name,OWNER:.metadata.ownerReferences[*].name,PODS:.status.replicas'
      - kubectl delete replicaset REPLICASET -n NAMESPACE
    risk:
      en: Its Pods are deleted too, and they may still be serving traffic.
      zh: 它的 Pod 也会被删除，而这些 Pod 可能仍在处理流量。
steps:
  1:
    en: A ReplicaSet's name ends in a hash of its Pod template. Here `web` has gone from `web:v1` to `web:v2`, and has a ReplicaSet for each. The hash is a sum of only 32 bits, so different templates can have the same one. That is a **collision**.
    zh: ReplicaSet 的名称以其 Pod 模板的哈希值结尾。这里 `web` 已经从 `web:v1` 更新到了 `web:v2`，两个版本各有一个 ReplicaSet。哈希值是只有 32 位的校验和，所以不同的模板可能得到相同的值，这就是**冲突**。
  2:
    en: The next version, `web:v3`, has an annotation that was chosen to give it the hash of `web:v1`. The controller's request to create the ReplicaSet fails, because one with another template has that name.
    zh: 下一个版本 `web:v3` 带有一个特意挑选的注解，使它的哈希值与 `web:v1` 相同。控制器创建 ReplicaSet 的请求失败了，因为名称已被另一个模板的 ReplicaSet 占用。
  3:
    en: The controller raises `collisionCount`, which is hashed after the template. That gives another sum, and so a free name and a new label. The rollout needs only a retry.
    zh: 控制器增加 `collisionCount`，它会接在模板之后参与哈希。这样得到另一个校验和，也就有了未被占用的名称和新的标签。这次上线只需多重试一次。
  4:
    en: A name is taken only while its ReplicaSet exists, and `revisionHistoryLimit` is how many old ReplicaSets are kept. Here, two more versions come between `web:v1` and `web:v3`.
    zh: 名称只在 ReplicaSet 存在期间才被占用，而 `revisionHistoryLimit` 是保留的旧 ReplicaSet 数量。这里，`web:v1` 和 `web:v3` 之间还有两个版本。
  5:
    en: The name starts with `web`, so only this Deployment's ReplicaSets can collide by chance. By default, those are the current one and up to 10 old ones.
    zh: 名称以 `web` 开头，所以只有这个 Deployment 自己的 ReplicaSet 才可能偶然冲突。默认情况下，也就是当前的一个，加上最多 10 个旧的。
  7:
    en: After a collision, `collisionCount` stays at 1, so `web:v1` would get another hash than before. A rollback still uses its old ReplicaSet, because the controller finds a ReplicaSet by its template. For the same reason, an upgrade of Kubernetes that changes only the hash replaces no Pods.
    zh: 冲突之后，`collisionCount` 保持为 1，因此 `web:v1` 的哈希值会与原来不同。但回滚仍会使用它原来的 ReplicaSet，因为控制器是按模板查找 ReplicaSet 的。同理，如果 Kubernetes 升级只改变了哈希结果，也不会替换任何 Pod。
  8: null
related: [template-hash, adoption, cleanup]
gallery: [rolling-update]
incident: encoders
