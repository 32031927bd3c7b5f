/**
 * Fetches the recent posts of an author, a group or a hashtag that has got its first follower or list here. Triggers
 * queue the work in `backfills`. The posts get rows without fan-out or notifications (RowSelection.ts); the followers'
 * home timelines load again instead.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import { int8s } from "@rookery/store/db/Statement"
import * as PendingWork from "@rookery/store/PendingWork"
import { groupOf } from "@rookery/store/posts/AudienceSql"
import { reloadWindow } from "@rookery/store/timelines/WindowReload"
import { Effect, type Latch } from "effect"
import { SqlClient } from "effect/sql"
import type { ApplyListener } from "../gossip/ApplyListener.ts"
import type { GossipContext } from "../gossip/GossipContext.ts"
import * as OwnerRequests from "../gossip/OwnerRequests.ts"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import { type ReplicatedChange, sourceOf } from "../messages/ReplicatedChange.ts"
import * as ReadRequests from "../messages/requests/ReadRequests.ts"
import { begin } from "../postgres/Apply.ts"
import * as FetchedPosts from "../restrictions/FetchedPosts.ts"
import { nameOf } from "../Topology.ts"
import * as StateRequests from "./StateRequests.ts"

interface Waiting {
  readonly id: bigint
  readonly author: AccountId | null
  readonly tag: string | null
  readonly below: bigint
  /** Whether it goes again over pages whose private posts were left out. */
  readonly isRepeat: boolean
}

const everyMillis = 1_000
/** The pause after a round without work. It bounds the rounds that changes of relations cause. */
const gatherMillis = 250
const ownersAtOnce = 4

const ownersWithWork = (sql: SqlClient.SqlClient) =>
  Effect.map(
    sql<{ number: number }>`
      SELECT number::int FROM gossip_datacenters
      WHERE NOT own AND EXISTS (SELECT FROM backfills WHERE datacenter = number OFFSET 0)`,
    (rows) => rows.map(({ number }) => number)
  )

/** Returns an owner's oldest backfills that have the same progress, and so can share a request. */
const next = (sql: SqlClient.SqlClient, owner: number) =>
  Effect.map(
    sql<Waiting>`
      SELECT id, author, tag, below, is_repeat AS "isRepeat" FROM backfills WHERE datacenter = ${owner}::smallint
      ORDER BY id LIMIT ${ReadRequests.tagsMax}`,
    (rows) => rows.filter(({ below }) => below === rows[0]!.below)
  )

/**
 * Waits for transactions that store posts of this owner, since they may skip the fan-out and rely on this reload of the
 * timelines. Authors without posts change no timeline.
 */
const finish = (sql: SqlClient.SqlClient, owner: number, done: ReadonlyArray<Waiting>) =>
  sql.withTransaction(Effect.gen(function*() {
    yield* begin(sql, owner)
    const readers = yield* sql<{ follower: AccountId }>`
      WITH done AS (DELETE FROM backfills WHERE id = ANY(${int8s(done.map(({ id }) => id))}) RETURNING author)
      SELECT DISTINCT f.follower FROM done JOIN follows f ON f.followee = done.author AND f.active
      WHERE EXISTS (SELECT FROM posts p WHERE p.author = done.author AND p.deleted_at IS NULL)
        OR EXISTS (SELECT FROM posts p WHERE ${
          sql.literal(groupOf("p"))
        } = done.author AND p.deleted_at IS NULL) ORDER BY 1`
    const rows = yield* Effect.forEach(readers, ({ follower }) => reloadWindow(sql, follower))
    // No actor is notified of these outbox rows, so the sweeper may claim the rows at once.
    yield* sql`UPDATE outbox SET claimed_until = clock_timestamp() WHERE id = ANY(${
      int8s(rows.flatMap((id) => id ?? []))
    })`
  }))

/**
 * Fetches and applies a page. Returns the authors and groups whose private posts in it lack their owner's restrictions.
 * Those posts are left out, since the queue of waiting changes would later deliver them as new.
 */
