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
    hint: "邮件服务器，以及成员会收到哪些邮件",
    server: "邮件服务器",
    serverHint: "有了邮件，成员可以重置密码，并了解错过的内容。这些信息可在邮件服务商的“SMTP”说明中找到。",
    fields: {
      host: "主机",
      port: "端口",
      portHint: "通常是 587 或 465。",
      username: "用户名",
      password: "密码",
      passwordKept: "已保存密码。留空即可保留。",
      passwordCleared: "已保存的密码不会发送给其他主机。请重新输入。",
      sender: "发件地址",
      senderHint: "邮件将以服务器的名称从这个地址发出。"
    },
    willConfirm: "保存后，新账号需要确认邮箱。现有成员不受影响。",
    confirms: "新账号现在需要确认邮箱。现有成员不受影响。",
    noConfirmation: "新账号无需确认邮箱。",
    changeConfirmation: "在注册设置中更改",
    remove: "移除",
    removeMeaning: "服务器将不再发送邮件，成员也无法自行重置密码。已保存的密码会被删除。",
    test: {
      title: "测试",
      hint: "使用已保存的设置向你自己的邮箱发送一封邮件。",
      send: "发送测试邮件",
      sending: "正在等待邮件服务器…",
      accepted: (to: string): string => `邮件服务器已接受发往 ${to} 的邮件。它的回复：`,
      refused: (to: string): string => `邮件服务器拒绝了发往 ${to} 的邮件。它的回复：`,
      failed: (to: string): string => `发往 ${to} 的邮件未能到达邮件服务器。请检查主机和端口。`,
      unanswered: (to: string): string => `邮件服务器已收到发往 ${to} 的邮件，但尚未回复。邮件仍可能送达。`
    },
    hasServer: "邮件通过 SMTP_URL 中的邮件服务器发送。",
    defaults: "成员的默认设置",
    defaultsHint: "在成员自己选择之前适用。成员关闭的项目会保持关闭。",
    postTexts: "包含帖子正文",
    postTextsHint: "关闭后，邮件只写明作者并附上链接。"
  }
}
