/**
 * Keeps the cached contents of remote posts up to date: drops the copies of changed posts, and prefetches new posts of
 * authors with many local readers. The reading datacenter decides, so the owner needs no list of subscribers.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import type { AuthorStore } from "@rookery/store/author/AuthorStore"
import { type Cause, Effect, Queue } from "effect"
import * as Datacenters from "../Datacenters.ts"
import type { PostUpdate } from "../gossip/ApplyListener.ts"
import type { GossipContext } from "../gossip/GossipContext.ts"
import type { Want } from "../messages/PostContentCodec.ts"
import { type ReplicatedPost, sourceOf } from "../messages/ReplicatedChange.ts"

/**
 * How many authors are remembered as having many or few readers, and for how long in milliseconds. Authors with few
 * readers are checked more often.
 */
const authorsMax = 20_000
const manyMillis = 60_000
const fewMillis = 10_000

/** Maximum batches of new posts that wait. Further batches are not prefetched. */
const waitingMax = 64

/** Timeout for the contents of one owner, in milliseconds. A timeout does not affect other owners. */
const fetchMillisMax = 10_000

interface Known {
  readonly many: boolean
  readonly until: number
}

const makeReaders = (authors: AuthorStore["Service"], least: number) => {
  const known = new Map<AccountId, Known>()
  const load = (author: AccountId) =>
    Effect.map(authors.load(author), (row) => {
      const many = (row?.followers ?? 0) >= least
      RecentKeys.put(known, author, { many, until: performance.now() + (many ? manyMillis : fewMillis) }, authorsMax)
      return many
    })
  return (author: AccountId) =>
    Effect.suspend(() => {
      const remembered = known.get(author)
      return remembered !== undefined && remembered.until > performance.now()
        ? Effect.succeed(remembered.many)
        : load(author)
    })
}

/**
 * Returns the newest version of each post that is not deleted. Repair and repeated messages announce versions that are
 * known already. Cached copies of such versions must stay, since the copies are all that an owner can recover after a
 * loss (rejoin/AdoptPosts.ts).
 */
const currentVersions = (updates: ReadonlyArray<PostUpdate>): ReadonlyMap<PostId, number> => {
  const versions = new Map<PostId, number>()
  for (const update of updates) {
    if (update._tag === "Post") versions.set(update.id, Math.max(update.version, versions.get(update.id) ?? 0))
  }
  for (const update of updates) if (update._tag === "Tombstone") versions.delete(update.id)
  return versions
}

const notFetched = (cause: Cause.Cause<unknown>) => Effect.logDebug("contents were not prefetched", cause)

/** Fetches contents of posts from the owner into the cache. A failure is only logged. */
export type Fetch<E = unknown> = (owner: number, wants: ReadonlyArray<Want>) => Effect.Effect<void, E>

export const make = (context: GossipContext, authors: AuthorStore["Service"], fetch: Fetch) =>
  Effect.gen(function*() {
    const hasMany = makeReaders(authors, context.settings.prefetchFollowers)
    const waiting = yield* Queue.dropping<ReadonlyArray<ReplicatedPost>>(waitingMax)
    const fetchOf = (owner: number, own: ReadonlyArray<ReplicatedPost>) =>
      fetch(owner, own.map(({ id, version }) => ({ id, version }))).pipe(
        Effect.timeout(fetchMillisMax),
        Effect.tap(() => Effect.sync(() => void (Metrics.remoteContentPrefetches.value += own.length))),
        Effect.catchCause(notFetched)
      )
    const fetchFew = (changes: ReadonlyArray<ReplicatedPost>) =>
      Effect.gen(function*() {
        const many = new Set<AccountId>()
        for (const author of new Set(changes.map(sourceOf))) {
          if (yield* hasMany(author)) many.add(author)
        }
        const wanted = changes.filter((change) => many.has(sourceOf(change)) && change.repostOf === null)
        const byOwner = Map.groupBy(wanted, (change) => Datacenters.ownerOf(context.datacenters, change.id))
        for (const [owner, own] of byOwner) {
          if (owner === undefined) continue
          yield* fetchOf(owner, own)
        }
      })
    const round = Effect.flatMap(Jobs.idle(Queue.take(waiting)), fetchFew)
    yield* Jobs.start({ name: "remote-prefetch", everyMillis: 0, isQuiet: true }, round)
    /** Drops copies of edited and deleted posts, and the memory that a post was missing. */
    return (updates: ReadonlyArray<PostUpdate>): Effect.Effect<void> =>
      Effect.gen(function*() {
        yield* Effect.catch(
          context.copies.drop(updates.map((change) => change.id), currentVersions(updates)),
          (error) => Effect.logDebug("copies were not dropped", error)
        )
        const posts = updates.filter((change) => change._tag === "Post")
        if (posts.length > 0) Queue.offerUnsafe(waiting, posts)
      })
  })
