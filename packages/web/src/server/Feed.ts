/** RSS feeds of profiles and hashtags, at the page's address with `.rss`. */
import { MastoHttpError } from "masto"
import type { Api, Post } from "../api/Api.ts"
import { pathOfAccount } from "../posts/Addresses.ts"
import { plainText } from "../posts/PlainText.ts"
import { findRoute } from "../Routes.ts"
import type { ServerFacts } from "./Renderer.ts"
import { type Channel, rssOf } from "./Rss.ts"
import { shorten, titleOf } from "./Summary.ts"

/** So many of the largest posts fit into one read of the renderer. */
const fewPosts = 4

/** The renderer gets 503 for an answer that is too large. A few huge posts must not take the feed from everybody. */
const newest = async (
  list: (page: { limit?: number }) => PromiseLike<ReadonlyArray<Post>>
): Promise<ReadonlyArray<Post>> => {
  try {
    return await list({})
  } catch (error) {
    const isTooLarge = error instanceof MastoHttpError && error.statusCode === 503 &&
      error.message.includes("too large")
    if (!isTooLarge) throw error
    return await list({ limit: fewPosts })
  }
}

const ofAccount = async (acct: string, { publicUrl, title }: ServerFacts, api: Api): Promise<Channel> => {
  const account = await api.v1.accounts.lookup({ acct })
  const { statuses } = api.v1.accounts.$select(account.id)
  return {
    title: titleOf(account),
    description: shorten(plainText(account.note), 300) || `Posts on ${title}`,
    link: publicUrl + pathOfAccount(account),
    posts: await newest((page) => statuses.list({ ...page, excludeReplies: true, excludeReblogs: true }))
  }
}

const ofTag = async (tag: string, { publicUrl, title }: ServerFacts, api: Api): Promise<Channel> => {
  const name = encodeURIComponent(tag)
  return {
    title: `#${tag}`,
    description: `Posts about #${tag} on ${title}`,
    link: `${publicUrl}/tags/${name}`,
    posts: await newest((page) => api.v1.timelines.tag.$select(name).list(page))
  }
}

/** Returns the feed at a path such as `/@ada.rss` or `/tags/birds.rss`. Undefined for other paths. */
export const feedOf = async (path: string, server: ServerFacts, api: Api) => {
  const match = path.endsWith(".rss") ? findRoute(path.slice(0, -".rss".length)) : undefined
  if (match === undefined || !["profile", "tag"].includes(match.route.name)) return undefined
  const { name: acct, tag } = match.params
  try {
    const channel = acct === undefined ? await ofTag(tag!, server, api) : await ofAccount(acct, server, api)
    return { status: 200, type: "application/rss+xml; charset=utf-8", body: rssOf(channel, server.publicUrl, path) }
  } catch (error) {
    if (!(error instanceof MastoHttpError)) throw error
    // After a 404, feed readers would drop the feed.
    return error.statusCode < 500
      ? undefined
      : { status: error.statusCode, type: "text/plain; charset=utf-8", body: error.message }
  }
}
