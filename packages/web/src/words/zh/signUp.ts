/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/words/zh"
import { counted } from "../Grammar.ts"

export const signUp = {
  expiresAfter: "有效期",
  never: "永久",
  until: (time: string) => `至 ${time}`,
  mode: {
    title: "注册",
    hint: "谁可以加入，谁可以邀请",
    ...signUpModes,
    inviters: "谁可以邀请",
    roles: {
      member: "所有成员",
      moderator: "版主及以上",
      admin: "管理员和站长",
      owner: "仅站长"
    },
    protect: "垃圾信息防护",
    protectHint: "未经邀请或批准的新账号在三天内能触及的陌生人较少。注册量激增时需要审核。",
    confirm: "验证邮箱地址",
    confirmHint: "新账号和新邮箱需打开邮件中的链接后才生效。",
    noMail: "在“邮件”中设置邮件服务器后才会生效。"
  },
  invitations: {
    one: "邀请",
    title: "邀请",
    hint: "用链接邀请他人",
    intro: "任何持有链接的人都可以注册。",
    note: "备注",
    maxUses: "可用次数（留空为不限）",
    create: "创建链接",
    copy: "复制链接",
    revoke: "撤销",
    uses: (count: string) => `已使用：${count}`,
    states: {
      expired: "已过期",
      revoked: "已撤销",
      suspended: "创建者已被封禁",
      used_up: "已用完"
    },
    empty: "还没有邀请",
    closed: "注册已关闭，邀请也不可用。",
    notAllowed: "在此服务器上，你的角色不能邀请他人。"
  },
  list: {
    title: "按名单邀请",
    hint: "一次邀请整个班级或团队，每人一个链接",
    intro: "粘贴表格中的行或选择 CSV 文件：邮箱地址、姓名和群组。只有地址是必填的。发送前你可以查看每一行。",
    people: "人员，每行一人",
    example: "lin@example.org, 林小雨, 象棋社",
    check: "检查名单",
    nobody: "名单中没有人。",
    tooLong: "名单太长，请拆分为每份不超过 1,000 人。",
    openQuote: counted("zh", { other: "第 # 行的引号没有闭合。" }),
    chooseAddresses: "请选择包含邮箱地址的列。",
    columns: "各列的内容",
    column: counted("zh", { other: "第 # 列" }),
    meanings: {
      email: "邮箱地址",
      name: "姓名",
      given: "名",
      family: "姓",
      groups: "群组",
      ignored: "不使用"
    },
    groupsForAll: "名单中所有人加入的群组",
    findGroup: "搜索群组",
    inviteMembers: "同时邀请已有账号的人加入其群组",
    asMember: (name: string) => `仅邀请 ${name} 加入群组`,
    memberRefused: "因被禁止加入、屏蔽或账号未启用，无法邀请加入部分群组。",
    toInvite: counted("zh", { other: "待邀请：# 人" }),
    wereInvited: counted("zh", { other: "已邀请：# 人" }),
    skipped: counted("zh", { other: "因有问题而跳过：# 项。你可以修改名单后重新检查，不会重复邀请任何人。" }),
    withMail: "每人都会收到一封邮件，内含只能使用一次的链接。",
    mailsOnTheWay: "邮件正在发送。",
    withoutMail: "本服务器不发送邮件，因此链接由你转交。每个链接只能使用一次。",
    undelivered: "邮件未送达。请自行转交链接，或撤销邀请后重新邀请此人。",
    groupsIgnored: "群组保持不变。如需更改，请撤销邀请后重新邀请此人。",
    foreignGroups: "你不是这些群组的版主，因此日志会记录你向其中邀请了成员：",
    leftToday: counted("zh", { other: "超出了服务器的每日上限。目前还可邀请：# 人" }),
    send: counted("zh", { other: "邀请 # 人" }),
    download: "下载链接（CSV）",
    person: "人员",
    place: "行",
    line: counted("zh", { other: "第 # 行" }),
    ready: "可邀请",
    invited: "已邀请",
    accepted: "已接受",
    acceptedBy: (name: string) => `${name} 已接受`,
    usedBy: (name: string) => `已被使用其他地址的 ${name} 使用`,
    inviteAgain: "重新邀请",
    earlier: "个人邀请",
    unread: "无法读取此行，请检查列和引号",
    problems: {
      invalid_email: "没有有效的邮箱地址",
      duplicate: "前面的行已有此地址",
      member: "已有账号",
      invited: "此前已邀请",
      blocked_email: "此地址已被屏蔽",
      invalid_name: "姓名太长或含有乱码",
      unknown_group: "没有此群组：",
      ambiguous_group: "多个群组使用此名称，请改写其 @用户名：",
      not_moderator: "你不是此群组的版主：",
      too_many_groups: "群组太多"
    }
  },
  help: {
    onlyUnconfirmed: "仅未确认",
    waits: "此人尚未确认邮箱地址，因此还不能登录。",
    confirm: "确认地址",
    confirmMeaning: (email: string) =>
      `只有在确定 ${email} 是此人的地址时才确认。能读取该邮箱的人可以为此账号设置新密码。`,
    confirmed: "地址已确认",
    otherAddress: "地址已被更改，请重新核对。",
    sendLink: "发送密码重置链接",
    sendLinkMeaning: "此人将收到一封含有设置新密码链接的邮件。你看不到该链接，在链接被使用前旧密码仍然有效。",
    linkSent: "链接正在发送",
    noAddress: "此账号没有已确认的邮箱地址。",
    noMail: "本服务器无法发送邮件。站长可以在邮件设置中配置。",
    tooOften: "刚刚已发送多个链接，请一小时后再试。"
  },
  applications: {
    title: "注册申请",
    hint: "等待审核的新账号",
    empty: "没有待审核的申请",
    unconfirmed: "邮箱未确认",
    approve: "批准",
    reject: "拒绝",
    question: (username: string) => `要拒绝 ${username} 吗？该账号将被删除。`
  },
  blocks: {
    title: "注册屏蔽",
    hint: "邮箱域名、邮箱地址和网络",
    kinds: {
      domains: "邮箱域名",
      addresses: "邮箱地址",
      networks: "网络"
    },
    hints: {
      domains: "同样适用于子域名，现有账号不受影响。",
      addresses: "同样适用于带点号或 + 后缀的写法，仅保存哈希值。",
      networks: "“禁止访问”也会影响使用该网络的成员。"
    },
    domain: "域名",
    network: "IP 地址或网段",
    severity: "效果",
    severities: {
      sign_up_requires_approval: "需要审核",
      sign_up_block: "禁止注册",
      no_access: "禁止访问"
    },
    add: "屏蔽",
    remove: "解除屏蔽",
    test: "查询是否已屏蔽",
    isBlocked: "此地址已被屏蔽",
    isNotBlocked: "此地址不在列表中",
    match: "你查询的地址",
    refused: (count: number) => `近 7 天拒绝：${count}`,
    empty: "没有屏蔽项"
  },
  email: {
    title: "邮箱地址",
    next: "新邮箱",
    password: "输入密码以确认",
    change: "更改邮箱",
    waiting: (email: string) => `请打开我们发送到 ${email} 的链接以完成更改。`,
    cancel: "保留原邮箱",
    invalid: "请输入有效的邮箱地址。",
    taken: "此邮箱已被其他账号使用。",
    blocked: "此邮箱地址无法在这里使用。"
  }
}
