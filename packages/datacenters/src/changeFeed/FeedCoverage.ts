/** Knows since when a front has received each owner's change feed without a gap. Times are by `performance.now()`. */
import { type Datacenters, ownerOf } from "../Datacenters.ts"
import * as FeedMessage from "./FeedMessage.ts"

type Position = Pick<FeedMessage.Changes, "epoch" | "follows" | "hasMore" | "sequence">

export interface FeedCoverage {
  /** Returns false for a message that a later one has overtaken. Its totals are outdated. */
  readonly record: (owner: number, message: Position) => boolean
  /** Whether the feed has named every change of a post or an account from `since` until a few seconds ago. */
  readonly covers: (id: bigint, since: number) => boolean
}

interface Received extends Position {
  readonly firstAt: number
  /** When the last message arrived that left no change unsent. */
  readonly lastAt: number
}

/** A feed that is silent for this long covers nothing, until it continues without a gap. */
const silenceMillis = 5 * FeedMessage.intervalMillis

export const make = (datacenters: Datacenters): FeedCoverage => {
  const received = new Map<number | undefined, Received>()
  return {
    record: (owner, { epoch, sequence, follows = sequence - 1, hasMore = false }) => {
      const now = performance.now()
      const before = received.get(owner)
      if (before?.epoch === epoch && before.sequence >= sequence) return false
      const isNext = before?.epoch === epoch && before.sequence >= follows
      const { firstAt, lastAt } = isNext ? before : { firstAt: now, lastAt: -Infinity }
      received.set(owner, { epoch, sequence, firstAt, lastAt: hasMore ? lastAt : now })
      return true
    },
    covers: (id, since) => {
      const feed = received.get(ownerOf(datacenters, id))
      return feed !== undefined && feed.firstAt <= since && performance.now() - feed.lastAt < silenceMillis
    }
  }
}
