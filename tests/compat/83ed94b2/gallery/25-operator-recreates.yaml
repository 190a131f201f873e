lesson:
  title: { en: An operator creates its dependents again, zh: Operator 重新创建依赖对象 }
tree: |
  Tunnel/office
    Session/office-1
      Secret/office-1
steps:
  - say:
      en: A Tunnel has a Session, which keeps its key in a Secret.
      zh: Tunnel 有一个 Session，后者把密钥保存在 Secret 中。
  - kubectl: kubectl delete session office-1
    assert: [{ has: [{ ref: Secret *, count: 0 }] }]
    say:
      en: To replace the key, delete the Session. The garbage collector deletes its Secret.
      zh: 要更换密钥，请删除 Session。垃圾收集器会删除它的 Secret。
  - by: Tunnel operator
    create: |
      Tunnel/office
        Session/office-2
          Secret/office-2
    assert: [{ has: [{ ref: Secret *, count: 1 }] }]
    say:
      en: The operator sees that the Tunnel has no Session, and creates one with a new key.
      zh: Operator 发现 Tunnel 没有 Session，于是创建一个带有新密钥的 Session。
