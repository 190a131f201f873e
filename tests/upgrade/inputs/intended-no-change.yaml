tree: |
  Secret/a finalizer=example.com/hold
steps:
  - { kubectl: kubectl delete secret a, say: It is Terminating. }
  - { kubectl: kubectl delete secret a --force --grace-period=0, say: Force changes nothing. }
