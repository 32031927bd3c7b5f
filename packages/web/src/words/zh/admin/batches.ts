/** Texts about finding accounts, batches, and the hold on sign-ups. */
import { counted } from "../../Grammar.ts"

export const batches = {
  title: "批量操作",
  hint: "一次处理多个账号的记录",
  empty: "还没有批量操作",
  filters: {
    name: "按名称搜索",
    active: "仅正常账号",
    more: "更多筛选条件",
    posted: "帖子中的词或链接",
    email_domain: "邮箱域名",
    ip: "IP 地址或网段",
    joined_after: "注册晚于",
    joined_before: "注册早于",
    batch: "某次批量操作的账号"
  },
  newcomer: "新账号",
  pending: "等待审核",
  groupOwner: "群主",
  select: (name: string) => `选择 ${name}`,
  selectAll: "选择所有结果",
  selectNone: "取消选择",
  spared: counted("zh", { other: "未选择的老账号和群主：# 个" }),
  selectSpared: "一并选择",
  admittedTag: "受邀或已批准",
  admitted: counted("zh", { other: "所选账号中受邀或已批准的：# 个" }),
  spareAdmitted: "排除这些账号",
  onlyNewest: counted("zh", { other: "一次只能处理最新的 # 个结果。" }),
  actions: {
    suspend: counted("zh", { other: "封禁 # 个账号" }),
    approve: counted("zh", { other: "批准 # 个账号" }),
    vouch: counted("zh", { other: "为 # 个账号担保" }),
    reject: counted("zh", { other: "拒绝 # 个账号" })
  },
  hints: {
    suspend: "其帖子将被隐藏，相关举报将标为已处理。不会发送邮件。此操作可撤销。",
    approve: "这些账号将不受新账号的限制。",
    vouch: "这些账号将不再受新账号的限制，因此被暂扣的帖子会送达。成员的屏蔽和过滤仍然有效。此操作无法撤销。",
    reject: "账号将被删除，不会发送邮件。此操作无法撤销。",
    undo: "将解除本次操作的封禁并重新打开相关举报。其他处罚保持不变。",
    delete: "仍被本次操作封禁的账号及其全部内容将被删除。此操作无法撤销。"
  },
  results: {
    suspend: counted("zh", { other: "已封禁 # 个账号" }),
    approve: counted("zh", { other: "已批准 # 个账号" }),
    vouch: counted("zh", { other: "已为 # 个账号担保" }),
    reject: counted("zh", { other: "已拒绝 # 个账号" }),
    undo: counted("zh", { other: "已解除 # 个封禁" }),
    delete: counted("zh", { other: "已删除 # 个账号" })
  },
  skipped: counted("zh", { other: "已跳过 # 个" }),
  suspendedOn: (when: string) => `封禁于 ${when}`,
  ofAccount: "包含此账号的批量操作",
  open: "在批量操作中打开",
  progress: "进度",
  show: "查看账号",
  undo: "撤销",
  delete: "删除账号",
  hold: {
    surge: (when: string) => `自 ${when} 起注册量激增`,
    until: (when: string) => `在 ${when} 之前，公开注册需要审核。`,
    networks: (networks: string) => `仅适用于 ${networks}。`,
    review: "检查新账号",
    start: counted("zh", { other: "暂缓所有注册 # 小时" }),
    end: "结束暂缓",
    dismiss: "忽略",
    offer: "任何人都能注册，且未防范大量垃圾注册。"
  }
}
