/** Decides which link of a post gets a preview. */
import * as PostText from "../formatting/PostText.ts"
import * as Snowflake from "../ids/Snowflake.ts"
import * as Parts from "../posts/Parts.ts"
import type { Post } from "../posts/Post.ts"
import type * as TextTokens from "../text/TextTokens.ts"
import { type Card, lengthsMax } from "./Card.ts"

/** A post or a profile of this server. */
export type OwnLink =
  | { readonly kind: "post"; readonly id: bigint }
  | { readonly kind: "profile"; readonly username: string }

export type Link = OwnLink | { readonly kind: "page"; readonly url: string }

type Linking = Pick<Post, "media" | "parts" | "text">

/** As `PostText.read` returns them. */
type Tokens = ReadonlyArray<TextTokens.Part>

const isTracking = (parameter: string): boolean => /^(?:utm_[a-z]+|fbclid|gclid|mc_eid|msclkid)=/.test(parameter)

/** Returns the URL without what only tells its readers apart, so that a page has one. Undefined if it is too long. */
export const normalised = ({ origin, pathname, search }: URL): string | undefined => {
  const query = search.slice(1).split("&").filter((parameter) => !isTracking(parameter)).join("&")
  const url = `${origin}${pathname}${query === "" ? "" : `?${query}`}`
  return url.length <= lengthsMax.url ? url : undefined
}

const ownLinkOf = ({ pathname }: URL): OwnLink | undefined => {
  const [, username, post] = /^\/(?:@|users\/)([\w.-]{1,64})(?:\/(?:statuses\/)?(\d{1,19}))?\/?$/.exec(pathname) ?? []
  if (post === undefined) return username === undefined ? undefined : { kind: "profile", username }
  const id = Snowflake.parse(post)
  return id === undefined ? undefined : { kind: "post", id }
}

/** A post with attachments or a quote has no preview, since they take its place. */
const urlsOf = (post: Linking, { quote }: Parts.Parts, tokens: Tokens): ReadonlyArray<URL> => {
  if (post.media.length > 0 || quote !== undefined) return []
  const words = PostText.wordsOf(post)
  return tokens.flatMap(({ end, kind, start }) => kind === "link" ? [new URL(words.slice(start, end))] : [])
}

const partsOf = ({ parts }: Linking): Parts.Parts => parts === undefined ? {} : Parts.read(parts)

/** Returns the links that can have a preview, in order. `ownHost` includes the port, as in `URL`. */
export const linksOf = (
  post: Linking,
  ownHost: string,
  tokens: Tokens = PostText.read(post).tokens
): ReadonlyArray<Link> =>
  urlsOf(post, partsOf(post), tokens).flatMap((parsed): ReadonlyArray<Link> | Link => {
    if (parsed.host === ownHost) return ownLinkOf(parsed) ?? []
    const url = normalised(parsed)
    return url === undefined ? [] : { kind: "page", url }
  })

/** Returns the link whose preview the post shows: that of its stored card, or one of this server, or else the first. */
export const linkOf = (post: Linking, ownHost: string, tokens?: Tokens): Link | undefined => {
  const links = linksOf(post, ownHost, tokens)
  const stored = links.length > 1 ? partsOf(post).card?.link : undefined
  return links.find((link) => link.kind === "page" && link.url === stored) ??
    links.find((link) => link.kind !== "page") ?? links[0]
}

/** Returns where a card leads: to its link as it was posted, with the fragment. Undefined if the post does not show it. */
export const targetOf = (
  post: Linking,
  { link }: Card,
  tokens: Tokens = PostText.read(post).tokens
): string | undefined => {
  const posted = urlsOf(post, {}, tokens).find((url) => normalised(url) === link)
  return posted && link + posted.hash
}

/** Returns the stored card, if it belongs to the post's link. */
export const cardOf = ({ parts }: Linking, link: Link | undefined): Card | undefined => {
  if (link?.kind !== "page" || parts === undefined) return undefined
  const { card } = Parts.read(parts)
  return card?.link === link.url ? card : undefined
}

/** Whether the page is on one of a person's attribution domains, or on a subdomain of one. */
export const isAttributable = (url: string, domains: ReadonlyArray<string>): boolean => {
  const host = `.${new URL(url).hostname}`
  return domains.some((domain) => host.endsWith(`.${URL.parse(`http://${domain}`)?.hostname ?? domain}`))
}
