/** Reads what a public page shows, and describes the page for other programs. */
import type { QueryClient } from "@tanstack/react-query"
import { MastoHttpError } from "masto"
import type { Account, Api, Post } from "../api/Api.ts"
import { loadedPosts } from "../api/Cache.ts"
import {
  accountQuery,
  instanceQuery,
  pinnedQuery,
  postQuery,
  searchQuery,
  threadQuery,
  timelineQuery,
  trendingTagsQuery
} from "../api/Queries.ts"
import { aboutQuery } from "../community/Queries.ts"
import { directoryQuery, membersQuery } from "../groups/DirectoryQueries.ts"
import { mayRead, pathOfGroup } from "../groups/Group.ts"
import { groupQuery } from "../groups/Queries.ts"
import { trendingLinksQuery } from "../links/Queries.ts"
import { isForVisitors, isMembersOnly } from "../logIn/MembersOnly.ts"
import type { Match } from "../navigation/Page.ts"
import { nameOf, pathOfAccount, pathOfPost } from "../posts/Addresses.ts"
import { plainText } from "../posts/PlainText.ts"
import { emojiIn, type Reaction, reactionsQuery } from "../posts/Reactions.ts"
import { peopleQuery } from "../relations/PeopleLists.ts"
import { orderOf } from "../replies/Order.ts"
import { editsQuery } from "../write/Queries.ts"
import type { Head } from "./Document.ts"
import type { ServerFacts } from "./Renderer.ts"
import { descriptionOf, headlineOf, shorten, shownPictures, titleOf } from "./Summary.ts"

export interface Prepared {
  readonly status: number
  readonly head: Head
  /** Where the page is now. */
  readonly location?: string
  /** Whether only members may see the page. */
  readonly needsLogIn?: boolean
}

interface Context {
  readonly params: Readonly<Record<string, string>>
  readonly query: URLSearchParams
  readonly server: ServerFacts
  readonly queries: QueryClient
  readonly api: Api
}

const found = (head: Head): Prepared => ({ status: 200, head })

const moved = (location: string, status = 301): Prepared => ({
  status,
  head: { title: "", description: "", canonical: "" },
  location
})

const pictureOf = (post: Post): NonNullable<Head["image"]> => {
  const picture = shownPictures(post).find(({ type }) => type !== "audio" && type !== "unknown")
  const url = picture?.previewUrl ?? picture?.url
  if (picture === undefined || !url) return { url: post.account.avatarStatic, alt: "" }
  const small = picture.meta?.small
  return {
    url,
    alt: picture.description ?? "",
    ...(small === undefined ? {} : { width: small.width, height: small.height })
  }
}

const preparePost = async ({ api, params, queries, query, server }: Context): Promise<Prepared> => {
  const post = await queries.fetchQuery(postQuery(api, params["id"]!))
  const shown = post.reblog ?? post
  const path = pathOfPost(shown)
  // Each post has one address. Old or mistyped names lead to it.
  if (params["name"] !== shown.account.acct || post !== shown) return moved(path)
  await queries.prefetchQuery(threadQuery(api, shown.id, false, orderOf(shown, query)))
  return found({
    kind: "article",
    title: `${titleOf(shown.account)}: ${headlineOf(shown, 60)}`,
    description: descriptionOf(shown, 300),
    canonical: server.publicUrl + path,
    publishedAt: shown.createdAt,
    isHidden: shown.account.noindex || shown.visibility !== "public",
    image: pictureOf(shown)
  })
}

const prepareEdits = async ({ api, params, queries, server }: Context): Promise<Prepared> => {
  await queries.fetchQuery(editsQuery(api, params["id"]!))
  return found({ title: server.title, description: "", canonical: "", isHidden: true })
}

