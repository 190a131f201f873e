kubeloupe: v2
title: Three nodes of a zone of eight fail
generate: { zones: 2, nodesPerZone: 8 }
actions:
  - { at: 0s, fault: { zoneOutage: { zone: zone-a, count: 3 } } }
until: 5m
