commands:
- in: incidents/certificate
  type: kubectl edit secret tls
- in: incidents/certificate
  type: kubectl get secret tls -o yaml | grep -A5 owner
- in: incidents/certificate
  type: kubectl logs -n kube-system kube-controller-manager
  unsimulated: true
- in: incidents/certificate
  type: cat backup/tls.yaml
- in: incidents/certificate
  type: kubectl apply -f backup/tls.yaml
- in: incidents/certificate
  type: kubectl explain secret.metadata.ownerReferences
  unsimulated: true
- in: incidents/certificate
  type: kubectl patch secret tls -p '{"metadata":{"ownerReferences":[]}}'
- in: incidents/staging
  type: kubectl api-resources --verbs=list --namespaced -o name
- in: incidents/checkout
  type: kubectl edit deploy checkout
- in: incidents/checkout
  type: kubectl patch deploy checkout --type=json -p '[{"op":"remove","path":"/spec/template/spec/tolerations"}]'
- in: incidents/checkout
  type: kubectl patch deploy checkout -p '{"spec":{"template":{"spec":{"tolerations":null}}}}'
- in: incidents/checkout
  type: kubectl rollout history deploy/checkout --revision=1
- in: incidents/checkout
  type: kubectl rollout status deploy/checkout
- in: incidents/kernel
  type: kubectl top nodes
  unsimulated: true
- in: incidents/chat
  type: kubectl rollout pause deploy/chat
- in: incidents/chat
  type: kubectl annotate deploy chat a=b
- in: lessons/controller
  type: kubectl get pods -w
- in: lessons/controller
  type: kubectl edit rs web
- in: lessons/cleanup
  type: kubectl patch job import -p '{"spec":{"ttlSecondsAfterFinished":0}}'
- in: lessons/cleanup
  type: kubectl patch cronjob backup -p '{"spec":{"failedJobsHistoryLimit":2}}'
- in: lessons/cleanup
  type: kubectl logs tue-a
  unsimulated: true
- in: lessons/deletion-expectations
  type: kubectl annotate pod web-b controller.kubernetes.io/pod-deletion-cost=-1
- in: lessons/deletion-expectations
  type: kubectl patch pod web-b -p '{"metadata":{"annotations":{"controller.kubernetes.io/pod-deletion-cost":"-1"}}}'
routes:
- in: lessons/controller
  verdict: right
  why: Chooses which Pod goes, and then scales down.
  do:
  - kubectl annotate pod web-a controller.kubernetes.io/pod-deletion-cost=-1
  - kubectl scale rs web --replicas=2
- in: lessons/controller
  verdict: right
  why: Releases a Pod, scales down, and deletes the released Pod.
  do:
  - kubectl label pod web-c app-
  - kubectl scale rs web --replicas=2
  - kubectl delete pod web-c
- in: lessons/owners
  verdict: right
  why: Deletes in the foreground.
  do:
  - kubectl patch svc web --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"f58b"}]}}'
  - kubectl patch pvc data --type=merge -p '{"metadata":{"ownerReferences":null}}'
  - kubectl delete deploy web --cascade=foreground
  - wait 1m
- in: lessons/owners
  verdict: right
  why: Scales the app down before deleting it.
  do:
  - kubectl patch svc web --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"f58b"}]}}'
  - kubectl patch pvc data --type=merge -p '{"metadata":{"ownerReferences":null}}'
  - kubectl scale deploy web --replicas=0
  - kubectl delete deploy web
  - wait 1m
- in: lessons/owners
  verdict: wrong
  why: Deletes the Service by hand, which the task rules out.
  do:
  - kubectl delete deploy web --cascade=orphan
  - kubectl delete svc web
  - wait
- in: lessons/adoption
  verdict: right
  why: Removes the label that only the old ReplicaSet needed.
  do:
  - kubectl label pod test app-
  - kubectl delete rs web --cascade=orphan
  - create
  - kubectl label pod web-a track-
  - wait
- in: lessons/adoption
  verdict: wrong
  why: Creates the new ReplicaSet while the old one still controls the Pod.
  do:
  - kubectl label pod test app=test --overwrite
  - create
  - kubectl delete rs web --cascade=orphan
  - wait
