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
  react: "リアクションする",
  reactions: "リアクション",
  noLikes: "いいねはまだありません",
  noReposts: "リポストはまだありません",
  hiddenPeople: "これらのユーザーは表示できません",
  emoji: {
    add: "絵文字を追加",
    title: "絵文字",
    search: "絵文字を検索",
    nothing: "絵文字が見つかりません",
    recent: "最近使った絵文字",
    groupsTitle: "カテゴリー",
    tone: "肌の色",
    tones: {
      none: "標準",
      light: "薄い",
      mediumLight: "やや薄い",
      medium: "中間",
      mediumDark: "やや濃い",
      dark: "濃い"
    },
    groups: {
      smileys: "顔",
      people: "人",
      nature: "動物と自然",
      food: "食べ物と飲み物",
      places: "旅行と場所",
      activities: "アクティビティ",
      objects: "もの",
      symbols: "記号",
      flags: "旗"
    }
  }
}
