/** Why a post is shown. */
export const reasons = {
  whyOwn: "You wrote it.",
  whyFollow: (name: string) => `You follow ${name}.`,
  whyRepost: (name: string) => `You follow ${name}, who reposted it.`,
  whyOwnRepost: "You reposted it.",
  whyFeed: (name: string) => `You follow the feed “${name}”.`,
  whyTag: (tag: string) => `You follow the hashtag #${tag}.`,
  whyTagPage: (tag: string) => `It has the hashtag #${tag}.`,
  whyList: (name: string) => `${name} is on this list.`,
  whyPublic: "This page shows the newest public posts from everyone.",
  whyPopular: "Lots of people are talking about it right now.",
  whyCommunity: "It’s popular with people close to those you follow.",
  whySearch: "It matches your search.",
  whyBookmark: "You bookmarked it.",
  whyLike: "You liked it.",
  whyProfile: (name: string) => `You’re viewing ${name}’s profile.`,
  whyThread: "It’s part of the conversation you opened.",
  whyUnknown: "It’s on the page you opened."
}
