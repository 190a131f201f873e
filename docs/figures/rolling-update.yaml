kubeloupe: v2
title: A rolling update stays within its two limits
tree: |
  Deployment/web replicas=4 maxSurge=1 maxUnavailable=1
lesson:
  steps:
    - at: 10s
      say: The Deployment runs four Pods.
      options: [{ label: Change the image, kubectl: kubectl set image deploy/web web=web:2 }]
    - at: 10500ms
      say: A sixth Pod would exceed the surge, and only three are available. The controller waits for a new Pod.
    - at: end
      say: All four Pods have the new image.
