/** Texts of the page that lists drafts and scheduled posts. */
export const drafts = {
  cancelQuestion: "删除这条定时帖子？它将不会发布。",
  changedElsewhere: "你开始编辑后，此内容已在别处被修改。保存将覆盖该修改。",
  changeTime: "更改时间",
  discardQuestion: "删除这份草稿？",
  draftsEmpty: "没有草稿",
  draftsEmptyHint: "没写完的帖子会保存在此浏览器中。",
  draftsTitle: "草稿和定时帖子",
  heldTitle: "送审的帖子",
  review: { pending: "等待审核", approved: "已通过", rejected: "已驳回", failed: "未能发布" },
  reviewHint: {
    pending: "只有你和版主能看到这条帖子。30 天内无人处理则会被删除。",
    rejected: "这条帖子不会发布，将在 30 天后删除。"
  },
  scheduledEmpty: "没有定时帖子",
  scheduledEmptyHint: "写帖子时，选择“更多”，再选择“稍后发布”。"
}
