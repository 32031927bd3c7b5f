/** The texts of the server's pages, mails and push messages in Simplified Chinese. */
import type { Texts } from "./en.ts"
import { problems } from "./problems/zh.ts"

export const signUpModes = {
  question: "谁可以创建账号？",
  names: {
    open: "开放",
    approval: "需审核",
    invitation: "仅限邀请",
    closed: "关闭"
  },
  hints: {
    open: "任何人都可以注册。",
    approval: "版主审核每份申请，受邀者无需审核。",
    invitation: "仅限持有邀请链接的人。",
    closed: "任何人都不能注册，受邀者也不行。"
  },
  limited: "环境变量 REGISTRATIONS_OPEN 禁用了前两项。"
}

export const readers = {
  question: "谁可以阅读本服务器？",
  names: { members: "仅限成员", everybody: "所有人" },
  hints: {
    members: "不登录则无法查看任何内容。开放注册将随之改为“需审核”。",
    everybody: "公开的帖子和个人资料对整个互联网和搜索引擎可见。"
  }
}

/** The web app shows these too. As an export of their own, they are all that its bundle takes from this file. */
export const sanctions: Texts["sanctions"] = {
  kinds: {
    none: { title: "警告", effect: "账号可以照常使用。", lifted: "警告已撤销" },
    sensitive: {
      title: "媒体被标记为敏感内容",
      effect: "该账号的图片和视频会隐藏在警告之后。",
      lifted: "媒体不再被标记为敏感内容"
    },
    silence: {
      title: "账号受限",
      effect: "只有粉丝能在时间线、对话和搜索中看到该账号的帖子。新的关注需要对方批准。",
      lifted: "限制已解除"
    },
    disable: { title: "账号被冻结", effect: "账号无法使用，个人资料和帖子仍然可见。", lifted: "账号已解冻" },
    suspend: { title: "账号被封禁", effect: "账号无法使用，个人资料和帖子已隐藏。", lifted: "封禁已解除" },
    delete_statuses: { title: "帖子被删除", effect: "版主删除了该账号的一条帖子。", lifted: "你的帖子是被误删的" }
  },
  roles: {
    none: "你已不再是管理团队的成员",
    moderator: "你现在是版主",
    admin: "你现在是管理员",
    owner: "你现在是本站站长"
  },
  groupDeleted: (name: string) => `你的群组 ${name} 已被删除`,
  renamed: (name: string) => `你的用户名已改为 ${name}。请使用它登录`,
  broughtBack: (day: string) => `你的账号已从 ${day} 的备份中恢复。请检查你的密码、屏蔽列表和粉丝`,
  appeals: { pending: "申诉正在等待处理", approved: "申诉已通过", rejected: "申诉已被驳回" },
  title: "账号状态",
  none: "没有警告或处罚",
  until: (time) => `至 ${time}`,
  forGood: "无期限",
  ended: "已结束",
  lifted: "已解除",
  rules: "违反的规则：",
  postOf: (time: string) => `${time} 的帖子`,
  postDeleted: "已删除",
  attachments: (count: string) => `附件：${count}`,
  appealLabel: "为什么应当解除？你只能申诉一次。",
  appeal: "提交申诉"
}

