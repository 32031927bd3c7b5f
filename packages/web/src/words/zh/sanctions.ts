/** Texts about roles, sanctions and appeals. */
import { sanctions as shared } from "@rookery/domain/words/zh"

export const sanctions = {
  ...shared,
  hint: "警告、处罚和申诉",
  textNotKept: "只有公开和不公开列出的帖子会保留正文，且保留时间有限。如果该帖子被举报过，请查看举报。",
  loggedReason: "日志中的原因",
  byBatch: "由批量操作执行",
  report: "举报",
  sanctions: "处罚",
  sanction: "警告或处罚",
  sanctionOf: (name: string) => `警告或处罚 ${name}`,
  moderate: "管理",
  open: "在管理页面中打开",
  action: "措施",
  duration: "期限",
  message: "给当事人的说明",
  imposed: (name: string) => `已完成，将通知 ${name}。`,
  impose: {
    none: "警告",
    sensitive: "将媒体标记为敏感内容",
    silence: "限制",
    disable: "冻结",
    suspend: "封禁"
  },
  lift: {
    unsensitive: "取消敏感内容标记",
    unsilence: "解除限制",
    enable: "解冻",
    unsuspend: "解封"
  },
  deleteAccount: "删除账号",
  deleteAccountHint: "该账号及其所有帖子将被删除，且无法撤销。",
  resolveAll: "处理关于此账号的所有待处理举报",
  appealsTab: "申诉",
  noAppeals: "没有待处理的申诉",
  approve: "通过申诉",
  postStaysDeleted: "帖子仍保持删除状态。",
  approveHint: "该处罚将被解除。",
  reject: "驳回申诉",
  staff: "角色",
  addressStaysBlocked: "你的邮箱地址不能再在此注册。",
  staffHint: "版主、管理员和站长",
  username: "用户名",
  role: "角色",
  member: "成员",
  rename: "更改用户名",
  newUsername: "新用户名",
  renameHint: "旧用户名将继续保留，仍可用于登录。对方会收到通知。",
  redirectOldNames: "旧用户名指向此账号",
  setRole: "设置角色",
  rights: {
    moderator: "处理举报和申诉，删除帖子，处罚成员。",
    admin: "还可以任命和处罚版主、编写规则、删除已封禁的账号。",
    owner: "还可以更改服务器设置并授予任何角色，但不能撤销其他站长。"
  }
}
