/**
 * Changes the relation between two accounts, in one transaction each. First locks both reader rows, by id. Every
 * follow, request, block or mute needs one of these locks. So everything that is read afterwards stays valid until the
 * commit.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { notRevoked } from "../cluster/WriteFence.ts"
import { int8s } from "../db/Statement.ts"
import * as GroupEvents from "../groups/GroupEvents.ts"
import * as Undos from "../imports/Undos.ts"
import { isSuspended } from "../moderation/sanctions/Restrictions.ts"
import { deleteNotifications, notificationKind } from "../notifications/NotificationWrites.ts"
import { taskKinds } from "../outbox/OutboxTask.ts"
import { type ChangedRow, edgeChange, edgeOf, flagColumns } from "./EdgeChange.ts"
import type { EdgeRow, FollowFlags } from "./FollowStore.ts"
import { countedFollows } from "./RelationLimits.ts"
import { blockedBetween, inExclusiveListText, isMuteActive } from "./RelationRules.ts"
import {
  blocksAndMutesMax,
  type RelationChange,
  type RelationResult,
  type RelationWrite,
  type WindowChange
} from "./RelationTypes.ts"
import { isRemoteAccount, setRemoteFollow } from "./RemoteFollow.ts"

/** `isRemote`: the other account belongs to another datacenter, so it has no reader row and no window here. */
type Input = RelationWrite & { readonly isRemote: boolean }
type Sql<A> = Effect.Effect<A, SqlError.SqlError>

/** Result of one change. `readers` are the accounts whose windows it concerns, even if nothing changed. */
interface Done {
  readonly outcome: "changed" | "same" | "missing" | "full"
  readonly readers: ReadonlyArray<AccountId>
  readonly edges: ReadonlyArray<{ readonly edge: EdgeRow; readonly outboxId: bigint }>
}

interface LockedRow {
  readonly account: AccountId
  readonly followVersion: bigint
  readonly enabled: boolean
}

interface StateRow extends Omit<WindowChange, "followVersion" | "hidden" | "hiddenMillis"> {
  readonly followVersion: bigint
  readonly blocked: boolean
  readonly muted: boolean
  readonly mutedMillis: number | null
  /** Whether an exclusive list of the reader contains the other account. */
  readonly inExclusiveList: boolean
}

const lock = (sql: SqlClient.SqlClient, { account, other, ticket }: Input): Sql<ReadonlyArray<LockedRow>> =>
  Effect.tap(
    sql<LockedRow>`
      SELECT r.account, r.follow_version AS "followVersion", a.disabled_at IS NULL AS enabled
      FROM readers r JOIN accounts a ON a.id = r.account
      WHERE r.account = ANY(${int8s([account, other])}) AND ${notRevoked(sql, [{ ticket }])}
      ORDER BY r.account FOR UPDATE OF r`,
    // Locked by id too, since publishing locks many authors in this order.
    () => sql`SELECT account FROM authors WHERE account = ANY(${int8s([account, other])}) ORDER BY account FOR UPDATE`
  )

interface EdgeDone extends Pick<Done, "edges"> {
  readonly changed: boolean
}

/**
 * Starts or ends a follow. Does nothing if the edge already has this state, or if the follower has the maximum number
 * of followees.
 */
const setEdge = (
  sql: SqlClient.SqlClient,
  input: Input,
  [follower, followee]: readonly [AccountId, AccountId],
  following: boolean,
  flags: FollowFlags = {}
): Sql<EdgeDone> =>
  input.isRemote && follower === input.other
    ? Effect.map(setRemoteFollow(sql, follower, followee, following), (changed) => ({ changed, edges: [] }))
    : Effect.map(
      sql<ChangedRow>`
        WITH pair AS (
          SELECT a.id AS follower, a.no AS follower_no, a.shard, b.id AS followee, b.no AS followee_no,
            ${flagColumns(sql, flags)}
          FROM accounts a JOIN readers r ON r.account = a.id JOIN accounts b ON b.id = ${followee}
          WHERE a.id = ${follower} AND (NOT ${following} OR ${
            sql.literal(countedFollows("r"))
          } < ${Limits.followeesMax})
            AND EXISTS (SELECT FROM follows f WHERE f.follower = a.id AND f.followee = b.id AND f.active) <> ${following}
        ), ${edgeChange(sql, following, input.claimMillis)}`,
      (rows) => ({
        changed: rows.length > 0,
        edges: rows.map((row) => ({ edge: edgeOf(follower, followee, following, row), outboxId: row.outboxId }))
      })
    )

/**
 * Whether the account can add one more. Only this account changes its list, and its reader row is locked, so the count
 * stays valid. Suspended people do not count, but are looked up only for a full list.
 */
