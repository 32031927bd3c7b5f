/** The entries of the moderation log, by action. The account and the subject follow the text. */
export const log = {
  suspend: (who: string) => `${who} 封禁了`,
  unsuspend: (who: string) => `${who} 解封了`,
  delete_post: (who: string) => `${who} 删除了一条帖子，作者是`,
  resolve: (who: string) => `${who} 处理了一条举报，对象是`,
  reopen: (who: string) => `${who} 重新打开了一条举报，对象是`,
  save_rule: (who: string) => `${who} 保存了一条规则`,
  delete_rule: (who: string) => `${who} 删除了一条规则`,
  save_document: (who: string) => `${who} 发布了一份文档`,
  delete_document: (who: string) => `${who} 删除了一份文档`,
  save_logo: (who: string) => `${who} 更换了标志`,
  delete_logo: (who: string) => `${who} 移除了标志`,
  save_announcement: (who: string) => `${who} 保存了一条公告`,
  delete_announcement: (who: string) => `${who} 删除了一条公告`,
  save_emoji: (who: string) => `${who} 保存了一个表情`,
  delete_emoji: (who: string) => `${who} 删除了一个表情`,
  change_settings: (who: string) => `${who} 更改了设置`
}
