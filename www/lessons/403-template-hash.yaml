# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
title: The template hash and collisions
kubernetes: "1.37"
controllers: [deployment, replicaset, kubelet]
objects:
  - &original
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop, uid: web }
    spec:
      replicas: 2
      selector: { matchLabels: { app: web } }
      template:
        metadata: { labels: { app: web } }
        spec: { containers: [{ name: web, image: "web:v1" }] }
expect:
  objects:
    - { ref: ReplicaSet shop/web-5669f7dd7f, fate: created }
lesson:
  title:
    en: The template hash and collisions
    zh: 模板哈希与冲突
  question:
    en: Where does a name like web-5669f7dd7f come from?
    zh: web-5669f7dd7f 这样的名称从何而来？
  view: hash
  steps:
    - at: 10s
      say:
        en: A Deployment has one ReplicaSet for each version of its Pod template, and derives its name from that template. Change the Deployment, and watch the name.
        zh: Deployment 的每个 Pod 模板版本对应一个 ReplicaSet，其名称由模板推导而来。请修改 Deployment，观察名称。
      options:
        - label:
            en: Scale to 3 replicas
            zh: 扩容到 3 个副本
          on: Deployment shop/web
          kubectl: kubectl scale deployment web --replicas=3
          steps:
            - at: rolledOut
              say:
                en: "`replicas` is not part of the template, so the name stays. The same ReplicaSet gets a third Pod."
                zh: "`replicas` 不属于模板，因此名称不变。同一个 ReplicaSet 多了一个 Pod。"
        - label:
            en: Change the image to `web:v2`
            zh: 把镜像改为 `web:v2`
          on: Deployment shop/web
          command: kubectl set image deployment/web web=web:v2
          actions:
            - update:
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: web, namespace: shop, uid: web }
                spec:
                  replicas: 2
                  selector: { matchLabels: { app: web } }
                  template:
                    metadata: { labels: { app: web } }
                    spec: { containers: [{ name: web, image: "web:v2" }] }
    - at: serialized
      say:
        en: No ReplicaSet has this template, so it needs a name. First, the controller prints the template as text, with its empty fields and the API server's defaults.
        zh: 没有哪个 ReplicaSet 使用这个模板，因此需要一个新名称。首先，控制器把模板输出为文本，其中包括空字段和 API 服务器填入的默认值。
    - at: hashed
      say:
        en: FNV-1a, a simple and fast hash function, reduces the text to a 32-bit sum. One changed character gives a completely different sum.
        zh: FNV-1a 是一种简单快速的哈希函数，它把文本算成 32 位校验和。仅改动一个字符，校验和就完全不同。
      assert: [{ happens: hashed (4235143802) }]
    - at: named
      say:
        en: Each digit of the sum maps to a character that is not a vowel, so the result cannot spell a word. It becomes the end of the name, and the value of the label `pod-template-hash`.
        zh: 校验和的每一位数字都映射为一个非元音字符，因此结果不会拼成单词。它成为名称的后缀，也是标签 `pod-template-hash` 的值。
    - at: rolledOut
      say:
        en: The new ReplicaSet has created its own Pods, and the first has deleted its Pods. Each has its `pod-template-hash` in its selector and on its Pods, so neither counts the Pods of the other.
        zh: 新的 ReplicaSet 创建了自己的 Pod，第一个 ReplicaSet 则删除了它的 Pod。两者的选择器和 Pod 上都带有各自的 `pod-template-hash`，所以不会把对方的 Pod 算作自己的。
    - at: 30s
      say:
        en: The first ReplicaSet stays at 0 for rollbacks. With only 32 bits, two templates can have the same sum. This `web:v3` has an annotation that was chosen to collide with `web:v1`.
        zh: 第一个 ReplicaSet 保持 0 个副本，以备回滚。校验和只有 32 位，两个模板可能得到相同的值。这个 `web:v3` 带有一个特意挑选的注解，会与 `web:v1` 冲突。
      assert: [{ has: [{ ref: ReplicaSet shop/web-5669f7dd7f, count: 1, with: { spec: { replicas: 0 } } }] }]
      options:
        - label:
            en: Apply the colliding `web:v3`
            zh: 应用会冲突的 `web:v3`
          on: Deployment shop/web
          # `kubeloupe hash --find-collision web:v3` finds this annotation, which gives the template the hash of web:v1.
          actions:
            - update:
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: web, namespace: shop, uid: web }
                spec:
                  replicas: 2
                  selector: { matchLabels: { app: web } }
                  template:
                    metadata: { labels: { app: web }, annotations: { kubeloupe/collides: 06aa07pn } }
                    spec: { containers: [{ name: web, image: "web:v3" }] }
          expect: [{ ref: ReplicaSet shop/web-7ddc7747f4, fate: created }]
    - at: named
      ask:
        en: The template for `web:v3` gets the name of the first ReplicaSet, which runs `web:v1`. How many ReplicaSets are created?
        zh: "`web:v3` 的模板得到了第一个 ReplicaSet 的名称，而后者运行的是 `web:v1`。会创建几个 ReplicaSet？"
      count: created
      choices:
        - value: 0
          why:
            en: Using the first ReplicaSet would run `web:v1`. The controller compares the templates, and sees that they differ.
            zh: 沿用第一个 ReplicaSet 就会运行 `web:v1`。控制器会比较模板，发现两者不同。
        - 1
        - value: 2
          why:
            en: The first request fails, because its name is taken. Only the retry creates a ReplicaSet.
            zh: 第一次请求因名称已被占用而失败。只有重试才会创建 ReplicaSet。
      why:
        en: Each version of the template needs its own ReplicaSet, so the controller has to find another name.
        zh: 模板的每个版本都需要自己的 ReplicaSet，因此控制器必须另找一个名称。
    - at: collision
      say:
        en: The request fails, because the name is taken by a ReplicaSet with another template. The controller sets `collisionCount` to 1 and retries.
        zh: 请求失败，因为名称已被另一个模板的 ReplicaSet 占用。控制器把 `collisionCount` 设为 1 并重试。
      assert: [{ happens: collision (1) }]
    - at: 1m
      say:
        en: "The count is hashed after the text, which gives a new sum, and so a free name and a new label. The hash is not how the controller finds a template's ReplicaSet: for that, it compares the templates."
        zh: 计数接在文本之后参与哈希，得到新的校验和，也就有了未被占用的名称和新的标签。控制器并不靠哈希来查找模板对应的 ReplicaSet，而是直接比较模板。
    - ask:
        en: The count stays at 1, so `web:v1` would now get another hash than before. If you roll back to it, how many ReplicaSets are created?
        zh: 计数保持为 1，因此 `web:v1` 现在的哈希会与原来不同。如果回滚到它，会创建几个 ReplicaSet？
      assert: [{ happens: collision, times: 1 }]
      count: created
      choices:
        - 0
        - value: 1
          why:
            en: A hash is computed only if no ReplicaSet has an equal template, and the first one has.
            zh: 只有在没有 ReplicaSet 的模板与之相等时才会计算哈希，而第一个正好相等。
      why:
        en: The controller looks for an equal template first, whatever the name of its ReplicaSet.
        zh: 控制器先查找相等的模板，与 ReplicaSet 的名称无关。
    - say:
        en: The first ReplicaSet still has the `web:v1` template.
        zh: 第一个 ReplicaSet 仍然保存着 `web:v1` 模板。
      options:
        - label:
            en: Roll back to `web:v1`
            zh: 回滚到 `web:v1`
          on: Deployment shop/web
          command: kubectl rollout undo deployment/web --to-revision=1
          actions: [{ update: *original }]
    - at: rolledOut
      say:
        en: Nothing is hashed. The first ReplicaSet is scaled up under its old name, and creates new Pods. For the same reason, an upgrade that changes the hash does not replace your Pods.
        zh: 这次没有计算哈希。第一个 ReplicaSet 以原来的名称扩容，并创建新的 Pod。同理，即使升级改变了哈希结果，也不会替换你的 Pod。
  challenge:
    task:
      en: The Pods read their configuration only at startup, and it has changed. Make the Deployment replace them without running another image. Then return to the first ReplicaSet.
      zh: 这些 Pod 只在启动时读取配置，而配置已经改变。请在不运行其他镜像的前提下让 Deployment 替换它们，然后回到第一个 ReplicaSet。
    startAt: 10s
    wait: 10s
    moves:
      - name: reapply
        label:
          en: Apply the original manifest
          zh: 应用最初的清单
        on: Deployment shop/web
        actions: [{ update: *original }]
      - name: label
        label:
          en: Add a label to the Deployment
          zh: 为 Deployment 添加标签
        on: Deployment shop/web
        kubectl: kubectl label deployment web config=new --overwrite
      - name: pull-policy
        label:
          en: "Set `imagePullPolicy: IfNotPresent`"
          zh: "设置 `imagePullPolicy: IfNotPresent`"
        on: Deployment shop/web
        actions:
          - update:
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web, namespace: shop, uid: web }
              spec:
                replicas: 2
                selector: { matchLabels: { app: web } }
                template:
                  metadata: { labels: { app: web } }
                  spec: { containers: [{ name: web, image: "web:v1", imagePullPolicy: IfNotPresent }] }
      - name: annotate
        label:
          en: Add an annotation to the template
          zh: 为模板添加注解
        on: Deployment shop/web
        actions:
          - update:
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web, namespace: shop, uid: web }
              spec:
                replicas: 2
                selector: { matchLabels: { app: web } }
                template:
                  metadata: { labels: { app: web }, annotations: { example.com/config: new } }
                  spec: { containers: [{ name: web, image: "web:v1" }] }
      - name: image
        label:
          en: Change the image to `web:v2`
          zh: 把镜像改为 `web:v2`
        on: Deployment shop/web
        actions:
          - update:
              apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web, namespace: shop, uid: web }
              spec:
                replicas: 2
                selector: { matchLabels: { app: web } }
                template:
                  metadata: { labels: { app: web } }
                  spec: { containers: [{ name: web, image: "web:v2" }] }
      - name: scale
        label:
          en: Scale to 4 replicas
          zh: 扩容到 4 个副本
        on: Deployment shop/web
        kubectl: kubectl scale deployment web --replicas=4
    goals:
      - say:
          en: A second ReplicaSet takes over
          zh: 第二个 ReplicaSet 完成接管
        happens: rolledOut
        except: rolledOut ReplicaSet shop/web-5669f7dd7f
      - say:
          en: The first ReplicaSet runs new Pods, and no others remain
          zh: 第一个 ReplicaSet 运行着新的 Pod，且没有其他 Pod
        has:
          - { ref: Pod shop/web-5669f7dd7f-*, with: { metadata: { deletionTimestamp: null }, status: { phase: Running } } }
          - ref: Pod *
            with: &live { metadata: { deletionTimestamp: null } }
            without: { metadata: { labels: { pod-template-hash: 5669f7dd7f } } }
            count: 0
          - { ref: Pod shop/web-5669f7dd7f-769nl, with: *live, count: 0 }
          - { ref: Pod shop/web-5669f7dd7f-p7wr2, with: *live, count: 0 }
          - { ref: Deployment shop/web, with: *live }
      - say:
          en: You delete nothing yourself
          zh: 你不亲自删除任何对象
        never: request (delete)
        why:
          en: Deleting Pods yourself can take the app down. A rollout starts a new Pod before it stops an old one.
          zh: 亲自删除 Pod 可能导致应用中断。滚动更新会先启动新的 Pod，再停止旧的。
      - say:
          en: The Deployment is never scaled to 0
          zh: Deployment 从未被缩容到 0
        never: scaled (0)
        why:
          en: That replaces the Pods with an outage in between.
          zh: 这样虽然替换了 Pod，但中间会出现服务中断。
      - say:
          en: The image stays `web:v1`
          zh: 镜像保持为 `web:v1`
        never: template
        except: template (web:v1)
        why:
          en: That replaces the Pods, but with another image. Other parts of the template can change without any effect on them.
          zh: 这样确实替换了 Pod，但用的是另一个镜像。模板中还有其他部分，改动后不会影响它们。
    hint:
      en: The stored template must change, and its metadata is part of it. A rollout takes a few seconds.
      zh: 必须让已存储的模板发生变化，而元数据也是模板的一部分。上线需要几秒钟。
    why:
      en: Any change of the template starts a rollout. `kubectl rollout restart` adds an annotation for this reason. An equal template then finds its old ReplicaSet.
      zh: 模板的任何变化都会触发上线，`kubectl rollout restart` 正是因此而添加注解。之后，相等的模板会找回它原来的 ReplicaSet。
    right:
      - [annotate, wait, reapply, wait]
      - [annotate, wait, reapply, kubectl scale deploy web --replicas=1, wait]
      - [kubectl rollout restart deployment/web, wait, kubectl rollout undo deployment/web, wait]
    wrong:
      - do: [reapply]
        why:
          en: The template is the same as before, so there is nothing to roll out.
          zh: 模板与之前相同，没有什么需要上线。
      - do: [label]
        why:
          en: The Deployment's own labels are outside its template.
          zh: Deployment 自己的标签不属于它的模板。
      - do: [pull-policy]
        why:
          en: For an image with this tag, the API server had already filled in `IfNotPresent` as the default. The stored template is unchanged.
          zh: 对于带这种标签的镜像，API 服务器早已填入默认值 `IfNotPresent`。已存储的模板没有变化。
      - do: [scale]
        why:
          en: Scaling adds Pods to the same ReplicaSet, and the old Pods keep running.
          zh: 扩容只是向同一个 ReplicaSet 添加 Pod，旧 Pod 仍在运行。
      - [kubectl delete pods --all, wait, annotate, wait, reapply, wait]
      - [kubectl scale deploy web --replicas=0, wait 1m, annotate, reapply, wait]
      - [kubectl set image deployment/web web=web:v9, wait, kubectl rollout undo deployment/web, wait]
