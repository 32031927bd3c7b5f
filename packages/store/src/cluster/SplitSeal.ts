/** How far the latest split of a cell has got. Until it is `open`, the record keeps servers and commands off the database. */
import { Effect, Schema } from "effect"
import { SqlClient } from "effect/sql"
import * as SplitSettings from "./SplitSettings.ts"

/**
 * - `sealed`: nothing new can start on the database.
 * - `final`: nothing runs on it either. So a copy that has this record has all writes.
 * - `decided`: the numbers are given away, and the split can no longer be cancelled.
 * - `outdated`: this database was restored from before the split, and another datacenter has said so.
 */
const steps = ["sealed", "final", "decided", "open", "outdated"] as const

const Seal = Schema.Struct({
  /** Tells the copy of this attempt from that of a cancelled one. */
  attempt: Schema.String,
  from: Schema.String,
  to: Schema.String,
  step: Schema.Literals(steps),
  /** What the command needs to go on. */
  plan: Schema.Unknown
})
export type Seal = typeof Seal.Type

const asText = Schema.fromJsonString(Seal)
const { last, state: setting } = SplitSettings.names

export const read = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    SplitSettings.read(sql, setting),
    (text): Seal | undefined => text === undefined ? undefined : Schema.decodeSync(asText)(text)
  ))

/** Replaces the record of an earlier split. */
export const write = (seal: Seal) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    INSERT INTO cluster_settings (name, value) VALUES (${setting}, ${Schema.encodeSync(asText)(seal)})
    ON CONFLICT (name) DO UPDATE SET value = excluded.value`)

/** Returns false if the record is no longer `seal`, because another command has cancelled the split or gone on. */
export const advance = (seal: Seal, step: Seal["step"]) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    Effect.map(
      sql`
        WITH advanced AS (
          UPDATE cluster_settings SET value = ${Schema.encodeSync(asText)({ ...seal, step })}
          WHERE name = ${setting} AND value = ${Schema.encodeSync(asText)(seal)} RETURNING 1
        ), ended AS (
          INSERT INTO cluster_settings (name, value) SELECT ${last}, ${seal.attempt} FROM advanced WHERE ${
            step === "open"
          }
          ON CONFLICT (name) DO UPDATE SET value = excluded.value
        )
        SELECT FROM advanced`,
      (rows) => rows.length > 0
    ))

/** Removes a seal before the decision. Returns false if the record is no longer `seal`. */
export const remove = (seal: Seal) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    Effect.map(
      sql`DELETE FROM cluster_settings WHERE name = ${setting} AND value = ${
        Schema.encodeSync(asText)(seal)
      } RETURNING 1`,
      (rows) => rows.length > 0
    ))

/**
 * Seals the database if it is that of `from`, and does not know the half `to`. Then it ends all other sessions, so that each
 * process connects again and finds the seal (`SplitFence.ts`). A split that is under way keeps its own seal.
 */
export const outdate = Effect.fnUntraced(function*(from: string, to: string) {
  const sql = yield* SqlClient.SqlClient
  const seal: Seal = { attempt: "", from, to, step: "outdated", plan: null }
  const sealed = yield* sql`
    INSERT INTO cluster_settings AS s (name, value) SELECT ${setting}, ${Schema.encodeSync(asText)(seal)}
    WHERE NOT EXISTS (SELECT FROM gossip_datacenters WHERE name = ${to} OR own AND name <> ${from})
    ON CONFLICT (name) DO UPDATE SET value = excluded.value WHERE s.value::jsonb ->> 'step' IN ('open', 'outdated')
    RETURNING 1`
  if (sealed.length === 0) return
  // A process that is still starting may fail by its lost session, before it finds the seal.
  yield* Effect.logError(outdated(seal))
  yield* sql`
    SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE datname = current_database() AND usename = current_user AND application_name LIKE 'rookery%' AND pid <> pg_backend_pid()`
})

const outdated = ({ from, to }: Seal): string =>
  `this database is from before ${to} was split from ${from}, so both would own the same accounts: restore a later backup. ` +
  `To go back to the time before the split, stop ${to} for good, and run "rookery datacenters split ${to} --cancel"`

/** Why nothing else may use a database with this record. Undefined if it is not sealed. */
export const refusalOf = (seal: Seal | undefined): string | undefined =>
  seal === undefined || seal.step === "open"
    ? undefined
    : seal.step === "outdated"
    ? outdated(seal)
    : `this database is sealed, since ${seal.from} is being split. If "rookery datacenters split ${seal.to}" no longer runs, ` +
      `repeat it with the settings of ${seal.from}${seal.step === "decided" ? "" : ", or add --cancel"}`
