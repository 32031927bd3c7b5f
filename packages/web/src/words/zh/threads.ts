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
  held: "你的串文中有一条正在等待审核。后面的帖子会保留在草稿中，等它显示后请复制到回复里。",
  scheduledGone: "这条定时帖子已经发布或被删除。修改后的内容还在这里，可以作为新帖子发布。",
  postedEarlier: "修改前的版本其实已经发布。修改后的内容还在这里，你可以再发布一条，或将其移除。",
  postBy: (name: string) => `${name} 的帖子`,
  addEmoji: "添加表情",
  react: "用表情回应",
  reactions: "回应",
  noLikes: "还没有人点赞",
  noReposts: "还没有人转发",
  hiddenPeople: "这些用户对你不可见"
}
