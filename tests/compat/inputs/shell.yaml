# In 712eebc4, `kubeloupe run` loads the file of a command only if the source contains the word "files".
tree: ConfigMap/settings
steps:
  - kubectl: kubectl apply -f application.yaml
    say: A command reads a file.
  - kubectl: |
      COUNT=$(kubectl get deployment web -o jsonpath='{.spec.replicas}')
      kubectl create configmap "replicas-$COUNT" --dry-run=client -o yaml > copy.yaml
      sleep 5; kubectl apply -f copy.yaml && kubectl delete configmap settings
    say: A block sets a variable and writes a file.
  - kubectl: |
      kubectl apply -f - <<EOF
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: later-$COUNT
      EOF
    say: The variable lasts for later steps.
  - kubectl: kubectl delete pod web@2
    at: created Pod default/web@4
    say: The ReplicaSet replaces `web@2`.
expect:
  objects: [{ ref: Pod default/web@2, fate: deleted }]
