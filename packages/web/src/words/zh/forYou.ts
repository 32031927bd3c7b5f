/** Texts about the ranked timeline. */
export const forYou = {
  hint: "调整你的推荐",
  adjust: "调整此时间线",
  end: "下面是你看过或错过的较早的精选帖子。",
  lookAgain: "查找更多",
  isOff: "此服务器已关闭“为你推荐”",
  reasons: {
    follow: (name: string) => `你关注了 ${name}`,
    hashtag: (tag: string) => `你关注了 #${tag}`,
    like: (name: string) => `${name} 赞了这条帖子`,
    repost: (name: string) => `${name} 转发了这条帖子`,
    reply: (name: string) => `${name} 回复了这条帖子`,
    similar_likes: "与你喜好相近的人赞过",
    community: "你的社区中的热门",
    popular: "此服务器上的热门",
    small_account: "来自新人作者的新帖子",
    recent: "此服务器上的新帖子",
    related_posts: "常与你赞过的帖子一起被赞",
    common_list: "服务器繁忙：所有人看到的是同一列表"
  },
  score: (score: string) => `得分 ${score}`,
  showLess: "减少此类内容",
  showingLess: "你将少看到这位作者和这些话题",
  showLessHint: "在帖子的菜单中选择此项，即可少看到其作者和话题。",
  forget: (count: number) => `对所有帖子撤销（${count}）`,
  strangers: "你未关注的人的帖子",
  shares: {
    none: "不显示",
    few: "四分之一",
    half: "一半",
    most: "四分之三"
  },
  languages: "语言",
  languagesHint: "不选择则显示所有语言。你关注的人和未标明语言的帖子始终显示。",
  addLanguage: "添加语言",
  removeLanguage: (name: string) => `移除${name}`,
  tuning: {
    learning: "学习",
    weights: "权重",
    weightsHint: "每个来源在排序中所占的分量。",
    learn: "从本服务器学习",
    learnHint: "根据成员的喜好调整推荐的时间尺度和权重。关闭后保持固定。",
    hint: "排序效果及学到的内容",
    hitRate: "命中率",
    popularity: "仅按热门排序",
    about: "在用户点赞、转发或回复之前，该帖子位于其前 20 条之中的比例。",
    trials: "已检验的互动数",
    none: "尚无测量结果。当非新注册的账号与帖子互动后，服务器每小时学习一次。",
    source: "来源",
    weight: "权重",
    origin: "设定方式",
    origins: { default: "默认", learned: "学习", setting: "运维人员" },
    sources: {
      followed_account: "来自关注的账号",
      followed_hashtag: "带有关注的话题",
      followees_engaged: "关注的账号赞过"
    }
  },
  ownerSwitch: "提供“为你推荐”",
  ownerHint: "按时间排序的时间线之外的推荐时间线。它使用最近几天的赞、转发和回复。"
}
