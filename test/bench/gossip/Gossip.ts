/** Measures how many announcements per second a datacenter applies, from received bytes to the commit. */
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as GossipStore from "@rookery/datacenters/gossip/GossipStore"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import * as Embedded from "../Embedded.ts"
import { type Bench, type BenchOptions, whole } from "../harness/Bench.ts"
import type { Table } from "../harness/Table.ts"
import * as Bare from "./Bare.ts"
import * as Digests from "./Digests.ts"
import * as OwnPosts from "./OwnPosts.ts"
import * as RemoteChanges from "./RemoteChanges.ts"

interface GossipFigure {
  readonly origins: number
  /** Messages with 500 announcements each in one transaction. */
  readonly messages: number
  readonly announcementsPerSecond: number
  readonly bytesPerAnnouncement: number
  /** Fan-out rows that the announcements created. */
  readonly fanouts: number
}

export interface GossipData {
  readonly figures: ReadonlyArray<GossipFigure>
  readonly bare: ReadonlyArray<Bare.BareFigure>
  readonly digests: ReadonlyArray<Digests.DigestFigure>
  readonly ownPosts: { readonly likesPerSecond: number; readonly scannedPerSecond: number }
}

const topology = Datacenters.make(
  ["north", "south", "west"].map((name, i) => ({ name, machines: { first: 100 * i, last: 100 * i + 99 } })),
  "north"
)

const goal = 20_000
const tombstoneMillis = 90 * 86_400_000

const database = Effect.gen(function*() {
  const client = yield* Embedded.database
  const gossip = GossipStore.layer({
    datacenters: topology,
    shardOf: (id) => 1 + Number(BigInt(id) % 127n),
    tombstoneMillis
  })
  return yield* Layer.build(Layer.provideMerge(gossip, client))
})

const read = (origin: number, messages: ReadonlyArray<Uint8Array>) =>
  RemoteChanges.changesIn(topology, origin, messages)

/** Applies the messages of one origin, `each` messages in a transaction. Returns the number of changes. */
const applyAll = (
  gossip: GossipStore.GossipStore["Service"],
  origin: number,
  messages: ReadonlyArray<Uint8Array>,
  each: number
) =>
  Effect.gen(function*() {
    let count = 0
    for (let at = 0; at < messages.length; at += each) {
      const facts = read(origin, messages.slice(at, at + each))
      const applied = yield* gossip.apply(origin, facts)
      if (applied.unknownOldPosts.length > 0) return yield* Effect.fail(new Error("announcements were not applied"))
      count += facts.length
    }
    return count
  })

const measureOnce = (
  origins: number,
  each: number,
  posts: number,
  random: Seeded.Seeded
): Effect.Effect<GossipFigure, unknown, GossipStore.GossipStore | SqlClient.SqlClient> =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const gossip = yield* GossipStore.GossipStore
    yield* sql`TRUNCATE outbox`
    const batches = Array.from(
      { length: origins },
      (_, i) => RemoteChanges.announcements(topology, i + 1, posts / origins, random)
    )
    const bytes = batches.flat().reduce((sum, message) => sum + message.length, 0)
    const start = performance.now()
    const counts = yield* Effect.all(batches.map((messages, i) => applyAll(gossip, i + 1, messages, each)), {
      concurrency: origins
    })
    const seconds = (performance.now() - start) / 1_000
    const count = counts.reduce((sum, of) => sum + of, 0)
    const [left] = yield* sql<{ n: bigint }>`SELECT count(*) AS n FROM outbox`
    return {
      origins,
      messages: each,
      announcementsPerSecond: Math.round(count / seconds),
      bytesPerAnnouncement: bytes / count,
      fanouts: Number(left!.n)
    }
  })

/** Baseline with posts of one origin. They are decoded before the time starts. */
const measureBare = (posts: number, random: Seeded.Seeded) =>
  Bare.measure(read(1, RemoteChanges.announcements(topology, 1, posts, random)).filter((fact) => fact._tag === "Post"))

const comparing = (figures: ReadonlyArray<Digests.DigestFigure>): Table => ({
  title: "Digests of a day, ms",
  columns: [
    "posts of the day",
    "kind",
    "compared posts",
    "whole day",
    "maximum number of rows",
    "64 parts",
    "slowest part"
  ],
  rows: figures.map(({ bounded, count, kind, partMax, parts, posts, whole }) => [
    posts,
    kind,
    count,
    whole === undefined ? "cut off" : Math.round(whole),
    ...[bounded, parts, partMax].map(Math.round)
  ])
})

const ways = [[1, 1], [1, 4], [1, 10], [2, 10]] as const

const run = (options: BenchOptions) =>
  Effect.gen(function*() {
    const posts = whole(options, "announcements", Math.round(100_000 * options.scale))
    const million = whole(options, "million", Math.round(1_000_000 * options.scale))
    const random = Seeded.make(options.seed)
    const context = yield* database
    const { bare, digests, figures, ownPosts } = yield* Effect.provideContext(
      Effect.gen(function*() {
        yield* (yield* GossipStore.GossipStore).enable
        yield* RemoteChanges.insertPeople(topology)
        yield* measureOnce(1, 4, Math.min(posts, 20_000), random)
        const figures = yield* Effect.forEach(ways, ([origins, each]) => measureOnce(origins, each, posts, random))
        const bare = yield* measureBare(posts, random)
        const own = yield* OwnPosts.insert(posts)
        const ownPosts = {
          likesPerSecond: yield* OwnPosts.likesPerSecond(topology, own),
          scannedPerSecond: yield* OwnPosts.scannedPerSecond(own)
        }
        return { figures, bare, ownPosts, digests: yield* Digests.measure(million) }
      }),
      context
    )
    const best = Math.max(...figures.map((figure) => figure.announcementsPerSecond))
    return {
      tables: [
        comparing(digests),
        {
          title: "Announcements applied by one datacenter, from bytes to the commit",
          columns: [
            "origins",
            "messages a transaction, 500 posts each",
            "announcements/s",
            "bytes each",
            "rows of fan-out"
          ],
          rows: figures.map((
            figure
          ) => [
            figure.origins,
            figure.messages,
            figure.announcementsPerSecond,
            Math.round(figure.bytesPerAnnouncement * 10) / 10,
            figure.fanouts
          ])
        },
        Bare.bareTable(bare),
        {
          title: "Own posts, per second",
          columns: ["likes of another datacenter that are applied", "posts that repair scans"],
          rows: [[ownPosts.likesPerSecond, ownPosts.scannedPerSecond]]
        }
      ],
      charts: [],
      goals: [{
        what: "announcements applied and committed per second",
        goal: `≥ ${goal}`,
        measured: `${best}`,
        isMet: best >= goal
      }],
      data: { figures, bare, digests, ownPosts }
    }
  })

export const gossip: Bench<GossipData> = {
  name: "gossip",
  about:
    "announcements of other datacenters applied per second, compared with plain inserts; likes; scans and digests of a day",
  options: {
    announcements: "announcements in each measurement (100,000 × scale)",
    million: "posts of a day for the digests, then four times as many (1,000,000 × scale)"
  },
  run
}