const applyPage = Effect.fnUntraced(
  function*(context: GossipContext, listener: ApplyListener, owner: number, ids: ReadonlyArray<PostId>) {
    const { changes } = yield* StateRequests.ask(context, owner, { ids })
    const posts = changes.filter((change) => change._tag === "Post")
    const withheld = new Set(yield* FetchedPosts.withheld(context, owner, posts, []))
    const isWithheld = (change: ReplicatedChange): boolean =>
      (change._tag === "Post" || change._tag === "Poll") && withheld.has(change.id)
    yield* OwnerRequests.applyAnswer(context, listener, owner, changes.filter((change) => !isWithheld(change)))
    return posts.filter(isWithheld).map(sourceOf)
  }
)

/**
 * Arranges another attempt for backfills whose page was incomplete, and returns those that must not advance. A first pass
 * goes on, so that public posts do not wait, and leaves a repeat behind. A repeat gets a new id, at the end of the queue.
 */
const repeatLater = (sql: SqlClient.SqlClient, incomplete: ReadonlyArray<Waiting>) => {
  const ids = int8s(incomplete.map(({ id }) => id))
  return incomplete.length === 0 ? Effect.succeed([]) : Effect.as(
    sql`
      WITH moved AS (UPDATE backfills SET id = DEFAULT WHERE id = ANY(${ids}) AND is_repeat)
      INSERT INTO backfills (datacenter, author, followed_at, below, is_repeat)
      SELECT datacenter, author, followed_at, below, true FROM backfills b WHERE id = ANY(${ids}) AND NOT EXISTS (
        SELECT FROM backfills r
        WHERE r.author = b.author AND r.is_repeat AND r.below >= b.below AND r.followed_at >= b.followed_at)`,
    incomplete.filter(({ isRepeat }) => isRepeat)
  )
}

/** Fetches one page. Returns false if nothing waits for this owner, or if no backfill could advance. */
export const step = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, context: GossipContext, listener: ApplyListener, owner: number) {
    const waiting = yield* next(sql, owner)
    if (waiting.length === 0) return false
    const { rowsFrom } = yield* context.gossip.retention
    const { ids } = yield* DatacenterCalls.ask(context, owner, ReadRequests.followed, {
      authors: waiting.flatMap(({ author }) => author ?? []),
      tags: waiting.flatMap(({ tag }) => tag ?? []),
      maxId: waiting[0]!.below,
      sinceId: rowsFrom === 0n ? 0n : rowsFrom - 1n,
      minId: 0n,
      limit: ReadRequests.postsMax
    })
    const sources = ids.length === 0 ? [] : yield* applyPage(context, listener, owner, ids)
    const stuck = yield* repeatLater(sql, waiting.filter(({ author }) => author !== null && sources.includes(author)))
    const advanced = waiting.filter((one) => !stuck.includes(one))
    if (advanced.length === 0) return false
    yield* ids.length < ReadRequests.postsMax
      ? finish(sql, owner, advanced)
      : sql`UPDATE backfills SET below = ${ids.at(-1)!} WHERE id = ANY(${int8s(advanced.map(({ id }) => id))})`
    return true
  }
)

/** `wake` looks for new outbox rows. Backfills of an owner that is unavailable wait for it. */
export const start = Effect.fnUntraced(
  function*(context: GossipContext, listener: ApplyListener, wake: () => void, due: Latch.Latch) {
    const sql = yield* SqlClient.SqlClient
    const stepIfReachable = (owner: number) =>
      context.links.state(nameOf(context, owner)).connected
        ? Effect.catchTag(step(sql, context, listener, owner), "DatacenterUnreachable", () => Effect.succeed(false))
        : Effect.succeed(false)
    const round = Effect.gen(function*() {
      const owners = yield* ownersWithWork(sql)
      const worked = yield* Effect.forEach(owners, stepIfReachable, { concurrency: ownersAtOnce })
      if (!worked.includes(true)) return yield* Effect.sleep(gatherMillis)
      wake()
      return Jobs.after(0)
    })
    const failure = "fetching the posts of newly followed accounts failed; retrying"
    const job: Jobs.Job = {
      name: "remote-backfill",
      everyMillis,
      due,
      when: PendingWork.backfills,
      retryMillis: "backoff",
      failure
    }
    yield* Jobs.onOneRunner("gossip-backfill", Jobs.run(job, round))
  }
)
