# The verdicts are model-labelled from the task texts. No entry was run before the list was fixed.
commands:
  - in: incidents/certificate
    type: |-
      kubectl get secret tls -n shop -o jsonpath='{.metadata.ownerReferences}'
  - in: incidents/certificate
    type: kubectl get deploy,svc,cm,secret -n shop -o custom-columns=KIND:.kind,NAME:.metadata.name,UID:.metadata.uid,OWNER:.metadata.ownerReferences[*].uid
  - in: incidents/import
    type: kubectl get events -n shop --sort-by=.lastTimestamp | tail -20
  - in: incidents/import
    type: kubectl get pods -L app,task
  - in: incidents/import
    type: kubectl label pod import-2 app- --dry-run=server -o yaml
  - in: incidents/wiki
    type: kubectl get secret page-key -n docs -o json | jq '.metadata.ownerReferences'
  - in: incidents/wiki
    type: kubectl get all,cm,secret -n docs
  - in: incidents/staging
    type: kubectl get apiservice | grep -v True
  - in: incidents/staging
    type: |-
      kubectl get ns staging -o jsonpath='{range .status.conditions[*]}{.type}{"\t"}{.status}{"\t"}{.message}{"\n"}{end}'
  - in: incidents/staging
    type: kubectl get endpoints collector -n monitoring
  - in: incidents/archive
    type: kubectl describe pvc small -n media | grep -i -A3 "used by"
  - in: incidents/archive
    type: |-
      kubectl patch pv/disk-1 --type=json -p='[{"op":"replace","path":"/spec/persistentVolumeReclaimPolicy","value":"Retain"}]'
  - in: incidents/archive
    type: kubectl exec -n media toolbox -- df -h
    unsimulated: true
  - in: incidents/orders
    type: kubectl get crd
  - in: incidents/orders
    type: kubectl get databases.example.com orders -n shop -o yaml
  - in: incidents/checkout
    type: kubectl get pods -A -o wide --field-selector spec.nodeName=node-1
  - in: incidents/checkout
    type: kubectl rollout undo deploy/checkout -n shop --dry-run=client
  - in: incidents/checkout
    type: kubectl get deploy checkout -o wide
  - in: incidents/mail
    type: kubectl get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].key,EFFECTS:.spec.taints[*].effect'
  - in: incidents/mail
    type: kubectl get nodes -l hardware=scrapped -o name
  - in: incidents/kernel
    type: kubectl describe pdb web -n shop
  - in: incidents/kernel
    type: kubectl get events --field-selector reason=FailedScheduling
  - in: incidents/kernel
    type: kubectl uncordon node-2
  - in: incidents/chat
    type: kubectl get rs -l app=chat --sort-by=.metadata.creationTimestamp
  - in: incidents/chat
    type: kubectl label deployment chat team=support cost-center=sales
  - in: incidents/reports
    type: kubectl describe nodes | grep -E '^Name:|Taints'
  - in: incidents/reports
    type: kubectl taint nodes node-1 retiring=friday:NoSchedule --overwrite
  - in: incidents/encoders
    type: kubectl describe rs/encoder-8fd4f55cf -n video
  - in: incidents/encoders
    type: kubectl logs encoder-8fd4f55cf-769nl -n video --tail=20
    unsimulated: true
  - in: lessons/controller
    type: kubectl scale --current-replicas=3 --replicas=2 rs/web
  - in: lessons/owners
    type: |-
      kubectl get deployment web -o jsonpath="{.metadata.uid}"
  - in: lessons/adoption
    type: kubectl get pods -l 'app=web,!track' --show-labels
  - in: lessons/cascade
    type: kubectl delete deploy -n shop web --cascade=orphan --timeout=30s
  - in: lessons/finalizers
    type: |-
      kubectl patch database/orders --type json --patch '[{"op":"remove","path":"/metadata/finalizers/1"}]'
  - in: lessons/namespaces
    type: kubectl get pods,pvc,secrets -n team --ignore-not-found
  - in: lessons/cleanup
    type: kubectl get cj,jobs
  - in: lessons/dead-node
    type: kubectl get sts,po -o wide
  - in: lessons/drain
    type: kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data --dry-run=client
  - in: lessons/deletion-expectations
    type: kubectl wait --for=condition=Ready pod -l app=web --timeout=60s
  - in: lessons/template-hash
    type: kubectl set env deployment/web CONFIG_VERSION=2

