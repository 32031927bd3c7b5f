/** How far the latest split of a cell has got. Until it is `open`, the record keeps servers and commands off the database. */
import { Effect, Schema } from "effect"
import { SqlClient } from "effect/sql"
import * as SplitSettings from "./SplitSettings.ts"

/**
 * - `sealed`: nothing new can start on the database.
 * - `final`: nothing runs on it either. So a copy that has this record has all writes.
 * - `decided`: the numbers are given away, and the split can no longer be cancelled.
 */
const steps = ["sealed", "final", "decided", "open"] as const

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
          INSERT INTO cluster_settings (name, value) SELECT ${last}, ${seal.attempt} FROM advanced WHERE ${step === "open"}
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

/** Why nothing else may use a database with this record. Undefined if it is not sealed. */
export const refusalOf = (seal: Seal | undefined): string | undefined =>
  seal === undefined || seal.step === "open"
    ? undefined
    : `this database is sealed, since ${seal.from} is being split. If "rookery datacenters split ${seal.to}" no longer runs, ` +
      `repeat it with the settings of ${seal.from}${seal.step === "decided" ? "" : ", or add --cancel"}`