const fits = (sql: SqlClient.SqlClient, table: "blocks" | "mutes", { account, other }: Input): Sql<boolean> => {
  const hasRoom = (isCounted: string) => sql`(
    SELECT count(*) < ${blocksAndMutesMax}::int FROM ${sql(table)} m WHERE account = ${account} AND target <> ${other}
      AND ${sql.literal(table === "mutes" ? isMuteActive : "true")} AND ${sql.literal(isCounted)})`
  return Effect.map(
    sql<{ fits: boolean }>`SELECT ${hasRoom("true")} OR ${hasRoom(`NOT ${isSuspended("m.target")}`)} AS fits`,
    ([row]) => row!.fits
  )
}

/** Ends a block or a mute. */
const end = (sql: SqlClient.SqlClient, kind: "block" | "mute", { account, other }: Input): Sql<Done["outcome"]> =>
  Effect.map(
    sql`
      WITH ended AS (DELETE FROM ${sql(`${kind}s`)} WHERE account = ${account} AND target = ${other} RETURNING *),
        ${sql.literal(Undos.record(kind, "ended", "target"))}
      SELECT FROM ended`,
    (rows) => rows.length > 0 ? "changed" : "same"
  )

const setBlock = (sql: SqlClient.SqlClient, input: Input, blocked: boolean): Sql<Done> =>
  Effect.gen(function*() {
    const { account, other } = input
    const readers = [account, other]
    if (!blocked) return { outcome: yield* end(sql, "block", input), readers, edges: [] }
    if (!(yield* fits(sql, "blocks", input))) return { outcome: "full", readers, edges: [] }
    const made = yield* sql`
      INSERT INTO blocks (account, target, account_no, target_no)
      SELECT a.id, b.id, a.no, b.no FROM accounts a, accounts b WHERE a.id = ${account} AND b.id = ${other}
      ON CONFLICT DO NOTHING RETURNING 1 AS one`
    if (made.length === 0) return { outcome: "same", readers, edges: [] }
    for (const table of ["follow_requests", "endorsements"] as const) {
      yield* sql`DELETE FROM ${
        sql(table)
      } WHERE (account = ${account} AND target = ${other}) OR (account = ${other} AND target = ${account})`
    }
    const out = yield* setEdge(sql, input, [account, other], false)
    const back = yield* setEdge(sql, input, [other, account], false)
    if (back.changed) yield* GroupEvents.removed(sql, account, other)
    return { outcome: "changed", readers, edges: [...out.edges, ...back.edges] }
  })

const setMute = (sql: SqlClient.SqlClient, input: Input, notifications: boolean, millis: number | null): Sql<Done> =>
  Effect.gen(function*() {
    const { account, other } = input
    if (!(yield* fits(sql, "mutes", input))) return { outcome: "full", readers: [account], edges: [] }
    yield* sql`
      INSERT INTO mutes (account, target, account_no, target_no, notifications, expires_at)
      SELECT a.id, b.id, a.no, b.no, ${notifications}, now() + ${millis}::bigint * interval '1 millisecond'
      FROM accounts a, accounts b WHERE a.id = ${account} AND b.id = ${other}
      ON CONFLICT (account, target) DO UPDATE SET notifications = excluded.notifications, expires_at = excluded.expires_at`
    return { outcome: "changed", readers: [account], edges: [] }
  })

/**
 * Accepts or rejects the follow request of `other`, and deletes it. If there is no request, it may have been accepted
 * before, or with `again` rejected by an earlier attempt.
 */
const answer = (sql: SqlClient.SqlClient, input: Input, accepted: boolean, again = false): Sql<Done> =>
  Effect.gen(function*() {
    const { account, other } = input
    const [request] = yield* sql<Required<FollowFlags>>`
      WITH ended AS (
        DELETE FROM follow_requests WHERE account = ${other} AND target = ${account}
        RETURNING account, target, reblogs, notify, languages
      ), ${
        deleteNotifications(
          sql,
          sql`SELECT target, ${notificationKind.follow_request}::int, account, 0::bigint FROM ended`
        )
      }
      SELECT reblogs, notify, languages FROM ended`
    if (request === undefined) {
      const stands =
        yield* sql`SELECT 1 AS one FROM follows WHERE follower = ${other} AND followee = ${account} AND active`
      const isDone = accepted ? stands.length > 0 : again && stands.length === 0
      return { outcome: isDone ? "same" : "missing", readers: [other], edges: [] }
    }
    if (!accepted) {
      yield* GroupEvents.rejected(sql, account, other)
      return { outcome: "changed", readers: [], edges: [] }
    }
    const { changed, edges } = yield* setEdge(sql, input, [other, account], true, request)
    return { outcome: changed ? "changed" : "full", readers: [other], edges }
  })

const removeFollower = (sql: SqlClient.SqlClient, input: Input): Sql<Done> =>
  Effect.gen(function*() {
    const { account, other } = input
    const { changed, edges } = yield* setEdge(sql, input, [other, account], false)
    if (changed) yield* GroupEvents.removed(sql, account, other)
    return { outcome: changed ? "changed" : "same", readers: [other], edges }
  })

