/** Texts of the page that lists drafts and scheduled posts. */
export const drafts = {
  cancelQuestion: "この予約投稿を削除しますか？投稿はされません。",
  changedElsewhere: "編集を始めた後に、別の場所で変更されました。保存すると、その変更は上書きされます。",
  changeTime: "日時を変更",
  discardQuestion: "この下書きを削除しますか？",
  draftsEmpty: "下書きはありません",
  draftsEmptyHint: "書きかけの投稿は、このブラウザーに保存されます。",
  draftsTitle: "下書きと予約投稿",
  heldTitle: "保留された投稿",
  review: { pending: "承認待ち", approved: "承認済み", rejected: "却下", failed: "公開されませんでした" },
  reviewHint: {
    pending: "この投稿はあなたとモデレーターにだけ表示されます。30日以内に判断されない場合は削除されます。",
    rejected: "この投稿は公開されません。30日後に削除されます。"
  },
  scheduledEmpty: "予約投稿はありません",
  scheduledEmptyHint: "投稿を書くとき、「その他」から「日時を指定して投稿」を選びます。"
}
