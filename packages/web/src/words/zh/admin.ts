/** Texts of the administration area. */
import { readers } from "@rookery/domain/words/zh"
import { apps } from "./admin/apps.ts"
import { batches } from "./admin/batches.ts"
import { files } from "./admin/files.ts"
import { storage } from "./admin/storage.ts"
import { webhooks } from "./admin/webhooks.ts"

export const admin = {
  apps,
  batches,
  files,
  storage,
  webhooks,
  overview: "概览",
  overviewHint: "待处理的事项和最近的动态",
  toOverview: "查看待办事项",
  find: "查找页面",
  notFound: "没有匹配的页面",
  groups: {
    moderation: "审核",
    members: "成员",
    community: "社区",
    server: "设置与状态"
  },
  cluster: { title: "集群", hint: "单元、进程、分片和 Actor 的实时情况" },
  held: { title: "待审核的帖子", hint: "通过审核后才会显示的帖子" },
  hints: {
    reports: "成员和关键词规则举报的内容",
    appeals: "请求解除处罚的成员",
    people: "所有账号及其举报和处罚",
    log: "谁做了什么，以及原因",
    status: "请求、投递和内存的实时情况"
  },
  waiting: (count: string) => `${count} 项待处理`,
  nothingWaits: "无待处理",
  review: "去处理",
  seeAll: "查看全部",
  lastMonth: "最近 30 天",
  noRules: "还没有规则",
  problems: {
    confirmClock: "时钟正确",
    title: "问题",
    none: "未发现",
    since: (when: string): string => `始于 ${when}`
  },
  lastBackup: { title: "最近一次完整备份", none: "尚无" },
  jobs: {
    title: "失败的任务",
    hint: "作出响应的进程的后台任务。它们会自动重试，详情见服务器日志。",
    name: "任务",
    problem: "问题",
    overdue: "耗时远超预期",
    succeeded: "上次成功"
  },
  columns: {
    status: "状态",
    when: "时间",
    reason: "原因"
  },
  panels: {
    identity: "名称与联系方式",
    identityHint: "服务器向访客和应用展示的信息。",
    reading: "阅读",
    readingHint: "谁能看到帖子，以及在哪些时间线中。",
    joining: "新成员",
    atOnce: "更改会立即生效。",
    invitations: "邀请与邮箱",
    staff: "管理团队",
    ssoHint: "成员可通过 OpenID Connect 用学校或公司的账号登录。"
  },
  editor: {
    preview: "预览",
    empty: "你写的内容会按成员看到的样子显示在这里。",
    bold: "粗体",
    italic: "斜体",
    link: "链接",
    list: "列表",
    useMarkdown: "使用 Markdown 排版"
  },
  announcements: {
    shown: "显示中",
    planned: "已排期",
    ended: "已结束"
  },
  emoji: {
    pictures: "图片",
    hint: "可一次添加多个，每个都以文件名命名。",
    shortcodeOf: (file: string) => `${file} 的短代码`,
    leaveOut: (file: string) => `不添加 ${file}`,
    taken: "此短代码已被其他表情使用。",
    invalid: "请使用 2 到 64 个英文字母、数字或下划线。",
    tooMany: (max: string) => `一次最多添加 ${max} 个，其余的未添加。`,
    noCategory: "未分类"
  },
  colour: {
    code: "颜色代码",
    light: "浅色",
    dark: "深色",
    names: {
      violet: "紫色",
      blue: "蓝色",
      teal: "青色",
      green: "绿色",
      amber: "琥珀色",
      pink: "粉色",
      slate: "灰色"
    }
  },
  invitation: {
    qrCode: "二维码",
    scan: "用手机相机扫描即可加入。",
    download: "下载以便打印"
  },
  checklist: {
    readers,
    title: "设置你的服务器",
    dismiss: "隐藏清单",
    isDone: "已完成",
    show: "在首页显示清单",
    showHint: "仅站长可见，直到所有步骤完成。",
    progress: (done: number, count: number): string => `已完成 ${done}/${count}`,
    steps: {
      logo: "添加站点图标",
      rules: "制定规则",
      post: "发布第一条帖子",
      invite: "邀请成员",
      mail: "设置邮件",
      address: "设置公开网址",
      backup: "创建备份"
    },
    guides: {
      address:
        "目前链接和邀请的网址只能在本机或本网络中使用。请将域名指向服务器，在前面部署 HTTPS 代理，设置以下环境变量，然后重启服务器。",
      backup:
        "在服务器上运行以下命令。它会在不停机的情况下把所有账号、帖子和图片写入一个文件。请把文件保存在另一台机器上，并定期重复。如需每晚备份，请把 BACKUP_TO 设为一个文件夹或 S3 存储桶。"
    },
    manual: "详情见手册："
  },
  suggested: {
    title: "新成员",
    hint: "优先推荐他们关注谁",
    heading: "推荐账号",
    about: "在推荐关注的地方，这些账号会按此顺序排在最前。没有人会自动关注它们。",
    none: "还没有账号",
    addMe: "添加我的账号",
    hidden: "不会显示：此人不希望被推荐。",
    gone: "此账号已不可用",
    full: "列表已满。请先移除一个账号。"
  }
}
