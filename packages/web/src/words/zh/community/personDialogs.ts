/** Texts of the dialogs that mute, block or report a person, or keep a note about them. */
export const personDialogs = {
  muteHint: (name: string) => `你不会再看到 ${name} 的帖子，对方不会收到通知。`,
  muteFor: "持续时间",
  muteTimes: { 0: "直到我取消", 3600: "1 小时", 86400: "1 天", 604800: "1 周", 2592000: "30 天" },
  muteNotifications: "同时静音通知",
  blockHint: (name: string) => `${name} 将无法关注你、给你发私信，或在登录状态下查看你的帖子。你们将互相看不到对方。`,
  blockGroupHint: (name: string) => `如果你是成员，将退出 ${name}。你不会再看到该群组的帖子，也不会收到它的邀请。`,
  noteHint: "只有你能看到。",

  reportWhy: "有什么问题？",
  reportReasons: { spam: "垃圾信息", legal: "违法内容", other: "其他问题" },
  reportReasonHints: {
    spam: "广告、虚假账号或重复回复",
    legal: "你认为它违反了法律",
    other: "辱骂、威胁，或其他需要版主查看的内容"
  },
  reportPosts: "哪些帖子有这个问题？",
  reportPostsHint: "可以多选，也可以不选。",
  reportComment: "还有什么需要告诉版主？",
  reportSend: "提交举报",
  reportNext: "下一步",
  reportSent: "谢谢，版主会查看你的举报。",
  reportAfter: (name: string) => `在此期间，你可以静音或屏蔽 ${name}。`
}
