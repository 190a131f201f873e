# yaml-language-server: $schema=../web/npm/src/lesson.schema.json
# The figure at the top of the home page. Its assertions check the page's headline.
kubeloupe: v2
generate: { zones: 2, nodesPerZone: 10, podsPerNode: 1 }
until: 9m
lesson:
  view: nodes
  hide: [zone-b, legend, leases]
  title: { en: Failed nodes and evicted Pods, zh: 故障节点与被驱逐的 Pod }
  steps:
    - say: { en: Drag to fail more nodes., zh: 拖动滑块，让更多节点故障。 }
      slider:
        label: { en: Drag to fail nodes in `zone-a`, zh: 拖动滑块，让 `zone-a` 的节点故障 }
        values:
          - value: 1
            say:
              en: One silent node is probably dead, so it is tainted, and loses its Pod five minutes later.
              zh: 单个失联的节点很可能已经宕机，所以它被添加污点，五分钟后失去它的 Pod。
            assert: [{ happens: evicted, times: 1 }]
          - value: 2
            say:
              en: The gate admits one node every 10 seconds, so the second node has to wait its turn.
              zh: 闸门每 10 秒放行一个节点，所以第二个节点必须排队。
            assert: [{ happens: evicted, times: 2 }]
          - value: 3
            say:
              en: The nodes pass the gate in turn, so that their Pods do not all move at once.
              zh: 节点依次通过闸门，以免它们的 Pod 同时迁移。
            assert: [{ happens: evicted, times: 3 }]
          - value: 4
            say:
              en: Most of the zone still answers, so the controller believes that the silent nodes are dead.
              zh: 可用区的大部分节点仍有响应，所以控制器相信失联的节点确实宕机了。
            assert: [{ happens: evicted, times: 4 }]
          - value: 5
            say:
              en: Half of the zone is still below the threshold of 55%, so the gate lets each node through in turn.
              zh: 一半节点失联，仍低于 55% 的阈值，所以闸门依次放行每个节点。
            assert: [{ happens: evicted, times: 5 }]
          - value: 6
            say:
              en: With most of a zone silent, a network fault is likelier than six dead machines, so the gate closes.
              zh: 大部分节点失联时，网络故障比六台机器同时宕机更有可能，所以闸门关闭。
            assert: &stops [{ happens: evicted, times: "<= 2" }, { happens: zoneState zone-a (PartialDisruption) }]
          - value: 7
            say:
              en: The Pods on the silent nodes may still be working, so the controller closes the gate and waits.
              zh: 失联节点上的 Pod 也许仍在工作，所以控制器关闭闸门并等待。
            assert: *stops
          - value: 8
            say:
              en: The controller suspects the network, so only a node that it noticed early gets through the gate.
              zh: 控制器怀疑网络出了问题，所以只有较早被发现的节点通过了闸门。
            assert: *stops
          - value: 9
            say:
              en: One node still answers, so the zone is not simply down, and the gate stays closed.
              zh: 还有一个节点有响应，说明可用区并非整体宕机，所以闸门保持关闭。
            assert: *stops
          - value: 10
            say:
              en: The whole zone is silent while another answers, so it is probably really down, and the gate opens.
              zh: 整个可用区失联，而另一个仍有响应，说明它很可能真的宕机了，所以闸门打开。
            assert: [{ happens: evicted, times: 10 }]
        default: 5
        # At the start of a run, all nodes have the same last heartbeat, which they never do in a cluster.
        after: 25s
        actions: [{ fault: { zoneOutage: { zone: zone-a, count: $value } } }]
        plot: { label: { en: Pods evicted, zh: 被驱逐的 Pod 数 }, count: evicted }
