/** Texts about emails for notifications, and digests. */
export const mail = {
  title: "邮件",
  hint: "未读通知，以及你不在时的摘要",
  unread: "未读通知",
  unreadHint: "10 分钟后仍未读的内容会合并成一封邮件，每小时最多一封。",
  topics: {
    mentions: "提及和引用",
    messages: "私信",
    followRequests: "关注请求",
    groups: "群组和你的举报"
  },
  away: "你不在的时候",
  awayHint: "首页中最受欢迎的帖子。只在你没来的时候发送。",
  digest: "摘要",
  digests: {
    off: "关闭",
    daily: "每天",
    weekly: "每周"
  },
  language: "邮件语言",
  obstacles: {
    no_mail_server: "此服务器不发送邮件",
    no_address: "你的账号没有可用的邮箱，因此收不到邮件。",
    refused: "邮件服务器拒收了你的邮箱，因此收不到邮件。"
  },
  changeAddress: "更改邮箱",
  owner: {
    hint: "成员默认收到哪些邮件",
    server: "邮件服务器",
    hasServer: "邮件通过 SMTP_URL 中的邮件服务器发送。",
    defaults: "成员的默认设置",
    defaultsHint: "在成员自己选择之前适用。成员关闭的项目会保持关闭。",
    postTexts: "包含帖子正文",
    postTextsHint: "关闭后，邮件只写明作者并附上链接。"
  }
}
