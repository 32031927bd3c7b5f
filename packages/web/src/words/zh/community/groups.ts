/** Texts about groups. */
import type { AreaTexts } from "../../en.ts"
import { counted } from "../../Grammar.ts"

export const groups: AreaTexts["groups"] = {
  mine: "我的群组",
  directory: "发现群组",
  search: "搜索群组",
  searchPosts: "搜索本群组的帖子",
  noneMine: "你还没有加入群组",
  none: "还没有群组",
  hint: "群组是班级、团队或社团发帖的地方。",
  create: "新建群组",
  createNow: "创建群组",
  mayNotCreate: "你不能在此服务器上创建群组",
  memberCount: counted("zh", { other: "# 位成员" }),
  unread: counted("zh", { other: "# 条未读帖子" }),

  name: "名称",
  username: "用户名",
  usernameHint: "可用字母、数字和下划线，之后无法更改。",
  description: "简介",
  seenByAll: "即使是私密群组，名称、简介和规则也对所有人可见。",
  whoReads: "谁可以查看",
  staysSo: "此项之后无法更改。",
  visibility: {
    public: "公开群组",
    private: "私密群组"
  },
  visibilityHints: {
    public: "能浏览此服务器的人都能看到其中的帖子。",
    private: "只有成员能看到其中的帖子，包括以前的帖子。"
  },
  whoJoins: "谁可以加入",
  joining: {
    open: "任何人都可加入",
    approval: "需版主批准",
    invitation: "仅限受邀加入"
  },
  discoverable: "在群组目录中显示",

  join: "加入",
  ask: "申请加入",
  withdraw: "撤回申请",
  accept: "接受",
  decline: "拒绝",
  states: {
    invited: "你收到了邀请",
    requested: "等待批准",
    banned: "你已被禁止加入此群组"
  },
  leave: "退出群组",
  leaveQuestion: (name) => `退出${name}？你的帖子会留在群组中。`,
  choices: "我的设置",
  home: "在首页显示其帖子",
  notify: "有新帖子时通知我",
  members: "成员",
  roles: {
    member: "成员",
    moderator: "版主",
    owner: "群主"
  },
  repliesAtLeast: counted("zh", { other: "至少 # 条回复" }),
  noPosts: "还没有帖子",
  closed: "这是私密群组",
  closedHint: "只有成员能看到帖子和成员名单。",
  ownPosts: "你在此群组中的帖子",
  ownPostsHint: "成员仍然可以看到这些帖子。你可以在这里删除。",

  writeIn: "在群组中发帖",
  audience: {
    public: (name) => `发布到${name}，所有人可见。`,
    private: (name) => `仅${name}的成员可见。`
  },
  membersOnly: {
    seenByAll: "即使是私密群组，名称、简介和规则也对本站所有成员可见。",
    audience: { public: (name) => `发布到${name}，本站所有成员可见。` },
    readers: {
      public: "本站所有成员可见。",
      unlisted: "本站所有成员可见，但不会出现在公共时间线。"
    }
  },
  readers: {
    public: "所有人可见。",
    unlisted: "所有人可见，但不会出现在公共时间线。",
    private: "仅你的粉丝和你提及的人可见。",
    direct: "仅你提及的人可见。",
    comment: "只有能看到原帖的人可以看到。",
    only_me: "只有你自己可以看到。"
  },
  gone: "该群组不可用。",
  goneName: "不可用的群组",
  unclear: (name) => `${name}是私密群组。要发到该群组，请以其名称开头，否则请去掉@。`,
  joinFirst: (name) => `只有成员才能在${name}发帖。`,
  otherGroup: (name) => `这条帖子不能发到${name}，请不要以该名称开头。`,

  notified: {
    "group.invitation": (group, who) => `${who} 邀请你加入 ${group}`,
    "group.request": (group, who) => `${who} 申请加入 ${group}`,
    "group.approval": (group) => `你加入 ${group} 的申请已获批准`,
    "group.owner": (group) => `你已成为 ${group} 的群主`,
    "group.moderator": (group) => `你已成为 ${group} 的版主`,
    "group.removal": (group) => `你已被移出 ${group}`,
    "group.post_removal": (group) => `版主删除了你在 ${group} 的帖子`
  },
  seeInvitation: "查看邀请",
  seeRequests: "查看申请",

  manage: "管理群组",
  tabs: {
    requests: "申请",
    invitations: "邀请",
    bans: "禁入名单",
    reports: "举报"
  },
  empty: {
    requests: "没有待处理的申请",
    invitations: "没有待接受的邀请",
    bans: "没有人被禁止加入",
    reports: "没有待处理的举报"
  },
  find: {
    invitations: "搜索要邀请的人",
    bans: "搜索要禁止加入的人"
  },
  requestsWaiting: "有人申请加入",
  reportsWaiting: "有待处理的举报",
  link: {
    title: "加入链接",
    hint: "持有链接或其二维码的人无需申请即可加入。",
    newcomers: {
      admitted: "持有链接的人都可以加入，也可以为此创建账号。",
      approval: "持有链接的人都可以加入。新账号需等待服务器的审核。",
      refused: "持有链接且在本站已有账号的人可以加入。此链接不能创建账号。"
    },
    end: "停用链接",
    dependsOn: (name) => `仅在 ${name} 担任本群组的版主或群主期间有效。`,
    endsWithRole: "加入链接随创建者的角色一同失效，因此该链接及其二维码将无法使用。其他版主或群主可以创建新链接。",
    endQuestion: "停用此链接？链接及其二维码都将失效。已加入的成员不受影响。",
    paused: "暂时无法使用",
    invalid: "此链接已失效",
    invalidHint: "请向群组的管理者索取新链接。"
  },
  personal: {
    isFor: (name) => `此邀请是发给 ${name} 的`,
    forOther: "此邀请是发给另一个邮箱地址的",
    loggedInAs: (name) => `当前登录的是 ${name}。如果邀请是你的，而此账号不是，请先退出。`,
    logOut: "退出并继续",
    isMine: (name) => `是给我的：以 ${name} 加入`,
    question: (name) => `以 ${name} 的身份加入？链接只能使用一次，请仅在邀请是发给你的情况下加入。`
  },
  invitePeople: "邀请他人",
  invite: "邀请",
  invited: (name) => `已邀请${name}`,
  uninvite: "撤回",
  admit: "批准",
  reject: "拒绝",
  appoint: {
    member: "设为普通成员",
    moderator: "设为版主",
    owner: "设为群主"
  },
  ownerQuestion: (name) => `将${name}设为群主？群主可以更改你的角色并删除群组。`,
  remove: "移出群组",
  removeQuestion: (name) => `将${name}移出群组？其帖子会保留。`,
  ban: "禁止加入",
  banQuestion: (name) => `禁止${name}加入？对方将被移出群组，其帖子会被取消置顶，解除前无法再加入或参与互动。`,
  unban: "解除",
  pin: "在群组中置顶",
  unpin: "取消群组置顶",
  pinned: "已在群组中置顶",
  important: {
    title: "重要帖子",
    list: (count) => `重要帖子（${count}）`,
    gotIt: "知道了",
    gotItHint: "版主会看到你已确认",
    confirmed: "已确认",
    mark: "标为重要",
    question:
      "所有成员都会收到站内通知。推送和邮件仅在各自的设置允许时发送，邮件通常是关闭的。帖子会被置顶，在每位成员点“知道了”之前一直显示在顶部。你可以看到谁还没有确认。",
    notify: "通知所有成员",
    marked: "已标为重要",
    unmark: "取消重要标记",
    unmarked: "已取消重要标记，帖子仍然置顶。",
    waiting: "尚未确认",
    waitingCount: (waiting, asked) => `尚未确认：${asked} 人中有 ${waiting} 人`,
    everyone: "所有人都已确认",
    more: "显示更多"
  },
  removePost: "从群组中删除",
  reportAbout: (name) => `关于${name}的举报`,
  reportsHint: "服务器的版主也会收到这些举报。你看不到举报人。",
  postsGone: "被举报的帖子已删除。",
  resolve: "标记为已处理",
  delete: "删除群组",
  deleteQuestion: (name) => `删除${name}及全体成员的帖子？此操作无法撤销。`,
  typeName: (name) => `请输入群组名称以确认：${name}`,

  staffHint: "所有群组，以及谁可以创建",
  whoCreates: "谁可以创建群组",
  creators: {
    member: "所有人",
    moderator: "版主及以上",
    admin: "管理员和站长",
    owner: "仅站长"
  },
  read: "查看帖子",
  readingIsLogged: "这是私密群组。你的查看会记入管理日志。",
  actingIsLogged: "你正以服务器团队的身份操作。你的更改和对私密群组的查看会记入管理日志。",
  invitedTo: "新成员将加入这些群组"
}
