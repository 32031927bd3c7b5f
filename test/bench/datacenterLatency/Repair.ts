/** Measures how fast a datacenter catches up after a cut link or a lost stream, and how often cached posts are used. */
import { toAll } from "@rookery/datacenters/links/DatacenterLinks"
import * as GossipMessage from "@rookery/datacenters/messages/GossipMessage"
import * as PostContentCodec from "@rookery/datacenters/messages/PostContentCodec"
import type { ReplicatedPost } from "@rookery/datacenters/messages/ReplicatedChange"
import { fetcherIdOf, RemoteContentFetcher } from "@rookery/datacenters/posts/RemoteContentFetcher"
import type { PostId } from "@rookery/domain/ids/Ids"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect, Fiber, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import * as Crossing from "./Crossing.ts"
import * as Fixture from "./Fixture.ts"

export interface Repair {
  readonly what: string
  readonly posts: number
  /** Seconds from the return of the link until the database has all posts, and until all timelines have them. */
  readonly seconds: number
  readonly fannedOutSeconds: number
  /** Additional memory of this process at its peak. It runs both datacenters. */
  readonly megabytes: number
  readonly live: Crossing.Visible
}

const lookMillis = 250

const highest = (reached: { bytes: number }) =>
  Effect.sync(() => void (reached.bytes = Math.max(reached.bytes, process.memoryUsage.rss()))).pipe(
    Effect.repeat(Schedule.spaced(lookMillis))
  )

/** Restores the link and measures the recovery, while others publish at the usual rate. */
const recovery = (fixture: Fixture.Fixture, what: string, added: Fixture.Added, liveSeconds: number) =>
  Effect.gen(function*() {
    const { east, deployment, west } = fixture
    const before = process.memoryUsage.rss()
    const reached = { bytes: before }
    const start = performance.now()
    const since = Effect.sync(() => (performance.now() - start) / 1_000)
    deployment.network.heal(east.name, west.name)
    const watching = yield* Effect.forkChild(highest(reached))
    const there = Effect.gen(function*() {
      yield* Fixture.awaitCount(west, added.count, Fixture.postsHere(added), lookMillis)
      const seconds = yield* since
      yield* Fixture.awaitCount(west, added.count, Fixture.fannedOut(added), lookMillis)
      return [seconds, yield* since] as const
    })
    const [[seconds, fannedOutSeconds], live] = yield* Effect.all([there, Crossing.visible(fixture, liveSeconds)], {
      concurrency: 2
    })
    yield* Fiber.interrupt(watching)
    const megabytes = (reached.bytes - before) / 1_048_576
    const figure: Repair = { what, posts: added.count, seconds, fannedOutSeconds, megabytes, live }
    return figure
  })

const cut = ({ east, deployment, west }: Fixture.Fixture) =>
  Effect.sync(() => deployment.network.cut(east.name, west.name))

/**
 * Posts that wait in the database and then fill the stream with full messages, after the datacenter's own NATS server
 * was unavailable.
 */
export const backlog = (fixture: Fixture.Fixture, posts: number, liveSeconds: number) =>
  Effect.gen(function*() {
    yield* cut(fixture)
    const added = yield* Fixture.addPosts(fixture, posts, false)
    yield* Fixture.awaitSent(fixture)
    return yield* recovery(fixture, "in the stream, 500 a message", added, liveSeconds)
  })

/** At 50 posts/s, a message holds at most this many announcements. */
const changesPerMessage = 2
const parcelsAtOnce = 500

