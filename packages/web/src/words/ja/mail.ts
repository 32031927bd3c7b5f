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
    hint: "メールサーバーと、メンバーに届くメール",
    server: "メールサーバー",
    serverHint:
      "メールがあると、メンバーはパスワードを再設定でき、見逃した内容も受け取れます。入力する内容は、メールプロバイダーの「SMTP」の案内にあります。",
    fields: {
      host: "ホスト",
      port: "ポート",
      portHint: "通常は 587 または 465 です。",
      username: "ユーザー名",
      password: "パスワード",
      passwordKept: "パスワードは保存済みです。変更しない場合は空欄のままにしてください。",
      passwordCleared: "保存済みのパスワードは別のホストには送信されません。もう一度入力してください。",
      sender: "送信元アドレス",
      senderHint: "メールはこのアドレスから、サーバー名で送信されます。"
    },
    willConfirm: "保存すると、新しいアカウントはメールアドレスの確認が必要になります。既存のメンバーには影響しません。",
    confirms: "新しいアカウントはメールアドレスの確認が必要です。既存のメンバーには影響しません。",
    noConfirmation: "新しいアカウントはメールアドレスの確認が不要です。",
    changeConfirmation: "登録の設定で変更",
    remove: "削除",
    removeMeaning:
      "サーバーはメールを送信しなくなり、メンバーは自分でパスワードを再設定できなくなります。保存済みのパスワードは削除されます。",
    test: {
      title: "テスト",
      hint: "保存済みの設定で、あなたのアドレスにメールを送信します。",
      send: "テストメールを送信",
      sending: "メールサーバーの応答を待っています…",
      accepted: (to: string): string => `メールサーバーは ${to} 宛てのメールを受け付けました。応答:`,
      refused: (to: string): string => `メールサーバーは ${to} 宛てのメールを拒否しました。応答:`,
      failed: (to: string): string =>
        `${to} 宛てのメールはメールサーバーに届きませんでした。ホストとポートを確認してください。`,
      unanswered: (to: string): string =>
        `メールサーバーは ${to} 宛てのメールを受け取りましたが、応答がありません。後で届く可能性があります。`
    },
    hasServer: "メールは SMTP_URL のメールサーバーから送信されます。",
    defaults: "メンバーの既定値",
    defaultsHint: "メンバーが自分で選ぶまで適用されます。メンバーがオフにしたものはオフのままです。",
    postTexts: "投稿の本文を含める",
    postTextsHint: "オフにすると、メールには投稿者の名前とリンクだけが載ります。"
  }
}
