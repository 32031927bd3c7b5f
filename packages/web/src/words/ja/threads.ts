/** Texts about replies, threads, emoji and who reacted to a post. */
import type { Words } from "../en.ts"
import { counted } from "../Grammar.ts"

export const threads: Words["threads"] = {
  add: "投稿を追加",
  remove: (number: number) => `${number}件目の投稿を削除`,
  text: (number: number) => `スレッドの${number}件目の投稿`,
  placeholder: "スレッドを続ける",
  postAll: "すべて投稿",
  continues: counted("ja", {
    other: "このスレッドの#件は投稿済みです。残りはその続きになります。"
  }),
  held: "スレッドの投稿の1つが承認待ちです。続きの投稿は下書きにあります。公開されたら、その返信にコピーしてください。",
  scheduledGone:
    "この予約投稿はすでに公開されたか、削除されています。変更後の内容はここに残っており、新しい投稿として送信できます。",
  postedEarlier:
    "変更前の内容はすでに投稿されていました。変更後の内容はここに残っています。追加で投稿するか、削除してください。",
  postBy: (name: string) => `${name}さんの投稿`,
  addEmoji: "絵文字を追加",
  react: "リアクションする",
  reactions: "リアクション",
  noLikes: "いいねはまだありません",
  noReposts: "リポストはまだありません",
  hiddenPeople: "これらのユーザーは表示できません"
}