const prepareReactions =
  (kind: Reaction) => async ({ api, params, queries, query, server }: Context): Promise<Prepared> => {
    const post = await queries.fetchQuery(postQuery(api, params["id"]!))
    const shown = post.reblog ?? post
    await queries.prefetchInfiniteQuery(reactionsQuery(api, shown.id, kind, emojiIn(query, shown, kind)))
    return found({ title: server.title, description: "", canonical: "", isHidden: true })
  }

const describeAccount = (account: Account, server: ServerFacts): Head => ({
  kind: "profile",
  title: titleOf(account),
  description: shorten(plainText(account.note), 300) || `${nameOf(account)} on ${server.title}`,
  canonical: server.publicUrl + pathOfAccount(account),
  feed: `${pathOfAccount(account)}.rss`,
  isHidden: account.noindex,
  image: { url: account.avatarStatic, alt: "" }
})

const hasGroupPage = ({ group, suspended }: Account): boolean => group && suspended !== true

const prepareProfile = async ({ api, params, query, queries, server }: Context): Promise<Prepared> => {
  const account = await queries.fetchQuery(accountQuery(api, params["name"]!))
  // The profile shows a group while it is suspended, so browsers must not keep either redirect.
  if (hasGroupPage(account)) return moved(pathOfGroup(account), 302)
  if (params["name"] !== account.acct) return moved(pathOfAccount(account))
  const asked = query.get("show")
  const show = asked === "replies" || asked === "media" ? asked : "posts"
  await Promise.all([
    queries.prefetchInfiniteQuery(timelineQuery(api, { kind: "account", id: account.id, show })),
    queries.prefetchQuery(pinnedQuery(api, account.id))
  ])
  return found(describeAccount(account, server))
}

const prepareGroup = async ({ api, params, query, queries, server }: Context): Promise<Prepared> => {
  const account = await queries.fetchQuery(accountQuery(api, params["name"]!))
  if (!hasGroupPage(account)) return moved(pathOfAccount(account), 302)
  const { id } = account
  const isOpen = mayRead(await queries.fetchQuery(groupQuery(api, id)))
  if (isOpen) {
    await (query.get("show") === "members" ? queries.prefetchInfiniteQuery(membersQuery(api, id)) : Promise.all([
      queries.prefetchInfiniteQuery(
        timelineQuery(api, { kind: "group", id, ...query.get("show") !== "replies" && { asThreads: true } })
      ),
      queries.prefetchQuery(pinnedQuery(api, id))
    ]))
  }
  const { feed: _feed, ...withoutFeed } = describeAccount(account, server)
  const head = isOpen ? describeAccount(account, server) : { ...withoutFeed, isHidden: true }
  return found({ ...head, canonical: server.publicUrl + pathOfGroup(account) })
}

/** Followers, or the people whom somebody follows. */
const preparePeople =
  (kind: "followers" | "following") => async ({ api, params, queries, server }: Context): Promise<Prepared> => {
    const account = await queries.fetchQuery(accountQuery(api, params["name"]!))
    await queries.prefetchInfiniteQuery(peopleQuery(api, { kind, id: account.id }))
    return found({
      ...describeAccount(account, server),
      canonical: `${server.publicUrl}${pathOfAccount(account)}/${kind}`,
      isHidden: true
    })
  }

const prepareTag = async ({ api, params, queries, server }: Context): Promise<Prepared> => {
  const tag = params["tag"]!
  await queries.prefetchInfiniteQuery(timelineQuery(api, { kind: "tag", tag }))
  const path = `/tags/${encodeURIComponent(tag)}`
  return found({
    title: `#${tag} · ${server.title}`,
    description: `Posts about #${tag} on ${server.title}`,
    canonical: server.publicUrl + path,
    feed: `${path}.rss`
  })
}

const plain = (path: string, title?: string) => ({ server }: Context): Prepared =>
  found({
    title: title === undefined ? server.title : `${title} · ${server.title}`,
    description: server.description,
    canonical: server.publicUrl + path
  })

