/** Why a post is shown. */
import type { AreaTexts } from "../../en.ts"

export const reasons: AreaTexts["reasons"] = {
  whyOwn: "这是你发的。",
  whyFollow: (name) => `你关注了 ${name}。`,
  whyRepost: (name) => `你关注的 ${name} 转发了它。`,
  whyOwnRepost: "你转发了它。",
  whyFeed: (name) => `你关注了信息流“${name}”。`,
  whyTag: (tag) => `你关注了话题 #${tag}。`,
  whyTagPage: (tag) => `它带有话题 #${tag}。`,
  whyList: (name) => `${name} 在这个列表中。`,
  whyPublic: "此页面显示所有人最新的公开帖子。",
  whyPopular: "很多人正在讨论它。",
  whyCommunity: "它在与你的关注圈相近的人中很受欢迎。",
  whySearch: "它符合你的搜索。",
  whyBookmark: "你收藏了它。",
  whyLike: "你赞了它。",
  whyProfile: (name) => `你正在查看 ${name} 的个人主页。`,
  whyThread: "它属于你打开的对话。",
  whyUnknown: "它在你打开的页面上。"
}
