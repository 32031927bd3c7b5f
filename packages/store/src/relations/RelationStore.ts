/**
 * Relations other than follows: blocks, mutes, follow requests, notes and endorsements. Changes that affect a window
 * are written only by the account's UserTimeline actor.
 */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int4s, int8s, operations, type Sql, storable } from "../db/Statement.ts"
import { isPrivateGroup } from "../groups/GroupSql.ts"
import type { AccountPage, PeopleQuery } from "./FollowStore.ts"
import { change } from "./RelationChange.ts"
import { isSuspended } from "./RelationLimits.ts"
import { isMuteActive } from "./RelationRules.ts"
import type { BlocksAndMutesRow, FullRelation, RelationList, RelationWrite } from "./RelationTypes.ts"
import { limitedReasons, type Reason, reasons, relationsIn, rowOf } from "./ViewerRelations.ts"

export * from "./RelationTypes.ts"

interface RelationRow extends Omit<FullRelation, "mutingUntil"> {
  readonly mutingUntil: Date | null
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  /** Returns relations in any order, without unknown accounts. At most 1,000. */
  const between = (viewer: AccountId, others: ReadonlyArray<AccountId>): Sql<ReadonlyArray<FullRelation>> =>
    Effect.map(
      sql<RelationRow>`
        SELECT a.id, a.disabled_at IS NOT NULL AS suspended, f.follower IS NOT NULL AS following, coalesce(f.reblogs, q.reblogs, false) AS reblogs,
          coalesce(f.notify, q.notify, false) AS notify, coalesce(f.languages, q.languages) AS languages,
          EXISTS (SELECT FROM follows WHERE follower = a.id AND followee = ${viewer} AND active OFFSET 0) AS "followedBy",
          EXISTS (SELECT FROM blocks WHERE account = ${viewer} AND target = a.id) AS blocking,
          EXISTS (SELECT FROM blocks WHERE account = a.id AND target = ${viewer}) AS "blockedBy",
          m.account IS NOT NULL AS muting, coalesce(m.notifications, false) AS "mutingNotifications",
          m.expires_at AS "mutingUntil", q.account IS NOT NULL AS requested,
          EXISTS (SELECT FROM follow_requests WHERE account = a.id AND target = ${viewer}) AS "requestedBy",
          f.follower IS NOT NULL AND EXISTS (SELECT FROM endorsements WHERE account = ${viewer} AND target = a.id) AS endorsed,
          coalesce((SELECT note FROM account_notes WHERE account = ${viewer} AND target = a.id), '') AS note
        FROM accounts a
        LEFT JOIN follows f ON f.follower = ${viewer} AND f.followee = a.id AND f.active
        LEFT JOIN follow_requests q ON q.account = ${viewer} AND q.target = a.id
        LEFT JOIN mutes m ON m.account = ${viewer} AND m.target = a.id AND ${sql.literal(isMuteActive)}
        WHERE a.id = ANY(${int8s(others)})`,
      (rows) => rows.map((row): FullRelation => ({ ...row, mutingUntil: row.mutingUntil?.getTime() ?? null }))
    )

  /** Leaves out viewers without any block, mute or followed hashtag. At most 64 viewers. */
  const blocksAndMutes = (viewers: ReadonlyArray<AccountId>): Sql<ReadonlyArray<BlocksAndMutesRow>> =>
    Effect.map(
      sql<Reason & { readonly viewer: AccountId }>`
        SELECT i.viewer, r.no, r.bits, r.languages, r.id FROM unnest(${int8s(viewers)}) AS i (viewer)
        CROSS JOIN LATERAL (${sql.literal(limitedReasons)}) r`,
      (rows) => Array.from(Map.groupBy(rows, (row) => row.viewer), ([viewer, own]) => rowOf(viewer, own))
    )

