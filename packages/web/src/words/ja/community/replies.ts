/** Texts for deciding who can reply. */
export const replies = {
  policy: "返信できる人",
  choices: {
    everybody: "誰でも返信可",
    followers: "フォロワーが返信可",
    mentioned: "メンションした人が返信可",
    nobody: "返信不可"
  },
  barred: { reply: "現在、この投稿には返信できません。", quote: "現在、この投稿は引用できません。" },
  inGroup: { everybody: "メンバーが返信可", followers: "自分のフォロワーのみ返信可" },
  hint:
    "スレッド全体に適用されます。すでにある返信は残ります。フォロワーが返信できるときは、メンションした人も返信できます。あなたはいつでも返信できます。",
  hide: "この返信をスレッドで非表示にする",
  hidden: "返信を非表示にしました。読む人が選べば引き続き表示できます。",
  show: "この返信をスレッドに表示する",
  shown: "返信をスレッドに戻しました。",
  lock: "スレッドをロック",
  locked: "スレッドをロックしました。返信できるのはモデレーターだけです。",
  unlock: "スレッドのロックを解除",
  unlocked: "スレッドのロックを解除しました。",
  posting: "モデレーターだけがスレッドを始められる"
}
