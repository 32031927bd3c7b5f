/** Texts about comments, and about giving published posts fewer readers. */
export const audience = {
  commentOn: (name: string) =>
    `${name}さんの投稿を見られる人（フォロワーと、その投稿でメンションされた人）が見られます。`,
  asComments: "他のアプリからのフォロワー限定の返信をコメントとして送る",
  asCommentsHint:
    "フォロワー限定の投稿への返信は、アプリの表示にかかわらず、あなたのフォロワーではなくその投稿を見られる人に表示されます。",
  narrow: "公開範囲を狭める",
  narrowHint:
    "いいね、返信、日付はそのまま残ります。返信の公開範囲は変わりません。すでにコピーを保存した人がいるかもしれません。",
  noUndo: "この操作は元に戻せません。",
  limit: "狭める"
}