  /**
   * Returns the blocks and mutes between one viewer and some accounts. `nos` are local numbers, `ids` are accounts of
   * which only the id is known.
   */
  const blocksAndMutesAmong = (
    viewer: AccountId,
    nos: ReadonlyArray<number>,
    ids: ReadonlyArray<AccountId> = []
  ): Sql<Omit<BlocksAndMutesRow, "viewer" | "isComplete">> =>
    Effect.map(
      sql<Reason>`
        SELECT i.viewer, r.no, r.bits, r.languages, r.id FROM (SELECT ${viewer}::bigint AS viewer) i
        CROSS JOIN LATERAL (${sql.literal(reasons(""))}) r WHERE r.no = ANY(${int4s(nos)}) OR r.id = ANY(${
          int8s(ids)
        }) OR r.id IS NULL`,
      relationsIn
    )

  const setNote = (account: AccountId, target: AccountId, note: string) =>
    note === ""
      ? sql`DELETE FROM account_notes WHERE account = ${account} AND target = ${target}`
      : sql`
        INSERT INTO account_notes (account, target, note)
        SELECT ${account}, id, ${storable(note)} FROM accounts WHERE id = ${target}
        ON CONFLICT (account, target) DO UPDATE SET note = excluded.note`

  /** Returns false if the account does not follow the target. */
  const setEndorsed = (account: AccountId, target: AccountId, endorsed: boolean): Sql<boolean> =>
    endorsed
      ? Effect.map(
        sql`
          INSERT INTO endorsements AS e (account, target, account_no, target_no)
          SELECT follower, followee, follower_no, followee_no FROM follows
          WHERE follower = ${account} AND followee = ${target} AND active
          ON CONFLICT (account, target) DO UPDATE SET created_at = e.created_at RETURNING 1 AS one`,
        (rows) => rows.length > 0
      )
      : Effect.as(sql`DELETE FROM endorsements WHERE account = ${account} AND target = ${target}`, true)

  const standing: Readonly<Record<RelationList, string>> = {
    blocks: "true",
    follow_requests: `NOT ${isSuspended("m.account")}`,
    mutes: isMuteActive,
    // An endorsement lasts as long as its follow.
    endorsements: "EXISTS (SELECT FROM follows f WHERE f.follower = m.account AND f.followee = m.target AND f.active)"
  }

  /** `follow_requests` returns the people who want to follow `account`. Expired mutes are left out. */
  const list = (table: RelationList, account: AccountId, query: PeopleQuery): Sql<AccountPage> => {
    const [own, other] = table === "follow_requests" ? ["target", "account"] as const : ["account", "target"] as const
    const shown = query.withoutPrivateGroups === true ? ` AND NOT ${isPrivateGroup("m.target")}` : ""
    const rows = sql<{ id: AccountId; cursor: bigint }>`
      SELECT ${sql(other)} AS id, m.id AS cursor FROM ${sql(table)} m
      WHERE ${sql(own)} = ${account} AND ${sql.literal(standing[table] + shown)} AND ${pageBy(sql, "m.id", query)}`
    return Effect.map(rows, (found) => ({ accounts: newestFirst(query, found) }))
  }

  /** Counts follow requests that wait for an answer. */
  const requestCount = (account: AccountId): Sql<number> =>
    Effect.map(
      sql<{ count: bigint }>`SELECT count(*) AS count FROM follow_requests m WHERE target = ${account} AND ${
        sql.literal(standing.follow_requests)
      }`,
      ([row]) => Number(row!.count)
    )

  return operations("RelationStore", {
    /**
     * Commits a change with its outbox rows in one transaction. Refuses a stale `followVersion` of `account`. Raises
     * the version of every reader whose window changes.
     */
    change: (input: RelationWrite) => change(sql, input),
    between,
    blocksAndMutes,
    blocksAndMutesAmong,
    /** An empty note deletes the note. */
    setNote: (account: AccountId, target: AccountId, note: string) => Effect.asVoid(setNote(account, target, note)),
    setEndorsed,
    list,
    requestCount
  })
})

export class RelationStore extends Context.Service<RelationStore>()("rookery/store/RelationStore", { make }) {}
