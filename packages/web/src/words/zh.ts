/** The texts of the app in Simplified Chinese. */
import type { Words } from "./en.ts"
import { counted } from "./Grammar.ts"
import { admin } from "./zh/admin.ts"
import { community } from "./zh/community.ts"
import { audience } from "./zh/community/audience.ts"
import { drafts } from "./zh/community/drafts.ts"
import { emojiPicker } from "./zh/community/emojiPicker.ts"
import { firstSteps } from "./zh/community/firstSteps.ts"
import { formatting } from "./zh/community/formatting.ts"
import { groups } from "./zh/community/groups.ts"
import { personDialogs } from "./zh/community/personDialogs.ts"
import { reasons } from "./zh/community/reasons.ts"
import { refusals } from "./zh/community/refusals.ts"
import { replies } from "./zh/community/replies.ts"
import { searchTips } from "./zh/community/searchTips.ts"
import { server } from "./zh/community/server.ts"
import { conversations } from "./zh/conversations.ts"
import { forYou } from "./zh/forYou.ts"
import { insights } from "./zh/insights.ts"
import { lists } from "./zh/lists.ts"
import { log } from "./zh/log.ts"
import { mail } from "./zh/mail.ts"
import { moderation } from "./zh/moderation.ts"
import { notified } from "./zh/notified.ts"
import { operations } from "./zh/operations.ts"
import { preferences } from "./zh/preferences.ts"
import { push } from "./zh/push.ts"
import { quotes } from "./zh/quotes.ts"
import { relations } from "./zh/relations.ts"
import { reports } from "./zh/reports.ts"
import { sanctions } from "./zh/sanctions.ts"
import { secondFactor } from "./zh/secondFactor.ts"
import { setup } from "./zh/setup.ts"
import { signUp } from "./zh/signUp.ts"
import { threads } from "./zh/threads.ts"
import { transfer } from "./zh/transfer.ts"
import { video } from "./zh/video.ts"
import { viewer } from "./zh/viewer.ts"

const posts = counted("zh", { other: "# 条帖子" })
const people = counted("zh", { other: "# 人" })