/** Reads what `Popular.tsx` shows to visitors. */
const readPopular = async ({ api, queries }: Context): Promise<void> => {
  const popular = { kind: "popular" } as const
  await queries.prefetchInfiniteQuery(timelineQuery(api, popular))
  if (!loadedPosts(queries, popular)?.length) {
    await queries.prefetchInfiniteQuery(timelineQuery(api, { kind: "public" }))
  }
}

const prepareStart = async (context: Context): Promise<Prepared> => {
  await readPopular(context)
  return plain("/")(context)
}

const prepareExplore = async (context: Context): Promise<Prepared> => {
  await Promise.all([readPopular(context), context.queries.prefetchQuery(trendingLinksQuery(context.api))])
  return plain("/explore", "Explore")(context)
}

const prepareLink = async ({ api, queries, query, server }: Context): Promise<Prepared> => {
  await queries.prefetchInfiniteQuery(timelineQuery(api, { kind: "link", url: query.get("url") ?? "" }))
  return found({ title: `Shared links · ${server.title}`, description: "", canonical: "", isHidden: true })
}

const preparePublic = async (context: Context): Promise<Prepared> => {
  await context.queries.prefetchInfiniteQuery(timelineQuery(context.api, { kind: "public" }))
  return plain("/public", "Explore")(context)
}

const prepareGroups = async (context: Context): Promise<Prepared> => {
  await context.queries.prefetchInfiniteQuery(directoryQuery(context.api, ""))
  return plain("/groups", "Groups")(context)
}

const prepareAbout = async (context: Context): Promise<Prepared> => {
  await context.queries.prefetchQuery(aboutQuery(context.api))
  return plain("/about", "About")(context)
}

const prepareSearch = async (context: Context): Promise<Prepared> => {
  const text = (context.query.get("q") ?? "").trim()
  await (text === "" ? readPopular(context) : context.queries.prefetchQuery(searchQuery(context.api, text)))
  const { head } = plain("/search", "Search")(context)
  return found({ ...head, isHidden: true })
}

/**
 * How to prepare each public page, by the name of its route. Others show only their frame until the app has started.
 */
const pages: Readonly<Record<string, (context: Context) => Prepared | Promise<Prepared>>> = {
  start: prepareStart,
  explore: prepareExplore,
  link: prepareLink,
  post: preparePost,
  edits: prepareEdits,
  likes: prepareReactions("likes"),
  reposts: prepareReactions("reposts"),
  profile: prepareProfile,
  followers: preparePeople("followers"),
  following: preparePeople("following"),
  groups: prepareGroups,
  group: prepareGroup,
  tag: prepareTag,
  public: preparePublic,
  search: prepareSearch,
  about: prepareAbout
}

const missing = (server: ServerFacts, status = 404): Prepared => ({
  status,
  head: {
    title: status < 500 ? `Not found · ${server.title}` : server.title,
    description: "",
    canonical: "",
    isHidden: true
  }
})

/** Reads everything that the page needs into `queries`. If the API fails, the page's status is that of the API. */
export const prepare = async (
  match: Match | undefined,
  query: URLSearchParams,
  server: ServerFacts,
  queries: QueryClient,
  api: Api
): Promise<Prepared> => {
  if (match === undefined) return missing(server)
  const common = Promise.all([queries.prefetchQuery(instanceQuery(api)), queries.prefetchQuery(trendingTagsQuery(api))])
  const page = pages[match.route.name]
  try {
    await common
    const needsLogIn = isMembersOnly(queries.getQueryData(instanceQuery(api).queryKey)) && !isForVisitors(match.route)
    if (page !== undefined && !needsLogIn) return await page({ params: match.params, query, server, queries, api })
    return {
      status: 200,
      needsLogIn,
      head: { title: server.title, description: server.description, canonical: "", isHidden: true }
    }
  } catch (error) {
    if (error instanceof MastoHttpError) return missing(server, error.statusCode)
    throw error
  }
}
