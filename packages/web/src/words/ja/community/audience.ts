/** Texts about comments, and about giving published posts fewer readers. */
import { counted } from "../../Grammar.ts"

export const audience = {
  commentOn: (name: string) =>
    `${name}さんの投稿を見られる人（フォロワーと、その投稿でメンションされた人）が見られます。`,
  asComments: "他のアプリからのフォロワー限定の返信をコメントとして送る",
  asCommentsHint:
    "フォロワー限定の投稿への返信は、アプリの表示にかかわらず、あなたのフォロワーではなくその投稿を見られる人に表示されます。",
  narrow: "公開範囲を狭める",
  narrowHint:
    "いいね、返信、日付はそのまま残ります。コメントは投稿の新しい公開範囲に従い、その他の返信の公開範囲は変わりません。すでにコピーを保存した人がいるかもしれません。",
  noUndo: "この操作は元に戻せません。",
  limit: "狭める",
  past: "過去の投稿",
  pastHint: "過去の投稿すべての公開範囲をまとめて狭めます。",
  limitPast: "過去の投稿の公開範囲を狭める",
  limitPastHint: "すでに範囲がより狭い投稿、リポスト、グループ内の投稿、予約投稿は変わりません。",
  lock: "新しいフォロワーを承認制にする（しない場合、誰でもフォローしてこれらの投稿を読めます）",
  asDefault: (name: string) => `新しい投稿の既定を「${name}」にする`,
  limiting: counted("ja", { other: "公開範囲を変更しています（現在#件）。このページを離れてもかまいません。" }),
  limited: counted("ja", { other: "完了：#件の投稿の公開範囲を狭めました。" })
}