export const zh: Required<Words> = {
  // Navigation
  home: "首页",
  homeTabs: { latest: "最新帖子", forYou: "为你推荐" },
  explore: "发现",
  search: "搜索",
  notifications: "通知",
  unread: counted("zh", { other: "# 条未读" }),
  messagesTitle: "私信",
  listsTitle: "列表",
  bookmarks: "收藏",
  favourites: "赞过",
  profile: "个人主页",
  settings: "设置",
  about: "关于",
  logIn: "登录",
  signUp: "注册",
  demo: {
    sample: "这是使用示例数据的演示。",
    choose: "选择账号",
    member: "以成员身份试用",
    owner: "以站长身份查看集群"
  },
  skipToContent: "跳到正文",
  back: "返回",
  mainMenu: "主菜单",
  close: "关闭",
  cancel: "取消",
  save: "保存",
  saved: "已保存",

  // States
  loading: "加载中",
  tooManyRequests: (when: string) => `请求过多，请在${when}重试。`,
  notLoaded: "加载失败。",
  mayBeUpdated: "应用可能已更新。",
  reload: "重新加载",
  tryAgain: "重试",
  offline: "当前离线，显示的是已加载的内容。",
  busy: {
    old: "服务器繁忙，显示的是已加载的内容。",
    waiting: "服务器繁忙，稍后会自动加载。"
  },
  partial: "部分服务暂时无法连接，可能缺少一些内容。",
  allCaughtUp: "新帖子都看完了",
  readUntil: (when) => `上次看到 ${when}`,
  whileAway: "你不在的时候",
  awayPosts: (count, from) => `${people(from)}发布了 ${posts(count)}`,
  manyPosts: (count) => `超过 ${posts(count)}`,
  showNew: "查看新帖子",
  friendsReplied: counted("zh", { other: "# 位你关注的人回复了" }),
  newerPosts: "较新的帖子",
  next: "继续",
  previous: "上一个",
  endOfList: "没有更多了",
  newPosts: counted("zh", { other: "# 条新帖子" }),
  notDone: "操作失败，请重试。",
  pageMissing: "页面不存在",
  pageHiddenHint: "此页面可能未公开、已被删除，或链接不完整。",
  pageMissingHint: "帖子可能已被删除，或链接不完整。",
  toStart: "回到首页",

  // Keyboard
  keys: "键盘快捷键",
  nextPost: "下一条帖子",
  previousPost: "上一条帖子",
  openPost: "打开帖子",

  // Posts
  reply: "回复",
  repost: "转发",
  undoRepost: "取消转发",
  like: "赞",
  unlike: "取消赞",
  bookmark: "收藏",
  removeBookmark: "取消收藏",
  more: "更多",
  reposted: (name) => `${name} 转发了`,
  replyTo: (name) => `回复 ${name}`,
  replyToPost: "回复较早的帖子",
  edited: "已编辑",
  showMore: "展开",
  showLess: "收起",
  showAnyway: "显示",
  hide: "隐藏",
  sensitive: "敏感图片",
  filteredBy: (title) => `已过滤：${title}`,
  picture: "图片",
  activity: "动态",
  visibility: {
    public: "公开",
    unlisted: "公开，但不进入公共时间线",
    private: "仅粉丝",
    direct: "仅提及的人",
    comment: "能看到原帖的人",
    only_me: "仅自己"
  },
  replies: "回复",
  likedBy: counted("zh", { other: "# 个赞" }),
  repostedBy: counted("zh", { other: "# 次转发" }),
  quote: {
    count: counted("zh", { other: "# 次引用" }),
    link: "被引用的帖子",
    missing: "被引用的帖子无法查看。",
    revoked: "作者已从这条引用中撤回帖子。",
    muted: "引用了你已静音的人的帖子"
  },
  noReplies: "还没有回复",
  earlierMissing: "之前的帖子已被删除，或对你不可见。",
  beginsEarlier: "这段对话从更早开始。打开第一条帖子可查看之前的内容。",
  repliesMissing: "本页只显示了部分回复。打开某条回复可查看它的后续回复。",
  repliesWithheld: "其余回复对你不可见。",
  replyOrder: { title: "回复排序", top: "热门回复", oldest: "最早回复" },
  replyRules: {
    blocked: "你与发起人之间存在屏蔽，因此无法在此回复。",
    locked: "群组的版主已锁定这段对话。",
    followers: "只有发起人的粉丝和被提及的人可以在这段对话中回复。",
    mentioned: "只有被发起人提及的人可以在这段对话中回复。",
    nobody: "发起人已关闭这段对话的回复。",
    onlyModerators: "在这个群组中，只有版主可以发起对话。",
    isLocked: "已被版主锁定",
    isHidden: "已被对话发起人隐藏",
    showHidden: "显示隐藏的回复"
  },
  moreReplies: counted("zh", { other: "显示另外 # 条回复" }),
  moreRepliesAtLeast: counted("zh", { other: "显示另外至少 # 条回复" }),
  replyCount: counted("zh", { other: "# 条回复" }),

  // Polls
  voters: counted("zh", { other: "# 人已投票" }),
  votes: counted("zh", { other: "# 票" }),
  vote: "投票",
  pollEnded: "最终结果",
  pollEnds: (when) => `${when}结束`,

  // Profiles
  follow: "关注",
  following: "已关注",
  unfollow: "取消关注",
  requested: "已申请",
  followsYou: "关注了你",
  followers: counted("zh", { other: "# 粉丝" }),
  followingCount: counted("zh", { other: "# 关注" }),
  joined: (date) => `${date}加入`,
  posts: "帖子",
  postsAndReplies: "帖子和回复",
  media: "图片",
  pinned: "置顶",
  noPosts: (name) => `${name} 还没有发过帖子`,
  noPostsToShow: "没有可显示的帖子",
  lockedHint: "关注需要批准",

  // Timelines
  homeEmpty: "你的时间线还是空的",
  homeEmptyHint: "关注一些人，就能在这里看到他们的帖子。",
  findPeople: "找人",
  writePost: "写帖子",
  openPostPage: "返回帖子",
  tagEmpty: "还没有人用过这个话题",
  publicEmpty: "还没有人发过帖子",
  bookmarksEmpty: "还没有收藏",
  bookmarksEmptyHint: "收藏帖子，方便以后查看。只有你能看到自己的收藏。",
  favouritesEmpty: "还没有赞过帖子",
  popular: "当前热门",
  community: "圈内热门",
  newest: "最新",
  trending: "热门话题",
  sharedLinks: "热门链接",
  talking: (count) => `${people(count)}在讨论`,

  // Start and about
  welcome: (title) => `欢迎来到 ${title}`,
  serverPosts: posts,
  serverPeople: people,
  useAnyApp: "你也可以用任何 Mastodon 应用连接本站：",
  compatible: (version) => `兼容 Mastodon ${version} API`,
  translated: "中文界面由机器翻译。",
  rules: "规则",
  contact: "联系方式",

  // Search
  searchFor: "搜索用户、帖子和话题",
  logInToSearch: "登录后还可以搜索帖子",
  searchThese: "在这些帖子中搜索",
  nothingFound: (text) => `没有找到与“${text}”相关的结果`,
  people: "用户",
  hashtags: "话题",

  group: {
    title: "群组",
    open: "查看群组",
    membersOnly: "仅群组成员",
    why: (name) => `它发布在群组${name}中。`
  },

  viewer,

  write: {
    open: "发帖",
    title: "新帖子",
    replyTitle: (name) => `回复 ${name}`,
    editTitle: "编辑帖子",
    close: "关闭",
    closeHint: "草稿已保存",
    placeholder: "有什么想分享的？",
    replyPlaceholder: "写下你的回复",
    text: "帖子内容",
    post: "发布",
    schedule: "定时发布",
    save: "保存",
    sending: "发送中",
    left: counted("zh", { other: "还可输入 # 字" }),
    tooLong: counted("zh", { other: "超出 # 字" }),
    suggestions: counted("zh", { other: "# 条建议" }),
    draftRestored: "已恢复草稿。",
    discard: "重新写",
    discarded: "草稿已删除",
    undo: "撤销",
    posted: "已发布",
    taken: "已撤回，内容仍保留在这里。",
    saved: "已保存",
    scheduledFor: (when) => `将于 ${when} 发布`,
    show: "查看",
    logInFirst: "登录后发帖",

    // What went wrong
    diskFull: "服务器磁盘已满。内容已保存，请稍后再试。",
    notSent: "服务器没有响应。内容已保存，请重试。",
    offline: "当前离线。内容已保存，联网后即可发送。",
    tooMany: "你发得太频繁了。内容已保存，请过几分钟再试。",
    busyUntil: (when: string) => `服务器繁忙。内容已保存，请在${when}再试。`,
    tooManyUntil: (when: string) => `你发得太频繁了。内容已保存，请在${when}再试。`,
    loggedOut: "登录已过期。内容已保存，请重新登录后发送。",
    refused: (reason) => `无法发送：${reason}`,
    noRoom: "浏览器存储空间已满，无法保存草稿。请不要关闭此页面。",
    targetGone: "原帖已不存在。你可以把这份草稿作为新帖子发布，请先确认可见范围。",
    audienceWaits: "服务器升级完成后才能使用此可见范围。如需立即发布，请选择其他范围。",
    parentMissing: "你要回复的帖子已不存在。",

    // Pictures
    addPictures: "添加图片",
    dropPictures: "把图片拖到这里",
    describe: "添加描述",
    described: "已描述",
    pictureNumber: (number) => `（第 ${number} 张图片）`,
    pictureSettings: (number) => `第 ${number} 张图片的描述`,
    description: "图片里有什么？",
    descriptionHint: "帮助看不到图片的人了解内容，也便于搜索。",
    focus: "点按裁剪时需要保留的部分，也可以用方向键移动。",
    done: "完成",
    removePicture: (number) => `移除第 ${number} 张图片`,
    moveEarlier: (number) => `前移第 ${number} 张图片`,
    moveLater: (number) => `后移第 ${number} 张图片`,
    sensitivePictures: "将图片标记为敏感内容",
    uploading: (name) => `正在上传 ${name}`,
    uploadFailed: (name) => `${name} 上传失败。`,
    tooLarge: (name, limit) => `${name} 超过了 ${limit}。`,
    picturesMax: (count) => `最多可添加 ${count} 张图片。`,
    pictureGone: "草稿中的部分图片已过期，请重新添加。",

    // Polls
    addPoll: "发起投票",
    removePoll: "移除投票",
    option: (number) => `选项 ${number}`,
    pollQuestion: "请把问题写在帖子正文中。",
    addOption: "添加选项",
    removeOption: (number) => `移除选项 ${number}`,
    runs: "持续时间",
    severalChoices: "多选",
    hiddenTotals: "结束前隐藏结果",
    votesRestart: "修改投票会清空已有的票数。",

    // Options
    addWarning: "添加内容警告",
    removeWarning: "移除内容警告",
    warning: "内容警告",
    visibility: "谁可以看",
    language: "语言",
    addTime: "稍后发布",
    removeTime: "改为立即发布",
    time: "时间",
    tooSoon: "请选择至少 5 分钟之后的时间。",

    // Drafts and scheduled posts
    drafts: "草稿",
    continue: "继续",
    scheduled: "定时帖子",
    cancel: "取消",

    // The menu of a post
    edit: "编辑",
    delete: "删除",
    deleteQuestion: "删除这条帖子？所有人都将无法再看到它。",
    rewrite: "删除并重新编辑",
    rewriteQuestion: "删除这条帖子并重新编辑？它的赞、转发和回复都会丢失。",
    keep: "保留",
    deleted: "已删除",
    pin: "置顶到个人主页",
    unpin: "取消置顶",
    pinned: "已置顶到你的个人主页",
    unpinned: "已取消置顶",
    mute: "静音此对话",
    unmute: "取消静音此对话",
    muted: "你不会再收到此对话的通知",
    unmuted: "你会重新收到此对话的通知",
    share: "分享",
    copyLink: "复制链接",
    copied: "链接已复制",
    why: "为什么会看到这条？",

    // Earlier versions
    edits: "编辑记录",
    fileRemoved: "此版本曾附有文件，后来已被移除。",
    editsHint: "新增的文字带下划线，删去的文字带删除线。",
    empty: "没有文字"
  },

  // Account
  signingIn: "正在登录",
  notSignedIn: "你还没有登录",
  notSignedInHint: "登录可能已过期。",
  logInFirst: "登录后查看此页面",
  loggedOut: (name) => `@${name} 已退出登录，请重新登录。`,
  logOut: "退出登录",

  // Larger areas have their own files.
  refusals,
  relations,
  setup,
  threads,
  areas: {
    admin,
    community,
    conversations,
    emojiPicker,
    firstSteps,
    formatting,
    forYou,
    groups,
    insights,
    lists,
    log,
    mail,
    moderation,
    notified,
    operations,
    personDialogs,
    preferences,
    push,
    quotes,
    audience,
    drafts,
    reasons,
    replies,
    reports,
    sanctions,
    searchTips,
    secondFactor,
    server,
    signUp,
    transfer,
    video
  }
}
