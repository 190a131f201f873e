tree: |
  Namespace/shop
    Database/orders finalizer=example.com/backup
steps:
  - { kubectl: kubectl delete ns shop, say: The namespace is deleted. }
  - by: Database operator
    create: |
      Namespace/shop
        Backup/final
    say: The operator creates a last backup.
  - { by: Database operator, release: Database/orders, say: Then it lets the Database go. }
