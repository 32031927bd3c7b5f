/** Texts of the page that lists drafts and scheduled posts. */
export const drafts = {
  cancelQuestion: "删除这条定时帖子？它将不会发布。",
  changedElsewhere: "你开始编辑后，此内容已在别处被修改。保存将覆盖该修改。",
  changeTime: "更改时间",
  discardQuestion: "删除这份草稿？",
  draftsEmpty: "没有草稿",
  draftsEmptyHint: "没写完的帖子会保存在此浏览器中。",
  draftsTitle: "草稿和定时帖子",
  scheduledEmpty: "没有定时帖子",
  scheduledEmptyHint: "写帖子时，选择“更多”，再选择“稍后发布”。"
}
