/** Decides which link of a post gets a preview. */
import * as Snowflake from "../ids/Snowflake.ts"
import * as Parts from "../posts/Parts.ts"
import type { Post } from "../posts/Post.ts"
import * as TextTokens from "../text/TextTokens.ts"
import { type Card, lengthsMax } from "./Card.ts"

/** A post or a profile of this server. */
export type OwnLink =
  | { readonly kind: "post"; readonly id: bigint }
  | { readonly kind: "profile"; readonly username: string }

export type Link = OwnLink | { readonly kind: "page"; readonly url: string }

type Linking = Pick<Post, "media" | "parts" | "text">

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

/**
 * Returns the first link that can have a preview. A post with attachments or a quote has none, since they take its
 * place. `ownHost` includes the port, as in `URL`.
 */
export const linkOf = (
  { media, parts, text }: Linking,
  ownHost: string,
  tokens: ReadonlyArray<TextTokens.Part> = TextTokens.parse(text)
): Link | undefined => {
  if (media.length > 0) return undefined
  for (const { end, kind, start } of tokens) {
    if (kind !== "link") continue
    const parsed = new URL(text.slice(start, end))
    const url = parsed.host === ownHost ? undefined : normalised(parsed)
    const link = parsed.host === ownHost ? ownLinkOf(parsed) : url && { kind: "page" as const, url }
    if (link) return parts !== undefined && Parts.read(parts).quote !== undefined ? undefined : link
  }
  return undefined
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
