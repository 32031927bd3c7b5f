/**
 * Makes this process a member of the cluster without shards, like a front. Benches use it to send messages to actors.
 */
// As in the programs.
import "effect/schema/SchemaJITCompiler/enable"

import { PgClient } from "@effect/sql-pg"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as Derive from "@rookery/cluster/programs/Derive"
import * as ClusterSockets from "@rookery/cluster/sharding/ClusterSockets"
import { load } from "@rookery/config/Load"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Entry } from "@rookery/domain/timelines/TimelinePage"
import { Author } from "@rookery/protocol/Author"
import { failIfActorStops } from "@rookery/protocol/Errors"
import * as LikeEnvelopes from "@rookery/protocol/likes/LikeEnvelopes"
import * as PageBatch from "@rookery/protocol/PageBatch"
import * as PostBatches from "@rookery/protocol/PostBatches"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { TimelineShard } from "@rookery/protocol/TimelineShard"
import { Duration, Effect, Latch, Layer, Redacted, Schedule } from "effect"
import { lockMillis } from "./BenchCluster.ts"

/** Milliseconds for one attempt, which may load hundreds of timelines. */
const readLimit = 60_000
const writeLimit = 10_000
const attemptsMax = 20
const again = Schedule.spaced("100 millis")

/** Repeats a call as a front does, also if its actor stops because the shard moves. */
const persistently = (millisMax: number) => <A, E>(call: Effect.Effect<A, E>) =>
  failIfActorStops(call).pipe(Effect.timeout(millisMax), Effect.retry({ times: attemptsMax, schedule: again }))

export interface Reader {
  readonly id: bigint
  readonly no: number
}

/** Joins the cluster until the scope ends. */
export const join = Effect.fnUntraced(function*(postgresUrl: string) {
  const port = yield* findFreePort
  const registered = Latch.makeUnsafe()
  const knobs = {
    ...Derive.knobs(yield* load),
    // The interval must match the other members' settings. Otherwise this member would consider them gone.
    lockRefreshMillis: lockMillis.refresh,
    lockExpirationMillis: lockMillis.expiration
  }
  const sockets = ClusterSockets.layer(knobs, { host: "127.0.0.1", port, holdsShards: false }, registered).pipe(
    Layer.provide(PgClient.layer({ url: Redacted.make(postgresUrl), maxConnections: 3 }))
  )
  const context = yield* Layer.build(sockets)
  yield* Effect.timeout(registered.await, "10 seconds")
  const clients = [ShardDirectory.make, Author.client, TimelineShard.client] as const
  const [directory, author, shard] = yield* Effect.all(clients).pipe(
    Effect.provide(context)
  )
  const sendPost = yield* Effect.provide(PostBatches.makeSender(directory, Duration.toMillis(writeLimit)), context)
  const sendLike = yield* Effect.provide(LikeEnvelopes.makeSender(directory, Duration.toMillis(writeLimit)), context)

  /** Publishes a post. Ends when the post is committed. */
  const publish = (by: bigint, requestKey: string, text: string) =>
    sendPost({
      author: by as AccountId,
      requestKey,
      draft: {
        text,
        spoiler: "",
        sensitive: false,
        visibility: "public",
        language: "en",
        replyTo: null,
        repostOf: null
      }
    }).pipe(persistently(writeLimit))

  const setOverride = (of: bigint, override: "auto" | "push" | "pull") =>
    author(String(of)).SetOverride({ override }).pipe(persistently(writeLimit))

  /** Likes or unlikes a post. Ends when that is committed. */
  const setLike = (post: bigint, by: bigint, liked: boolean) =>
    sendLike(post as PostId, by as AccountId, liked).pipe(persistently(writeLimit))

  const describe = (of: bigint) => Effect.timeout(author(String(of)).Describe(), readLimit)

  /** Sends a `RunnerBatch` to the runner of a shard. */
  const deliver = (shardNo: number, batches: Uint8Array) =>
    Effect.timeout(shard(directory.timelineShardId(shardNo)).DeliverToRunner({ batches }), writeLimit)

  /** Reads the newest entries of several readers on one shard. */
  const readShard = (shardNo: number, readers: ReadonlyArray<Reader>, limit: number, maxId?: bigint) => {
    const requests = readers.map(({ id, no }) => ({
      reader: id as AccountId,
      readerNo: no,
      maxId,
      sinceId: 0n,
      minId: 0n,
      limit
    }))
    return shard(directory.timelineShardId(shardNo)).Read({ requests: PageBatch.encodeRequests(requests) }).pipe(
      Effect.map(PageBatch.decodeAnswers),
      Effect.filterOrFail(
        (answers) => answers.every((answer) => answer.status === PageBatch.statuses.ok),
        () => new Error(`shard ${shardNo} could not read all timelines`)
      ),
      persistently(readLimit)
    )
  }

  const byShard = (readers: ReadonlyArray<Reader>): Map<number, Array<Reader>> => {
    const groups = new Map<number, Array<Reader>>()
    for (const reader of readers) {
      const shardNo = directory.shardOf(String(reader.id))
      const group = groups.get(shardNo)
      if (group === undefined) groups.set(shardNo, [reader])
      else group.push(reader)
    }
    return groups
  }

  /** Reads the end of every timeline, which loads its whole window. `onRead` receives the number so far. */
  const makeResident = (readers: ReadonlyArray<Reader>, onRead: (count: number) => void) =>
    Effect.forEach(
      byShard(readers),
      ([shardNo, group]) => {
        const batches = Array.from(
          { length: Math.ceil(group.length / residentBatch) },
          (_, i) => group.slice(i * residentBatch, (i + 1) * residentBatch)
        )
        return Effect.forEach(
          batches,
          (batch) => Effect.map(readShard(shardNo, batch, 1, 1n), () => onRead(batch.length)),
          { discard: true }
        )
      },
      { concurrency: shardsAtOnce, discard: true }
    )

  const readOne = (reader: Reader, limit: number): Effect.Effect<ReadonlyArray<Entry>, unknown> =>
    Effect.map(readShard(directory.shardOf(String(reader.id)), [reader], limit), (answers) => answers[0]!.entries)

  return { deliver, describe, directory, makeResident, publish, readOne, setLike, setOverride }
})

const residentBatch = 64
const shardsAtOnce = 8

export type Member = Effect.Success<ReturnType<typeof join>>
