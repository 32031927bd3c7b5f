/** Translates a phone app's edit of a post into the documented request with the same meaning. */
import type { Post } from "@rookery/domain/internal/posts/Post"
import * as Input from "../../http/input/Input.ts"
import * as PollInput from "../polls/PollInput.ts"
import type { StatusInput } from "../posts/StatusInput.ts"
import * as FileLinks from "./FileLinks.ts"
import type { Quirks } from "./Quirks.ts"

const mediaIdsOf = (quirks: Quirks, { media_ids }: StatusInput, current: Post) => {
  const sent = media_ids ?? (quirks.has("omitsEmptyMediaIds") ? [] : null)
  if (sent === null || !quirks.has("editsWithoutFiles")) return sent
  return [...Input.asList<bigint | "">(sent), ...current.media.filter(({ file }) => file).map(({ id }) => id)]
}

/** The same options, without other fields, leave a poll and its votes alone. */
const kept = (poll: Post["poll"]) => poll === undefined ? null : { options: poll.options }

const pollOf = ({ poll: sent }: StatusInput, { poll: current }: Post, now: number) => {
  if (sent && !PollInput.isBlank(sent)) {
    return { multiple: sent.multiple_answers ?? null, hide_totals: current?.hideTotals ?? null, ...sent }
  }
  return current !== undefined && current.expiresAt <= now ? kept(current) : null
}

/** `now` is in milliseconds since 1970. */
export const translate = (quirks: Quirks | undefined, sent: StatusInput, current: Post, now: number): StatusInput =>
  quirks === undefined || typeof sent.status !== "string" ? sent : {
    ...sent,
    media_ids: mediaIdsOf(quirks, sent, current),
    ...quirks.has("editsContent") && { status: FileLinks.removedFrom(sent.status, current.media) },
    ...quirks.has("editsWithoutPoll") && { poll: sent.poll ?? kept(current.poll) },
    ...quirks.has("alwaysSendsPoll") && { poll: pollOf(sent, current, now) }
  }
