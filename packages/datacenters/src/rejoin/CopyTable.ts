/**
 * Collects the copies of all other datacenters in a table, and keeps the newest of each record. They may not fit into
 * memory.
 */
import { byteas, int8s, texts } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as ByteCodec from "../messages/ByteCodec.ts"
import { wantsMax } from "../messages/PostContentCodec.ts"
import * as ReferenceCodec from "../messages/ReferenceCodec.ts"
import type { ReplicatedChange } from "../messages/ReplicatedChange.ts"
import * as ReplicatedChangeCodec from "../messages/ReplicatedChangeCodec.ts"
import * as ChangeSet from "../postgres/ChangeSet.ts"

/** A tombstone is the last version of a post. */
export type Kind = Exclude<ReplicatedChange["_tag"], "Tombstone">

const kindOf = ({ _tag }: ReplicatedChange): Kind => _tag === "Tombstone" ? "Post" : _tag

/** Only one datacenter has a copy of each answer to a follow, so its verdict need not be compared. */
const versionOf = (change: ReplicatedChange): bigint =>
  BigInt(change._tag === "Tombstone" ? Number.MAX_SAFE_INTEGER : change.version)

const keyOf = (change: ReplicatedChange): readonly [bigint, bigint] => {
  if ("id" in change) return [change.id, 0n]
  if ("follower" in change) return [change.follower, change.followee]
  if ("target" in change) return [change.account, change.target]
  return [change.post, change._tag === "Like" ? change.account : 0n]
}

const bytesOf = (change: ReplicatedChange): Uint8Array => {
  const out = ByteCodec.writer(64)
  ReplicatedChangeCodec.put(out, change)
  ReferenceCodec.put(out, change, 1)
  return ByteCodec.bytesOf(out)
}

const changeOf = (data: Uint8Array): ReplicatedChange => {
  const from = ByteCodec.reader(data)
  const change = ReplicatedChangeCodec.take(from)
  return ReferenceCodec.take(from)(change, 1)
}

/** Creates the table `rejoin_copies`, and drops it when the scope closes. */
export const make = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const drop = sql`DROP TABLE IF EXISTS rejoin_copies`
  yield* Effect.acquireRelease(drop, () => Effect.orDie(drop))
  yield* sql`CREATE TABLE rejoin_copies (kind text, key bigint, other bigint, version bigint NOT NULL, data bytea NOT NULL, PRIMARY KEY (kind, key, other))`

  const add = (changes: ReadonlyArray<ReplicatedChange>) => {
    const keys = changes.map(keyOf)
    return Effect.asVoid(sql`
      INSERT INTO rejoin_copies AS c
      SELECT * FROM unnest(${texts(changes.map(kindOf))}, ${int8s(keys.map(([key]) => key))}, ${
        int8s(keys.map(([, other]) => other))
      },
        ${int8s(changes.map(versionOf))}, ${byteas(changes.map(bytesOf))})
      ON CONFLICT (kind, key, other) DO UPDATE SET version = excluded.version, data = excluded.data WHERE c.version < excluded.version`)
  }

  /** Reads the copies of one kind in pages, oldest id first. Many of them are not newer than the backup. */
  const forEachPage = Effect.fnUntraced(
    function*<E, R>(kind: Kind, use: (page: ChangeSet.ChangeSet) => Effect.Effect<unknown, E, R>) {
      for (let after = { key: 0n, other: 0n };;) {
        const rows = yield* sql<{ key: bigint; other: bigint; data: Uint8Array }>`
        SELECT key, other, data FROM rejoin_copies WHERE kind = ${kind} AND (key, other) > (${after.key}, ${after.other})
        ORDER BY key, other LIMIT ${wantsMax}`
        if (rows.length === 0) return
        yield* use(ChangeSet.make(rows.map(({ data }) => changeOf(data))))
        after = rows.at(-1)!
      }
    }
  )

  /** The newest id of an account or post, for each machine. */
  const newestIds = Effect.map(
    sql<
      { id: bigint }
    >`SELECT max(key) AS id FROM rejoin_copies WHERE kind IN ('Account', 'Post') GROUP BY (key >> 12) & 1023`,
    (rows) => rows.map(({ id }) => id)
  )

  return { add, forEachPage, newestIds }
})
