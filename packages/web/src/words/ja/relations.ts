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

  // Dialogs have more texts in personDialogs.ts.
  muteNow: "ミュート",
  blockNow: "ブロック",
  noteAbout: (name) => `${name}についてのメモ`,
  myNote: "自分用のメモ",
  muted: "ミュート中"
}
