/** Fetches from another datacenter what a restored one lacks. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import type { GossipContext } from "../gossip/GossipContext.ts"
import { buckets, type GossipKind, type GossipRange } from "../gossip/GossipStore.ts"
import * as OwnerRequests from "../gossip/OwnerRequests.ts"
import * as RangePages from "../gossip/RangePages.ts"
import * as Repair from "../gossip/Repair.ts"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as PostContentCodec from "../messages/PostContentCodec.ts"
import * as RejoinRequests from "../messages/requests/RejoinRequests.ts"
import * as ReplicationRequests from "../messages/requests/ReplicationRequests.ts"
import type { PostContent } from "../posts/PostContent.ts"
import { Refused } from "../Refused.ts"
import { nameOf } from "../Topology.ts"

const askMillis = 30_000

const wholeRange = (kind: GossipKind, origin: number, asker: number): GossipRange => {
  const range = { kind, origin, asker, from: 0n, to: Snowflake.idMax, deletedAfter: 0 }
  return RangePages.isPaged(range) ? range : { ...range, to: buckets }
}

/** A pass that ends only when it has compared everything. No server runs, so nobody listens. */
const fullPass = (context: GossipContext, other: number): Repair.Pass => ({
  ...Repair.pass(context, { onApplied: () => Effect.void }, other),
  asksMax: Infinity
})

/** Applies the records of `other` that differ here. Returns whether any did. */
export const repair = Effect.fnUntraced(function*(context: GossipContext, other: number, kind: GossipKind) {
  const pass = fullPass(context, other)
  yield* Repair.compare(pass, [wholeRange(kind, other, context.datacenters.own)])
  return pass.repaired > 0
})

/** The stream of `other` does not repeat the messages that the lost database acknowledged. */
export const catchUp = (context: GossipContext, other: number, kind: GossipKind) =>
  Effect.asVoid(repair(context, other, kind))

const copiesOfRange = Effect.fnUntraced(function*(context: GossipContext, range: GossipRange) {
  const name = nameOf(context, range.asker)
  const request = JsonMessage.encode(RejoinRequests.ChangesRequest, OwnerRequests.rangeOf(range))
  const answer = yield* context.links.ask(name, RejoinRequests.names.changes, request, askMillis)
  // Accept only what this datacenter could have sent to the other one.
  const decoded = ReplicationRequests.decodeChanges({ ...context.datacenters, own: range.asker }, range.origin, answer)
  // Nobody would send a skipped record again, since this datacenter is its owner.
  if (decoded._tag === "Changes" && decoded.unknown === undefined) return decoded.changes
  const reason = decoded._tag === "Refused" ? decoded.reason : "unknown"
  return yield* new Refused({
    message: `${name} sent records that cannot be used (${reason}): check that versions and topologies are the same`
  })
})

/**
 * Compares this datacenter's records with the copies in `other`. Calls `onPage` with the copies of each range that
 * differs.
 */
export const copies = (context: GossipContext, other: number, kind: GossipKind, onPage: Repair.Source["onPage"]) => {
  const source: Repair.Source = {
    digests: (ranges) => OwnerRequests.digests(context, other, ranges, RejoinRequests.names.digest),
    changes: (range) => copiesOfRange(context, range),
    onPage
  }
  return Repair.compare({ ...fullPass(context, other), source }, [wholeRange(kind, context.datacenters.own, other)])
}

/**
 * Returns the texts of these versions of posts that any of `others` has in its cache. At most
 * `PostContentCodec.wantsMax`.
 */
export const contents = Effect.fnUntraced(
  function*(context: GossipContext, others: ReadonlyArray<number>, wants: ReadonlyArray<PostContentCodec.Want>) {
    const found = new Map<PostId, PostContent>()
    for (const other of others) {
      let rest = wants.filter(({ id }) => !found.has(id))
      while (rest.length > 0) {
        const bytes = yield* context.links.ask(
          nameOf(context, other),
          RejoinRequests.names.content,
          PostContentCodec.encodeWants(rest),
          askMillis
        )
        const answer = yield* Effect.try(() => PostContentCodec.decodeAnswer(bytes))
        for (const content of answer.contents) found.set(content.id, content)
        rest = answer.contents.length === 0 ? [] : rest.filter(({ id }) => answer.later.includes(id))
      }
    }
    return found
  }
)

/** Reads all pages of votes, usernames or moves. */
export const forEachPage = Effect.fnUntraced(function*<Key, Row, ReadError, UseError>(
  read: (
    after: Key | null
  ) => Effect.Effect<{ readonly rows: ReadonlyArray<Row>; readonly next: Key | null }, ReadError>,
  use: (rows: ReadonlyArray<Row>) => Effect.Effect<unknown, UseError>
) {
  let page = yield* read(null)
  yield* use(page.rows)
  while (page.next !== null) {
    page = yield* read(page.next)
    yield* use(page.rows)
  }
})
