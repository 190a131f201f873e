# For each incident, a command that reveals its cause, and a part of its output before and after the first solution.
certificate:
  type: kubectl get secret tls -o custom-columns=NAME:.metadata.name,OWNER:.metadata.ownerReferences[*].uid
  before: tls e90b
  after: tls <none>
import:
  type: kubectl get pods -o custom-columns=NAME:.metadata.name,APP:.metadata.labels.app,OWNER:.metadata.ownerReferences[*].name
  before: import-2 web web
  after: import-2 <none> <none>
wiki:
  type: kubectl get configmaps -o custom-columns=NAME:.metadata.name,OWNER:.metadata.ownerReferences[*].name
  before: state wiki-x7k2p
  after: state <none>
staging:
  type: kubectl get apiservices
  before: monitoring/collector False (MissingEndpoints)
  after: monitoring/collector True
archive:
  type: kubectl describe pvc small
  before: "Used By: toolbox"
  after: '"small" not found'
orders:
  type: kubectl get pvc -o custom-columns=NAME:.metadata.name,OWNERS:.metadata.ownerReferences[*].kind
  before: orders-data Database,Schedule
  after: orders-data <none>
checkout:
  type: kubectl get deployment checkout -o custom-columns=NAME:.metadata.name,TOLERATES:.spec.template.spec.tolerations[*].operator
  before: checkout Exists
  after: checkout <none>
mail:
  type: kubectl get nodes -l hardware=scrapped
  before: node-0 NotReady
  after: No resources found
kernel:
  type: kubectl describe node node-2
  before: "Taints: upgrade"
  after: "Taints: <none>"
chat:
  type: kubectl get deployment chat -o jsonpath={.spec.template.metadata.labels}
  before: cost-center
  after: '{"app":"chat"}'
reports:
  type: kubectl describe node node-1
  before: "Taints: retiring:NoExecute"
  after: "Taints: node.kubernetes.io/unschedulable:NoSchedule"
encoders:
  type: kubectl get rs -o custom-columns=NAME:.metadata.name,OWNER:.metadata.ownerReferences[*].name
  before: encoder-8fd4f55cf <none>
  after: encoder-8fd4f55cf encoder
