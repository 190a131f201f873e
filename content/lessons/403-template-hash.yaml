# yaml-language-server: $schema=../../web/npm/src/lesson.schema.json
kubeloupe: v2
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
      ask:
        en: Not every change to a Deployment replaces its Pods. The Pods belong to a ReplicaSet, which is named by the hash shown here. You scale `web` from 2 to 3. Which ReplicaSet runs the Pods then?
        zh: 并不是对 Deployment 的每次修改都会替换它的 Pod。这些 Pod 属于一个 ReplicaSet，它以图中的哈希值命名。你把 `web` 从 2 扩容到 3。之后由哪个 ReplicaSet 运行这些 Pod？
      assert: [{ has: [{ ref: Pod *, count: 2 }] }]
      options:
        - label: { en: Scale to 3 replicas, zh: 扩容到 3 个副本 }
          kubectl: kubectl scale deployment web --replicas=3
      count: created
      choices:
        - value: 0
          label: { en: The same ReplicaSet, zh: 还是原来那个 }
        - value: 1
          label: { en: "A new ReplicaSet, with another hash", zh: 一个哈希不同的新 ReplicaSet }
          why:
            en: Only part of the Deployment is hashed, and `replicas` is outside that part.
            zh: 参与哈希的只是 Deployment 的一部分，`replicas` 不在其中。
      why:
        en: Only the **Pod template**, `spec.template`, is hashed. A Deployment has one ReplicaSet for each version of its template.
        zh: 参与哈希的只有 **Pod 模板**，即 `spec.template`。模板的每个版本对应一个 ReplicaSet。
    - heading: { en: The hash comes from the Pod template, zh: 哈希值来自 Pod 模板 }
      at: 20s
      say:
        en: The image is part of the Pod template. Change the image to `web:v2`, and follow the picture from top to bottom to see how the new ReplicaSet gets its name.
        zh: 镜像是 Pod 模板的一部分。把镜像改为 `web:v2`，然后从上往下看图，了解新的 ReplicaSet 是怎么得到名称的。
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
        en: First, the controller prints the whole template as text, here as Kubernetes 1.37 does it. The text includes the defaults that the API server has filled in. A simple hash function, FNV-1a, then reduces the text to one 32-bit number.
        zh: 首先，控制器把整个模板输出为文本，这里是 Kubernetes 1.37 的输出。文本中包括 API 服务器填入的默认值。随后，一个简单的哈希函数 FNV-1a 把这段文本算成一个 32 位的数。
      assert: [{ happens: hashed (4235143802) }]
    - at: named
      focus: [hash]
      say:
        en: Next, each digit of that number is replaced with a character. None of the characters is a vowel, so the hash cannot spell a word. The hash becomes the end of the ReplicaSet's name, and the value of the label `pod-template-hash`.
        zh: 接着，这个数的每一位数字都被替换成一个字符。这些字符都不是元音，因此哈希值不会拼成单词。哈希值成为 ReplicaSet 名称的后缀，也是标签 `pod-template-hash` 的值。
    - heading: { en: The hash label keeps versions apart, zh: 哈希标签把各个版本区分开 }
      at: created
      focus: [ReplicaSet]
      say:
        en: The Pods of both versions have the label `app=web`, so that label cannot tell them apart. The controller therefore adds the hash label to each ReplicaSet's selector and to its Pods. Each ReplicaSet then selects only its own version.
        zh: 两个版本的 Pod 都带有标签 `app=web`，所以靠这个标签无法区分它们。因此，控制器把哈希标签加到每个 ReplicaSet 的选择器和它的 Pod 上。这样，每个 ReplicaSet 就只会选中自己的版本。
      assert:
        - has:
            - { ref: ReplicaSet shop/web-5669f7dd7f, with: { spec: { selector: { matchLabels: { app: web, pod-template-hash: 5669f7dd7f } } } } }
            - { ref: ReplicaSet shop/web-8679587d46, with: { spec: { selector: { matchLabels: { app: web, pod-template-hash: 8679587d46 } } } } }
    - at: 1m
      focus: [ReplicaSet]
      say:
        en: The new ReplicaSet has taken over, and its Pods have replaced the old Pods. This is called a **rollout**. The old ReplicaSet remains, with no Pods. To list the Pods of one version, run `kubectl get pods -l pod-template-hash=8679587d46`.
        zh: 新的 ReplicaSet 完成了接管，它的 Pod 替换了旧 Pod。这个过程叫作**上线**。旧的 ReplicaSet 仍然保留，只是没有 Pod。要列出某个版本的 Pod，可以运行 `kubectl get pods -l pod-template-hash=8679587d46`。
      assert:
        - has:
            - { ref: Pod *, count: 3, with: { metadata: { labels: { pod-template-hash: 8679587d46 } } } }
            - { ref: ReplicaSet shop/web-5669f7dd7f, with: { spec: { replicas: 0 } } }
    - heading: { en: Going back to an earlier template, zh: 回到以前的模板 }
      focus: [ReplicaSet, hash]
      ask:
        en: You updated `web` from `web:v1` to `web:v2`, but the new version has a bug. You change the image back to `web:v1`. Which ReplicaSet runs the Pods then?
        zh: 你把 `web` 从 `web:v1` 更新到了 `web:v2`，但新版本有缺陷，于是你把镜像改回 `web:v1`。之后由哪个 ReplicaSet 运行这些 Pod？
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
          label: { en: The first ReplicaSet, zh: 第一个 }
        - value: 1
          label: { en: "A new, third ReplicaSet", zh: 新建的第三个 }
          why:
            en: Each template gets one ReplicaSet, and the ReplicaSet for `web:v1` still exists.
            zh: 每个模板对应一个 ReplicaSet，而 `web:v1` 的 ReplicaSet 仍然存在。
      why:
        en: The controller first looks for a ReplicaSet with an equal template, and computes a hash only if it finds none. `kubectl rollout undo` relies on this.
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
              en: The tag is the same, so the template is unchanged, and nothing rolls out. That holds even if you have pushed a new image under this tag.
              zh: 标签相同，模板就没有变化，因此不会上线。即使你用这个标签推送了新的镜像，也是如此。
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
    - heading: { en: Changes outside the template replace no Pods, zh: 模板之外的改动不会替换 Pod }
      pin: { ConfigMap shop/settings: data.color }
      say:
        en: These Pods read the ConfigMap `settings` when they start, and you have just changed its `color` from red to blue. Do the Pods pick up the change? Try both options.
        zh: 这些 Pod 在启动时读取 ConfigMap `settings`，而你刚把其中的 `color` 从 red 改成了 blue。Pod 会用上这个改动吗？两个选项都试一试。
      goals: [{ say: { en: The Pods are replaced, zh: Pod 被替换 }, has: [{ ref: ReplicaSet *, count: 2 }] }]
      slider:
        label: { en: Then you, zh: 然后你 }
        set:
          objects:
            - { apiVersion: v1, kind: ConfigMap, metadata: { name: settings, namespace: shop }, data: { color: red } }
            - apiVersion: apps/v1
              kind: Deployment
              metadata: { name: web, namespace: shop, uid: web }
              spec:
                replicas: 2
                selector: { matchLabels: { app: web } }
                template:
                  metadata: { labels: { app: web } }
                  spec: { containers: [{ name: web, image: "web:v1", envFrom: [{ configMapRef: { name: settings } }] }] }
        after: 10s
        values:
          - value: wait
            label: { en: Wait, zh: 等待 }
            kubectl: &edit kubectl patch configmap settings -p '{"data":{"color":"blue"}}'
            say:
              en: The template has only the ConfigMap's name, so it has not changed. The ConfigMap says blue, but the old Pods still use red.
              zh: 模板中只有 ConfigMap 的名称，所以模板没有变化。ConfigMap 中已是 blue，但旧 Pod 仍在使用 red。
            assert: [{ has: [{ ref: ReplicaSet *, count: 1 }] }]
          - value: restart
            label: { en: Restart the Deployment, zh: 重启 Deployment }
            kubectl: [*edit, kubectl rollout restart deployment web]
            say:
              en: "`kubectl rollout restart` adds an annotation to the template. That starts a rollout, and the new Pods read blue."
              zh: "`kubectl rollout restart` 给模板添加了一个注解。这会触发上线，新的 Pod 读到的就是 blue。"
    - pictureOf: 6
      focus: [ReplicaSet, hash]
      say:
        en: "**Recap.** A Deployment replaces its Pods only when its Pod template changes. Editing a ConfigMap, or pushing an image under the same tag, leaves the template as it was. Use a new tag, or run `kubectl rollout restart`."
        zh: "**小结。** 只有 Pod 模板发生变化时，Deployment 才会替换它的 Pod。修改 ConfigMap，或者用同一个标签推送镜像，都不会改变模板。请使用新的镜像标签，或运行 `kubectl rollout restart`。"
  challenge:
    task:
      en: The configuration has changed, and the Pods read it only when they start. Replace them with a rollout, without changing the image or deleting Pods yourself. Then bring back the first ReplicaSet.
      zh: 配置已经改变，而这些 Pod 只在启动时读取配置。请通过一次上线来替换它们，不要更换镜像，也不要亲手删除 Pod。然后回到第一个 ReplicaSet。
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
        why:
          en: A second ReplicaSet takes over only if the Pod template changes, and the rollout has time to finish.
          zh: 只有 Pod 模板发生变化，并且上线有时间完成，第二个 ReplicaSet 才会接管。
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
        why:
          en: Both original Pods must be gone, and every remaining Pod must come from the original template.
          zh: 最初的两个 Pod 都必须消失，而剩下的每个 Pod 都必须来自最初的模板。
      - say:
          en: The image stays `web:v1`
          zh: 镜像保持为 `web:v1`
        never: template
        except: template (web:v1)
        why:
          en: You changed the image. You can start a rollout by changing a part of the template that does not affect the containers.
          zh: 你更换了镜像。其实只要修改模板中不影响容器的部分，就可以触发上线。
    hint:
      en: The Pod template must change, and the template's annotations are part of it. Give each rollout a few seconds to finish.
      zh: 必须让 Pod 模板发生变化，而模板的注解也是它的一部分。每次上线都需要几秒钟才能完成。
    why:
      en: Any change to the template starts a rollout, even an annotation. When you restored the original template, the controller found its old ReplicaSet again.
      zh: 模板的任何变化都会触发上线，哪怕只是一个注解。你恢复最初的模板之后，控制器又找回了它原来的 ReplicaSet。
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
