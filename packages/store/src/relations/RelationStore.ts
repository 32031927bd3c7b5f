/**
 * Relations other than follows: blocks, mutes, follow requests, notes and endorsements. Changes that affect a window
 * are written only by the account's UserTimeline actor.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { hasRow } from "../db/Lookups.ts"
import { newestFirst, peopleBy } from "../db/Paging.ts"
import { int4s, int8s, operations, type Sql, storable } from "../db/Statement.ts"
import { isPrivateGroup } from "../groups/GroupSql.ts"
import { isSuspended } from "../moderation/sanctions/Restrictions.ts"
import { follows } from "../posts/AudienceSql.ts"
import type { AccountPage, PeopleQuery } from "./FollowStore.ts"
import { change } from "./RelationChange.ts"
import { isMuteActive } from "./RelationRules.ts"
import type { BlocksAndMutesRow, FullRelation, RelationList, RelationWrite } from "./RelationTypes.ts"
import { limitedReasons, type Reason, reasons, relationsIn, rowOf } from "./ViewerRelations.ts"

export interface OwnState {
  readonly followRequests: number
  readonly safetyModeEnd: Date | null
}

export * from "./RelationTypes.ts"

interface RelationRow extends Omit<FullRelation, "mutingUntil"> {
  readonly ord: number
  readonly mutingUntil: Date | null
}

interface Pair {
  readonly viewer: AccountId
  readonly other: AccountId
}

const byViewer = "account = i.viewer AND target = a.id"
const towardsViewer = "account = a.id AND target = i.viewer"

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  /** Returns relations in the order of the pairs: undefined for an unknown account. At most 1,000. */
  const ofPairs = (pairs: ReadonlyArray<Pair>): Sql<ReadonlyArray<FullRelation | undefined>> =>
    Effect.map(
      sql<RelationRow>`
        SELECT i.ord::int, a.id, a.disabled_at IS NOT NULL AS suspended, f.follower IS NOT NULL AS following,
          coalesce(f.reblogs, q.reblogs, false) AS reblogs,
          coalesce(f.notify, q.notify, false) AS notify, coalesce(f.languages, q.languages) AS languages,
          (SELECT active FROM follows WHERE follower = a.id AND followee = i.viewer) IS TRUE AS "followedBy",
          ${sql.literal(hasRow("blocks", byViewer))} AS blocking,
          ${sql.literal(hasRow("blocks", towardsViewer))} AS "blockedBy",
          m.account IS NOT NULL AS muting, coalesce(m.notifications, false) AS "mutingNotifications",
          m.expires_at AS "mutingUntil", q.account IS NOT NULL AS requested,
          ${sql.literal(hasRow("follow_requests", towardsViewer))} AS "requestedBy",
          f.follower IS NOT NULL AND ${sql.literal(hasRow("endorsements", byViewer))} AS endorsed,
          coalesce((SELECT note FROM account_notes WHERE ${sql.literal(byViewer)}), '') AS note
        FROM unnest(${int8s(pairs.map(({ viewer }) => viewer))}, ${int8s(pairs.map(({ other }) => other))})
          WITH ORDINALITY AS i (viewer, other, ord)
        CROSS JOIN LATERAL (SELECT id, disabled_at FROM accounts WHERE id = i.other AND NOT gone OFFSET 0) a
        LEFT JOIN LATERAL (SELECT * FROM follows WHERE follower = i.viewer AND followee = a.id OFFSET 0) f ON f.active
        LEFT JOIN LATERAL (SELECT * FROM follow_requests WHERE ${sql.literal(byViewer)} OFFSET 0) q ON true
        LEFT JOIN LATERAL (SELECT * FROM mutes WHERE ${sql.literal(byViewer)} OFFSET 0) m ON ${
          sql.literal(isMuteActive)
        }`,
      (rows) => {
        const found: Array<FullRelation | undefined> = pairs.map(() => undefined)
        for (const { ord, ...row } of rows) found[ord - 1] = { ...row, mutingUntil: row.mutingUntil?.getTime() ?? null }
        return found
      }
    )

  /** Returns relations in any order, without unknown accounts. At most 1,000. */
  const between = (viewer: AccountId, others: ReadonlyArray<AccountId>): Sql<ReadonlyArray<FullRelation>> =>
    Effect.map(
      ofPairs(Array.from(new Set(others), (other) => ({ viewer, other }))),
      (found) => found.filter((one) => one !== undefined)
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
    endorsements: follows("m.account", "m.target")
  }

  /** `follow_requests` returns the people who want to follow `account`. Expired mutes are left out. */
  const list = (table: RelationList, account: AccountId, query: PeopleQuery): Sql<AccountPage> => {
    const [own, other] = table === "follow_requests" ? ["target", "account"] as const : ["account", "target"] as const
    const shown = query.withoutPrivateGroups === true ? ` AND NOT ${isPrivateGroup("m.target")}` : ""
    const rows = sql<{ id: AccountId; cursor: bigint }>`
      SELECT ${sql(other)} AS id, m.id AS cursor FROM ${sql(table)} m
      WHERE ${sql(own)} = ${account} AND ${sql.literal(standing[table] + shown)} AND ${
        peopleBy(sql, "m.id", `m.${other}`, query)
      }`
    return Effect.map(rows, (found) => ({ accounts: newestFirst(query, found) }))
  }

  /** The number of follow requests that wait, and the end of an active safety mode. Every start of an app reads them. */
  const ownState = (account: AccountId): Sql<OwnState> =>
    Effect.map(
      sql<OwnState>`
        SELECT count(*)::int AS "followRequests",
          (SELECT ends_at FROM safety_modes WHERE account = ${account} AND ends_at > now()) AS "safetyModeEnd"
        FROM follow_requests m WHERE target = ${account} AND ${sql.literal(standing.follow_requests)}`,
      ([row]) => row!
    )

  return operations("RelationStore", {
    /**
     * Commits a change with its outbox rows in one transaction. Refuses a stale `followVersion` of `account`. Raises
     * the version of every reader whose window changes.
     */
    change: (input: RelationWrite) => change(sql, input),
    between,
    ofPairs,
    blocksAndMutes,
    blocksAndMutesAmong,
    /** An empty note deletes the note. */
    setNote: (account: AccountId, target: AccountId, note: string) => Effect.asVoid(setNote(account, target, note)),
    setEndorsed,
    list,
    ownState
  })
})

export class RelationStore extends Context.Service<RelationStore>()("rookery/store/RelationStore", { make }) {}
