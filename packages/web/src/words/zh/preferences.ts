/** Texts of the settings. */
import type { AreaTexts } from "../en.ts"

export const preferences: AreaTexts["preferences"] = {
  profile: {
    title: "个人资料",
    hint: "昵称、图片、简介",
    name: "昵称",
    note: "简介",
    picture: "头像",
    header: "封面图",
    choosePicture: "选择图片",
    cropArea: "裁剪区域",
    cropHint: "拖动图片，或用方向键移动。",
    zoom: "缩放",
    removePicture: "移除图片",
    fields: "更多信息",
    fieldsHint: "例如你的网站，或希望别人怎么称呼你。",
    websites: "你供稿的网站",
    websitesHint: "每行一个。如果其中的页面在 fediverse:creator 标签中写明了你，其预览会链接到你的主页。",
    fieldName: "名称",
    fieldValue: "内容",
    tags: "精选话题",
    tagsHint: "它们会显示在你的个人主页上，并链接到你的相关帖子。",
    addTag: "添加话题",
    add: "添加",
    removeTag: (name) => `移除 #${name}`,
    see: "查看我的主页"
  },
  privacy: {
    title: "隐私",
    hint: "谁能找到你、看到你的帖子",
    found: "你的账号",
    locked: "关注需要批准",
    lockedHint: "别人需要经你批准，才能关注你并看到仅粉丝可见的帖子。",
    discoverable: "向别人推荐我",
    discoverableHint: "你可能会出现在推荐关注中，你的帖子也可能出现在热门和未关注你的人的“为你推荐”中。",
    indexable: "允许搜索我的帖子",
    indexableHint: "本站的任何人都能搜索你的公开帖子。",
    hideFollows: "隐藏我的关注和粉丝",
    hideFollowsHint: "别人看不到你关注了谁，也看不到谁关注了你。",
    presence: "显示我的在线状态",
    presenceHint: "关注你的人可以在支持此功能的应用中看到。",
    posting: "新帖子",
    visibility: "默认可见范围",
    sensitive: "将我的图片标记为敏感内容",
    sensitiveHint: "别人点按后才能看到。"
  },
  notifications: {
    title: "通知",
    hint: "你可能不认识的人发来的通知，可以先等你确认，也可以直接忽略。",
    short: "谁能给你发通知",
    from: {
      forNotFollowing: "你没有关注的人",
      forNotFollowers: "没有关注你的人",
      forNewAccounts: "注册不满一个月的账号",
      forPrivateMentions: "陌生人的私信"
    },
    actions: { accept: "显示", filter: "等我确认", drop: "忽略" }
  },
  appearance: {
    title: "外观",
    hint: "主题、语言、字号",
    theme: "主题",
    themes: { system: "跟随系统", light: "浅色", dark: "深色" },
    size: "字号",
    sizes: { small: "小", normal: "标准", large: "大", larger: "特大" },
    language: "语言",
    motion: "减少动态效果",
    motionHint: "动图只在打开后播放。"
  },
  mutes: {
    title: "已静音的用户",
    hint: "你不会看到他们的帖子",
    empty: "你没有静音任何人",
    emptyHint: "可以在对方个人主页的菜单中将其静音，对方不会收到通知。"
  },
  blocks: {
    title: "已屏蔽的用户",
    hint: "你们互相看不到对方",
    empty: "你没有屏蔽任何人",
    emptyHint: "可以在对方个人主页的菜单中屏蔽此人。"
  },
  filters: {
    title: "过滤规则",
    hint: "你不想看到的词",
    empty: "你还没有过滤规则",
    emptyHint: "过滤规则会隐藏包含指定词语的帖子。",
    create: "新建过滤规则",
    edit: "编辑过滤规则",
    remove: "删除过滤规则",
    words: "词语或短语",
    wordsHint: "每行一个。",
    wholeWords: "仅匹配完整的词",
    name: "名称",
    nameHint: "显示在被隐藏的帖子处。留空则显示这些词语。",
    where: "应用范围",
    contexts: { home: "首页和列表", notifications: "通知", public: "发现和话题", thread: "对话", account: "个人主页" },
    action: "如何处理匹配的帖子",
    actions: { warn: "折叠，点按后显示", hide: "完全隐藏", blur: "只遮挡图片" },
    until: "持续时间",
    durations: { 0: "直到我删除", 3600: "1 小时", 86400: "1 天", 604800: "1 周", 2592000: "30 天" },
    expired: "已过期",
    ends: (when) => `到期时间：${when}`
  },
  account: {
    title: "账号",
    hint: "密码、登录设备、你的数据",
    passwords: {
      title: "密码",
      mailTo: (email) => `如果忘记密码，我们可以向 ${email} 发送重置链接。`,
      noMail: "请妥善保管密码。本站无法通过邮件发送重置链接。",
      current: "当前密码",
      next: "新密码",
      nextHint: "至少 8 个字符。几个随机的单词既好记又难猜。",
      change: "更改密码",
      changed: "密码已更改。其他应用和浏览器已退出登录。",
      wrong: "密码不正确。",
      short: "密码太短，至少需要 8 个字符。",
      long: "密码太长，最多 128 个字符。",
      easy: "这个密码容易被猜到，请换一个。"
    },
    logins: {
      title: "登录设备",
      thisOne: "此浏览器",
      since: (when) => `登录时间：${when}`,
      lastUsed: (day) => `上次使用：${day}`,
      showAll: (count) => `显示全部 ${count} 个`,
      end: "退出登录",
      endAll: "退出其他所有设备"
    },
    archive: {
      title: "你的数据",
      hint: "一个包含你的资料、帖子、图片和列表的文件，只有你能下载。",
      download: "下载"
    },
    removal: {
      title: "注销账号",
      open: "注销账号",
      meaning:
        "你的个人主页会立即消失。帖子、图片、关注、赞和私信会在几分钟内永久删除。被举报的内容会由版主保留一段时间的副本。如需保留，请先下载你的数据。",
      name: (name) => `此后包括你在内的任何人都不能再使用用户名 ${name}。`,
      confirm: "永久删除",
      cancel: "保留账号",
      done: "你的账号已注销"
    }
  }
}
