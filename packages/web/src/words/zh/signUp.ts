/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/internal/words/zh"

export const signUp = {
  expiresAfter: "有效期",
  never: "永久",
  until: (time: string) => `至 ${time}`,
  mode: {
    title: "注册",
    hint: "谁可以加入，谁可以邀请",
    ...signUpModes,
    inviters: "谁可以邀请",
    roles: {
      member: "所有成员",
      moderator: "版主及以上",
      admin: "管理员和站长",
      owner: "仅站长"
    },
    confirm: "验证邮箱地址",
    confirmHint: "新账号和新邮箱需打开邮件中的链接后才生效。",
    noMail: "在“邮件”中设置邮件服务器后才会生效。"
  },
  invitations: {
    one: "邀请",
    title: "邀请",
    hint: "用链接邀请他人",
    intro: "任何持有链接的人都可以注册。",
    note: "备注",
    maxUses: "可用次数（留空为不限）",
    create: "创建链接",
    copy: "复制链接",
    revoke: "撤销",
    uses: (count: string) => `已使用：${count}`,
    states: {
      expired: "已过期",
      revoked: "已撤销",
      suspended: "创建者已被封禁",
      used_up: "已用完"
    },
    empty: "还没有邀请",
    closed: "注册已关闭，邀请也不可用。",
    notAllowed: "在此服务器上，你的角色不能邀请他人。"
  },
  applications: {
    title: "注册申请",
    hint: "等待审核的新账号",
    empty: "没有待审核的申请",
    unconfirmed: "尚未验证",
    approve: "批准",
    reject: "拒绝",
    question: (username: string) => `要拒绝 ${username} 吗？该账号将被删除。`
  },
  blocks: {
    title: "注册屏蔽",
    hint: "邮箱域名、邮箱地址和网络",
    kinds: {
      domains: "邮箱域名",
      addresses: "邮箱地址",
      networks: "网络"
    },
    hints: {
      domains: "同样适用于子域名，现有账号不受影响。",
      addresses: "同样适用于带点号或 + 后缀的写法，仅保存哈希值。",
      networks: "“禁止访问”也会影响使用该网络的成员。"
    },
    domain: "域名",
    network: "IP 地址或网段",
    severity: "效果",
    severities: {
      sign_up_requires_approval: "需要审核",
      sign_up_block: "禁止注册",
      no_access: "禁止访问"
    },
    add: "屏蔽",
    remove: "解除屏蔽",
    test: "查询是否已屏蔽",
    isBlocked: "此地址已被屏蔽",
    isNotBlocked: "此地址不在列表中",
    match: "你查询的地址",
    refused: (count: number) => `近 7 天拒绝：${count}`,
    empty: "没有屏蔽项"
  },
  email: {
    title: "邮箱地址",
    next: "新邮箱",
    password: "输入密码以确认",
    change: "更改邮箱",
    waiting: (email: string) => `请打开我们发送到 ${email} 的链接以完成更改。`,
    cancel: "保留原邮箱",
    invalid: "请输入有效的邮箱地址。",
    taken: "此邮箱已被其他账号使用。",
    blocked: "此邮箱地址无法在这里使用。"
  }
}
