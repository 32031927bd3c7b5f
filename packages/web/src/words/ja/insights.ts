/** Texts about charts, and the review of trends. */
export const insights = {
  charts: "統計",
  chartsHint: "メンバー、新規登録、アクティビティ、継続率",
  utcDays: "1日は UTC の午前0時に始まります。",
  period: "期間",
  before: (n: string) => `前の期間: ${n}`,
  measures: {
    members: "メンバー",
    new_users: "新規登録",
    active_users: "アクティブな人",
    active_app_users: "アプリでアクティブな人",
    statuses: "投稿",
    interactions: "いいね・リポスト・返信",
    opened_reports: "通報"
  },
  retention: "継続率",
  retentionHint: "ある月に参加した人のうち、その後の各月に利用した人の割合です。",
  joined: "参加月",
  trends: "トレンド",
  trendsHint: "話題になっているものを承認または却下",
  needReview: "承認したトレンドだけを表示",
  kinds: {
    tags: "ハッシュタグ",
    statuses: "投稿",
    links: "リンク",
    publishers: "ウェブサイト"
  },
  none: "現在トレンドはありません",
  approve: "承認",
  reject: "却下",
  approved: "承認済み",
  rejected: "却下済み",
  waiting: "承認されるまで非表示",
  unreviewed: "表示中（未確認）"
}