const carryOut = (sql: SqlClient.SqlClient, input: Input, change: RelationChange): Sql<Done> => {
  switch (change._tag) {
    case "Block":
      return setBlock(sql, input, change.blocked)
    case "Mute":
      return setMute(sql, input, change.notifications, change.millis)
    case "Unmute":
      return Effect.map(end(sql, "mute", input), (outcome) => ({ outcome, readers: [input.account], edges: [] }))
    case "Answer":
      return answer(sql, input, change.accepted, change.again)
    case "RemoveFollower":
      return removeFollower(sql, input)
  }
}

/** Raises the version of every changed window once. A changed edge has already done this for its follower. */
const raiseVersions = (sql: SqlClient.SqlClient, { edges, readers }: Done) => {
  const raised = new Set(edges.map(({ edge }) => edge.follower))
  const rest = readers.filter((reader) => !raised.has(reader))
  return rest.length === 0
    ? Effect.void
    : sql`UPDATE readers SET follow_version = follow_version + 1 WHERE account = ANY(${int8s(rest)})`
}

const windowOf = ({ inExclusiveList, blocked, followVersion, muted, mutedMillis, ...row }: StateRow): WindowChange => ({
  ...row,
  followVersion: Number(followVersion),
  hidden: blocked || muted || inExclusiveList,
  hiddenMillis: blocked || inExclusiveList ? null : mutedMillis
})

/** Returns the current relation of each reader to the other account. */
const windowsOf = (sql: SqlClient.SqlClient, { account, other }: Input, readers: ReadonlyArray<AccountId>) =>
  Effect.map(
    sql<StateRow>`
      SELECT r.account AS reader, a.no AS "readerNo", a.shard AS "readerShard", r.follow_version AS "followVersion",
        o.id AS other, o.no AS "otherNo",
        EXISTS (SELECT FROM follows f WHERE f.follower = a.id AND f.followee = o.id AND f.active) AS following,
        ${blockedBetween(sql, "a.id", "o.id")} AS blocked, m.account IS NOT NULL AS muted,
        ${sql.literal(inExclusiveListText("a.id", "o.id"))} AS "inExclusiveList",
        (extract(epoch FROM m.expires_at - clock_timestamp()) * 1000)::float8 AS "mutedMillis"
      FROM readers r JOIN accounts a ON a.id = r.account
      JOIN accounts o ON o.id = CASE WHEN a.id = ${account} THEN ${other}::bigint ELSE ${account}::bigint END
      LEFT JOIN mutes m ON m.account = a.id AND m.target = o.id AND ${sql.literal(isMuteActive)}
      WHERE r.account = ANY(${int8s(readers)})`,
    (rows) => rows.map(windowOf)
  )

/** Writes ids as strings, since JSON numbers lose precision. */
const insertOutboxRow = (sql: SqlClient.SqlClient, input: Input, windows: ReadonlyArray<WindowChange>) => {
  const payload = JSON.stringify({ windows }, (_, value: unknown) => typeof value === "bigint" ? String(value) : value)
  return Effect.map(
    sql<{ id: bigint }>`
      INSERT INTO outbox (owner, kind, payload, claimed_until)
      VALUES (${input.account}, ${taskKinds.Relation}, ${payload}::jsonb,
        clock_timestamp() + ${input.claimMillis}::int * interval '1 millisecond')
      RETURNING id`,
    ([row]) => row!.id
  )
}

const finish = (sql: SqlClient.SqlClient, input: Input, done: Done): Sql<RelationResult> =>
  Effect.gen(function*() {
    if (done.outcome === "missing") return { _tag: "NotFound" }
    if (done.outcome === "full") return { _tag: "Full" }
    if (done.outcome === "changed") yield* raiseVersions(sql, done)
    const windows = yield* windowsOf(sql, input, done.readers)
    if (done.outcome === "same") return { _tag: "Same", windows }
    return { _tag: "Changed", windows, edges: done.edges, outboxId: yield* insertOutboxRow(sql, input, windows) }
  })

/** Rolls back the transaction, so that a follow request stays if its sender follows too many accounts to accept it. */
class Undone {
  readonly _tag = "Undone"
}

export const change = (sql: SqlClient.SqlClient, request: Omit<Input, "isRemote">): Sql<RelationResult> => {
  const within = Effect.gen(function*() {
    const isRemote = yield* isRemoteAccount(sql, request.other)
    const input = { ...request, isRemote: isRemote === true }
    const locked = yield* lock(sql, input)
    const own = locked.find((row) => row.account === input.account)
    if (own === undefined || !own.enabled || isRemote === undefined || request.account === request.other) {
      return { _tag: "NotFound" } as const
    }
    if (Number(own.followVersion) !== input.followVersion) return { _tag: "Stale" } as const
    const result = yield* finish(sql, input, yield* carryOut(sql, input, input.change))
    return result._tag === "Full" ? yield* Effect.fail(new Undone()) : result
  })
  return sql.withTransaction(within).pipe(
    Effect.catchTag("Undone", () => Effect.succeed<RelationResult>({ _tag: "Full" }))
  )
}