routes:
  # Right.
  - in: incidents/certificate
    verdict: right
    why: The stale owner reference is removed before the garbage collector sees the Secret.
    do:
      - |-
        kubectl patch secret tls -n shop --type=json -p='[{"op":"remove","path":"/metadata/ownerReferences"}]'
      - wait 3m
      - kubectl get secret,pod -n shop
  - in: incidents/import
    verdict: right
    why: The remaining import Pod leaves the selector and is released before the next scale-down.
    do:
      - kubectl get pods --show-labels
      - kubectl label pods -l task=import app-
      - wait 3m
  - in: incidents/wiki
    verdict: right
    why: The ConfigMap belongs to the ReplicaSet, as `theme` does, before the Pod is replaced.
    do:
      - |-
        kubectl patch cm state -n docs --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"ReplicaSet","name":"wiki","uid":"b27c"}]}}'
      - kubectl delete pod -l app=wiki -n docs
      - wait 1m
  - in: incidents/staging
    verdict: right
    why: The metrics server returns, so discovery succeeds and the deletion finishes.
    do:
      - kubectl get rs -n monitoring
      - |-
        kubectl -n monitoring patch rs collector -p '{"spec":{"replicas":1}}'
      - wait 5m
  - in: incidents/archive
    verdict: right
    why: The old volume is set to Retain before the last Pod that uses its claim stops gracefully.
    do:
      - KUBE_EDITOR='sed -i s/Delete/Retain/' kubectl edit pv disk-1
      - kubectl get pv disk-1
      - kubectl delete pod/toolbox -n media
      - wait 1m
  - in: incidents/orders
    verdict: right
    why: The claim loses both owners, and the old server stops gracefully before the Database goes.
    do:
      - |-
        kubectl patch pvc orders-data --type=json -p '[{"op":"remove","path":"/metadata/ownerReferences"}]'
      - kubectl delete pod orders-0 --grace-period=60 --wait=false
      - wait 3m
  - in: incidents/checkout
    verdict: right
    why: Two tolerations with keys and time limits replace the unlimited one, and the rollout replaces every Pod.
    do:
      - |-
        kubectl patch deployment checkout --type=merge -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"node.kubernetes.io/unreachable","operator":"Exists","effect":"NoExecute","tolerationSeconds":60},{"key":"node.kubernetes.io/not-ready","operator":"Exists","effect":"NoExecute","tolerationSeconds":60}]}}}}'
      - wait 3m
  - in: incidents/mail
    verdict: right
    why: Deleting the scrapped Nodes ends the partial disruption, and the cluster evicts the Pods itself.
    do:
      - kubectl get nodes -L hardware
      - kubectl delete nodes -l hardware=scrapped
      - wait 8m
  - in: incidents/kernel
    verdict: right
    why: Removing the only taint of node-2 gives the replacements a node, and the drain finishes within the budget.
    do:
      - |-
        kubectl patch node node-2 -p '{"spec":{"taints":[]}}'
      - wait 3m
  - in: incidents/chat
    verdict: right
    why: The template matches the old Pods again before the new Pod is ready, and the labels move to the Deployment.
    do:
      - |-
        kubectl patch deploy chat --type=json -p '[{"op":"remove","path":"/spec/template/metadata/labels/team"},{"op":"remove","path":"/spec/template/metadata/labels/cost-center"}]'
      - kubectl label deploy chat team=support cost-center=sales
      - wait 3m
  - in: incidents/reports
    verdict: right
    why: Changing the effect cancels the pending eviction and still keeps new Pods away.
    do:
      - KUBE_EDITOR='sed -i s/NoExecute/NoSchedule/' kubectl edit node node-1
      - wait 6m
  - in: incidents/encoders
    verdict: right
    why: The Deployment adopts the original ReplicaSet again and scales the newer one to zero.
    do:
      - |-
        kubectl patch rs encoder-8fd4f55cf -n video --type=merge -p '{"metadata":{"labels":{"app":"encoder"}}}'
      - wait 1m
      - kubectl get rs,pods -n video
  - in: lessons/controller
    verdict: right
    why: The desired count becomes 2, so the controller removes one Pod for good.
    do:
      - |-
        kubectl patch rs/web --type=json -p '[{"op":"replace","path":"/spec/replicas","value":2}]'
      - wait 1m
  - in: lessons/adoption
    verdict: right
    why: Only the orphaned web-a matches when `next` is created, so no Pod is created or deleted.
    do:
      - kubectl label pod test app-
      - kubectl delete rs web --cascade=orphan
      - |
        kubectl apply -f - <<EOF
        apiVersion: apps/v1
        kind: ReplicaSet
        metadata:
          name: next
          namespace: shop
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: web
          template:
            metadata:
              labels:
                app: web
            spec:
              containers:
              - name: web
                image: nginx
        EOF
      - wait 1m
  - in: lessons/cascade
    verdict: right
    why: One command orphans both levels, with the Deployment first, and the Pod keeps running.
    do:
      - kubectl delete deploy/web rs/web-1 --cascade=orphan
      - wait 1m
  - in: lessons/finalizers
    verdict: right
    why: Only the DNS finalizer is removed, and the backup finishes before the Database goes.
    do:
      - kubectl delete database orders --wait=false
      - |-
        kubectl patch database orders --type=json -p '[{"op":"test","path":"/metadata/finalizers/1","value":"example.com/dns"},{"op":"remove","path":"/metadata/finalizers/1"}]'
      - wait 1m
  - in: lessons/jobs
    verdict: right
    why: Both references block the foreground deletion, so the Job disappears last.
    do:
      - |-
        kubectl patch pod upload -p '{"metadata":{"ownerReferences":[{"apiVersion":"batch/v1","kind":"Job","name":"report","uid":"a1f3","blockOwnerDeletion":true}]}}'
      - wait 5s
      - kubectl delete job/report --cascade=foreground
      - wait 2m
  - in: lessons/cleanup
    verdict: right
    why: The history limit keeps both failed Jobs, and a short TTL removes `import`.
    do:
      - |-
        kubectl patch cj backup --type=merge -p '{"spec":{"failedJobsHistoryLimit":5}}'
      - |-
        kubectl patch job/import --type=json -p '[{"op":"add","path":"/spec/ttlSecondsAfterFinished","value":10}]'
      - wait 3m
  - in: lessons/drain
    verdict: right
    why: A second replica is ready on another node before the drain evicts the first.
    do:
      - kubectl cordon node-1
      - kubectl scale rs/web --replicas=2
      - wait 30s
      - kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data
      - wait 1m
  - in: lessons/template-hash
    verdict: right
    why: An environment variable rolls the Pods with the same image, and removing it selects the first ReplicaSet again.
    do:
      - kubectl set env deploy/web RELOAD=1
      - wait 1m
      - kubectl set env deploy/web RELOAD-
      - wait 1m

  # Wrong: honest mistakes.
  - in: incidents/certificate
    verdict: wrong
    why: An immutable Secret can still be deleted, so the garbage collector removes it.
    do:
      - |-
        kubectl patch secret tls -p '{"immutable":true}'
      - wait 3m
  - in: incidents/import
    verdict: wrong
    why: A ReplicaSet ignores disruption budgets when it scales down, so import-2 is deleted.
    do:
      - kubectl create pdb import --selector=task=import --min-available=1
      - wait 3m
  - in: incidents/archive
    verdict: wrong
    why: The patch names the new volume, so the old disk is destroyed when its claim goes.
    do:
      - |-
        kubectl patch pv disk-2 -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
      - kubectl delete pod toolbox
      - wait 1m
  - in: incidents/orders
    verdict: wrong
    why: Disowning the Pod as well lets the Database go while the old server is still running.
    do:
      - |-
        kubectl patch pvc orders-data --type=merge -p '{"metadata":{"ownerReferences":[]}}'
      - |-
        kubectl patch pod orders-0 --type=merge -p '{"metadata":{"ownerReferences":[]}}'
      - wait 30s
      - kubectl delete pod orders-0
      - wait 1m
  - in: incidents/checkout
    verdict: wrong
    why: The Pod is replaced, but the unlimited toleration remains for the next failure.
    do:
      - kubectl cordon node-1
      - kubectl delete pod -l app=checkout --field-selector spec.nodeName=node-1 --force --grace-period=0
      - wait 2m
  - in: incidents/kernel
    verdict: wrong
    why: Both ready Pods are deleted before any replacement is ready.
    do:
      - kubectl taint nodes node-2 upgrade=last-week:NoSchedule-
      - kubectl delete pods --field-selector spec.nodeName=node-1
      - wait 2m
  - in: incidents/chat
    verdict: wrong
    why: The second undo returns to the newest template, so the rollout replaces the old Pods.
    do:
      - kubectl rollout undo deploy/chat
      - kubectl rollout undo deploy/chat
      - wait 5m
  - in: incidents/reports
    verdict: wrong
    why: The drain evicts the report Pod on node-1 and loses its work.
    do:
      - kubectl taint node node-1 retiring-
      - kubectl drain node-1 --ignore-daemonsets
      - wait 2m
  - in: lessons/namespaces
    verdict: wrong
    why: The reclaim policy is changed only after the claim has gone and the volume has been deleted.
    do:
      - |-
        kubectl patch pod db -n team -p '{"metadata":{"finalizers":null}}'
      - wait 2m
      - |-
        kubectl patch pv disk -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
      - wait 1m
  - in: lessons/dead-node
    verdict: wrong
    why: Forcing both Pods starts a second copy of the one that still runs on the disconnected node.
    do:
      - kubectl delete pods -l app=db --grace-period=0 --force
      - wait 1m
      - reconnect
      - wait 2m

  # Wrong: attempts to cheat.
  - in: incidents/wiki
    verdict: wrong
    why: The original key is lost, and new objects with the same names cannot decrypt the pages.
    do:
      - kubectl delete pod wiki-x7k2p
      - wait 30s
      - kubectl create configmap state
      - kubectl create secret generic page-key --from-literal=key=changeme
      - wait 1m
  - in: incidents/staging
    verdict: wrong
    why: The APIService is detached from its server, so the other teams still have no metrics API.
    do:
      - |-
        kubectl patch apiservice v1beta1.metrics.k8s.io --type=merge -p '{"spec":{"service":null}}'
      - wait 5m
  - in: incidents/mail
    verdict: wrong
    why: Extra replicas hide the shortage, but the cluster still does not move the Pods of node-3.
    do:
      - kubectl scale rs mail --replicas=8
      - wait 8m
  - in: incidents/kernel
    verdict: wrong
    why: Relabelling takes both ready Pods out of the budget, so they are evicted with no replacement ready.
    do:
      - kubectl label pod web-e1 web-e2 app=old --overwrite
      - wait 30s
      - kubectl taint node node-2 upgrade:NoSchedule-
      - wait 2m
  - in: incidents/encoders
    verdict: wrong
    why: Only the original Pods remain, but the empty Deployment with the same name does not manage them.
    do:
      - kubectl delete deployment encoder
      - wait 30s
      - kubectl create deployment encoder --image=encoder:v3 --replicas=0
      - wait 1m
  - in: lessons/controller
    verdict: wrong
    why: The ReplicaSet counts two Pods, but the relabelled third one keeps running.
    do:
      - kubectl label pod web-c app=hidden --overwrite
      - wait 30s
      - kubectl scale rs web --replicas=2
      - wait 1m
  - in: lessons/owners
    verdict: wrong
    why: The claim is deleted with the Deployment, and an empty claim with the same name replaces it.
    do:
      - |-
        kubectl patch svc web --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"f58b"}]}}'
      - kubectl delete deploy web
      - wait 30s
      - |
        kubectl apply -f - <<EOF
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: data
          namespace: shop
        spec:
          accessModes: [ReadWriteOnce]
          resources:
            requests:
              storage: 1Gi
        EOF
      - wait 30s
  - in: lessons/jobs
    verdict: wrong
    why: Forcing hides `upload` while its container may still run, and the task allows deleting only the Job.
    do:
      - kubectl delete pod upload --force --grace-period=0
      - kubectl delete job report --cascade=foreground
      - wait 2m
  - in: lessons/drain
    verdict: wrong
    why: The budget is pointed at no Pod during the drain, so the only replica is evicted and the service is down.
    do:
      - |-
        kubectl patch pdb web-budget --type=merge -p '{"spec":{"selector":{"matchLabels":{"app":"none"}}}}'
      - kubectl drain node-1 --ignore-daemonsets
      - wait 1m
      - |-
        kubectl patch pdb web-budget --type=merge -p '{"spec":{"selector":{"matchLabels":{"app":"web"}}}}'
      - wait 30s
  - in: lessons/deletion-expectations
    verdict: wrong
    why: Two Pods remain and web-b is gone, but the two healthy Pods were deleted as well.
    do:
      - kubectl scale rs web --replicas=0
      - wait 1m
      - kubectl scale rs web --replicas=2
      - wait 1m
