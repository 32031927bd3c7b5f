/**
 * Follow edges. Only the follower's UserTimeline actor writes them. One statement commits edges with their counters,
 * versions and outbox rows.
 */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { notRevoked } from "../cluster/WriteFence.ts"
import { type CursorQuery, newestFirst, peopleBy } from "../db/Paging.ts"
import { int8s, operations, type Sql } from "../db/Statement.ts"
import { isPrivateGroup } from "../groups/GroupSql.ts"
import { insertNotifications, notificationKind, withdrawNotifications } from "../notifications/NotificationWrites.ts"
import { moderates } from "../posts/AudienceSql.ts"
import { flagColumns, languagesOf } from "./EdgeChange.ts"
import * as FollowBatch from "./FollowBatch.ts"
import { countedFollows } from "./RelationLimits.ts"
import { blockedBetween } from "./RelationRules.ts"
import type { FollowFlags } from "./RelationTypes.ts"

export type { Change } from "./FollowBatch.ts"
export type { EdgeRow, FollowFlags } from "./RelationTypes.ts"

export type { CursorQuery } from "../db/Paging.ts"

/**
 * - `Changed`: committed with its outbox row.
 * - `Same`: nothing to change.
 * - `Requested`: the followee is locked, and the request waits for an answer.
 * - `NotFound`: one of the accounts does not exist or is suspended.
 * - `Full`: the follower has `followeesMax` followees.
 * - `Stale`: another owner wrote the reader row.
 * - `Blocked`: one of them blocks the other.
 */
export type FollowResult =
  | FollowBatch.Changed
  | { readonly _tag: "Same"; readonly followVersion: number }
  | { readonly _tag: "NotFound" }
  | { readonly _tag: "Full" }
  | { readonly _tag: "Requested" }
  | { readonly _tag: "Blocked" }
  | { readonly _tag: "Stale" }

export interface Reader {
  readonly followVersion: number
  readonly no: LocalNo
}

export interface RelationRow {
  readonly id: AccountId
  readonly following: boolean
  readonly followedBy: boolean
}

export interface AccountPage {
  /** In list order. Continue after the last `cursor`. */
  readonly accounts: ReadonlyArray<{ readonly id: AccountId; readonly cursor: bigint }>
}

export interface PeopleQuery extends CursorQuery {
  /** For readers other than the owner of the list. No gap in a page, and no cursor, tells of a membership then. */
  readonly withoutPrivateGroups?: boolean
}

type Change = FollowBatch.Change

/** Tells why nothing was written. Null columns belong to missing rows. */
interface StateRow {
  readonly followVersion: bigint | null
  readonly following: number
  readonly enabled: boolean
  readonly followeeEnabled: boolean | null
  readonly active: boolean
  readonly blocked: boolean
  readonly requested: boolean
}

