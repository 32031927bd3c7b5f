/**
 * Keeps a front from streaming an older version of a post after an edit or a deletion (I3, I6). Catch-ups, retries and
 * the events of lists and groups load their posts concurrently, so a later event can finish first. All streams of the
 * front share one guard.
 */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import type { Hydrated } from "../../../read/Hydration.ts"

/** The posts that a frame shows. */
export type Versions = ReadonlyArray<{ readonly id: bigint; readonly version: number }>

export const versionsOf = (item: Hydrated | undefined): Versions =>
  item === undefined ? [] : [item.rendered.post, ...versionsOf(item.inner)]

/**
 * Call just before a write. Records the versions as sent, or returns false if a newer version has overtaken the load,
 * which must then be repeated.
 */
export type Admit = (versions: Versions) => boolean

export interface VersionGuard {
  /** Call before loading posts. Earlier events do not count, since the load sees their changes. */
  readonly begin: () => Admit
  readonly noteDeletion: (post: bigint) => void
}

interface Newest {
  /** Infinity for a deleted post. */
  readonly version: number
  /** Loads up to this sequence number began before the version was recorded. */
  readonly lastLoad: number
}

/** Edited or deleted posts that are remembered. An entry matters only while an earlier load runs. */
const postsMax = 10_000

export const make = (): VersionGuard => {
  const byPost = new Map<bigint, Newest>()
  let lastLoad = 0
  const record = (id: bigint, version: number): void => RecentKeys.put(byPost, id, { version, lastLoad }, postsMax)

  const begin = (): Admit => {
    const thisLoad = ++lastLoad
    const admitOne = ({ id, version }: Versions[number]): boolean => {
      const newest = byPost.get(id)
      if (newest !== undefined && newest.version > version) return thisLoad > newest.lastLoad
      const isRecorded = newest?.version === version && newest.lastLoad === lastLoad
      if (version > 1 && !isRecorded) record(id, version)
      return true
    }
    return (versions) => versions.every(admitOne)
  }

  return { begin, noteDeletion: (post) => record(post, Infinity) }
}
