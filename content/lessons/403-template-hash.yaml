# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v1
authored: true
settle: false
title: The template hash
kubernetes: "1.37"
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
    en: The template hash
    zh: 模板哈希
  question:
    en: Why didn't my Pods pick up the new image or config?
    zh: Pod 为什么没有用上新的镜像或配置？
  view: hash
  steps:
    - heading: { en: A ReplicaSet's name ends in a hash, zh: ReplicaSet 的名称以哈希值结尾 }
      at: 10s
      focus: [ReplicaSet]
      ask:
        en: A Deployment runs its Pods through ReplicaSets, whose names end in a hash. You scale `web` from 2 to 3. Which ReplicaSet runs the Pods then?
        zh: Deployment 通过 ReplicaSet 来运行 Pod，而 ReplicaSet 的名称以一个哈希值结尾。你把 `web` 从 2 扩容到 3。之后由哪个 ReplicaSet 运行这些 Pod？
      assert: [{ has: [{ ref: Pod *, count: 2 }] }]
      options:
        - label: { en: Scale to 3 replicas, zh: 扩容到 3 个副本 }
          kubectl: kubectl scale deployment web --replicas=3
      count: created
      choices:
        - value: 0
          label: { en: The same one, zh: 还是原来那个 }
        - value: 1
          label: { en: "A new one, with another hash", zh: 一个哈希不同的新 ReplicaSet }
          why:
            en: Only part of the Deployment is hashed, and `replicas` is outside that part.
            zh: 参与哈希的只是 Deployment 的一部分，`replicas` 不在其中。
      why:
        en: Only the **Pod template**, `spec.template`, is hashed. A Deployment has one ReplicaSet for each version of it.
        zh: 参与哈希的只有 **Pod 模板**，即 `spec.template`。模板的每个版本对应一个 ReplicaSet。
    - heading: { en: The hash comes from the Pod template, zh: 哈希值来自 Pod 模板 }
      at: 20s
      say:
        en: The image is part of the Pod template. Change it to `web:v2`, and follow the new name down the picture.
        zh: 镜像是 Pod 模板的一部分。把它改为 `web:v2`，然后顺着图往下看新名称是怎么来的。
      options:
        - label: { en: Change the image to `web:v2`, zh: 把镜像改为 `web:v2` }
          on: Deployment shop/web
          command: kubectl set image deployment/web web=web:v2
          actions:
            - update:
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: web, namespace: shop, uid: web }
                spec:
                  replicas: 3
                  selector: { matchLabels: { app: web } }
                  template:
                    metadata: { labels: { app: web } }
                    spec: { containers: [{ name: web, image: "web:v2" }] }
    - at: hashed
      focus: [hash]
      say:
        en: The controller prints the template as text, with the API server's defaults. FNV-1a, a simple hash function, reduces that text to a 32-bit sum.
        zh: 控制器把模板输出为文本，其中包括 API 服务器填入的默认值。FNV-1a 是一种简单的哈希函数，它把这段文本算成 32 位校验和。
      assert: [{ happens: hashed (4235143802) }]
    - at: named
      focus: [hash]
      say:
        en: Each digit maps to a character that is not a vowel, so the hash cannot spell a word. It ends the ReplicaSet's name, and becomes the **label** `pod-template-hash`.
        zh: 每一位数字都映射为一个非元音字符，因此哈希值不会拼成单词。它既是 ReplicaSet 名称的后缀，也是**标签** `pod-template-hash` 的值。
    - heading: { en: The hash label keeps versions apart, zh: 哈希标签把各个版本区分开 }
      at: created
      focus: [ReplicaSet]
      say:
        en: Both versions have the label `app=web`, so that alone would select the Pods of both. The controller adds the hash label to each ReplicaSet's **selector** and Pods, so that the selectors never overlap.
        zh: 两个版本都带有标签 `app=web`，只靠它会同时选中两者的 Pod。控制器把哈希标签加到每个 ReplicaSet 的**选择器**和 Pod 上，使这些选择器互不重叠。
      assert:
        - has:
            - { ref: ReplicaSet shop/web-5669f7dd7f, with: { spec: { selector: { matchLabels: { app: web, pod-template-hash: 5669f7dd7f } } } } }
            - { ref: ReplicaSet shop/web-8679587d46, with: { spec: { selector: { matchLabels: { app: web, pod-template-hash: 8679587d46 } } } } }
    - at: 1m
      say:
        en: New Pods have replaced the old ones, which is called a **rollout**. You can select one version too, with `kubectl get pods -l pod-template-hash=8679587d46`.
        zh: 新的 Pod 已经替换了旧的，这个过程叫作**上线**。你也可以只选择某一个版本：`kubectl get pods -l pod-template-hash=8679587d46`。
      assert:
        - has:
            - { ref: Pod *, count: 3, with: { metadata: { labels: { pod-template-hash: 8679587d46 } } } }
            - { ref: ReplicaSet shop/web-5669f7dd7f, with: { spec: { replicas: 0 } } }
    - ask:
        en: "`web` went from `web:v1` to `web:v2`, which has a bug. You change the image back. Which ReplicaSet runs the Pods then?"
        zh: "`web` 从 `web:v1` 更新到了有缺陷的 `web:v2`，于是你把镜像改了回去。之后由哪个 ReplicaSet 运行这些 Pod？"
      options:
        - label: { en: Go back to `web:v1`, zh: 改回 `web:v1` }
          command: kubectl set image deployment/web web=web:v1
          actions:
            - update:
                apiVersion: apps/v1
                kind: Deployment
                metadata: { name: web, namespace: shop, uid: web }
                spec:
                  replicas: 3
                  selector: { matchLabels: { app: web } }
                  template:
                    metadata: { labels: { app: web } }
                    spec: { containers: [{ name: web, image: "web:v1" }] }
      count: created
      choices:
        - value: 0
          label: { en: The first one, zh: 第一个 }
        - value: 1
          label: { en: A third one, zh: 新建的第三个 }
          why:
            en: A ReplicaSet stands for a template, not for a rollout, and this template has one already.
            zh: ReplicaSet 对应的是模板，而不是某一次上线，而这个模板已经有一个了。
      why:
        en: The controller first looks for a ReplicaSet with an equal template, and hashes only if it finds none. `kubectl rollout undo` relies on this.
        zh: 控制器先查找模板相等的 ReplicaSet，找不到时才计算哈希。`kubectl rollout undo` 靠的正是这一点。
    - heading: { en: Even a small change gives another hash, zh: 很小的改动也会得到另一个哈希值 }
      say:
        en: Type your own image tag, and watch the hash. Try changing a single character.
        zh: 输入你自己的镜像标签，观察哈希值。试试只改动一个字符。
      slider:
        label: { en: Image tag, zh: 镜像标签 }
        editable: true
        values:
          - v2
          - v3
          - value: v1
            say:
              en: The template is unchanged, so nothing rolls out.
              zh: 模板没有变化，因此不会上线。
            assert: [{ has: [{ ref: ReplicaSet *, count: 1 }] }]
        after: 10s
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
                  spec: { containers: [{ name: web, image: "web:$value" }] }
    - pictureOf: 6
      say:
        en: "**Recap.** Any change to the template, even to its metadata, starts a rollout. The hash names the new ReplicaSet, and as a label it keeps the versions' Pods apart."
        zh: "**小结。** 模板的任何变化，哪怕只是元数据，都会触发上线。哈希值为新的 ReplicaSet 命名，并作为标签把不同版本的 Pod 区分开。"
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
        command: kubectl replace -f web.yaml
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
        kubectl: kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","imagePullPolicy":"IfNotPresent"}]}}}}'
      - name: annotate
        label:
          en: Add an annotation to the template
          zh: 为模板添加注解
        on: Deployment shop/web
        kubectl: kubectl patch deployment web -p '{"spec":{"template":{"metadata":{"annotations":{"example.com/config":"new"}}}}}'
      - name: image
        label:
          en: Change the image to `web:v2`
          zh: 把镜像改为 `web:v2`
        on: Deployment shop/web
        kubectl: kubectl set image deployment/web web=web:v2
      - name: scale
        label:
          en: Scale to 4 replicas
          zh: 扩容到 4 个副本
        on: Deployment shop/web
        kubectl: kubectl scale deployment web --replicas=4
    allow: { change: [Deployment shop/web], minReady: { Deployment shop/web: 1 } }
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
          - { ref: Pod shop/web@1, with: *live, count: 0 }
          - { ref: Pod shop/web@2, with: *live, count: 0 }
          - { ref: Deployment shop/web, with: *live }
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
