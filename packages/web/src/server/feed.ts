/** RSS feeds of profiles and hashtags, at the page's address with `.rss`. */
import { MastoHttpError } from "masto"
import type { Api, Post } from "../api/Api.ts"
import { nameOf, pathOfAccount } from "../posts/addresses.ts"
import { findRoute } from "../routes.ts"
import type { ServerFacts } from "./renderer.ts"
import { escape } from "./document.ts"
import { excerpt } from "../posts/plainText.ts"

interface Channel {
  readonly title: string
  readonly description: string
  /** The page of the same posts. */
  readonly link: string
  readonly posts: ReadonlyArray<Post>
}

const item = ({ content, createdAt, mediaAttachments, spoilerText, tags, url }: Post): string => {
  const pictures = mediaAttachments.map(({ description, url: file }) => `<p><img src="${escape(file ?? "")}" alt="${escape(description ?? "")}"></p>`).join("")
  const body = spoilerText === "" ? content + pictures : `<p><strong>${escape(spoilerText)}</strong></p>${content}`
  return `<item><title>${escape(spoilerText || excerpt(content, 80))}</title><guid isPermaLink="true">${escape(url ?? "")}</guid><link>${escape(url ?? "")}</link>` +
    `<pubDate>${new Date(createdAt).toUTCString()}</pubDate><description>${escape(body)}</description>${tags.map(({ name }) => `<category>${escape(name)}</category>`).join("")}</item>`
}

const rss = ({ description, link, posts, title }: Channel, address: string): string =>
  "<?xml version=\"1.0\" encoding=\"UTF-8\"?><rss version=\"2.0\" xmlns:atom=\"http://www.w3.org/2005/Atom\"><channel>" +
  `<title>${escape(title)}</title><description>${escape(description)}</description><link>${escape(link)}</link>` +
  `<atom:link rel="self" type="application/rss+xml" href="${escape(address)}"/>${posts.map(item).join("")}</channel></rss>`

const ofAccount = async (acct: string, { publicUrl, title }: ServerFacts, api: Api): Promise<Channel> => {
  const account = await api.v1.accounts.lookup({ acct })
  const posts = await api.v1.accounts.$select(account.id).statuses.list({ excludeReplies: true, excludeReblogs: true })
  return { title: `${nameOf(account)} (@${account.acct})`, description: excerpt(account.note, 300) || `Posts on ${title}`, link: publicUrl + pathOfAccount(account), posts }
}

const ofTag = async (tag: string, { publicUrl, title }: ServerFacts, api: Api): Promise<Channel> => {
  const name = encodeURIComponent(tag)
  return { title: `#${tag}`, description: `Posts about #${tag} on ${title}`, link: `${publicUrl}/tags/${name}`, posts: await api.v1.timelines.tag.$select(name).list() }
}

/** Returns the feed at a path such as `/@ada.rss` or `/tags/birds.rss`. Undefined for other paths. */
export const feedOf = async (path: string, server: ServerFacts, api: Api) => {
  const match = path.endsWith(".rss") ? findRoute(path.slice(0, -".rss".length)) : undefined
  if (match === undefined || !["profile", "tag"].includes(match.route.name)) return undefined
  const { name: acct, tag } = match.params
  try {
    const channel = acct === undefined ? await ofTag(tag!, server, api) : await ofAccount(acct, server, api)
    return { status: 200, type: "application/rss+xml; charset=utf-8", body: rss(channel, server.publicUrl + path) }
  } catch (error) {
    if (!(error instanceof MastoHttpError)) throw error
    // After a 404, feed readers would drop the feed.
    return error.statusCode < 500 ? undefined : { status: error.statusCode, type: "text/plain; charset=utf-8", body: error.message }
  }
}
