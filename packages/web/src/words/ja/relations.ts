/** Texts about other people: follows, mutes, blocks, notes and reports. */
import type { Words } from "../en.ts"
import { counted } from "../Grammar.ts"

const others = counted("ja", { other: "他#人" })

export const relations: Words["relations"] = {
  // おすすめ
  suggestions: "おすすめのユーザー",
  moreSuggestions: "もっと見る",
  follows: "あなたと同じ人をフォローしています",
  sameTags: "フォロー中のハッシュタグについて投稿しています",
  popular: "ここで人気",
  featuredHere: "このサーバーのおすすめ",
  dismiss: (name) => `${name}をおすすめに表示しない`,
  connectedThrough: (names) => `${names.join("、")}を通じてつながっています`,

  noFollowers: (name) => `${name}のフォロワーはまだいません`,
  noFollowing: (name) => `${name}はまだだれもフォローしていません`,
  hidden: (name) => `${name}はこの一覧を公開していません`,
  familiar: (names, count) => `${[...names, ...(count === 0 ? [] : [others(count)])].join("、")}がフォロー中`,

  // Follow requests
  requests: "フォロー申請",
  requestsCount: counted("ja", { other: "フォロー申請#件" }),
  noRequests: "フォロー申請はありません",
  noRequestsHint: "フォローを承認制にすると、申請した人がここに表示されます。",
  accept: "承認",
  reject: "拒否",
  rejected: "拒否しました",

  // Menu of a person
  options: (name) => `${name}に関する操作`,
  notify: "投稿の通知を受け取る",
  notNotify: "投稿の通知を止める",
  hideReposts: "リポストを隠す",
  showReposts: "リポストを表示",
  feature: "プロフィールで紹介",
  notFeature: "プロフィールでの紹介をやめる",
  addToList: "リストに追加",
  note: "自分用のメモを書く",
  editNote: "自分用のメモを編集",
  share: "リンクをコピー",
  copied: "リンクをコピーしました",
  removeFollower: "フォロワーから外す",
  mute: (name) => `${name}をミュート`,
  unmute: (name) => `${name}のミュートを解除`,
  block: (name) => `${name}をブロック`,
  unblock: (name) => `${name}のブロックを解除`,
  unmuteNow: "ミュートを解除",
  mutedUntil: (when) => `${when}まで`,
  unblockNow: "ブロックを解除",
  report: (name) => `${name}を通報`,
  undo: "元に戻す",
  done: {
    muted: (name) => `${name}の投稿は表示されなくなりました`,
    unmuted: (name) => `${name}の投稿が再び表示されます`,
    blocked: (name) => `${name}をブロックしました`,
    unblocked: (name) => `${name}のブロックを解除しました`,
    removed: (name) => `${name}をフォロワーから外しました`,
    notify: (name) => `${name}が投稿すると通知が届きます`
  },

  // The menu at one's own picture
  you: (name) => `${name}: ページとアカウント`,
  switchTo: (name) => `${name}に切り替える`,
  addAccount: "アカウントを追加",
  logOutOf: (name) => `@${name} からログアウト`,

  // Dialogs
  muteHint: (name) => `${name}の投稿が表示されなくなります。相手には通知されません。`,
  muteFor: "期間",
  muteTimes: { 0: "解除するまで", 3600: "1時間", 86400: "1日", 604800: "1週間", 2592000: "30日" },
  muteNotifications: "通知も隠す",
  muteNow: "ミュート",
  blockHint: (name) =>
    `${name}は、あなたのフォロー、ログイン中の投稿の閲覧、あなたへのメッセージの送信ができなくなります。お互いの投稿も表示されません。`,
  blockGroupHint: (name) =>
    `メンバーの場合は${name}から退出します。グループの投稿は表示されず、招待も届かなくなります。`,
  blockNow: "ブロック",
  noteAbout: (name) => `${name}についてのメモ`,
  noteHint: "あなただけに見えます。",
  myNote: "自分用のメモ",
  muted: "ミュート中",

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
  reportAfter: (name) => `それまでの間、${name}をミュートまたはブロックできます。`
}
