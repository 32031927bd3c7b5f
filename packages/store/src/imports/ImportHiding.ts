/** Writes an app's earlier blocks and mutes as the API does, so a block also ends follows and reaches other datacenters. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { hasRow } from "../db/Lookups.ts"
import { int8s, type Sql } from "../db/Statement.ts"
import * as RelationChange from "../relations/RelationChange.ts"
import { blocksAndMutesMax, type RelationResult } from "../relations/RelationTypes.ts"
import { withoutWebhooks } from "../webhooks/Silence.ts"
import type { Limited } from "./ImportWrites.ts"
import { isUndone } from "./Undos.ts"

/** A block, or a mute if it has `mute`. */
export interface Hiding {
  readonly account: AccountId
  readonly target: AccountId
  /** `expiresAt` is in milliseconds since 1970, and null for a permanent mute. */
  readonly mute?: { readonly notifications: boolean; readonly expiresAt: number | null }
  /** Leaves it out unless the target follows the account. */
  readonly onlyIfFollowed?: boolean
}

export const tooManyHidden = `a person can block ${blocksAndMutesMax} accounts, and mute as many`

/** Undefined if the block or mute exists, was taken back, or has expired. */
const writeOne = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, { account, mute, target }: Hiding) {
  const [kind, table] = mute === undefined ? ["block", "blocks"] as const : ["mute", "mutes"] as const
  const end = sql`to_timestamp(${mute?.expiresAt ?? null}::float8 / 1000)`
  // The same locks in the same order as the change, so that the version stays valid.
  yield* sql`SELECT FROM readers WHERE account = ANY(${int8s([account, target])}) ORDER BY account FOR UPDATE`
  const [wanted] = yield* sql<{ version: bigint }>`
    SELECT follow_version AS version FROM readers r, (SELECT ${target}::bigint AS target) i
    WHERE r.account = ${account} AND (${end} <= now()) IS NOT TRUE
      AND NOT EXISTS (SELECT FROM ${sql(table)} h WHERE h.account = r.account AND h.target = i.target)
      AND NOT ${sql.literal(isUndone(kind, "r.account", "i.target"))}`
  if (wanted === undefined) return undefined
  const result: RelationResult = yield* RelationChange.change(sql, {
    account,
    other: target,
    change: mute === undefined
      ? { _tag: "Block", blocked: true }
      : { _tag: "Mute", notifications: mute.notifications, millis: yield* millisUntil(sql, mute.expiresAt) },
    followVersion: Number(wanted.version),
    // No actor waits for the outbox rows, so runners may take them at once.
    claimMillis: 0
  })
  return result._tag
})

/** By the clock of the transaction, to which the change adds the duration. */
const millisUntil = (sql: SqlClient.SqlClient, time: number | null): Sql<number | null> =>
  time === null
    ? Effect.succeed(null)
    : Effect.map(sql<{ now: bigint }>`SELECT millis_of(now()) AS now`, ([row]) => time - Number(row!.now))

/** Applies `onlyIfFollowed`. */
const wantedOf = (sql: SqlClient.SqlClient, all: ReadonlyArray<Hiding>): Sql<ReadonlyArray<Hiding>> => {
  const [accounts, targets] = [int8s(all.map(({ account }) => account)), int8s(all.map(({ target }) => target))]
  const isFollowed = hasRow("follows", "follower = i.target AND followee = i.account AND active")
  return Effect.map(
    sql<{ isFollowed: boolean }>`
      SELECT ${sql.literal(isFollowed)} AS "isFollowed"
      FROM unnest(${accounts}, ${targets}) WITH ORDINALITY AS i (account, target, ord) ORDER BY ord`,
    (rows) => all.filter(({ onlyIfFollowed = false }, at) => !onlyIfFollowed || rows[at]!.isFollowed)
  )
}

/** Each has its own transaction, since it locks the rows of two people. */
export const write = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, all: ReadonlyArray<Hiding>) {
  const results = yield* Effect.forEach(yield* wantedOf(sql, all), (one) => withoutWebhooks(sql, writeOne(sql, one)))
  return {
    count: results.filter((result) => result === "Changed").length,
    tooMany: results.filter((result) => result === "Full").length
  } satisfies Limited
})
