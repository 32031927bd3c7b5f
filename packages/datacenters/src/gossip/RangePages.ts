/**
 * Reads the records of a range page by page. Each answer is limited. The next request starts after the last record of
 * the previous page.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { ReplicatedChange } from "../messages/ReplicatedChange.ts"
import * as ReplicationRequests from "../messages/requests/ReplicationRequests.ts"
import type { GossipRange, GossipStore } from "./GossipStore.ts"

export interface Page {
  /** The part of the range that `changes` cover completely. */
  readonly range: GossipRange
  readonly changes: ReadonlyArray<ReplicatedChange>
  /** The part that is still to be requested. Undefined after the last page. */
  readonly rest: GossipRange | undefined
  /** Number of records after this page, as counted by the origin. */
  readonly left: number
}

/**
 * Whether a range can be read in pages. Records with an id arrive in its order. Relations are grouped by bucket, and
 * their ranges are split until they fit into one answer.
 */
export const isPaged = ({ kind }: GossipRange): boolean =>
  kind === "posts" || kind === "direct" || kind === "accounts" || kind === "counts" || kind === "accountCounts" ||
  kind === "polls" || kind === "references"

const keyOf = (change: ReplicatedChange): bigint | undefined => {
  if (change._tag === "Counts") return change.post
  return "id" in change ? change.id : undefined
}

const page = (range: GossipRange, counted: number, changes: ReadonlyArray<ReplicatedChange>): Page => {
  const last = changes.at(-1)
  const key = last === undefined || !isPaged(range) ? undefined : keyOf(last)
  const left = counted - changes.length
  if (key === undefined || left <= 0 || key + 1n >= range.to) return { range, changes, rest: undefined, left: 0 }
  return { range: { ...range, to: key + 1n }, changes, rest: { ...range, from: key + 1n }, left }
}

/**
 * Returns the first page. `counted` is the number of records in the whole range, by its digest. The next comparison
 * finds newer records.
 */
export const first = (range: GossipRange, counted: number, changes: ReadonlyArray<ReplicatedChange>): Page =>
  page(range, counted, changes)

export const next = ({ left, rest }: Page, changes: ReadonlyArray<ReplicatedChange>): Page => page(rest!, left, changes)

/** Returns posts that this datacenter has in this part of the range, but the origin did not send. */
export const missingAtOrigin = (gossip: GossipStore["Service"], { changes, range }: Page) =>
  Effect.gen(function*() {
    if (range.kind !== "posts" && range.kind !== "direct" && range.kind !== "references") return []
    const sent = new Set<bigint>(
      changes.flatMap((change) => change._tag === "Post" || change._tag === "Tombstone" ? [change.id] : [])
    )
    const keys = yield* gossip.keys(range, ReplicationRequests.changesMax)
    return keys.filter(({ key }) => !sent.has(key)).map(({ key }) => key as PostId)
  })
