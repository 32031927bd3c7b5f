/** Texts about lists and followed hashtags. */
import type { AreaTexts } from "../en.ts"
import { counted } from "../Grammar.ts"

export const lists: AreaTexts["lists"] = {
  hint: "選んだ人の投稿だけを集めたタイムラインです。",
  empty: "リストはまだありません",
  create: "新しいリスト",
  name: "名前",
  namePlaceholder: "友だち、ニュース、野鳥…",
  edit: "リストを編集",
  settings: "設定",
  members: "メンバー",
  memberCount: counted("ja", { other: "#人" }),
  replies: "どの返信を表示しますか？",
  repliesPolicy: { list: "リストのメンバーへの返信", followed: "フォロー中の人への返信", none: "表示しない" },
  exclusive: "ホームに表示しない",
  exclusiveHint: "メンバーの投稿は、このリストだけに表示されます。",
  remove: "リストを削除",
  removeSure: "リストを削除します。メンバーのフォローはそのまま残ります。",
  removed: (title) => `${title}を削除しました`,
  noPosts: "投稿はまだありません",
  noPostsHint: "メンバーの投稿がここに表示されます。",
  noMembers: "メンバーはまだいません",
  addPeople: "メンバーを追加",
  find: "追加する人を検索",
  add: "追加",
  takeOut: "外す",

  tags: "フォロー中のハッシュタグ",
  tagsHint: "これらのハッシュタグが付いた投稿は、ホームに表示されます。",
  tagsEmpty: "フォロー中のハッシュタグはまだありません",
  tagsEmptyHint: "ハッシュタグを開いて「フォロー」を押すと、その投稿がホームに表示されます。",
  explore: "発見"
}
