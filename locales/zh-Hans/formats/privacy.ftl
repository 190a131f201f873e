privacy_unreadable_input = 部分输入无法读取，因此可能缺少对象。请重新打开文件以查看具体位置。
privacy_placeholders = omitted-1 之类的值是未保存的私密值的占位符。在集群中使用之前，请先换回真实的值。
privacy_hash_of_placeholders = { $object } 的模板中的私密值已被 omitted-1 之类的占位符替代，因此真实模板的哈希值与此不同。
