import type { SignUpWords } from "./en.ts"

export const zh: SignUpWords = {
  invited: "你已收到邀请。",
  byApproval: "新账号需经管理员审核后才能使用。",
  reason: "你为什么想加入？",
  rules: "规则",
  terms: "服务条款",
  privacy: "隐私政策",
  agreement: "我已阅读并同意以上内容",
  byInvitation: "你需要邀请",
  badInvitation: "此邀请已失效",
  askForInvitation: "请向成员或服务器运营者索取邀请链接。",
  blockedNetwork: "无法从此网络注册",
  blockedNetworkHint: "服务器运营者已将其屏蔽。",
  blockedEmail: "此邮箱地址无法在这里使用。",
  sentTo: (email) => `我们已向 ${email} 发送链接，请打开它以确认邮箱。`,
  sendAgain: "重新发送链接",
  confirm: "确认你的邮箱地址",
  confirmButton: "确认",
  pending: "你的账号正在等待审核",
  pendingHint: "管理员通过后即可登录，请稍后再试。",
  pendingMailHint: "审核完成后我们会发邮件通知你。",
  ready: "你的账号已可使用",
  changed: "你的邮箱地址已更改",
  taken: "此邮箱地址已被其他账号使用",
  expiredHint: "链接已被使用或已超过一天。请登录以继续。",
  greeting: (username) => `${username}，你好：`,
  mails: {
    "confirm-address": (server) => [
      `确认你在 ${server} 的邮箱地址`,
      `有人为你在 ${server} 的账号填写了此邮箱。如果不是你本人，请忽略此邮件。如需确认，请在一天内打开下面的链接：`
    ],
    "address-changes": (server) => [
      `你在 ${server} 的邮箱地址正在更改`,
      `有人为你在 ${server} 的账号填写了新的邮箱地址。如果不是你本人，请立即更改密码并联系：`
    ],
    approved: (server) => [
      `欢迎加入 ${server}`,
      `你在 ${server} 的账号已通过审核，现在可以登录：`
    ],
    rejected: (server) => [
      `你在 ${server} 的注册申请`,
      `${server} 的管理员未通过你的申请，你的账号将被删除。如有疑问，请联系：`
    ],
    "applications-wait": (server) => [
      `有人申请加入 ${server}`,
      `${server} 上有新账号等待审核。在队列清空之前不会再发送邮件。`
    ]
  }
}
