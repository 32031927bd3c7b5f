/** An app's own id for a post. It becomes the post's request key, and such keys never expire. */
import { Schema } from "effect"
import type { AppId } from "../ids/Ids.ts"
import * as Parts from "./Parts.ts"
import type { PostDraft } from "./Post.ts"

/** In UTF-16 code units. With the app's id it must fit into a request key. */
const lengthMax = 128

export const ExternalId = Schema.String.check(
  Schema.makeFilter((text) =>
    (text !== "" && text.length <= lengthMax && text.isWellFormed() && !/\p{Cc}/u.test(text)) ||
    `expected 1 to ${lengthMax} characters, and no control characters`
  )
)

/** The indexes of `write_keys` tell these keys from the others by their start. */
export const requestKey = (app: AppId, externalId: string): string => `x:${app}:${externalId}`

/** Undefined for a draft without an external id. */
export const requestKeyOf = ({ app, parts }: Pick<PostDraft, "app" | "parts">): string | undefined => {
  const externalId = parts === undefined ? undefined : Parts.read(parts).externalId
  return externalId === undefined || app === undefined ? undefined : requestKey(app, externalId)
}

/** An export names a post without an id of the app by this and our id. */
export const standInPrefix = "rookery:"
