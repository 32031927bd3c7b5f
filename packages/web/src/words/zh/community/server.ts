/** Texts about the server's name, description and readers. */
export const server = {
  title: "服务器",
  hint: "名称、简介、联系邮箱和谁可以查看",
  name: "服务器名称",
  description: "简介",
  descriptionHint: "一两句话即可，访客和应用都能看到。",
  contact: "联系邮箱",
  membersOnly: "仅限成员",
  membersOnlyHint: "不登录则无法查看任何内容。开放注册将随之改为“需审核”。",
  nowByApproval: "已保存。新成员现在需要审核。你可以在“注册”中更改。",
  contactHint: "所有人都能看到这个邮箱地址。",
  fixed: (variable: string) => `此项由环境变量 ${variable} 设定。如需在这里修改，请移除该变量并重启服务器。`
}