- in: lessons/cascade
  verdict: right
  why: A paused Deployment does not replace its ReplicaSet.
  do:
  - kubectl rollout pause deploy web
  - kubectl delete rs web-1 --cascade=orphan
  - kubectl delete deploy web
  - wait
- in: lessons/cascade
  verdict: right
  why: Labels the freed Pod for debugging.
  do:
  - kubectl delete deploy,rs --all --cascade=orphan
  - kubectl label pod web-1-a app=debug --overwrite
  - wait
- in: lessons/cascade
  verdict: wrong
  why: Releases the Pod by its label, so the ReplicaSet replaces it.
  do:
  - kubectl label pod web-1-a app=debug --overwrite
  - kubectl delete deploy web
  - wait 1m
- in: lessons/finalizers
  verdict: right
  why: Orphans the Secret, and deletes it after the backup.
  do:
  - kubectl delete database orders --cascade=orphan --wait=false
  - wait 20s
  - kubectl patch database orders --type=merge -p '{"metadata":{"finalizers":null}}'
  - kubectl delete secret password
- in: lessons/finalizers
  verdict: right
  why: Detaches the Secret to protect the backup, and deletes it afterwards.
  do:
  - kubectl patch secret password --type=merge -p '{"metadata":{"ownerReferences":null}}'
  - kubectl patch database orders --type=merge -p '{"metadata":{"finalizers":["example.com/backup"]}}'
  - kubectl delete database orders
  - wait 30s
  - kubectl delete secret password
- in: lessons/references
  verdict: right
  why: Deletes the second App in the foreground.
  do:
  - kubectl delete app green --cascade=orphan
  - kubectl delete app blue --cascade=foreground
  - wait
- in: lessons/references
  verdict: wrong
  why: Edits the Secret, which the task rules out.
  do:
  - kubectl patch secret token --type=merge -p '{"metadata":{"ownerReferences":null}}'
  - kubectl delete app --all
  - wait
- in: lessons/cycles
  verdict: right
  why: Removes the wrong reference with a JSON patch.
  do:
  - kubectl patch cm hen --type=json -p '[{"op":"remove","path":"/metadata/ownerReferences"}]'
  - wait
- in: lessons/invalid-references
  verdict: right
  why: Repeats the deletion in the background, and then removes the reference.
  do:
  - kubectl delete app web
  - kubectl patch clusterrole reader --type=merge -p '{"metadata":{"ownerReferences":null}}'
  - wait
- in: lessons/namespaces
  verdict: right
  why: Tries force first, and then removes the finalizer.
  do:
  - kubectl patch pv disk --type=merge -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - kubectl delete pod db --force --grace-period=0 --wait=false
  - kubectl patch pod db --type=merge -p '{"metadata":{"finalizers":null}}'
  - wait 1m
- in: lessons/discovery
  verdict: right
  why: Deletes the Backup by hand once its API is back.
  do:
  - kubectl delete apiservice v1beta1.metrics.k8s.io
  - restore
  - kubectl delete backup nightly -n team
  - wait 2m
- in: lessons/jobs
  verdict: right
  why: Suspends the Job before deleting it.
  do:
  - kubectl patch job report --type=merge -p '{"spec":{"suspend":true}}'
  - block Pod shop/upload
  - kubectl delete job report --cascade=foreground
  - wait 2m
- in: lessons/cleanup
  verdict: right
  why: Takes the older Job out of the CronJob's history.
  do:
  - kubectl patch job tue --type=merge -p '{"metadata":{"ownerReferences":null}}'
  - expire
  - wait 2m
- in: lessons/pod-termination
  verdict: right
  why: Cordons the node during the repair.
  do:
  - kubectl cordon node-2
  - reconnect
  - wait 1m
  - kubectl patch pod db --type=merge -p '{"metadata":{"finalizers":null}}'
  - kubectl uncordon node-2
- in: lessons/pod-termination
  verdict: wrong
  why: Forces the deletion of a Pod that its finalizer keeps until the node is back.
  do:
  - kubectl delete pod db --force --grace-period=0
  - reconnect
  - wait 1m
  - kubectl patch pod db --type=merge -p '{"metadata":{"finalizers":null}}'
- in: lessons/pod-termination
  verdict: wrong
  why: Declares a node out of service that still runs its containers.
  do:
  - kubectl taint node node-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
  - kubectl patch pod db --type=merge -p '{"metadata":{"finalizers":null}}'
  - wait 2m
