tree: |
  Subnet/lan
    IP/web
    Quota/lan
steps:
  - kubectl: kubectl delete subnet lan
