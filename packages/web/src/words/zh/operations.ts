/** Texts of the page with live figures, for operators. */
import type { AreaTexts } from "../en.ts"

export const operations: AreaTexts["operations"] = {
  title: "服务器状态",
  hint: "来自作出响应的那个进程，每两秒更新一次。所有进程的完整指标请在 Prometheus 中查看。",
  since: (when) => `启动于 ${when}`,
  away: (names) => `${names} 没有响应`,
  requests: "每秒请求数",
  failed: "每秒错误数",
  refused: "每秒限流数",
  answers: "响应时间（p99）",
  streams: "流式连接数",
  events: "每秒实时事件数",
  busy: "事件循环负载",
  memory: "内存",
  heap: "JavaScript 堆",
  published: "每秒发帖数",
  deliveries: "每秒投递数",
  fanout: "投递时间（p99）",
  waiting: "排队任务数",
  oldest: "最长排队时间"
}
