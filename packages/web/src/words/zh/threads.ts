/** Texts about replies, threads, emoji and who reacted to a post. */
import type { Words } from "../en.ts"
import { counted } from "../Grammar.ts"

export const threads: Words["threads"] = {
  add: "再添加一条",
  remove: (number: number) => `移除第 ${number} 条`,
  text: (number: number) => `串文的第 ${number} 条`,
  placeholder: "接着写",
  postAll: "全部发布",
  continues: counted("zh", {
    other: "这组串文已发布 # 条，其余的会接在后面。"
  }),
  held: "你的帖子串中有一条正在等待审核。后面的帖子会保留在草稿中，等它显示后请复制到回复里。",
  scheduledGone: "这条定时帖子已经发布或被删除。修改后的内容还在这里，可以作为新帖子发布。",
  postedEarlier: "修改前的版本其实已经发布。修改后的内容还在这里，你可以再发布一条，或将其移除。",
  postBy: (name: string) => `${name} 的帖子`,
  react: "用表情回应",
  reactions: "回应",
  noLikes: "还没有人点赞",
  noReposts: "还没有人转发",
  hiddenPeople: "这些用户对你不可见",
  emoji: {
    add: "添加表情",
    title: "表情",
    search: "搜索表情",
    nothing: "没有找到表情",
    recent: "最近使用",
    groupsTitle: "分类",
    tone: "肤色",
    tones: {
      none: "默认",
      light: "较浅",
      mediumLight: "中等偏浅",
      medium: "中等",
      mediumDark: "中等偏深",
      dark: "较深"
    },
    groups: {
      smileys: "笑脸",
      people: "人物",
      nature: "动物与自然",
      food: "食物与饮料",
      places: "旅行与地点",
      activities: "活动",
      objects: "物品",
      symbols: "符号",
      flags: "旗帜"
    }
  }
}
