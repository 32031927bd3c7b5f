/** Texts for moderators. */
import type { Words } from "../en.ts"
import { counted } from "../Grammar.ts"

export const moderation: Words["moderation"] = {
  title: "管理",
  notAllowed: "只有管理员能查看此页面",
  show: { open: "举报", resolved: "已处理", people: "用户", log: "日志" },
  noOpen: "没有待处理的举报",
  noOpenHint: "新的举报会显示在这里。",
  noResolved: "还没有已处理的举报",
  reportAbout: (name) => `对 ${name} 的举报`,
  deletedAccount: "已注销的账号",
  reportedBy: (name) => `举报人：${name}`,
  categories: { spam: "垃圾信息", legal: "违法", other: "其他", violation: "违反规则" },
  posts: counted("zh", { other: "# 条帖子" }),
  reportedPosts: "被举报的帖子",
  noPosts: "此举报没有附带帖子，或帖子已被删除。",
  open: "待处理",
  resolved: "已处理",
  resolve: "标为已处理",
  reopen: "重新打开",
  suspend: "封禁",
  suspendHint: "此人将无法登录，其资料和帖子都会被隐藏。你可以随时解除封禁。",
  unsuspend: "解除封禁",
  unsuspendHint: "其资料和帖子将重新可见。",
  suspended: "已封禁",
  deletePost: "删除帖子",
  deletePostHint: "这条帖子及其转发都会被删除，且无法恢复。",
  reason: "原因（记入日志）",
  openReports: counted("zh", { other: "# 条待处理的举报" }),
  about: "账号",
  email: "邮箱",
  joined: "加入时间",
  suspendedSince: "封禁时间",
  find: "按用户名搜索",
  onlySuspended: "仅显示已封禁",
  noPeople: "没有找到账号",
  person: "查看账号",
  noLog: "还没有操作记录",
  terminal: "运维人员（命令行）",
  log: {
    suspend: (who) => `${who} 封禁了`,
    unsuspend: (who) => `${who} 解封了`,
    delete_post: (who) => `${who} 删除了一条帖子，作者是`,
    resolve: (who) => `${who} 处理了一条举报，对象是`,
    reopen: (who) => `${who} 重新打开了一条举报，对象是`
  }
}
