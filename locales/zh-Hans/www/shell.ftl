app_views = 视图
app_objects = { $count } 个对象
app_close = 关闭
app_cancel = 取消
app_copy = 复制
app_copied = 已复制
app_copy_failed = 浏览器阻止了对剪贴板的访问。
app_save_failed = 浏览器阻止了下载。
app_more = 还有 { $count } 个
app_sentence = { $text }。
app_sentence_with_objects = { $text }（{ $objects }）。

progress_computing = 正在模拟…
progress_cancelled = 已取消
progress_resume = 继续模拟
progress_reading = 正在读取…
progress_discovering = 正在发现 API 资源…
progress_listing = 正在读取集群… { $done }/{ $total } 种资源，{ $count } 个对象
progress_syncing = 正在同步控制器缓存…
progress_forecasting = 正在预测… { $count } 步
progress_simulating = 正在模拟… { $count } 步

duration_ago = { $duration }前
duration_from_now = { $duration }后

version_title = Kubernetes 版本
version_lead = 模拟遵循此 Kubernetes 版本的行为。选择其他版本后会重新模拟。
version_older = 1.{ $minor } 的结果可能不够准确：只有更新的版本与 Kubernetes 源码做过逐行比对。
version_hint = 选择其他版本以查看差异。
version_changes = 从 1.{ $from } 到 1.{ $to } 的变化
version_same = 没有已知差异。
version_outcomes = 结果与时间
version_requests = 请求、重试、状态码和消息
version_not_simulated = 未模拟
version_inferred = 推断

controllers_selected = 控制器：已选 { $selected } 个，共 { $total } 个
controllers_about = 此选择作用于当前打开的集群。对于转储，节点控制器只在“节点”视图中运行。
controllers_of_scenario = 控制器由场景文件指定。
controllers_select_all = 全选

rule_title = 规则 { $rule }
rule_upstream = Kubernetes { $version } 中的源码：
rule_simulator = 此规则由模拟器定义，并非来自 Kubernetes。
lesson_link = 讲解这一点的课程
article_link = 了解其原因
