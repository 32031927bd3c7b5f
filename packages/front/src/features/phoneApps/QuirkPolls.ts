/** Tells what the author changed in a poll from what a phone app's editor left out or filled in. */
import type { Poll } from "@rookery/domain/polls/Poll"
import * as Parts from "@rookery/domain/posts/Parts"
import type { Post } from "@rookery/domain/posts/Post"
import * as PollInput from "../polls/PollInput.ts"
import type { StatusInput } from "../posts/StatusInput.ts"
import type { Quirks } from "./Quirks.ts"

type Sent = Exclude<StatusInput["poll"], undefined>

const hourSeconds = 3_600

/** The choices of `roundsPollDuration` in seconds, and its preset for a poll that outlasts them all. */
const durations = [0.5, 1, 6, 24, 72, 168].map((hours) => hours * hourSeconds)
const fallbackDuration = 24 * hourSeconds

/** The editor chose its preset when it opened, which may have been this long before the request. */
const editingMillis = 600_000
/** The editor opened at least this long after the post was last saved. A poll starts slightly later than its post. */
const openingMillis = 2_000

/** The same options, without other fields, leave a poll and its votes alone. */
const kept = ({ options }: Poll): Sent => ({ options })

/** Seconds that the editor sends if the author leaves the duration alone. */
const presetDuration = (quirks: Quirks, post: Post, { expiresAt }: Poll, now: number): number | undefined => {
  const sincePost = Math.floor((expiresAt - Parts.shownAt(post.id, post.parts)) / 1_000)
  if (quirks.has("resendsPollDuration")) return sincePost
  if (quirks.has("resendsLongerPollDuration")) return sincePost + 1
  if (!quirks.has("roundsPollDuration")) return undefined
  return durations.find((seconds) => now + seconds * 1_000 >= expiresAt) ?? fallbackDuration
}

const ofBlank = (quirks: Quirks, sent: Sent, current: Poll, now: number): Sent => {
  if (quirks.has("editsWithoutPoll")) return kept(current)
  if (!quirks.has("alwaysSendsPoll")) return sent
  // An editor that failed to load the poll sends the same as one that removed it. Votes cannot be restored.
  return current.expiresAt <= now || current.voters > 0 ? kept(current) : null
}

/** `now` is in milliseconds since 1970. */
export const translate = (quirks: Quirks, sent: Sent, post: Post, now: number): Sent => {
  const current = post.poll
  if (!sent || PollInput.isBlank(sent)) return current === undefined ? null : ofBlank(quirks, sent, current, now)
  const given = quirks.has("alwaysSendsPoll") ? { multiple: sent.multiple_answers === true, ...sent } : sent
  if (current === undefined) return given
  const preset = presetDuration(quirks, post, current, now)
  if (preset === undefined) return given
  const savedAt = post.editedAt ?? Parts.createdAt(post.id, post.parts)
  const earliestOpening = Math.max(now - editingMillis, savedAt + openingMillis)
  const presets = [preset, presetDuration(quirks, post, current, earliestOpening)]
  const isUntouched = presets.includes(Number(given.expires_in)) && given.multiple === current.multiple &&
    PollInput.hasSameOptions(given, current)
  return isUntouched ? kept(current) : { ...given, hide_totals: current.hideTotals }
}