/** The same number of posts, sent one by one while the link was cut. */
export const trickle = (fixture: Fixture.Fixture, posts: number, liveSeconds: number) =>
  Effect.gen(function*() {
    yield* cut(fixture)
    const added = yield* Fixture.addPosts(fixture, posts, true)
    const { gossip, links } = fixture.east.running()!.replication
    const range = {
      kind: "posts",
      origin: fixture.east.number,
      asker: fixture.west.number,
      deletedAfter: 0,
      to: added.to
    } as const
    let from: bigint = added.from
    for (let sent = 0; sent < posts;) {
      const facts = yield* gossip.changes({ ...range, from }, changesPerMessage * parcelsAtOnce)
      const parcels = Array.from({ length: Math.ceil(facts.length / changesPerMessage) }, (_, i) => ({
        id: `trickle-${added.mark}-${sent + i * changesPerMessage}`,
        to: toAll,
        data: GossipMessage.encode(fixture.east.name, facts.slice(i * changesPerMessage, (i + 1) * changesPerMessage))
      }))
      yield* links.send(parcels)
      sent += facts.length
      from = (facts.at(-1) as ReplicatedPost).id + 1n
    }
    return yield* recovery(fixture, `in the stream, ${changesPerMessage} a message`, added, liveSeconds)
  })

/** Posts that were never sent. Digests find them. */
export const lost = (fixture: Fixture.Fixture, posts: number, liveSeconds: number) =>
  Effect.gen(function*() {
    yield* cut(fixture)
    // Wait until the link is seen as down. Comparison speeds up only when a link comes back.
    yield* Effect.retry(
      Effect.suspend(() =>
        fixture.west.running()!.replication.links.state(fixture.east.name).connected ? Effect.fail("up") : Effect.void
      ),
      Schedule.spaced(lookMillis)
    )
    const added = yield* Fixture.addPosts(fixture, posts, true)
    return yield* recovery(fixture, "never sent, found by digests", added, liveSeconds)
  })

export interface Copies {
  readonly posts: number
  readonly copies: number
  readonly reads: number
  readonly hitRate: number
  /** Hit rate of a perfect cache, which knows the most frequently read posts in advance. */
  readonly bestRate: number
}

const pageSize = 20
const readersAtOnce = 12

/** Draws ranks by Zipf's law with exponent 1. */
const zipf = (count: number, random: Seeded) => {
  const sums = new Float64Array(count)
  let sum = 0
  for (let i = 0; i < count; i++) sums[i] = sum += 1 / (i + 1)
  const draw = (): number => {
    const at = random.next() * sum
    let [low, high] = [0, count - 1]
    while (low < high) {
      const middle = (low + high) >> 1
      if (sums[middle]! < at) low = middle + 1
      else high = middle
    }
    return low
  }
  return { draw, share: (top: number) => sums[Math.min(top, count) - 1]! / sum }
}

/** Reads pages of posts from the other datacenter. The first half only fills the cache. */
export const copies = (fixture: Fixture.Fixture, count: number, copiesMax: number, pages: number, random: Seeded) =>
  Effect.gen(function*() {
    const { east, west } = fixture
    const rows = yield* west.run(
      Effect.flatMap(
        SqlClient.SqlClient,
        (sql) =>
          sql<
            { id: PostId }
          >`SELECT id FROM posts WHERE content = 1 AND deleted_at IS NULL ORDER BY hashint8(id) LIMIT ${count}`
      )
    )
    const { draw, share } = zipf(rows.length, random)
    const copyStore = west.running()!.replication.copies
    const desk = yield* west.run(RemoteContentFetcher.client)
    let [reads, hits] = [0, 0]
    const page = (n: number) =>
      Effect.gen(function*() {
        const ids = [...new Set(Array.from({ length: pageSize }, () => rows[draw()]!.id))]
        if (n >= pages / 2) {
          reads += ids.length
          hits += (yield* copyStore.get(ids)).size
        }
        const byDesk = Map.groupBy(ids, (id) => fetcherIdOf(east.number, id))
        yield* Effect.forEach(
          byDesk,
          ([at, own]) => desk(at).Fetch({ wants: PostContentCodec.encodeWants(own.map((id) => ({ id, version: 1 }))) }),
          { concurrency: "unbounded", discard: true }
        )
      })
    yield* Effect.forEach(Array.from({ length: pages }, (_, n) => n), page, {
      concurrency: readersAtOnce,
      discard: true
    })
    const figure: Copies = {
      posts: rows.length,
      copies: copiesMax,
      reads,
      hitRate: hits / reads,
      bestRate: share(copiesMax)
    }
    return figure
  })
