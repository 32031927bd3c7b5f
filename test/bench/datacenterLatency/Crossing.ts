/**
 * Measures the messages between datacenters for each post, and the time until a post is visible in the other
 * datacenter.
 */
import { toOne } from "@rookery/datacenters/links/DatacenterLinks"
import * as GossipMessage from "@rookery/datacenters/messages/GossipMessage"
import { Effect, Fiber } from "effect"
import { SqlClient } from "effect/sql"
import { newest } from "../../oracle/Perform.ts"
import * as Histogram from "../harness/Histogram.ts"
import * as Fixture from "./Fixture.ts"

export interface Crossing {
  readonly followers: number
  readonly messages: number
  readonly bytes: number
  /** Costs of a relay that sends a separate copy for each follower, as the fan-out between runners does. */
  readonly relayMessages: number
  readonly relayBytes: number
}

const rate = 50
/** Retries after a timeout, with the same key. Timeouts happen while a backlog is applied. */
const publishRetries = 5
const draft = (text: string) =>
  ({
    text,
    spoiler: "",
    sensitive: false,
    visibility: "public",
    language: null,
    replyTo: null,
    repostOf: null
  }) as const

let keys = 0

/** Publishes at a fixed rate. Calls `done` for each acknowledged post. */
const publishing = (
  { authors, east }: Fixture.Fixture,
  by: ReadonlyArray<number>,
  count: number,
  done: (id: bigint, at: number) => void
) =>
  Effect.gen(function*() {
    const start = performance.now()
    yield* Effect.forEach(Array.from({ length: count }, (_, i) => i), (i) =>
      Effect.gen(function*() {
        yield* Effect.sleep(Math.max(0, start + (i * 1_000) / rate - performance.now()))
        const publish = east.running()!.client.publish(
          authors[by[i % by.length]!]!.id,
          `latency:${keys++}`,
          draft(`post ${i}`)
        )
        const { id } = yield* Effect.retry(publish, { times: publishRetries })
        done(id, performance.now())
      }), { concurrency: count, discard: true })
  })

/** Sends one message for each follower, each as large as the announcement. The receiver already knows their content. */
const relay = (fixture: Fixture.Fixture, author: number, followers: number) =>
  Effect.gen(function*() {
    const { east, authors } = fixture
    const { gossip, links } = east.running()!.replication
    const [last] = yield* east.run(
      Effect.flatMap(
        SqlClient.SqlClient,
        (sql) => sql<{ id: bigint }>`SELECT max(id) AS id FROM posts WHERE author = ${authors[author]!.id}`
      )
    )
    const [data] = GossipMessage.pack(east.name, yield* gossip.postsOf([last!.id as never], 1))
    const before = { ...east.sent }
    const parcels = Array.from({ length: followers }, (_, i) => ({
      id: `relay-${author}-${i}`,
      to: toOne(fixture.west.name),
      data: data!
    }))
    for (let from = 0; from < followers; from += 100) yield* links.send(parcels.slice(from, from + 100))
    return { relayMessages: east.sent.messages - before.messages, relayBytes: east.sent.bytes - before.bytes }
  })

/** Measures posts of the author with this number, who has `followers` followers in the other datacenter. */
export const crossing = (fixture: Fixture.Fixture, author: number, followers: number, posts: number) =>
  Effect.gen(function*() {
    const { authors, east, west } = fixture
    yield* Fixture.addFollowers(fixture, authors[author]!.id, followers)
    yield* Fixture.awaitSent(fixture)
    const before = { ...east.sent }
    const ids: Array<bigint> = []
    yield* publishing(fixture, [author], posts, (id) => ids.push(id))
    yield* Fixture.awaitSent(fixture)
    yield* Fixture.awaitCount(
      west,
      posts,
      (sql) => sql<{ n: bigint }>`SELECT count(*) AS n FROM posts WHERE author = ${authors[author]!.id}`
    )
    const [messages, bytes] = [(east.sent.messages - before.messages) / posts, (east.sent.bytes - before.bytes) / posts]
    const figure: Crossing = { followers, messages, bytes, ...yield* relay(fixture, author, followers) }
    return figure
  })

const pageSize = 40
/** Pages in one check. Together they cover a whole timeline. */
const pagesMax = 20

export interface Visible {
  readonly p50: number
  readonly p99: number
  readonly posts: number
}

/** Measures the time from the acknowledgement in the east to the first page in the west with the post. */
export const visible = (fixture: Fixture.Fixture, seconds: number) =>
  Effect.gen(function*() {
    const { reader, west } = fixture
    const acknowledged = new Map<bigint, number>()
    const seen = new Map<bigint, number>()
    /**
     * Reads pages down to the oldest missing post. After a delay many posts arrive at once, and these reads must not
     * slow them down further.
     */
    const look = Effect.gen(function*() {
      let maxId: bigint | undefined
      let pages = 0
      for (; pages < pagesMax; pages++) {
        const page = yield* west.running()!.client.skeleton(reader, { ...newest(pageSize), maxId })
        for (const { id } of page) if (!seen.has(id)) seen.set(id, performance.now())
        maxId = page.at(-1)?.id
        const isMissed = [...acknowledged.keys()].some((id) => !seen.has(id) && maxId !== undefined && id < maxId)
        if (page.length < pageSize || !isMissed) break
      }
      yield* Effect.sleep(2 + 10 * pages)
    })
    yield* look
    const looking = yield* Effect.forkChild(Effect.forever(look))
    const all = Array.from({ length: 4 }, (_, i) => i)
    yield* publishing(fixture, all, rate, () => {})
    yield* publishing(fixture, all, rate * seconds, (id, at) => acknowledged.set(id, at))
    yield* Effect.sleep("20 millis").pipe(
      Effect.repeat({ until: () => [...acknowledged.keys()].every((id) => seen.has(id)) }),
      Effect.timeout("480 seconds")
    )
    yield* Fiber.interrupt(looking)
    const histogram = Histogram.make()
    for (const [id, at] of acknowledged) Histogram.record(histogram, Math.max(0, seen.get(id)! - at))
    const figure: Visible = {
      posts: acknowledged.size,
      p50: Histogram.percentile(histogram, 0.5),
      p99: Histogram.percentile(histogram, 0.99)
    }
    return figure
  })
