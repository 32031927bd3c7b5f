/** What a post says about quotes. */
import type { Entity, Post } from "../api/Api.ts"

export type QuotePolicy = Entity<"CredentialAccount">["source"]["quotePolicy"]

/** The quoted post. Undefined if the viewer does not get it, and inside another quote. */
export const quotedIn = ({ quote }: Pick<Post, "quote">): Post | undefined => quote?.quotedStatus ?? undefined

export const quotedIdIn = ({ quote }: Post): string | undefined => quote?.quotedStatusId ?? quote?.quotedStatus?.id

/** Copies that a browser kept from an earlier version have no `quoteApproval`. */
export const policyOf = ({ quoteApproval }: Partial<Post>): QuotePolicy | undefined =>
  quoteApproval ? quoteApproval.automatic.find((one) => one === "public" || one === "followers") ?? "nobody" : undefined

/** Removes the link that the server puts before a quote's text, for apps that do not know quotes. */
export const withoutQuoteLink = (html: string): string =>
  html.startsWith('<p class="quote-inline">') ? html.slice(html.indexOf("</p>") + "</p>".length) : html
