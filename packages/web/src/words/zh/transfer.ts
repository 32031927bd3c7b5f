/** Texts about importing one's data. */
import { counted } from "../Grammar.ts"

const number = counted("zh", { other: "#" })

export const transfer = {
  title: "导入",
  hint:
    "请选择从 Rookery 或 Mastodon 导出的文件：关注、屏蔽、静音、列表、收藏或点赞。也支持 Rookery 的话题、备注和过滤规则文件。在做出任何更改之前，你可以先确认将要执行的操作。",
  choose: "选择文件",
  contents: {
    follows: "这是关注列表，包含转发、通知和语言设置。",
    mutes: "这是已静音用户的列表。",
    followers: "这是粉丝列表。粉丝需要自己关注你，但你可以关注他们。",
    people: "这是一份用户名单。",
    lists: "这些是列表及其成员。",
    posts: "这是一份帖子列表。",
    hashtags: "这些是关注的话题。",
    notes: "这些是对用户的私人备注。已有的备注会保留。",
    filters: "这些是过滤规则。"
  },
  question: "你想执行什么操作？",
  actions: {
    follow: counted("zh", { other: "关注 # 个账号" }),
    block: counted("zh", { other: "屏蔽 # 个账号" }),
    mute: counted("zh", { other: "静音 # 个账号" }),
    list: counted("zh", { other: "将 # 个账号加入列表" }),
    bookmark: counted("zh", { other: "将 # 条帖子加入收藏" }),
    like: counted("zh", { other: "为 # 条帖子点赞" }),
    hashtag: counted("zh", { other: "关注 # 个话题" }),
    note: counted("zh", { other: "添加 # 条备注" }),
    filter: counted("zh", { other: "添加 # 条过滤规则" })
  },
  effects: {
    block: "屏蔽后，你与这些人之间的关注也会解除。",
    like: "作者会收到你的点赞通知。"
  },
  lists: "列表",
  encoding: "编码（如果文字显示为乱码，请选择其他编码）",
  andMore: counted("zh", { other: "另有 # 项" }),
  elsewhere: counted("zh", { other: "# 项属于其他服务器，将被跳过。" }),
  unread: counted("zh", { other: "# 行无法读取，将被跳过：" }),
  line: counted("zh", { other: "第 # 行：" }),
  running: "正在导入，请不要关闭此页面。",
  waiting: "受服务器频率限制，最多需要等待五分钟。请不要关闭此页面。",
  stop: "停止",
  done: (done: number, total: number) => `已导入 ${number(done)} 项，共 ${number(total)} 项。`,
  missing: counted("zh", { other: "# 项在此服务器上不存在。" }),
  refused: counted("zh", { other: "# 项未被接受。" }),
  unfinished: {
    limited: "已达到今日上限。请明天用同一文件继续。",
    stopped: "已停止。选择同一文件即可继续。",
    failed: "导入已中断。选择同一文件即可继续。"
  },
  openQuote: counted("zh", { other: "第 # 行的引号没有闭合。请修正后重新选择文件。" }),
  otherJson: {
    posts: "此文件包含你的帖子。帖子无法导入。",
    profile: "此文件包含你的个人资料，无法导入。请在“设置 → 个人资料”中填写。",
    other: "此 JSON 文件无法导入。仅支持点赞、收藏、过滤规则、关注的话题和备注。"
  },
  unusable: {
    encoding: "无法用所选编码读取此文件。请选择保存时使用的编码。电子表格请另存为 CSV（UTF-8），ZIP 压缩包请先解压。",
    damaged: "此文件标记为 Unicode，但含有无效字符。请在文本编辑器中修正，并另存为 UTF-8。",
    notText: "这不是可读取的文本文件。请另存为 CSV（UTF-8）。",
    tooLarge: "文件超过 10 MB。请拆分成较小的文件。",
    json: "此文件已损坏：不是完整有效的 JSON。请重新下载。",
    domains: "这是域名列表。本服务器不与其他服务器互联，因此没有可屏蔽的域名。",
    nothing: "此文件中没有可导入到本服务器的内容。"
  }
}
