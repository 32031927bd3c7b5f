/** Why a post is shown. */
import type { AreaTexts } from "../../en.ts"

export const reasons: AreaTexts["reasons"] = {
  whyOwn: "自分の投稿です。",
  whyFollow: (name) => `${name}をフォローしています。`,
  whyRepost: (name) => `フォロー中の${name}がリポストしました。`,
  whyOwnRepost: "自分でリポストしました。",
  whyFeed: (name) => `フィード「${name}」をフォローしています。`,
  whyTag: (tag) => `ハッシュタグ #${tag} をフォローしています。`,
  whyTagPage: (tag) => `ハッシュタグ #${tag} が付いています。`,
  whyList: (name) => `${name}はこのリストに入っています。`,
  whyPublic: "このページには、全員の新しい公開投稿が表示されます。",
  whyPopular: "いま多くの人が話題にしています。",
  whyCommunity: "フォローのつながりが近い人たちの間で人気です。",
  whySearch: "検索に一致しています。",
  whyBookmark: "ブックマークしています。",
  whyLike: "いいねしています。",
  whyProfile: (name) => `${name}のプロフィールを開いています。`,
  whyThread: "開いている会話の投稿です。",
  whyUnknown: "開いているページの投稿です。"
}
