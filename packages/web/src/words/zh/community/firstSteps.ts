/** Texts of a new member's first steps. */
export const firstSteps = {
  title: "欢迎",
  skip: "跳过",
  step: (number: number, count: number) => `第 ${number} 步，共 ${count} 步`,
  next: "下一步",
  done: "完成",
  name: "大家该怎么称呼你？",
  nameHint: (username: string) => `你的名字会显示在用户名 ${username} 旁边，之后可以在设置中修改。`,
  picture: "添加头像",
  pictureHint: "头像能让大家更容易认出你，任何图片都可以。",
  people: "关注几个人",
  peopleHint: "他们的帖子会出现在你的时间线上。",
  alone: "这里还没有其他人",
  aloneHint: "邀请朋友加入，并发布第一条帖子吧。"
}
