/** The entries of the moderation log, by action. The account and the subject follow the text. */
export const log = {
  suspend: (who: string) => `${who} 封禁了`,
  unsuspend: (who: string) => `${who} 解封了`,
  delete_post: (who: string) => `${who} 删除了一条帖子，作者是`,
  resolve: (who: string) => `${who} 处理了一条举报，对象是`,
  reopen: (who: string) => `${who} 重新打开了一条举报，对象是`,
  change_settings: (who: string) => `${who} 更改了设置`
}
