/** Texts of the page with live figures, for operators. */
import type { AreaTexts } from "../en.ts"

export const operations: AreaTexts["operations"] = {
  title: "サーバーの状態",
  hint: "応答したプロセスの値を2秒ごとに表示します。全プロセスの全指標はPrometheusで見られます。",
  since: (when) => `稼働開始: ${when}`,
  away: (names) => `応答なし: ${names}`,
  requests: "リクエスト/秒",
  failed: "失敗/秒",
  refused: "制限による拒否/秒",
  answers: "応答時間（99%）",
  streams: "接続中のストリーム",
  events: "ライブイベント/秒",
  busy: "稼働率",
  memory: "メモリ",
  heap: "うちオブジェクト",
  published: "投稿/秒",
  deliveries: "配信/秒",
  fanout: "配信時間（99%）",
  waiting: "待機中のタスク",
  oldest: "最長の待ち時間"
}
