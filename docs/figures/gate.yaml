kubeloupe: v2
title: The nodes of a failed zone wait at its gate
zones: 3
tree: |
  Deployment/web replicas=3
  StatefulSet/db replicas=3
actions:
  - { at: 0s, fault: { zoneOutage: { zone: zone-a } } }
until: 7m
lesson:
  view: nodes
  hide: [zone-b, zone-c]
  steps:
    - at: tainted Node zone-a-01
      assert: [{ happens: tainted Node zone-a-01, at: 50s..51s }]
      say: zone-a failed 50 seconds ago. Its nodes queue for a NoExecute taint, and the first one passes the gate.
    - at: tainted Node zone-a-02
      assert: [{ happens: tainted Node zone-a-02, at: 60s..61s }]
      say: The gate admits one node every 10 seconds.
    - at: tainted Node zone-a-04
      say: All four nodes are tainted. Their Pods tolerate the taint for five minutes.
    - at: 7m
      assert:
        - { happens: workloadRecovered Deployment default/web }
        - { happens: workloadStuck StatefulSet default/db (terminating) }
      say: After about six minutes, the Deployment replaces its Pod. The StatefulSet waits, because its old Pod stays Terminating.
