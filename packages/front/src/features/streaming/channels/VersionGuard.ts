/**
 * Keeps a stream from getting an older version of a post after an edit or a deletion (I3, I6). Catch-ups, retries and
 * the events of lists and groups load their posts concurrently, so a later event can finish first.
 */
import * as RecentKeys from "@rookery/domain/internal/structures/RecentKeys"

/** Call just before a write. False means that a newer version has overtaken the load, which must be repeated. */
export type Admit = (post: bigint, version: number) => boolean

export interface VersionGuard {
  /** Call before loading posts. Earlier events do not count, since the load sees their changes. */
  readonly begin: () => Admit
  readonly noteDeletion: (post: bigint) => void
}

interface Sent {
  readonly version: number
  /** The number of loads that had begun when the version was last sent. */
  readonly loads: number
}

/** Edited or deleted posts that are remembered. An entry matters only while an earlier load runs. */
const postsMax = 10_000

export const make = (): VersionGuard => {
  const newest = new Map<bigint, Sent>()
  let loads = 0
  const note = (post: bigint, version: number): void => RecentKeys.put(newest, post, { version, loads }, postsMax)

  const begin = (): Admit => {
    const load = ++loads
    return (post, version) => {
      const sent = newest.get(post)
      if (sent !== undefined && sent.version > version) return sent.loads < load
      const isNoted = sent?.version === version && sent.loads === loads
      if (version > 1 && !isNoted) note(post, version)
      return true
    }
  }

  return { begin, noteDeletion: (post) => note(post, Infinity) }
}
