/**
 * Keeps a datacenter's gossip in its database while a cell is split. A receiver refuses a whole message if one change has
 * another owner than it expects, so no message may be on its way while owners change.
 */
import * as SplitSettings from "@rookery/store/cluster/SplitSettings"
import { inline, type Sql } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { kinds } from "../messages/ReplicatedChange.ts"

const { hold: holdSetting, holder: holderSetting, machines: machinesSetting } = SplitSettings.names

/**
 * For the statement that reads the outbox: a common table expression, and the condition that rows may be sent. The
 * shipper runs it between two sends, so `paused` means that no send is under way.
 */
export const notePause = `paused AS (
  UPDATE cluster_settings SET value = 'paused' WHERE name = '${holdSetting}' AND value = 'asked')`
export const isNotHeld = `NOT EXISTS (SELECT FROM cluster_settings WHERE name = '${holdSetting}')`

/**
 * A further condition for sending, given the number of datacenters that this process knows. A process that was cut off
 * during the switch has the old topology, and both halves would refuse its messages.
 */
export const knowsAllHalves = (known: number): string => `NOT EXISTS (
  SELECT FROM unnest((SELECT value FROM cluster_settings WHERE name = '${machinesSetting}')::int[]) m
  WHERE (SELECT homes[m + 1] FROM gossip_datacenters WHERE own) >= ${known})`

/** Names a split by the cell that is split and the new one. */
export const holderOf = (from: string, to: string): string => `${from} into ${from} and ${to}`

/**
 * Gives each waiting change for the cell `from` to the halves that it concerns. An edit goes to both, since it also
 * concerns the people whom the post no longer mentions.
 */
export const readdress = (sql: SqlClient.SqlClient, from: number, to: number): Sql<unknown> =>
  Effect.andThen(
    sql`LOCK TABLE gossip_outbox IN SHARE ROW EXCLUSIVE MODE`,
    sql`
    WITH held AS MATERIALIZED (
      SELECT o.*, ARRAY(
        SELECT half FROM unnest(ARRAY[${from}::smallint, ${to}::smallint]) half WHERE CASE o.kind
          WHEN ${inline(kinds.Follow)} THEN half = home_of((payload ->> 'followee')::bigint)
          WHEN ${inline(kinds.Answer)} THEN half = home_of((payload ->> 'follower')::bigint)
          WHEN ${inline(kinds.Block)} THEN half = home_of((payload ->> 'target')::bigint)
          WHEN ${inline(kinds.Like)} THEN half = home_of((payload ->> 'post')::bigint)
          WHEN ${inline(kinds.Counts)} THEN half = home_of((payload ->> 'post')::bigint)
          ELSE NOT EXISTS (
            SELECT FROM post_by_id(o.key) p WHERE p.version = 1 AND p.deleted_at IS NULL
              AND half NOT IN (SELECT gossip_recipients(p.visibility, p.mentions, p.parts))) END) AS halves
      FROM gossip_outbox o WHERE destination = ${from}::smallint
    ), copied AS (
      INSERT INTO gossip_outbox (destination, kind, key, payload, created_at)
      SELECT ${to}::smallint, kind, key, payload, created_at FROM held WHERE ${to}::smallint = ANY(halves) ORDER BY id
    )
    DELETE FROM gossip_outbox WHERE id IN (SELECT id FROM held WHERE halves = ARRAY[${to}::smallint])`
  )

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  /** The split for which gossip is held, as `holderOf` names it. */
  const holder = SplitSettings.read(sql, holderSetting)
  return {
    holder,
    /** Returns false if gossip is held for another split. */
    begin: (from: string, to: string): Sql<boolean> =>
      sql`
        INSERT INTO cluster_settings (name, value)
        VALUES (${holderSetting}, ${holderOf(from, to)}), (${holdSetting}, 'asked') ON CONFLICT DO NOTHING`.pipe(
        Effect.andThen(holder),
        Effect.map((found) => found === holderOf(from, to))
      ),
    /**
     * Whether no change can be on its way to the stream: the shipper has seen the hold, or no process runs, or the outbox is
     * empty. A row stays there until the stream has it.
     */
    isPaused: Effect.map(
      sql`
        SELECT FROM cluster_settings WHERE name = ${holdSetting} AND (value = 'paused' OR NOT EXISTS (SELECT FROM gossip_outbox)
          OR NOT EXISTS (SELECT FROM process_levels()))`,
      (rows) => rows.length > 0
    ),
    /** Lets gossip go on, to its new owners if this database knows the cell `to`. Does nothing for another split's hold. */
    end: (from: string, to: string): Sql<void> =>
      sql.withTransaction(Effect.gen(function*() {
        const ended = yield* sql`
          DELETE FROM cluster_settings WHERE name = ${holderSetting} AND value = ${holderOf(from, to)} RETURNING 1`
        if (ended.length === 0) return
        const [halves] = yield* sql<{ from: number; to: number }>`
          SELECT a.number AS "from", b.number AS "to" FROM gossip_datacenters a, gossip_datacenters b
          WHERE a.name = ${from} AND b.name = ${to} AND NOT a.own AND NOT b.own`
        if (halves !== undefined) yield* readdress(sql, halves.from, halves.to)
        yield* sql`DELETE FROM cluster_settings WHERE name = ${holdSetting}`
      }))
  }
})
