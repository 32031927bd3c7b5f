/** Translates a phone app's new post, or its edit of a post, into the documented request with the same meaning. */
import type { Post } from "@rookery/domain/posts/Post"
import * as Input from "../../http/input/Input.ts"
import type { StatusInput } from "../posts/StatusInput.ts"
import * as FileLinks from "./FileLinks.ts"
import * as QuirkPolls from "./QuirkPolls.ts"
import type { Quirks } from "./Quirks.ts"

const mediaIdsOf = (quirks: Quirks, { media_ids }: StatusInput, current: Post) => {
  const sent = media_ids ?? (quirks.has("omitsEmptyMediaIds") ? [] : null)
  if (sent === null || !quirks.has("editsWithoutFiles")) return sent
  return [...Input.asList<bigint | "">(sent), ...current.media.filter(({ file }) => file).map(({ id }) => id)]
}

/** Null lets the content warning decide. */
const sensitiveOf = (sent: StatusInput, current: Post): true | null =>
  sent.sensitive || (current.sensitive && current.spoiler === "") || null

export const translateNew = (quirks: Quirks | undefined, sent: StatusInput): StatusInput =>
  quirks?.has("warnsWithoutSensitive") && sent.spoiler_text?.trim() ? { ...sent, sensitive: true } : sent

/** `now` is in milliseconds since 1970. */
export const translate = (quirks: Quirks | undefined, sent: StatusInput, current: Post, now: number): StatusInput =>
  quirks === undefined || typeof sent.status !== "string" ? sent : {
    ...sent,
    media_ids: mediaIdsOf(quirks, sent, current),
    poll: QuirkPolls.translate(quirks, sent.poll ?? null, current, now),
    ...quirks.has("editsContent") && { status: FileLinks.removedFrom(sent.status, current.media) },
    ...quirks.has("editsWithoutSensitive") && { sensitive: sensitiveOf(sent, current) },
    ...quirks.has("editsWarningIfSensitive") && !current.sensitive &&
      { spoiler_text: sent.spoiler_text || current.spoiler }
  }