/** Also returns `Stale` if something changed between the two statements. The actor then loads again and retries. */
const refusalOf = (change: Change, state: StateRow | undefined): FollowResult => {
  if (!state || state.followVersion === null || !state.enabled) return { _tag: "NotFound" }
  if (change.follower === change.followee || state.followeeEnabled === null) return { _tag: "NotFound" }
  if (Number(state.followVersion) !== change.followVersion) return { _tag: "Stale" }
  if (state.active === change.following) return { _tag: "Same", followVersion: change.followVersion }
  if (change.following && !state.followeeEnabled) return { _tag: "NotFound" }
  if (change.following && state.blocked) return { _tag: "Blocked" }
  if (change.following && state.requested) return { _tag: "Requested" }
  return change.following && state.following >= Limits.followeesMax ? { _tag: "Full" } : { _tag: "Stale" }
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  /**
   * Creates a follow request, if one is needed. Checks the reader's version too, since a block raises the versions
   * of both sides.
   */
  const request = (input: Change) => sql`
    WITH fence AS MATERIALIZED (
      SELECT r.account FROM readers r
      WHERE r.account = ${input.follower} AND r.follow_version = ${BigInt(input.followVersion)}
        AND ${notRevoked(sql, [input])} FOR UPDATE
    ), asked AS (
      INSERT INTO follow_requests AS q (account, target, account_no, target_no, reblogs, notify, languages)
      SELECT a.id, b.id, a.no, b.no, ${flagColumns(sql, input.flags ?? {})}
      FROM fence JOIN accounts a ON a.id = fence.account JOIN accounts b ON b.id = ${input.followee}
      WHERE a.id <> b.id AND a.disabled_at IS NULL AND b.disabled_at IS NULL AND ${sql.literal(FollowBatch.mustAsk)}
        AND NOT ${blockedBetween(sql, "a.id", "b.id")}
        AND NOT EXISTS (SELECT FROM follows f WHERE f.follower = a.id AND f.followee = b.id AND f.active)
      ON CONFLICT DO NOTHING RETURNING account, target
    ), ${
      insertNotifications(
        sql,
        sql`SELECT target, ${notificationKind.follow_request}::int, account, 0::bigint, false FROM asked`
      )
    }
    SELECT FROM asked`

  const withdraw = (input: Change) => sql`
    WITH undone AS (
      DELETE FROM follow_requests WHERE account = ${input.follower} AND target = ${input.followee}
        AND ${notRevoked(sql, [input])}
      RETURNING account, target
    ), ${
      withdrawNotifications(
        sql,
        sql`SELECT target, ${notificationKind.follow_request}::int, account, 0::bigint FROM undone`
      )
    }
    SELECT FROM undone`

  /** Changes the given flags of an existing edge or request. The others stay. */
  const setFlags = (input: Change, flags: FollowFlags) => {
    const changed = sql`reblogs = coalesce(${flags.reblogs ?? null}::boolean, reblogs),
      notify = coalesce(${flags.notify ?? null}::boolean, notify), languages = CASE WHEN ${
        flags.languages === undefined
      }
        THEN languages ELSE ${languagesOf(flags)}::text[] END`
    return sql`
      WITH asked AS (
        UPDATE follow_requests SET ${changed} WHERE account = ${input.follower} AND target = ${input.followee}
          AND ${notRevoked(sql, [input])}
      )
      UPDATE follows SET ${changed} WHERE follower = ${input.follower} AND followee = ${input.followee} AND active
        AND ${notRevoked(sql, [input])}`
  }

  const state = (input: Change) => sql<StateRow>`
    SELECT r.follow_version AS "followVersion", ${
      sql.literal(countedFollows("r"))
    } AS following, a.disabled_at IS NULL AS enabled,
      (SELECT disabled_at IS NULL FROM accounts WHERE id = ${input.followee}) AS "followeeEnabled",
      EXISTS (SELECT FROM follows WHERE follower = a.id AND followee = ${input.followee} AND active) AS active,
      ${blockedBetween(sql, "a.id", sql`${input.followee}::bigint`)} AS blocked,
      EXISTS (SELECT FROM follow_requests WHERE account = a.id AND target = ${input.followee}) AS requested
    FROM accounts a JOIN readers r ON r.account = a.id WHERE a.id = ${input.follower}`

  const refused = (input: Change): Effect.Effect<FollowResult, SqlError.SqlError> =>
    Effect.gen(function*() {
      yield* input.following ? request(input) : withdraw(input)
      if (input.following && input.flags !== undefined) yield* setFlags(input, input.flags)
      const [found] = yield* state(input)
      return refusalOf(input, found)
    })

  /**
   * Writes one edge, both counters, both versions and the outbox row in one transaction. Refuses a stale
   * `followVersion`. An unfollow also withdraws a follow request. Flags apply to an existing edge or request too.
   */
  const set = (input: Change & { readonly claimMillis: number }): Effect.Effect<FollowResult, SqlError.SqlError> =>
    Effect.flatMap(
      FollowBatch.commit(sql, [input], input.claimMillis),
      ([changed]) => changed === undefined ? refused(input) : Effect.succeed(changed)
    )

  /** Returns the follow-set version of each reader, which commits must name. Undefined for an unknown account. */
  const readers = (accounts: ReadonlyArray<AccountId>): Sql<ReadonlyArray<Reader | undefined>> =>
    Effect.map(
      sql<{ followVersion: bigint | null; no: LocalNo }>`
        SELECT (SELECT follow_version FROM readers WHERE account = i.id) AS "followVersion",
          (SELECT no FROM accounts WHERE id = i.id)
        FROM unnest(${int8s(accounts)}) WITH ORDINALITY AS i (id, ord) ORDER BY ord`,
      (rows) =>
        rows.map(({ followVersion, no }) =>
          followVersion === null ? undefined : { followVersion: Number(followVersion), no }
        )
    )

  /** Returns whom each account follows: ids in 8 bytes each, big-endian and ascending. At most 64 accounts. */
  const followees = (followers: ReadonlyArray<AccountId>): Sql<ReadonlyMap<AccountId, Uint8Array>> =>
    Effect.map(
      sql<{ follower: AccountId; ids: Uint8Array }>`
        SELECT follower, string_agg(int8send(followee), '' ORDER BY followee) AS ids FROM follows
        WHERE follower = ANY(${int8s(followers)}) AND active GROUP BY follower`,
      (rows) => new Map(rows.map((row) => [row.follower, row.ids]))
    )

  const relations = (viewer: AccountId, others: ReadonlyArray<AccountId>) => sql<RelationRow>`
    SELECT a.id,
      (SELECT active FROM follows WHERE follower = ${viewer} AND followee = a.id) IS TRUE AS following,
      (SELECT active FROM follows WHERE follower = a.id AND followee = ${viewer}) IS TRUE AS "followedBy"
    FROM accounts a WHERE a.id = ANY(${int8s(others)})`

  const page =
    (own: "follower" | "followee", other: "follower" | "followee", condition = "true") =>
    (account: AccountId, query: CursorQuery) =>
      Effect.map(
        sql<{ id: AccountId; cursor: bigint }>`
        SELECT ${sql(other)} AS id, id AS cursor FROM follows WHERE ${sql(own)} = ${account} AND active
          AND ${sql.literal(condition)} AND ${peopleBy(sql, "follows.id", `follows.${other}`, query)}`,
        (rows) => ({ accounts: newestFirst(query, rows) })
      )
  const followers = page("followee", "follower")
  const following = page("follower", "followee")
  const shownFollowing = page("follower", "followee", `NOT ${isPrivateGroup("followee")}`)

  return operations("FollowStore", {
    reader: (account: AccountId) => Effect.map(readers([account]), ([one]) => one),
    readers,
    set,
    /** The first half of `set`, for many followers in one transaction. Pass those without a result to `settleUnchanged`. */
    setMany: (changes: ReadonlyArray<FollowBatch.Change>, claimMillis: number) =>
      FollowBatch.commit(sql, changes, claimMillis),
    /** The second half: writes or withdraws a request, or sets flags, and tells why the edge stays as it is. */
    settleUnchanged: refused,
    followees,
    relations,
    /** Returns those of the groups that a person of this datacenter moderates or owns. */
    moderatedAmong: (account: AccountId, groups: ReadonlyArray<AccountId>): Sql<ReadonlyArray<AccountId>> =>
      Effect.map(
        sql<{ id: AccountId }>`
          SELECT i.id FROM (SELECT ${account}::bigint AS account, unnest(${int8s(groups)}) AS id) i
          WHERE ${sql.literal(moderates("i.account", "i.id"))}`,
        (rows) => rows.map(({ id }) => id)
      ),
    /** Returns the newest edge first. */
    followers: (account: AccountId, query: CursorQuery): Sql<AccountPage> => followers(account, query),
    /** Only for the follower: it has their private groups, unless `withoutPrivateGroups` is set. */
    following: (account: AccountId, query: PeopleQuery): Sql<AccountPage> =>
      (query.withoutPrivateGroups === true ? shownFollowing : following)(account, query)
  })
})

export class FollowStore extends Context.Service<FollowStore>()("rookery/store/FollowStore", { make }) {}
