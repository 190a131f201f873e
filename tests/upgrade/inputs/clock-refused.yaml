tree: Pod/web
steps:
  - { kubectl: kubectl label pod web old=yes, say: You label the Pod. }
  - { kubectl: kubectl delete pod web, at: 5s, say: Five seconds later it is still Terminating. }
