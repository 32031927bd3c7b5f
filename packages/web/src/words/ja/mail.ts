/** Texts about emails for notifications, and digests. */
export const mail = {
  title: "メール",
  hint: "未読の通知と、離れている間のダイジェスト",
  unread: "未読の通知",
  unreadHint: "10分たっても未読のものを1通にまとめて送ります（1時間に1通まで）。",
  topics: {
    mentions: "メンションと引用",
    messages: "メッセージ",
    followRequests: "フォローリクエスト",
    groups: "グループと自分の通報"
  },
  away: "離れている間",
  awayHint: "ホームで人気のあった投稿です。しばらく訪れていないときだけ届きます。",
  digest: "ダイジェスト",
  digests: {
    off: "オフ",
    daily: "毎日",
    weekly: "毎週"
  },
  language: "メールの言語",
  obstacles: {
    no_mail_server: "このサーバーはメールを送信しません",
    no_address: "アカウントに有効なメールアドレスがないため、メールは届きません。",
    refused: "メールサーバーがアドレスを拒否したため、メールは届きません。"
  },
  changeAddress: "メールアドレスを変更",
  owner: {
    hint: "メンバーに既定で届くメール",
    server: "メールサーバー",
    hasServer: "メールは SMTP_URL のメールサーバーから送信されます。",
    defaults: "メンバーの既定値",
    defaultsHint: "メンバーが自分で選ぶまで適用されます。メンバーがオフにしたものはオフのままです。",
    postTexts: "投稿の本文を含める",
    postTextsHint: "オフにすると、メールには投稿者の名前とリンクだけが載ります。"
  }
}