export const zh: Texts = {
  logIn: "登录",
  logInTo: (server) => `登录 ${server}`,
  name: "用户名或邮箱",
  password: "密码",
  newHere: "还没有账号？",
  backTo: (server) => `返回 ${server}`,
  wrongPassword: "用户名或密码不正确。",
  tooManyGuesses: "密码错误次数过多。请稍后再试，或换用你登录过的设备或网络。",
  outdated: "页面已过期，请重试。",
  failed: () => "暂时无法完成，请稍后再试。",
  refusals: {
    tooMany: "来自你所在网络的请求过多。",
    invitationPasses: "使用管理团队的邀请链接可以立即注册。",
    busy: "服务器正忙或暂时不可用。",
    retry: (when) => `你可以在${when}重试。`,
    reload: "届时刷新此页面即可重新提交表单。",
    tooLarge: "表单内容过大。请返回并缩短所填内容。",
    damaged: "表单未完整送达。请返回并重新提交。",
    staffOnly: "只有管理团队可以登录此服务器。",
    noAccess: "你所在的网络无法访问此服务器。请换用其他网络，或联系管理者。"
  },
  unreachable: {
    other: "此操作所需的部分服务器暂时不可用，请几分钟后再试。",
    noAccount: "负责核对注册信息的部分服务器暂时不可用，账号尚未创建。请几分钟后再试。",
    maybeAccount: "注册过程中部分服务器停止了响应。你的账号可能已经创建，请几分钟后先尝试登录。"
  },

  signUp: "注册账号",
  join: (server) => `加入 ${server}`,
  username: "用户名",
  usernameHint: "可使用英文字母、数字和下划线。注册后不能更改。",
  email: "邮箱",
  passwordHint: (min) => `至少 ${min} 个字符。几个随机的单词既好记又难猜。`,
  agreement: "我会尊重他人",
  create: "注册",
  haveAccount: "已有账号？",
  closed: (server) => `${server} 暂不开放注册`,
  closedHint: "目前只有本站的运营者可以创建账号。",

  blank: "此项不能为空。",
  taken: "已被使用。",
  reserved: "此用户名已被保留。",
  notAccepted: "同意后才能继续。",
  tooShort: (min) => `请至少输入 ${min} 个字符。`,
  tooLong: (max) => `最多只能输入 ${max} 个字符。`,
  badUsername: "只能使用英文字母、数字和下划线。",
  badEmail: "请输入有效的邮箱地址。",
  badPassword: "这个密码容易被猜到：它太常见，或与你的名字太接近。",

  forgot: "忘记密码？",
  askOperators: (server) => `${server} 的运营者可以给你发送重置链接。请联系他们，并附上你的用户名：`,
  forgotHint: "我们会给你发送一个用于设置新密码的链接。",
  sendLink: "发送链接",
  tooManyMails: "我们已经发送了多封邮件。请查看垃圾邮件，或一小时后再试。",
  sent: "请查收邮件",
  sentHint: "如果有账号与此用户名或邮箱匹配，链接已发往该账号的邮箱，一小时内有效。",
  nothingThere: "几分钟后仍未收到？请查看垃圾邮件。",
  tryAnother: "换一个邮箱试试",
  reset: "设置新密码",
  resetHint: (account) => `正在为 ${account} 设置密码。所有应用和浏览器都将退出登录。`,
  newPassword: "新密码",
  save: "保存",
  expired: "此链接已失效",
  expiredHint: "每个链接只能使用一次，且仅在一小时内有效。",
  askAgain: "重新获取链接",
  saved: "密码已更改",
  savedHint: "现在可以用新密码在应用中登录了。",

  consent: {
    asks: (app) => `${app} 请求使用你的账号。`,
    question: (app) => `允许 ${app} 使用你的账号吗？`,
    unnamed: "未命名的应用",
    loggedInAs: (account) => `你已登录为 ${account}。`,
    otherAccount: "使用其他账号",
    goesTo: (place) => `将获得访问权限的是：${place}。`,
    website: (host) => `网站 ${host}`,
    app: (scheme) => `本设备上用于打开 ${scheme} 链接的应用`,
    program: (computer) => `${computer}上的一个程序`,
    thisComputer: "这台电脑",
    person: (you) => `${you}（以可复制的授权码形式）`,
    you: "你本人",
    cautions: {
      website: "应用名称由应用自行填写。请仅在你认识并信任此地址时继续。",
      app: "应用名称由应用自行填写。请仅在你刚从可信的应用发起此操作时继续。",
      computer: "应用名称由应用自行填写。请仅在你刚从可信的程序发起此操作时继续。",
      person: "任何拿到授权码的人都能使用你的账号。请只把它输入可信的应用，不要发给任何人。"
    },
    able: "该应用将可以：",
    scopes: {
      "profile": "查看你的昵称和头像",
      "read": "查看你能看到的所有内容",
      "write": "以你的名义发布、编辑和删除内容",
      "follow": "更改你关注、屏蔽和静音的人",
      "push": "接收你的通知",
      "admin:read": "查看版主可见的内容",
      "admin:write": "执行版主操作"
    },
    see: (what) => `查看：${what}`,
    change: (what) => `更改：${what}`,
    moderation: (what) => `管理 – ${what}`,
    allow: "授权",
    deny: "拒绝",
    code: "授权码",
    copyCode: (app) => `请把此授权码复制到 ${app}`,
    codeHint: "它只能使用一次，几分钟后失效。请勿告诉他人。",
    denied: "已拒绝",
    deniedHint: (app) => `${app} 未获得你账号的访问权限。你可以关闭此页面。`,
    stale: "此页面已过期",
    startAgain: "重新开始",
    staleHint: "如果又回到这里，可能是此浏览器禁用了 Cookie。",
    refused: "此请求无效",
    refusedHint: "把你带到这里的应用出错了。请回到应用重新开始。",
    goBack: "返回",
    goBackTo: (place) => `（${place}）`
  },

  steps: {
    secondStep: "确认是你本人",
    code: "验证码",
    codeHint: "身份验证器应用中的六位数字，或一个恢复码。",
    recoveryCode: "恢复码",
    recoveryHint: "通行密钥不在身边时使用。每个恢复码只能用一次。",
    wrongCode: "验证码不正确，或已被使用。",
    tooManyCodes: "错误的验证码过多。请稍后再试，或使用通行密钥或恢复码。",
    lostAll: (server) => `全都丢失了？${server} 的管理者可以为你重置。`,
    withPasskey: "使用通行密钥登录",
    usePasskey: "使用通行密钥",
    noPasskey: "未使用通行密钥。请重试。",
    wrongPasskey: "该通行密钥在这里无效。",
    passkeysUnsupported: "通行密钥需要支持它的浏览器，并启用 JavaScript。",
    withProvider: (provider) => `使用 ${provider} 登录`,
    isNew: (provider) => `${provider} 已确认你的身份。请选择你在这里的名字。`,
    linkInstead: (provider) => `请用密码登录，然后在设置中关联 ${provider}。`,
    addressRefused: (address, problem) => `无法使用你的地址 ${address}。${problem}`,
    linkedToOther: (provider) => `该 ${provider} 账号已关联到这里的另一个账号。`,
    notYours: (provider) => `该 ${provider} 账号不是你在这里关联的账号。`,
    cancelled: (provider) =>
      `在 ${provider} 的登录已取消，或 ${provider} 未授予你访问权限。请重试，或联系你的 ${provider} 账号管理员。`,
    providerFailed: (provider) =>
      `${provider} 没有响应，或未接受本服务器。请几分钟后重试。如果问题持续，请告知本服务器的运营者，原因已记录在日志中。`,
    notAskedAgain: (provider) => `${provider} 没有要求你重新登录。请先退出 ${provider}，然后重试。`,
    useOtherIdentity: (provider) => `请退出 ${provider}，换一个账号重试。`,
    withoutPassword: (link) => `如果该账号没有密码，请先在登录页面选择“${link}”。`,
    addressTaken: (address, provider) =>
      `你的地址 ${address} 已被本站的一个账号使用，不能用于新账号。请用密码登录该账号，然后在设置中关联 ${provider}。`,
    askStaff: (contact) => `如需帮助，请写信至 ${contact}。`,
    mayNotJoin: "你无法在此创建账号。",
    noProvider: "本服务器没有单点登录。请用密码登录，或通过登录页上的链接设置密码。",
    tryAgain: "重试",
    stopped: "未能完成",
    expired: "此次登录已过期，或是在另一个浏览器中开始的。请重新开始。"
  },

  requiredSignOn: {
    refused: "本服务器要求使用单点登录。请通过其提供方登录。",
    linkFirst: "本服务器要求使用单点登录。请先关联你的账号，下次登录时会提示你关联。",
    notLinked: (provider) => `你在这里的账号还没有关联 ${provider}？`,
    openFold: (fold) => `要关联你的账号，请在登录页展开“${fold}”。`,
    onceMore: "请最后一次用原来的方式登录，然后关联你的账号。",
    link: (provider) => `关联 ${provider}`,
    linkMeaning: (provider, account) =>
      `本服务器现在要求使用 ${provider}。请在那里登录，将其关联到你的账号 ${account}。此后你只能用这种方式登录。`,
    signUp: (provider) => `使用 ${provider} 登录即可在这里创建账号。`,
    noNewPassword: (provider) => `如果你的账号已关联 ${provider}，请在那里登录：你不会收到邮件。`
  },

  joining: {
    invited: "你已收到邀请。",
    invitedBy: (name) => `${name} 邀请你加入。`,
    willJoin: (groups) => `你将加入 ${groups}。`,
    yourName: (name) => `你的个人资料将显示名字 ${name}，以后可以更改。`,
    logInToJoin: "登录后加入",
    noAccountsByLink: "此链接不能创建账号。如果你还没有账号，请联系本服务器的运营者。",
    followInviter: (name) => `关注 ${name}`,
    byApproval: "新账号需经版主审核后才能使用。",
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
    pendingHint: "版主通过后即可登录，请稍后再试。",
    pendingMailHint: "审核完成后我们会发邮件通知你。",
    proceed: "继续",
    ready: "你的账号已可使用",
    changed: "你的邮箱地址已更改",
    taken: "此邮箱地址已被其他账号使用",
    expiredHint: "链接已被使用或已超过一天。请登录以继续。"
  },

  setup: {
    title: "设置你的服务器",
    intro: "你将成为站长。服务器的信息之后可以在设置中修改。",
    account: "你的账号",
    useAccount: "使用已有账号",
    createAccount: "创建新账号",
    server: "你的服务器",
    labels: { title: "服务器名称", description: "简介", contactEmail: "联系邮箱" },
    hints: {
      title: "它会显示在每个页面和应用中。",
      description: "一两句话即可，访客和应用都能看到。",
      contactEmail: "所有人都能看到这个邮箱地址。"
    },
    fixed: (variable) => `此项由环境变量 ${variable} 设定。`,
    finish: "完成设置",
    chooseReaders: "请选择谁可以阅读本服务器。",
    chooseMode: "请选择谁可以创建账号。",
    busy: "另一次设置正在进行，请稍后再试。",
    elsewhere: "这个账号属于另一个数据中心。请在那里运行“rookery accounts role NAME owner”。",
    expiredHint: "设置链接只能使用一次，24 小时内有效。只要服务器还没有站长，它就会在启动时显示新的链接。",
    done: "你的服务器已就绪",
    doneHint: "用任意 Mastodon 应用登录这个地址："
  },

  documents: {
    privacy: "隐私政策",
    terms: "服务条款",
    from: (date) => `自${date}起生效`,
    versions: "所有版本",
    missing: "这个服务器没有发布这样的文档。"
  },

  sanctions,
  signUpModes,
  readers,

  accountStatus: {
    logOut: "退出登录",
    logInFirst: "请在此浏览器中通过你的应用登录，然后重新打开本页。",
    mailIntro: (name) => `版主对你的账号 @${name} 作出了一项决定。`,
    mailIntroOfGroup: (name) => `版主对你的群组 @${name} 作出了一项决定。`,
    othersApply: "其他处罚仍然有效。",
    postStaysDeleted: "帖子无法恢复，但你可以重新发布。",
    appealWaits: (name) => `@${name} 对一项决定提出了申诉。在它等待处理期间，一天内不会再为其他申诉发送邮件。`,
    mailLink: "详情与申诉："
  },

  push: {
    favourite: (name) => `${name} 赞了你的帖子`,
    important: (name) => `来自 ${name} 的重要帖子`,
    reaction: (name, emoji) => `${name} 用 ${emoji} 回应了你的帖子`,
    reblog: (name) => `${name} 转发了你的帖子`,
    follow: (name) => `${name} 关注了你`,
    follow_request: (name) => `${name} 请求关注你`,
    mention: (name) => `${name} 提到了你`,
    reply: (name) => `${name} 回复了你`,
    update: (name) => `${name} 编辑了你转发过的帖子`,
    status: (name) => `${name} 发布了新帖子`,
    poll: "投票已结束",
    "admin.report": "新的举报",
    "admin.appeal": "新申诉",
    "admin.sign_up": (name) => `${name} 注册了`,
    moderation_warning: "来自版主的通知",
    quote: (name) => `${name} 引用了你的帖子`,
    quoted_update: (name) => `${name} 编辑了你引用过的帖子`,
    "group.invitation": (name, group) => `${name} 邀请你加入 ${group}`,
    "group.request": (name, group) => `${name} 申请加入 ${group}`,
    "group.approval": (name) => `你加入 ${name} 的申请已获批准`,
    "group.owner": (name) => `你已成为 ${name} 的群主`,
    "group.moderator": (name) => `你已成为 ${name} 的版主`,
    "group.removal": (name) => `你已被移出 ${name}`,
    "group.post_removal": (name) => `版主删除了你在 ${name} 的帖子`,
    "report.decision": "版主已处理你的举报",
    "review.pending": "你的帖子正在等待版主审核",
    "review.approval": "版主已通过你的帖子",
    "review.rejection": "版主已驳回你的帖子",
    "scheduled_status.failure": "你的帖子未能发布",
    "app.message": (name) => `来自 ${name} 的通知`
  },

  activityMail: {
    unreadHeading: "你有新动态",
    message: (name) => `${name} 给你发了私信`,
    andMore: (first, count) => `${first}，另有 ${count} 条`,
    more: (count) => `另有 ${count} 条。`,
    digestSubject: (server) => `你在 ${server} 错过的内容`,
    digestHeading: "你不在的时候",
    unread: (count) => `未读通知：${count} 条`,
    filtered: (filter) => `已过滤：${filter}`,
    warning: (text) => `内容警告：${text}`,
    attachments: (count) => `附件：${count} 个`,
    poll: "投票",
    open: "打开",
    quote: "引用了一条帖子",
    inGroup: (group) => `群组：${group}`,
    seeAll: "查看全部",
    why: (server, username) => `这封邮件发给你在 ${server} 的账号 ${username}。`,
    settings: "邮件设置",
    unsubscribe: "退订",
    unsubscribed: "已退订",
    confirm: {
      notifications: (username) => `不再向 ${username} 发送有关提及、私信、关注请求和群组的邮件？`,
      digest: (username) => `不再向 ${username} 发送摘要？`
    },
    ended: {
      notifications: (username) => `${username} 不会再收到有关提及、私信、关注请求和群组的邮件。`,
      digest: (username) => `${username} 不会再收到摘要。`
    },
    badLink: "此链接无效",
    badLinkHint: "链接可能不完整。你也可以在设置中关闭邮件。"
  },

  demo: {
    sample: "这是演示。所有人物和帖子都是示例数据。",
    member: "以成员身份试用",
    owner: "以站长身份试用"
  },

  otherWays: {
    title: "登录你账号的其他方式",
    hint: "这些方式无需密码即可登录，因此将被停用。你认识并想保留的方式，请取消勾选。",
    end: (way) => `停用：${way}`,
    sso: (name, date) => `通过 ${name} 登录，关联于 ${date}`,
    passkey: (name, date) => `通行密钥“${name}”，添加于 ${date}`,
    totp: (date) => `身份验证器应用，添加于 ${date}`,
    recovery: (count) => `恢复码：${count} 个`,
    lastFactor: "如果没有其他第二因素，被停用的通行密钥仍会作为密码之后的第二步保留。",
    secondStep: "输入密码后，还需要以下任意一项：",
    notMine: (contact) => `你可以在设置中移除它们。如果它们不是你的，请写信至 ${contact}。`,
    remain: "这些方式仍然无需密码即可登录。你可以在设置中移除它们。"
  },

  leaving: {
    data: "你的数据",
    download: "下载我的数据",
    tooManyLinks: "你请求数据的次数过多，请明天再试。",
    remove: "删除账号",
    meaning: "你的帖子、图片、关注、喜欢和私信将被永久删除，申诉也随之结束。你的用户名和邮箱地址都不能再在此注册。",
    confirmWith: (provider) => `通过 ${provider} 确认`,
    needsPassword: "你的账号没有密码，请先设置：",
    unconfirmed: "请先确认是你本人。",
    wrongPassword: "密码不正确。",
    confirm: "永久删除",
    done: "你的账号已删除。"
  },

  accessChanges: {
    "totp-added": "已添加身份验证器应用。",
    "totp-removed": "已移除身份验证器应用。",
    "passkey-added": "已添加通行密钥。",
    "passkey-removed": "已移除通行密钥。",
    "passkey-limited": "一个通行密钥现在只能与密码一起使用。",
    "sso-added": "已关联单点登录身份。",
    "sso-removed": "已取消关联单点登录身份。",
    "recovery-codes-replaced": "已生成新的恢复码，旧的恢复码不再有效。",
    "recovery-code-used": "有人使用恢复码登录。",
    renamed: "服务器运营者已将你的用户名改为上面的名字。请使用新用户名或电子邮件地址登录。",
    "factors-reset": "服务器运营者移除了你的身份验证器应用、通行密钥和恢复码。所有应用和浏览器均已退出登录。"
  },

  invitationMail: {
    subject: ({ server }) => `邀请你加入 ${server}`,
    body: ({ groups, inviter, link, server, username }, until) => `${username === "" ? "你好" : `${username}，你好`}：

${inviter ? `${inviter} 邀请你加入 ${server}。` : `你受邀加入 ${server}。`}${groups ? `你将加入群组 ${groups}。` : ""}

请通过此链接创建账号：

${link}

此链接仅供你本人使用，在 ${until} 之前可使用一次。如果不想加入，请忽略这封邮件。`
  },
  accessMail: {
    subject: ({ server }) => `你在 ${server} 的登录方式已更改`,
    body: ({ link, server, username }, change) => `${username}，你好：

你在 ${server} 的账号登录方式有变化：

${change}

如果这不在你的预料之中，请立即重设密码。你也可以在那里停用其他登录方式：

${link}`
  },

  testMail: {
    subject: (server) => `来自 ${server} 的测试邮件`,
    body: (server) => `这是来自 ${server} 的测试邮件。邮件服务器工作正常。`
  },

  problems,
  mails: {
    "provider-ended": {
      subject: ({ server }) => `${server} 的单点登录已更改`,
      body: ({ link, server, username }) => `${username}，你好：

${server} 不再提供你的账号所关联的单点登录。如果你没有密码或通行密钥，请在这里设置密码：

${link}`
    },
    recovery: {
      subject: ({ server }) => `重设你在 ${server} 的密码`,
      body: ({ link, server, username }) => `${username}，你好：

有人申请重设你在 ${server} 的账号密码。如果是你本人，请打开下面的链接：

${link}

该链接在一小时内有效，且只能使用一次。如果不是你本人，请忽略此邮件，你的密码不会改变。`
    },
    "staff-recovery": {
      subject: ({ server }) => `为 ${server} 设置新密码`,
      body: ({ link, server, username }) => `${username}，你好：

${server} 的管理员请我们向你发送此链接，以便你设置新密码：

${link}

此链接在一小时内有效，只能使用一次。它可以打开你的账号，请勿转交他人，包括管理员。如果不使用，你的密码将保持不变。`
    },
    "webhook-off": {
      subject: ({ server }) => `${server} 的一个 Webhook 已被关闭`,
      body: ({ link, server, username }) => `${username}，你好：

${server} 的一个 Webhook 的接收方返回了“410 Gone”，因此该 Webhook 已被关闭。在你重新开启之前，它不会收到任何事件：

${link}`
    },
    "password-changed": {
      subject: ({ server }) => `你在 ${server} 的密码已更改`,
      body: ({ link, server, username }) => `${username}，你好：

你在 ${server} 的账号密码已更改，其他应用和浏览器均已退出登录。

如果不是你本人操作，请立即重设密码：

${link}`
    },
    "confirm-address": {
      subject: ({ server }) => `确认你在 ${server} 的邮箱地址`,
      body: ({ link, server, username }) => `${username}，你好：

有人为你在 ${server} 的账号填写了此邮箱。如果不是你本人，请忽略此邮件。如需确认，请在一天内打开下面的链接：

${link}`
    },
    "address-changes": {
      subject: ({ server }) => `你在 ${server} 的邮箱地址正在更改`,
      body: ({ link, server, username }) => `${username}，你好：

有人为你在 ${server} 的账号填写了新的邮箱地址。如果不是你本人，请立即更改密码并联系：

${link}`
    },
    approved: {
      subject: ({ server }) => `欢迎加入 ${server}`,
      body: ({ link, server, username }) => `${username}，你好：

你在 ${server} 的账号已通过审核，现在可以登录：

${link}`
    },
    rejected: {
      subject: ({ server }) => `你在 ${server} 的注册申请`,
      body: ({ link, server, username }) => `${username}，你好：

${server} 的版主未通过你的申请，你的账号将被删除。如有疑问，请联系：

${link}`
    },
    "sign-up-surge": {
      subject: ({ server }) => `${server} 的注册量激增`,
      body: ({ link, server, username }) => `${username}，你好：

${server} 的注册量异常增多。这可能是垃圾注册，因此接下来几小时内，同类注册需要审核。请检查新账号：

${link}`
    },
    "applications-wait": {
      subject: ({ server }) => `有人申请加入 ${server}`,
      body: ({ link, server, username }) => `${username}，你好：

${server} 上有新账号等待审核。在队列清空之前不会再发送邮件。

${link}`
    }
  }
}
