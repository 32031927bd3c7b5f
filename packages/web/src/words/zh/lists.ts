/** Texts about lists and followed hashtags. */
import type { AreaTexts } from "../en.ts"
import { counted } from "../Grammar.ts"

export const lists: AreaTexts["lists"] = {
  hint: "列表是一条单独的时间线，只包含你选择的人。",
  empty: "你还没有列表",
  create: "新建列表",
  name: "名称",
  namePlaceholder: "朋友、新闻、观鸟……",
  edit: "编辑列表",
  settings: "设置",
  members: "成员",
  memberCount: counted("zh", { other: "# 人" }),
  replies: "显示哪些回复",
  repliesPolicy: { list: "对列表成员的回复", followed: "对你关注的人的回复", none: "不显示" },
  exclusive: "不在首页显示这些帖子",
  exclusiveHint: "列表成员的帖子只在这里显示。",
  remove: "删除列表",
  removeSure: "删除这个列表？你仍会关注其中的人。",
  removed: (title) => `已删除 ${title}`,
  noPosts: "还没有帖子",
  noPostsHint: "列表成员的帖子会显示在这里。",
  noMembers: "这个列表还没有成员",
  addPeople: "添加成员",
  find: "搜索要添加的人",
  add: "添加",
  takeOut: "移除",

  tags: "关注的话题",
  tagsHint: "带有这些话题的帖子会显示在首页。",
  tagsEmpty: "你还没有关注任何话题",
  tagsEmptyHint: "打开一个话题并点按“关注”，就能在首页看到相关帖子。",
  explore: "发现"
}
