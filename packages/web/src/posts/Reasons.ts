/** Explains why a post is where the reader sees it. */
import type { Api, Post } from "../api/Api.ts"
import type { TimelineName } from "../api/Queries.ts"
import type { Match } from "../navigation/Page.ts"
import { textsOf } from "../words/Areas.ts"
import type { AreaTexts } from "../words/en.ts"
import { reasons as english } from "../words/en/community/reasons.ts"
import type { Words } from "../words/Words.ts"
import { nameOf } from "./Addresses.ts"

interface Question {
  readonly api: Api
  /** The timeline with the post, if it is in one. */
  readonly kind: TimelineName["kind"] | "forYou" | undefined
  /** The post, or the repost that brought it here. */
  readonly entry: Post
  /** The route of the page with the post. */
  readonly match: Match | undefined
  readonly words: Words
}

type Texts = AreaTexts["reasons"]

const homeReason = async ({ api, entry: { account, id, reblog } }: Question, words: Texts): Promise<string> => {
  const { feed, hashtag, reason } = await api.x.timelines.home.explain.fetch({ statusId: id })
  switch (reason) {
    case "own":
      return reblog ? words.whyOwnRepost : words.whyOwn
    case "followed_account":
      return reblog ? words.whyRepost(nameOf(account)) : words.whyFollow(nameOf(account))
    case "followed_hashtag":
      return words.whyTag(hashtag!)
    case "followed_feed":
      return words.whyFeed(feed!)
    default:
      // It was there when the page loaded, and is not any more.
      return words.whyUnknown
  }
}

/**
 * All other reasons, by the kind of the timeline or the name of the route. The first parameter of the route is a name
 * or a hashtag.
 */
const reasons: Readonly<Record<string, (words: Texts, entry: Post, parameter: string) => string>> = {
  post: (words) => words.whyThread,
  profile: (words, _, name) => words.whyProfile(name),
  tag: (words, _, tag) => words.whyTagPage(tag),
  list: (words, { account }) => words.whyList(nameOf(account)),
  public: (words) => words.whyPublic,
  popular: (words) => words.whyPopular,
  community: (words) => words.whyCommunity,
  search: (words) => words.whySearch,
  bookmarks: (words) => words.whyBookmark,
  favourites: (words) => words.whyLike
}

/** Returns one sentence for the reader. */
export const findReason = async (question: Question): Promise<string> => {
  const { entry, kind, match } = question
  const words = textsOf(question.words, "reasons", english)
  if (kind === "home") return homeReason(question, words)
  return (reasons[kind ?? ""] ?? reasons[match?.route.name ?? ""])?.(
    words,
    entry,
    Object.values(match?.params ?? {})[0] ?? ""
  ) ??
    words.whyUnknown
}
