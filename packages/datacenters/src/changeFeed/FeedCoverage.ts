/** Knows since when a front has received each owner's change feed without a gap. Times are by `performance.now()`. */
import { type Datacenters, ownerOf } from "../Datacenters.ts"
import * as FeedMessage from "./FeedMessage.ts"

type Position = Pick<FeedMessage.Changes, "epoch" | "sequence">

export interface FeedCoverage {
  readonly record: (owner: number, message: Position) => void
  /** Whether the feed has named every change of a post or an account from `since` until a few seconds ago. */
  readonly covers: (id: bigint, since: number) => boolean
}

interface Received extends Position {
  readonly firstAt: number
  readonly lastAt: number
}

/** A feed that is silent for this long covers nothing, until it continues without a gap. */
const silenceMillis = 5 * FeedMessage.intervalMillis

export const make = (datacenters: Datacenters): FeedCoverage => {
  const received = new Map<number | undefined, Received>()
  return {
    record: (owner, { epoch, sequence }) => {
      const now = performance.now()
      const before = received.get(owner)
      const isNext = before?.epoch === epoch && before.sequence + 1 === sequence
      received.set(owner, { epoch, sequence, firstAt: isNext ? before.firstAt : now, lastAt: now })
    },
    covers: (id, since) => {
      const feed = received.get(ownerOf(datacenters, id))
      return feed !== undefined && feed.firstAt <= since && performance.now() - feed.lastAt < silenceMillis
    }
  }
}
