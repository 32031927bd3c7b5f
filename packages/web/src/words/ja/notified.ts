/** Texts about notifications. */
import type { AreaTexts } from "../en.ts"
import { counted } from "../Grammar.ts"

const others = counted("ja", { other: "他#人" })
const people = counted("ja", { other: "#人" })

export const notified: AreaTexts["notified"] = {
  whoAndOthers: (name, count) => `${name}と${others(count)}`,
  what: {
    favourite: (who) => `${who}があなたの投稿にいいねしました`,
    reblog: (who) => `${who}があなたの投稿をリポストしました`,
    follow: (who) => `${who}があなたをフォローしました`,
    follow_request: (who) => `${who}がフォローの承認を求めています`,
    mention: (who) => `${who}があなたをメンションしました`,
    update: (who) => `${who}があなたのリポストした投稿を編集しました`,
    status: (who) => `${who}が投稿しました`,
    quote: (who) => `${who}があなたの投稿を引用しました`,
    quoted_update: (who) => `${who}があなたの引用した投稿を編集しました`,
    poll: () => "アンケートが終了しました"
  },
  reacted: (who: string, emoji: string) => `${who}があなたの投稿に${emoji}でリアクションしました`,
  replies: counted("ja", { other: "あなたの投稿に#件の返信" }),
  fromApp: (name: string) => `${name}からのお知らせ`,
  review: {
    "review.pending": "あなたの投稿はモデレーターの承認待ちです",
    "review.approval": "モデレーターがあなたの投稿を承認しました",
    "review.rejection": "モデレーターがあなたの投稿を却下しました"
  },
  notPublished: "あなたの投稿は公開されませんでした",
  failure: {
    kept: "公開されませんでした。日時を変更しない場合、予定日時の30日後に削除されます。",
    account_locked: "アカウントが凍結または停止されていました。",
    parent_deleted: "返信先の投稿が削除されました。",
    reply_refused: "このスレッドには返信できなくなりました。",
    quote_refused: "この投稿は引用できなくなりました。",
    group_refused: "このグループには投稿できなくなりました。",
    unclear_audience: "本文が非公開グループの名前で始まっています。",
    keyword_refused: "この投稿には、サーバーのルールで禁止されている語句が含まれています。",
    too_many_held: "この投稿には承認が必要ですが、承認待ちの投稿が多すぎます。しばらくしてからお試しください。",
    attachment_gone: "添付ファイルがなくなりました。",
    unreachable: "この投稿に返信または引用できる人をサーバーが確認できませんでした。",
    restored: "サーバーがバックアップから復元されました。すでに公開されていないか確認してください。",
    unknown: "理由は不明です。"
  },
  show: { all: "すべて", mentions: "メンション", likes: "いいね", reposts: "リポスト", follows: "フォロー" },
  fresh: "新しい通知",
  emptyTitle: "まだ何もありません",
  empty: {
    all: "返信、いいね、フォローがあると、ここに表示されます。",
    mentions: "返信やメンションがあると、ここに表示されます。",
    likes: "投稿にいいねが付くと、ここに表示されます。",
    reposts: "投稿がリポストされると、ここに表示されます。",
    follows: "フォローされると、ここに表示されます。"
  },
  firstPost: "投稿を書く",

  // Requests
  safety: {
    title: "セーフティモード",
    until: (time: string) => `セーフティモードは${time}までオンです`,
    hint:
      "返信、引用、メッセージ、通知をスタッフとフォロー中の人に限定します。ほかの人からの通知とメッセージは、未読のものと過去24時間のものも含めて保留されます。",
    day: "1日オンにする",
    week: "1週間オンにする",
    off: "オフにする"
  },
  bulk: {
    selectAll: "すべて選択",
    selectNone: "選択を解除",
    accept: (count: number) => `許可 (${count})`,
    dismiss: (count: number) => `無視 (${count})`,
    block: (count: number) => `ブロック (${count})`,
    question: (count: number) =>
      `${people(count)}をブロックしますか？相手はあなたをフォローしたり、連絡したりできなくなります。`
  },
  requestsTitle: "保留中の通知",
  requestsWaiting: (count) => `知らないかもしれない${people(count)}から`,
  requestsEmpty: "保留中の通知はありません",
  requestsEmptyHint: "設定すると、知らない人からの通知をここに保留できます。",
  messageRequests: "メッセージリクエスト",
  messageRequestsEmpty: "メッセージリクエストはありません",
  requestsSettings: "保留する通知を選ぶ",
  count: counted("ja", { other: "通知#件" }),
  accept: "許可",
  dismiss: "無視",
  accepted: (name) => `${name}からの通知が届くようになりました`
}