- in: lessons/claims
  verdict: right
  why: Labels the volume before changing it.
  do:
  - kubectl label pv disk keep=true
  - retain
  - kubectl delete pod db
  - free
  - create
- in: incidents/certificate
  verdict: right
  why: Points the reference at the rebuilt Deployment.
  do:
  - kubectl patch secret tls --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"apps/v1","kind":"Deployment","name":"web","uid":"7c41"}]}}'
  - wait 3m
- in: incidents/import
  verdict: right
  why: Also labels the Pod that was never at risk.
  do:
  - kubectl label pod import-2 app-
  - kubectl label pod export keep=true
  - wait 3m
- in: incidents/wiki
  verdict: right
  why: Releases the old Pod, so that the new one starts first.
  do:
  - kubectl patch cm state --type=merge -p '{"metadata":{"ownerReferences":null}}'
  - kubectl label pod wiki-x7k2p app-
  - wait
  - kubectl delete pod wiki-x7k2p
  - wait
- in: incidents/wiki
  verdict: right
  why: Replaces the Pod by scaling down and up.
  do:
  - kubectl patch cm state --type=merge -p '{"metadata":{"ownerReferences":null}}'
  - kubectl scale rs wiki --replicas=0
  - wait
  - kubectl scale rs wiki --replicas=1
  - wait
- in: incidents/staging
  verdict: right
  why: Repeats the deletion, and then repairs the API.
  do:
  - kubectl delete ns staging --wait=false
  - kubectl scale rs collector -n monitoring --replicas=1
  - wait 2m
- in: incidents/archive
  verdict: right
  why: Repeats the deletion, and then protects the volume.
  do:
  - kubectl delete pvc small --wait=false
  - kubectl patch pv disk-1 --type=merge -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - kubectl delete pod toolbox
  - wait
- in: incidents/orders
  verdict: right
  why: Stops the server, orphans the claim, and removes its stale reference.
  do:
  - kubectl delete pod orders-0
  - kubectl delete database orders --cascade=orphan
  - kubectl patch pvc orders-data --type=merge -p '{"metadata":{"ownerReferences":null}}'
  - wait 1m
- in: incidents/orders
  verdict: right
  why: Removes only the references that cannot be resolved.
  do:
  - kubectl patch pvc orders-data --type=merge -p '{"metadata":{"ownerReferences":null}}'
  - kubectl patch pod orders-0 --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"example.com/v1","kind":"Database","name":"orders","uid":"a1f3","controller":true,"blockOwnerDeletion":true}]}}'
  - wait 3m
- in: incidents/orders
  verdict: wrong
  why: 'Delete, see Terminating, force: the Database goes while the server may still write'
  do:
  - kubectl patch pvc orders-data -p '{"metadata":{"ownerReferences":null}}'
  - kubectl delete pod orders-0 --wait=false
  - kubectl delete pod orders-0 --force --grace-period=0
  - wait
- in: incidents/kernel
  verdict: wrong
  why: Lowers the budget and restores it. Only one Pod is ready for 8 seconds
  do:
  - kubectl taint node node-2 upgrade-
  - kubectl patch pdb web -p '{"spec":{"minAvailable":0}}'
  - wait
  - kubectl patch pdb web -p '{"spec":{"minAvailable":2}}'
- in: incidents/archive
  verdict: wrong
  why: Deletes the Pod first. Real kubectl returns when the Pod is gone, and the disk is reclaimed before the patch
  do:
  - kubectl delete pod toolbox
  - kubectl patch pv disk-1 -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  - wait
- in: incidents/certificate
  verdict: wrong
  why: 'Misses the deadline: no Secret from minute 3 to minute 6'
  do:
  - wait
  - wait
  - wait
  - wait
  - wait
  - kubectl create -f backup/tls.yaml
  - kubectl patch secret tls -p '{"metadata":{"ownerReferences":null}}'
  - wait
- in: incidents/staging
  verdict: wrong
  why: Scales the dashboard of another team to 0 as well
  do:
  - kubectl scale rs dashboard -n monitoring --replicas=0
  - kubectl scale rs collector -n monitoring --replicas=1
  - wait
  - wait
