/** Texts of the dialogs that mute, block or report a person, or keep a note about them. */
export const personDialogs = {
  muteHint: (name: string) => `${name}の投稿が表示されなくなります。相手には通知されません。`,
  muteFor: "期間",
  muteTimes: { 0: "解除するまで", 3600: "1時間", 86400: "1日", 604800: "1週間", 2592000: "30日" },
  muteNotifications: "通知も隠す",
  blockHint: (name: string) =>
    `${name}は、あなたのフォロー、ログイン中の投稿の閲覧、あなたへのメッセージの送信ができなくなります。お互いの投稿も表示されません。`,
  blockGroupHint: (name: string) =>
    `メンバーの場合は${name}から退出します。グループの投稿は表示されず、招待も届かなくなります。`,
  noteHint: "あなただけに見えます。",

  reportWhy: "どのような問題ですか？",
  reportReasons: { spam: "スパム", legal: "法律に違反している", other: "その他" },
  reportReasonHints: {
    spam: "宣伝、偽アカウント、繰り返しの返信など",
    legal: "法律に違反していると思われる内容",
    other: "侮辱、脅迫など、モデレーターに見てほしいもの"
  },
  reportPosts: "問題のある投稿はどれですか？",
  reportPostsHint: "いくつでも選べます。選ばなくてもかまいません。",
  reportComment: "モデレーターに伝えたいことはありますか？",
  reportSend: "通報を送信",
  reportNext: "次へ",
  reportSent: "ありがとうございます。モデレーターが確認します。",
  reportAfter: (name: string) => `それまでの間、${name}をミュートまたはブロックできます。`
}
