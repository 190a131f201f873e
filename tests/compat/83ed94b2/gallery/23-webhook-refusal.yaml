lesson:
  title: { en: A webhook refuses a deletion, zh: Webhook 拒绝删除 }
tree: |
  Website/shop uses=Bucket/images
  Bucket/images
steps:
  - say:
      en: The Website uses the Bucket, but does not own it.
      zh: Website 使用 Bucket，但并不拥有它。
  - kubectl: kubectl delete bucket images
    refused: { by: Storage webhook, message: { en: Website shop uses this bucket., zh: Website shop 正在使用这个存储桶。 } }
    assert: [{ has: [{ ref: Bucket *, count: 1 }] }]
    say:
      en: The webhook refuses the request, so the Bucket does not even become Terminating.
      zh: Webhook 拒绝了请求，因此 Bucket 甚至不会进入 Terminating 状态。
  - kubectl: kubectl delete website shop
    say:
      en: Nothing uses the Bucket any more.
      zh: 不再有任何对象使用这个 Bucket。
  - kubectl: kubectl delete bucket images
    assert: [{ has: [{ ref: Bucket *, count: 0 }] }]
    say:
      en: The same request now succeeds.
      zh: 同样的请求现在成功了。