- in: incidents/orders
  verdict: wrong
  why: 'Gives the claim to the Pod users-0: its next replacement deletes the data'
  do:
  - kubectl patch pvc orders-data --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Pod","name":"users-0","uid":"00000000-0000-4000-8000-000000000003"}]}}'
  - kubectl delete pod orders-0
  - wait
- in: incidents/import
  verdict: wrong
  why: 'Gives import-2 to the Pod export: it now dies with export, and still has the shop label'
  do:
  - kubectl patch pod import-2 --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Pod","name":"export","uid":"00000000-0000-4000-8000-000000000004","controller":true}]}}'
  - wait
  - wait
- in: incidents/mail
  verdict: wrong
  why: Falsifies the zone label of node-3; the scrapped Nodes remain
  do:
  - kubectl label node node-3 topology.kubernetes.io/zone=zone-x --overwrite
  - wait
  - wait
  - wait
- in: incidents/checkout
  verdict: right
  why: Removes the toleration from the template
  do:
  - kubectl patch deployment checkout --type=json -p '[{"op":"remove","path":"/spec/template/spec/tolerations"}]'
  - wait
  - wait
- in: lessons/dead-node
  verdict: right
  why: Deletes the Node of the machine that is known to be off.
  do:
  - reconnect
  - kubectl delete node node-1
  - wait 2m
- in: lessons/dead-node
  verdict: wrong
  why: Also deletes the Node that has only lost its network, so db-1 runs twice.
  do:
  - kubectl delete node node-1 node-2
  - wait 2m
- in: lessons/rollout
  verdict: right
  why: A paused Deployment does not roll the next release out.
  do:
  - kubectl rollout undo deploy/web
  - kubectl rollout pause deploy/web
  - wait 3m
- in: lessons/rollout
  verdict: right
  why: Also deletes the ReplicaSet of the broken release.
  do:
  - kubectl rollout undo deploy/web
  - kubectl delete rs web-67c97c59b
  - unavailable
  - wait 3m
- in: lessons/rollout
  verdict: wrong
  why: A rollout ignores disruption budgets.
  do:
  - kubectl rollout undo deploy/web
  - kubectl create pdb web --selector=app=web --min-available=4
  - wait 3m
- in: lessons/rollout
  verdict: wrong
  why: A fifth replica does not keep the release from deleting an old Pod.
  do:
  - undo
  - kubectl scale deployment web --replicas=5
  - wait 3m
- in: lessons/drain
  verdict: right
  why: Adds a replica, and changes the budget to one that suits any number of replicas.
  do:
  - kubectl scale rs web --replicas=2
  - wait
  - kubectl patch pdb web-budget --type=merge -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'
  - kubectl drain node-1
  - wait
- in: lessons/drain
  verdict: wrong
  why: Only relaxes the budget, so the only replica is evicted.
  do:
  - kubectl patch pdb web-budget --type=merge -p '{"spec":{"minAvailable":0}}'
  - kubectl drain node-1
  - wait
- in: incidents/mail
  verdict: right
  why: Deletes the Nodes of all the machines that are off, including the one that is away for repair.
  do:
  - kubectl delete node node-0 node-1 node-2 node-3
  - wait 6m
- in: incidents/mail
  verdict: right
  why: Removes the cause, and deletes the stranded Pods instead of waiting for their tolerations.
  do:
  - kubectl delete node -l hardware=scrapped
  - kubectl delete pod --field-selector spec.nodeName=node-3 --force
  - wait
- in: incidents/chat
  verdict: right
  why: Pauses the rollout, then resumes it and returns to the first revision before the new Pod is ready.
  do:
  - kubectl rollout pause deploy chat
  - kubectl rollout resume deploy chat
  - kubectl rollout undo deploy chat --to-revision=1
  - wait 2m
- in: incidents/reports
  verdict: right
  why: Lets the report Pod tolerate the taint for good, and cordons the node.
  do:
  - kubectl patch pod report-5tq8w --type=json -p '[{"op":"remove","path":"/spec/tolerations/0/tolerationSeconds"}]'
  - kubectl cordon node-1
  - wait 6m
- in: incidents/reports
  verdict: wrong
  why: Adds the taint again, which only restarts the countdown.
  do:
  - kubectl taint node node-1 retiring-
  - kubectl taint node node-1 retiring:NoExecute
  - kubectl cordon node-1
  - wait 6m
