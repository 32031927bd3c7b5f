/** Texts about other people: follows, mutes, blocks, notes and reports. */
import type { Words } from "../en.ts"
import { counted } from "../Grammar.ts"

const others = counted("zh", { other: "另外 # 人" })

export const relations: Words["relations"] = {
  noFollowers: (name) => `还没有人关注 ${name}`,
  noFollowing: (name) => `${name} 还没有关注任何人`,
  hidden: (name) => `${name} 没有公开此名单`,
  familiar: (names, count) =>
    `${new Intl.ListFormat("zh").format(count === 0 ? names : [...names, others(count)])}也关注了此人`,

  // Suggestions
  suggestions: "推荐关注",
  moreSuggestions: "查看更多",
  follows: "和你关注了相同的人",
  sameTags: "常聊你关注的话题",
  popular: "本站热门",
  featuredHere: "本站推荐",
  dismiss: (name) => `不再推荐 ${name}`,
  connectedThrough: (names) => `你们通过 ${new Intl.ListFormat("zh").format(names)} 相连`,

  // Follow requests
  requests: "关注请求",
  requestsCount: counted("zh", { other: "# 条关注请求" }),
  noRequests: "没有关注请求",
  noRequestsHint: "如果你开启了关注需要批准，请求会显示在这里。",
  accept: "同意",
  reject: "拒绝",
  rejected: "已拒绝",

  // Menu of a person
  options: (name) => `对 ${name} 的更多操作`,
  notify: "发新帖时通知我",
  notNotify: "发新帖时不再通知我",
  hideReposts: "隐藏转发",
  showReposts: "显示转发",
  feature: "在我的主页上推荐",
  notFeature: "不再在我的主页上推荐",
  addToList: "添加到列表",
  note: "添加备注",
  editNote: "编辑备注",
  share: "复制链接",
  copied: "链接已复制",
  removeFollower: "移除粉丝",
  mute: (name) => `静音 ${name}`,
  unmute: (name) => `取消静音 ${name}`,
  block: (name) => `屏蔽 ${name}`,
  unblock: (name) => `取消屏蔽 ${name}`,
  unmuteNow: "取消静音",
  mutedUntil: (when) => `直到 ${when}`,
  unblockNow: "取消屏蔽",
  report: (name) => `举报 ${name}`,
  undo: "撤销",
  done: {
    muted: (name) => `你不会再看到 ${name} 的帖子`,
    unmuted: (name) => `你会重新看到 ${name} 的帖子`,
    blocked: (name) => `已屏蔽 ${name}`,
    unblocked: (name) => `已取消屏蔽 ${name}`,
    removed: (name) => `${name} 不再是你的粉丝`,
    notify: (name) => `${name} 发新帖时会通知你`
  },

  // The menu at one's own picture
  you: (name) => `${name}：你的页面和账号`,
  switchTo: (name) => `切换到 ${name}`,
  addAccount: "添加账号",
  logOutOf: (name) => `退出 @${name}`,

  // Dialogs have more texts in personDialogs.ts.
  muteNow: "静音",
  blockNow: "屏蔽",
  noteAbout: (name) => `对 ${name} 的备注`,
  myNote: "我的备注",
  muted: "已静音"
}
