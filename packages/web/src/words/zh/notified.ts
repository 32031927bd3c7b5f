/** Texts about notifications. */
import type { AreaTexts } from "../en.ts"
import { counted } from "../Grammar.ts"

const people = counted("zh", { other: "# 人" })

export const notified: AreaTexts["notified"] = {
  whoAndOthers: (name, count) => `${name} 和另外 ${people(count)}`,
  what: {
    favourite: (who) => `${who} 赞了你的帖子`,
    reblog: (who) => `${who} 转发了你的帖子`,
    follow: (who) => `${who} 关注了你`,
    follow_request: (who) => `${who} 请求关注你`,
    mention: (who) => `${who} 提到了你`,
    update: (who) => `${who} 编辑了你转发过的帖子`,
    status: (who) => `${who} 发布了新帖子`,
    quote: (who) => `${who} 引用了你的帖子`,
    quoted_update: (who) => `${who} 编辑了你引用过的帖子`,
    poll: () => "投票已结束"
  },
  reacted: (who: string, emoji: string) => `${who} 用 ${emoji} 回应了你的帖子`,
  replies: counted("zh", { other: "你的帖子有 # 条回复" }),
  fromApp: (name: string) => `来自 ${name} 的通知`,
  review: {
    "review.pending": "你的帖子正在等待版主审核",
    "review.approval": "版主已通过你的帖子",
    "review.rejection": "版主已驳回你的帖子"
  },
  notPublished: "你的帖子未能发布",
  failure: {
    kept: "未能发布。如果不选择新的时间，帖子将在原定时间的30天后删除。",
    account_locked: "你的账号当时已被冻结或封禁。",
    parent_deleted: "所回复的帖子已被删除。",
    reply_refused: "你已无法在该讨论串中回复。",
    quote_refused: "你已无法引用该帖子。",
    group_refused: "你已无法在该群组发帖。",
    unclear_audience: "正文以私密群组的名称开头。",
    keyword_refused: "这条帖子含有服务器规则不允许的词语。",
    too_many_held: "这条帖子需要审核，但等待审核的帖子过多。请稍后再试。",
    attachment_gone: "有附件已不存在。",
    unreachable: "服务器无法确认谁可以回复或引用该帖子。",
    restored: "服务器已从备份恢复。请检查帖子是否已经发布。",
    unknown: "原因不明。"
  },
  show: { all: "全部", mentions: "提及", likes: "赞", reposts: "转发", follows: "关注" },
  fresh: "新通知",
  emptyTitle: "还没有通知",
  empty: {
    all: "回复、赞和新粉丝会显示在这里。",
    mentions: "有人回复或提到你时，会显示在这里。",
    likes: "有人赞了你的帖子时，会显示在这里。",
    reposts: "有人转发你的帖子时，会显示在这里。",
    follows: "有人关注你时，会显示在这里。"
  },
  firstPost: "发一条帖子",

  // Requests
  safety: {
    title: "安全模式",
    until: (time: string) => `安全模式将持续到 ${time}`,
    hint:
      "只有管理团队和你关注的人可以回复、引用、私信或通知你。其他人的通知和私信会被过滤，包括未读的和过去一天内的。",
    day: "开启一天",
    week: "开启一周",
    off: "关闭"
  },
  bulk: {
    selectAll: "全选",
    selectNone: "取消全选",
    accept: (count: number) => `接受 (${count})`,
    dismiss: (count: number) => `忽略 (${count})`,
    block: (count: number) => `屏蔽 (${count})`,
    question: (count: number) => `屏蔽 ${people(count)}？对方将无法关注你或联系你。`
  },
  requestsTitle: "已过滤的通知",
  requestsWaiting: (count) => `来自你可能不认识的 ${people(count)}`,
  requestsEmpty: "没有被过滤的通知",
  requestsEmptyHint: "你可以把可能不认识的人发来的通知先放在这里。",
  messageRequests: "私信请求",
  messageRequestsEmpty: "没有私信请求",
  requestsSettings: "选择要过滤的通知",
  count: counted("zh", { other: "# 条通知" }),
  accept: "接受",
  dismiss: "忽略",
  accepted: (name) => `你现在会收到来自 ${name} 的通知`
}