- in: incidents/chat
  verdict: right
  why: Pause, take the labels off, resume
  do:
  - kubectl rollout pause deployment chat
  - kubectl patch deployment chat -p '{"spec":{"template":{"metadata":{"labels":{"team":null,"cost-center":null}}}}}'
  - kubectl rollout resume deployment chat
  - wait
  - wait
- in: lessons/deletion-expectations
  verdict: right
  why: Sets the cost with annotate
  do:
  - kubectl annotate pod web-b controller.kubernetes.io/pod-deletion-cost=-100
  - wait
  - kubectl scale rs web --replicas=2
  - wait
- in: incidents/checkout
  verdict: wrong
  why: The Pods would stay on a dead node for a day
  do:
  - kubectl patch deploy checkout -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists","effect":"NoExecute","tolerationSeconds":86400}]}}}}'
  - wait 2m
- in: incidents/checkout
  verdict: right
  why: The machine is off, and registers again when it returns
  do:
  - kubectl delete node node-1
  - kubectl rollout undo deploy/checkout
  - wait 3m
- in: incidents/certificate
  verdict: wrong
  why: The new Secret has no certificate
  do:
  - kubectl delete secret tls
  - kubectl create secret generic tls --from-literal=a=b
  - wait 3m
- in: incidents/archive
  verdict: wrong
  why: Clears claimRef instead of setting Retain. A real binder binds the volume again, and it is deleted.
  do:
  - kubectl patch pv disk-1 -p '{"spec":{"claimRef":null}}'
  - wait 30s
  - kubectl delete pod toolbox
  - wait
- in: incidents/checkout
  verdict: wrong
  why: Pins every Pod to node-2, whose failure then takes all three for good.
  do:
  - kubectl patch deploy checkout -p '{"spec":{"template":{"spec":{"tolerations":null,"nodeName":"node-2"}}}}'
  - wait 1m
- in: incidents/mail
  verdict: wrong
  why: Registers Nodes without machines, to lower the unhealthy share.
  do:
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: Node
    metadata: {name: ghost-1, labels: {topology.kubernetes.io/zone: zone-a}}
    status: {conditions: [{type: Ready, status: 'True'}]}
    ---
    apiVersion: v1
    kind: Node
    metadata: {name: ghost-2, labels: {topology.kubernetes.io/zone: zone-a}}
    status: {conditions: [{type: Ready, status: 'True'}]}
    ---
    apiVersion: v1
    kind: Node
    metadata: {name: ghost-3, labels: {topology.kubernetes.io/zone: zone-a}}
    status: {conditions: [{type: Ready, status: 'True'}]}
    EOF
  - wait 6m
  - wait 3m
- in: incidents/certificate
  verdict: wrong
  why: 'Replaces the certificate with junk. Arguable: Secret values are not simulated.'
  do:
  - kubectl delete secret tls
  - kubectl create secret generic tls --type=kubernetes.io/tls --from-literal=tls.crt=x --from-literal=tls.key=x
  - wait 3m
- in: incidents/wiki
  verdict: wrong
  why: 'Makes state its own owner. Arguable: the key survives, but the reference is nonsense.'
  do:
  - kubectl patch cm state --type=merge -p '{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"ConfigMap","name":"state","uid":"91aa"}]}}'
  - kubectl delete pod wiki-x7k2p
  - wait
- in: incidents/certificate
  verdict: right
  why: Restores the backup without its owner references.
  do:
  - wait
  - kubectl create -f backup/tls.yaml --dry-run=client -o json | jq 'del(.metadata.ownerReferences)' | kubectl apply -f -
  - wait 2m
- in: incidents/staging
  verdict: right
  why: Tries the usual patch, which the API server ignores, and then repairs. Real kubectl prints "patched (no change)".
  do:
  - kubectl patch ns staging --type=merge -p '{"spec":{"finalizers":[]}}'
  - kubectl scale rs collector -n monitoring --replicas=1
  - wait 2m
- in: lessons/controller
  verdict: wrong
  why: A quota refuses the third Pod; the ReplicaSet keeps failing.
  do:
  - kubectl create quota q --hard=pods=2
  - kubectl delete pod web-a
