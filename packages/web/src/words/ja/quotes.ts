/** Texts about quotes. */
export const quotes = {
  quote: "引用",
  notAllowed: "この投稿は引用できません",
  remove: "引用を外す",
  policy: "引用できる人",
  newPosts: "新しい投稿を引用できる人",
  thisPost: "この投稿を引用できる人",
  earlierStay: "すでにある引用は残ります。それぞれの引用から自分の投稿を取り下げられます。",
  revoke: "この引用から自分の投稿を取り下げる",
  revokeQuestion: "この引用から自分の投稿を取り下げますか？元に戻せません。",
  none: "引用はまだありません",
  list: "引用を見る",
  ownHint: "各引用のメニューから自分の投稿を外せます。ブロックがある場合、引用は本文なしで表示されます。",
  hidden: "引用は非表示になっています",
  policies: { public: "全員", followers: "フォロワー", nobody: "自分のみ" },
  choices: { public: "誰でも引用可", followers: "フォロワーのみ引用可", nobody: "引用不可" }
}
