kubeloupe: v1
title: The template hash and collisions
kubernetes: "1.37"
controllers: [deployment, replicaset, kubelet]
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop, uid: web }
    spec:
      replicas: 2
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: "web:v1" }] }
actions:
  - { at: 1m, scale: { kind: Deployment, namespace: shop, name: web, replicas: 3 } }
  - at: 2m
    update:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop, uid: web }
      spec:
        replicas: 3
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "web:v2" }] }
  # `kubeloupe hash --find-collision web:v3` finds this annotation, which gives the template the hash of web:v1.
  - at: 3m
    update:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop, uid: web }
      spec:
        replicas: 3
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web }, annotations: { kubeloupe/collides: 06aa07pn } }
          spec: { containers: [{ name: web, image: "web:v3" }] }
  - at: 4m
    update:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { name: web, namespace: shop, uid: web }
      spec:
        replicas: 3
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec: { containers: [{ name: web, image: "web:v1" }] }
expect:
  objects:
    - { ref: ReplicaSet shop/web-5669f7dd7f, fate: created }
    - { ref: ReplicaSet shop/web-7ddc7747f4, fate: created }
lesson:
  title:
    en: The template hash and collisions
    zh: 模板哈希与冲突
  question:
    en: Where does a name like web-5669f7dd7f come from?
    zh: web-5669f7dd7f 这样的名称从何而来？
  view: hash
  steps:
    - say:
        en: A Deployment has one ReplicaSet for each version of its pod template. It derives the name from the template, so a repeated request cannot create a duplicate.
        zh: Deployment 的每个 Pod 模板版本对应一个 ReplicaSet。名称由模板推导而来，因此重复的请求不会创建出重复的 ReplicaSet。
    - at: serialized
      say:
        en: First, the controller prints the template's Go struct as text. That includes empty fields and the defaults that the API server filled in.
        zh: 首先，控制器把模板的 Go 结构体输出为文本，其中包括空字段和 API 服务器填入的默认值。
    - at: named
      say:
        en: The FNV-1a function reduces the text to a 32-bit sum. Each digit then maps to a character that is not a vowel, so the name cannot spell a word.
        zh: FNV-1a 函数把文本算成 32 位校验和。每一位数字再映射为一个非元音字符，这样名称就不会拼成单词。
    - at: created
      say:
        en: The ReplicaSet is created. The template hash also goes into its selector and its pods' `pod-template-hash` label, which keeps the versions apart.
        zh: ReplicaSet 创建完成。模板哈希还会写入它的选择算符和 Pod 的 `pod-template-hash` 标签，以区分各个版本。
    - ask:
        en: You scale to 3 replicas, and then change the image to `web:v2`. How many new ReplicaSets do these two changes create?
        zh: 你先扩容到 3 个副本，再把镜像改为 `web:v2`。这两次变更会创建几个新的 ReplicaSet？
      count: created
      before: collision
      choices: [0, 1, 2]
      why:
        en: The image is part of `spec.template`, but `replicas` is not. Scaling only resizes the existing ReplicaSet.
        zh: 镜像属于 `spec.template`，而 `replicas` 不属于。扩缩容只会调整现有 ReplicaSet 的大小。
    - at: rolledOut
      nth: 2
      say:
        en: One changed character gives a different sum, and the replicas move to a second ReplicaSet. The first stays at 0 for rollbacks.
        zh: 仅改动一个字符，校验和就不同了，副本随之迁到第二个 ReplicaSet。第一个保持 0 副本，留作回滚之用。
    - at: named
      say:
        en: With only 32 bits, two templates can have the same sum. This `web:v3` template has an annotation that was chosen to collide with `web:v1`.
        zh: 校验和只有 32 位，不同的模板可能得到相同的值。这个 `web:v3` 模板带有一个特意挑选的注解，使它与 `web:v1` 冲突。
    - at: collision
      say:
        en: The create request fails with AlreadyExists. The existing ReplicaSet has a different template, so the controller sets `status.collisionCount` to 1 and retries.
        zh: 创建请求因 AlreadyExists 而失败。现有 ReplicaSet 的模板与之不同，于是控制器把 `status.collisionCount` 设为 1 并重试。
    - at: rolledOut
      say:
        en: The collisionCount is hashed after the text, which gives a new sum and a free name. The count stays, so it affects every later hash of this Deployment.
        zh: collisionCount 接在文本之后参与哈希，得到新的校验和与未被占用的名称。这个计数会保留，影响该 Deployment 之后的每一次哈希。
    - ask:
        en: You roll back to the `web:v1` template. With the new count, its hash would be different. How many ReplicaSets are created?
        zh: 你回滚到 `web:v1` 模板。有了新的计数，它的哈希会与原来不同。这次会创建几个 ReplicaSet？
      count: created
      choices: [0, 1]
      why:
        en: The controller finds a ReplicaSet by comparing templates, not hashes. It computes a hash only to name a new one.
        zh: 控制器通过比较模板来查找 ReplicaSet，而不是比较哈希。只有为新的 ReplicaSet 命名时才计算哈希。
    - at: reused
      say:
        en: The first ReplicaSet has an equal template, so the controller reuses it under its old name.
        zh: 第一个 ReplicaSet 的模板与之相等，因此控制器沿用原名复用它。
    - at: end
      say:
        en: The template decides whether there is a rollout, and the hash only supplies a name. That is why a Kubernetes upgrade can change the hash without replacing your pods.
        zh: 是否上线由模板决定，哈希只负责提供名称。因此，即使升级 Kubernetes 改变了哈希，你的 Pod 也不会因此被替换。
  challenge:
    task:
      en: The pods read their configuration only at startup, and it has changed. Make the Deployment replace them, with the same image.
      zh: 这些 Pod 只在启动时读取配置，而配置已经改变。请在不更换镜像的前提下，让 Deployment 替换它们。
    goals:
      - say:
          en: A second ReplicaSet is created.
          zh: 第二个 ReplicaSet 被创建。
        happens: created
        times: 2
    settings:
      - label:
          en: Your change
          zh: 你的变更
        options:
          - name: reapply
            label:
              en: Apply the same manifest again
              zh: 再次应用相同的清单
            set:
              actions:
                - at: 1m
                  update:
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: { name: web, namespace: shop, uid: web }
                    spec:
                      replicas: 2
                      selector: { matchLabels: { app: web } }
                      template:
                        metadata: { labels: { app: web } }
                        spec: { containers: [{ name: web, image: "web:v1" }] }
          - name: label
            label:
              en: Add a label to the Deployment
              zh: 为 Deployment 添加标签
            set:
              actions:
                - at: 1m
                  update:
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: { name: web, namespace: shop, uid: web, labels: { config: new } }
                    spec:
                      replicas: 2
                      selector: { matchLabels: { app: web } }
                      template:
                        metadata: { labels: { app: web } }
                        spec: { containers: [{ name: web, image: "web:v1" }] }
          - name: annotate
            label:
              en: Add an annotation to the template
              zh: 为模板添加注解
            set:
              actions:
                - at: 1m
                  update:
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: { name: web, namespace: shop, uid: web }
                    spec:
                      replicas: 2
                      selector: { matchLabels: { app: web } }
                      template:
                        metadata: { labels: { app: web }, annotations: { example.com/config: new } }
                        spec: { containers: [{ name: web, image: "web:v1" }] }
          - name: pull-policy
            label:
              en: "Add `imagePullPolicy: IfNotPresent`"
              zh: "添加 `imagePullPolicy: IfNotPresent`"
            set:
              actions:
                - at: 1m
                  update:
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: { name: web, namespace: shop, uid: web }
                    spec:
                      replicas: 2
                      selector: { matchLabels: { app: web } }
                      template:
                        metadata: { labels: { app: web } }
                        spec: { containers: [{ name: web, image: "web:v1", imagePullPolicy: IfNotPresent }] }
          - name: scale
            label:
              en: Scale to 4 replicas
              zh: 扩容到 4 个副本
            set:
              actions:
                - at: 1m
                  update:
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: { name: web, namespace: shop, uid: web }
                    spec:
                      replicas: 4
                      selector: { matchLabels: { app: web } }
                      template:
                        metadata: { labels: { app: web } }
                        spec: { containers: [{ name: web, image: "web:v1" }] }
    hint:
      en: The stored template must change. Writing out a value that is already the default changes nothing.
      zh: 必须让已存储的模板发生变化。把本来就是默认值的字段写出来，不会带来任何变化。
    why:
      en: "The template's metadata is part of the template. `kubectl rollout restart` works this way: it adds an annotation with the current time."
      zh: 模板的元数据也是模板的一部分。`kubectl rollout restart` 正是这样做的：它添加一个带有当前时间的注解。
    right: [[annotate]]
    wrong: [[label], [pull-policy], [scale]]
