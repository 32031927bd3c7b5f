/**
 * An app's own ids where the API takes one of ours: `ext:ACCOUNT` for an account, and `ext:AUTHOR:POST` for a post. Both
 * ids may have colons, so AUTHOR is percent-encoded.
 */
import { Result, Schema } from "effect"
import { ExternalId } from "../posts/ExternalIds.ts"
import * as Apps from "./Apps.ts"

export const prefix = "ext:"

export interface PostReference {
  /** Empty for the caller. */
  readonly author: string
  readonly externalId: string
}

const isIdOfPost = Schema.is(ExternalId)

/** Undefined if the text is no such reference. */
export const parsePost = (text: string): PostReference | undefined => {
  const colon = text.indexOf(":", prefix.length)
  if (!text.startsWith(prefix) || colon === -1) return undefined
  const author = Result.getOrUndefined(Result.try(() => decodeURIComponent(text.slice(prefix.length, colon))))
  const externalId = text.slice(colon + 1)
  return author !== undefined && (author === "" || Apps.isExternalId(author)) && isIdOfPost(externalId)
    ? { author, externalId }
    : undefined
}
