tree: |
  Cache/sessions
    Service/sessions
steps:
  - { kubectl: kubectl delete cache sessions, ask: "How many more objects go?", count: removed, choices: [0, 1, 2, 3], why: Only the Service. }
