# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
settle: false
kubernetes: "1.37"
objects:
  - &v1
    apiVersion: apps/v1
    kind: Deployment
    metadata: &web { name: web, namespace: shop, uid: web }
    spec:
      replicas: 2
      selector: &selector { matchLabels: &labels { app: web } }
      template: &template1
        metadata: { labels: *labels }
        spec: { containers: [{ name: web, image: "web:v1" }] }
actions:
  - at: 10s
    update: &v2
      apiVersion: apps/v1
      kind: Deployment
      metadata: *web
      spec:
        replicas: 2
        selector: *selector
        template: &template2
          metadata: { labels: *labels }
          spec: { containers: [{ name: web, image: "web:v2" }] }
lesson:
  title:
    en: Hash collisions
    zh: 哈希冲突
  question:
    en: Why is my Deployment's collisionCount going up?
    zh: Deployment 的 collisionCount 为什么在增加？
  view: hash
  steps:
    - heading: { en: Different templates can have the same hash, zh: 不同的模板可能有相同的哈希值 }
      at: 20s
      say:
        en: "`web` has gone from `web:v1` to `web:v2`, and Kubernetes 1.37 has computed a hash for each template. The hash comes from a sum of only 32 bits, so different templates can have the same hash. That is a **collision**."
        zh: "`web` 已经从 `web:v1` 更新到了 `web:v2`，Kubernetes 1.37 为每个模板算出了一个哈希值。哈希值来自只有 32 位的校验和，所以不同的模板可能得到相同的哈希值，这就是**冲突**。"
      assert: [{ happens: hashed (4235143802) }, { has: [{ ref: ReplicaSet *, count: 2 }] }]
    - reveal: [collisionCount]
      ask:
        en: You apply `web:v3`, with an annotation that was chosen to give it the hash of `web:v1`. What does the controller do?
        zh: 你应用 `web:v3`，它带有一个特意挑选的注解，使它的哈希值与 `web:v1` 相同。控制器会怎么做？
      options:
        - label: &applyV3 { en: Apply the colliding `web:v3`, zh: 应用会冲突的 `web:v3` }
          actions:
            - update: &v3
                apiVersion: apps/v1
                kind: Deployment
                metadata: *web
                spec:
                  replicas: 2
                  selector: *selector
                  template: &template3
                    # `kubeloupe hash --find-collision web:v3` finds this annotation.
                    metadata: { labels: *labels, annotations: { kubeloupe/collides: 06aa07pn } }
                    spec: { containers: [{ name: web, image: "web:v3" }] }
          expect: [{ ref: ReplicaSet shop/web-7ddc7747f4, fate: created }]
      count: collision
      choices:
        - value: 0
          label: { en: It scales up the first ReplicaSet, zh: 扩容第一个 ReplicaSet }
          why:
            en: That would run `web:v1`. The controller compares templates, not hashes.
            zh: 那样运行的就是 `web:v1` 了。控制器比较的是模板，而不是哈希值。
        - value: 1
          label: { en: It looks for another name, zh: 另找一个名称 }
      why:
        en: Its request fails, because a ReplicaSet with another template has the name. It sets the Deployment's `status.collisionCount` to 1, and retries.
        zh: 它的请求失败了，因为名称已被另一个模板的 ReplicaSet 占用。它把 Deployment 的 `status.collisionCount` 设为 1，然后重试。
    - heading: { en: A counter resolves the collision, zh: 用一个计数解决冲突 }
      at: 40s
      say:
        en: "`web:v3` collides with `web:v1`, so `collisionCount` rises, and is hashed after the template. That gives another sum, and so a free name and a new label. The rollout needed only a retry."
        zh: "`web:v3` 与 `web:v1` 冲突，于是 `collisionCount` 增加，并接在模板之后参与哈希。这样得到另一个校验和，也就有了未被占用的名称和新的标签。这次上线只是多重试了一次。"
      assert:
        - { happens: collision, times: 1 }
        - { happens: rolledOut ReplicaSet shop/web-7ddc7747f4 }
    - say:
        en: "`revisionHistoryLimit` is how many old ReplicaSets are kept. Here, two more versions come between `web:v1` and `web:v3`."
        zh: "`revisionHistoryLimit` 是保留的旧 ReplicaSet 数量。这里，`web:v1` 和 `web:v3` 之间还有两个版本。"
      assert: [{ happens: template, times: 4 }]
      goals: [{ say: { en: There is no collision, zh: 不发生冲突 }, has: [{ ref: ReplicaSet shop/web-5669f7dd7f, with: { spec: { replicas: 2 } } }] }]
      slider:
        label: "`revisionHistoryLimit`"
        values:
          - value: 0
            say: &pruned
              en: The ReplicaSet of `web:v1` was already deleted, so `web:v3` simply takes its name.
              zh: "`web:v1` 的 ReplicaSet 早已被删除，于是 `web:v3` 直接使用了它的名称。"
            assert: &free [{ never: collision }]
          - { value: 1, say: *pruned, assert: *free }
          - value: 2
            say: &kept
              en: The ReplicaSet of `web:v1` still existed, so its name was taken.
              zh: "`web:v1` 的 ReplicaSet 当时还在，所以它的名称被占用了。"
            assert: &taken [{ happens: collision (1) }]
          - { value: 10, say: *kept, assert: *taken }
        default: 10
        set:
          objects:
            - { apiVersion: apps/v1, kind: Deployment, metadata: *web, spec: { revisionHistoryLimit: $value, replicas: 2, selector: *selector, template: *template1 } }
        actions:
          - at: 10s
            update: { apiVersion: apps/v1, kind: Deployment, metadata: *web, spec: { revisionHistoryLimit: $value, replicas: 2, selector: *selector, template: *template2 } }
          - at: 20s
            update:
              apiVersion: apps/v1
              kind: Deployment
              metadata: *web
              spec:
                revisionHistoryLimit: $value
                replicas: 2
                selector: *selector
                template: { metadata: { labels: *labels }, spec: { containers: [{ name: web, image: "web:v2.1" }] } }
          - at: 30s
            update: { apiVersion: apps/v1, kind: Deployment, metadata: *web, spec: { revisionHistoryLimit: $value, replicas: 2, selector: *selector, template: *template3 } }
    - heading: { en: A collision by chance is very rare, zh: 偶然的冲突极其罕见 }
      focus: [ReplicaSet]
      say:
        en: How likely is a collision by chance? The name starts with `web`, so only this Deployment's ReplicaSets count. By default, those are the current one and up to 10 old ones.
        zh: 偶然发生冲突的可能性有多大？名称以 `web` 开头，所以只有这个 Deployment 自己的 ReplicaSet 才算数。默认情况下，也就是当前的一个，加上最多 10 个旧的。
      assert: [{ has: [{ ref: ReplicaSet *, count: 3 }, { ref: ReplicaSet shop/web-*, count: 3 }] }]
    # 2^32 / 11 = 390,451,572 rollouts, which take 10,690 years at 100 a day.
    - focus: [hash]
      say:
        en: That is 11 of about 4.3 billion sums, or **1 rollout in 390 million**. At 100 rollouts a day, expect one collision in 10,000 years.
        zh: 约 43 亿个校验和中占了 11 个，也就是**每 3.9 亿次上线才有 1 次**。即使每天上线 100 次，平均也要一万年才会遇到一次冲突。
      assert: [{ happens: collision, times: 1 }]
    - ask:
        en: After a collision, `collisionCount` stays at 1, so `web:v1` would get another hash than before. You roll back to it. Which ReplicaSet runs the Pods then?
        zh: 冲突之后，`collisionCount` 保持为 1，因此 `web:v1` 的哈希值会与原来不同。你回滚到它，之后由哪个 ReplicaSet 运行这些 Pod？
      assert: [{ happens: collision (1) }]
      options:
        - label: { en: Roll back to `web:v1`, zh: 回滚到 `web:v1` }
          command: kubectl rollout undo deployment/web --to-revision=1
          actions: [{ update: *v1 }]
      count: created
      choices:
        - value: 0
          label: { en: "The first one, under its old name", zh: 第一个，沿用原来的名称 }
        - value: 1
          label: { en: "A new one, named after the new hash", zh: 一个以新哈希值命名的 ReplicaSet }
          why:
            en: A hash is computed only if no ReplicaSet has an equal template, and the first one has.
            zh: 只有在没有 ReplicaSet 的模板与之相等时才会计算哈希，而第一个正好相等。
      why:
        en: The controller finds a ReplicaSet by its template, whatever its name. So an upgrade of Kubernetes that changes only the hash replaces no Pods either.
        zh: 控制器按模板查找 ReplicaSet，与名称无关。因此，即使 Kubernetes 升级改变了哈希结果，也不会仅因此就替换 Pod。
    - pictureOf: 3
      say:
        en: "**Recap.** Equal hashes are rare, but a released ReplicaSet can hold the name too. The controller raises `collisionCount`, and hashes again. A hash only provides a name, so do not use it to compare templates."
        zh: "**小结。** 哈希值相同的情况很罕见，但被释放的 ReplicaSet 也可能占着这个名称。控制器会增加 `collisionCount`，再重新计算哈希。哈希值只是用来起名的，不要用它来比较模板。"
  challenge:
    task:
      en: A script assumes that a template always gets the same hash. Prove it wrong. Run the original `web:v1` template in a ReplicaSet with another name.
      zh: 某个脚本假定同一个模板总会得到相同的哈希值。请证明它错了：让最初的 `web:v1` 模板运行在另一个名称的 ReplicaSet 中。
    startAt: 10s
    wait: 10s
    kubectl: false
    moves:
      - { name: v1, label: { en: Apply `web:v1`, zh: 应用 `web:v1` }, on: Deployment shop/web, actions: [{ update: *v1 }] }
      - { name: v2, label: { en: Apply `web:v2`, zh: 应用 `web:v2` }, on: Deployment shop/web, actions: [{ update: *v2 }] }
      - { name: v3, label: *applyV3, on: Deployment shop/web, actions: [{ update: *v3 }] }
      - { name: delete, label: { en: Delete it, zh: 删除它 }, on: ReplicaSet *, kubectl: kubectl delete replicaset $name }
    allow: { change: [Deployment shop/web], delete: [ReplicaSet shop/*], minReady: { Deployment shop/web: 0 } }
    goals:
      - say: { en: The original template runs under another hash, zh: 最初的模板以另一个哈希值运行 }
        has:
          - ref: ReplicaSet *
            with: { spec: { replicas: 2, template: { spec: { containers: [{ image: "web:v1" }] } } } }
            without: { metadata: { name: web-5669f7dd7f } }
        why:
          en: A ReplicaSet with a new name must run the `web:v1` template. That template gets its old name again unless `collisionCount` has changed.
          zh: 必须由一个新名称的 ReplicaSet 运行 `web:v1` 模板。除非 `collisionCount` 变了，否则这个模板还会得到原来的名称。
    hint:
      en: Something besides the template must enter the hash. The controller must also find no ReplicaSet with an equal template.
      zh: 除了模板，还得有别的东西参与哈希。此外，不能让控制器找到模板相等的 ReplicaSet。
    why:
      en: The collision raised `collisionCount` for good. Without its old ReplicaSet, `web:v1` was hashed again, this time with the count.
      zh: 冲突永久地增加了 `collisionCount`。旧的 ReplicaSet 不在了，`web:v1` 就被重新计算哈希，而这一次带上了计数。
    right:
      - [v3, wait, delete ReplicaSet shop/web-5669f7dd7f, v1, wait]
    wrong:
      - do: [v3, wait, v1, wait]
        why:
          en: The count has changed, but the first ReplicaSet has an equal template, so nothing was hashed.
          zh: 计数变了，但第一个 ReplicaSet 的模板与之相等，因此根本没有计算哈希。
      - do: [v2, wait, delete ReplicaSet shop/web-5669f7dd7f, v1, wait]
        why:
          en: The template was hashed again, but the same input gave the same name.
          zh: 模板被重新计算了哈希，但相同的输入得到了相同的名称。
      - [v3, wait]
