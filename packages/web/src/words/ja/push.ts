/** Texts about push notifications. */
export const push = {
  title: "プッシュ通知",
  here: "この端末で通知を受け取る",
  hint: "アプリを閉じていても届きます。",
  blocked: "このサイトの通知はブロックされています。ブラウザーの設定で許可してください。",
  unsupported:
    "このブラウザーでは、このサイトのプッシュ通知を受け取れません。iPhoneやiPadでは、先にホーム画面に追加してください。",
  failed: "プッシュ通知をオンにできませんでした",
  from: "通知する相手",
  senders: {
    all: "全員",
    followed: "フォロー中の人",
    follower: "フォロワー"
  },
  topics: {
    mentions: "メンションと引用",
    likes: "いいね",
    reposts: "リポスト",
    follows: "新しいフォロワーとフォローリクエスト",
    posts: "重要な投稿と、通知をオンにした人の新しい投稿",
    polls: "終了したアンケート",
    edits: "リポストまたは引用した投稿の編集",
    groups: "グループと自分の通報",
    staff: "通報と新規登録"
  }
}
