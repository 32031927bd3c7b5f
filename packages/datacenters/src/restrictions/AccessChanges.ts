/**
 * Applies the rows of `access_changes` that concern this datacenter's people: blocks, bans, removed followers, admissions
 * to groups, and accounts that have begun to approve their followers. Gossip brings the same records with the same
 * versions, so whichever comes second changes nothing.
 *
 * A trigger only queues the rows. Applying them while their table is locked could deadlock with a local block.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as DeletionPause from "@rookery/store/clock/DeletionPause"
import { int8s, operations, type Sql } from "@rookery/store/db/Statement"
import { taskKinds } from "@rookery/store/outbox/OutboxTask"
import { Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { ownerOf } from "../Datacenters.ts"
import { kinds, type ReplicatedChange, type Verdict, verdicts } from "../messages/ReplicatedChange.ts"
import { apply, begin } from "../postgres/Apply.ts"
import { lock } from "../postgres/ApplyEdges.ts"
import type { Settings } from "../postgres/Settings.ts"

interface Row {
  readonly id: bigint
  /** A lock has the kind `Account`. Null if the row was deleted before it was applied. A later version may add kinds. */
  readonly kind: number | null
  readonly account: AccountId
  readonly target: AccountId | null
  readonly version: bigint
  readonly verdict: Verdict | null
}

/** Maximum rows that one call applies or deletes. */
export const rowsMax = 500

const changeOf = ({ account, kind, target, verdict, ...row }: Row): ReadonlyArray<ReplicatedChange> => {
  const version = Number(row.version)
  if (kind === kinds.Block) return [{ _tag: "Block", account, target: target!, version, active: true }]
  return kind === kinds.Answer
    ? [{ _tag: "Answer", follower: target!, followee: account, version, verdict: verdict! }]
    : []
}

/**
 * A follow of a remote account counts at once, before its owner has answered. This turns those that meet `condition` into
 * requests if they need approval after all. Returns their followers.
 */
const reviewUnanswered = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, condition: Statement.Fragment) {
  const pairs = yield* sql<{ follower: AccountId; followee: AccountId }>`
    SELECT follower, followee FROM remote_follows
    WHERE ${condition} AND NOT is_remote(follower) AND active AND NOT asked AND answer_version < version`
  const [followers, followees] = [pairs.map(({ follower }) => follower), pairs.map(({ followee }) => followee)]
  if (pairs.length === 0) return followers
  yield* sql.withTransaction(Effect.all([
    sql`SELECT set_config('rookery.quiet', 'on', true)`,
    lock(sql, [...followers, ...followees]),
    sql`SELECT gossip_settle(f, e) FROM unnest(${int8s(followers)}, ${int8s(followees)}) AS i (f, e)`
  ]))
  return followers
})

/**
 * Waits for a transaction that may be storing an older profile of these accounts. One that arrives later keeps the lock
 * (ApplyAccounts.ts). Returns the people whose follows have become requests.
 */
const lockCopies = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, owner: number, rows: ReadonlyArray<Row>) {
  const ids = int8s(rows.map(({ account }) => account))
  yield* sql.withTransaction(Effect.andThen(
    begin(sql, owner),
    sql`
      UPDATE accounts a SET locked = true FROM unnest(${ids}, ${
        int8s(rows.map(({ version }) => version))
      }) AS i (id, version)
      WHERE a.id = i.id AND a.remote AND a.gossip_version < i.version`
  ))
  return yield* reviewUnanswered(sql, sql`followee = ANY(${ids})`)
})

/**
 * A backfill stores the posts from before a follow without live events. An admission can arrive long after it was made,
 * and the group's posts since then are new to the member. The id of its row has the time, as a post's id does.
 */
const backdateBackfills = (sql: SqlClient.SqlClient, admissions: ReadonlyArray<Row>) => sql`
  UPDATE backfills b SET followed_at = least(b.followed_at, i.id) FROM (
    SELECT account, min(id) AS id
    FROM unnest(${int8s(admissions.map(({ account }) => account))}, ${
      int8s(admissions.map(({ id }) => id))
    }) AS a (account, id)
    GROUP BY account) i
  WHERE b.author = i.account`

/** What the caller must tell the fronts before it calls `finish`. */
export interface Applied {
  readonly ids: ReadonlyArray<bigint>
  readonly relationsChanged: ReadonlyArray<AccountId>
  readonly accountsChanged: ReadonlyArray<AccountId>
  /** People here whom a group has admitted. */
  readonly admitted: ReadonlyArray<AccountId>
}

/** Blocks and answers create no posts, so the age of tombstones does not matter to them. */
export const make = (settings: Omit<Settings, "tombstoneMillis">) =>
  Effect.map(SqlClient.SqlClient, (sql) =>
    operations("AccessChanges", {
      /** Applies the oldest queued rows. They stay queued until `finish`. */
      applyNext: Effect.gen(function*() {
        const rows = yield* sql<Row>`
          SELECT u.id, c.kind, c.account, c.target, c.version, c.verdict FROM unapplied_access_changes u
          LEFT JOIN LATERAL (SELECT * FROM access_changes WHERE id = u.id OFFSET 0) c ON true
          ORDER BY u.id LIMIT ${rowsMax}`
        const relationsChanged: Array<AccountId> = []
        const accountsChanged: Array<AccountId> = []
        const present = rows.filter(({ kind }) => kind !== null)
        for (const [owner, own] of Map.groupBy(present, ({ account }) => ownerOf(settings.datacenters, account))) {
          // Nobody here can follow an account of a cell that this one does not know yet.
          if (owner === undefined) continue
          const [changes, locks] = [own.flatMap(changeOf), own.filter(({ kind }) => kind === kinds.Account)]
          if (changes.length > 0) {
            yield* apply(sql, { ...settings, tombstoneMillis: 0 }, owner, changes, { confirmed: false, wanted: [] })
          }
          relationsChanged.push(...own.flatMap(({ account, target }) => target === null ? [] : [account, target]))
          if (locks.length > 0) { for (const id of yield* lockCopies(sql, owner, locks)) relationsChanged.push(id) }
          accountsChanged.push(...locks.map(({ account }) => account))
        }
        const admissions = rows.filter(({ verdict }) => verdict === verdicts.accepted)
        if (admissions.length > 0) yield* backdateBackfills(sql, admissions)
        const admitted = admissions.map(({ target }) => target!)
        const applied: Applied = { ids: rows.map(({ id }) => id), relationsChanged, accountsChanged, admitted }
        return applied
      }),
      /** Whether the outbox has passed on all changes of these people's follows. */
      areAnnounced: (people: ReadonlyArray<AccountId>) =>
        Effect.map(
          sql`
            SELECT FROM outbox WHERE owner = ANY(${int8s(people)})
              AND kind IN (${taskKinds.Edge}::int, ${taskKinds.Relation}::int) LIMIT 1`,
          ({ length }) => length === 0
        ),
      finish: (ids: ReadonlyArray<bigint>) =>
        Effect.asVoid(sql`DELETE FROM unapplied_access_changes WHERE id = ANY(${int8s(ids)})`),
      /** Call it when sanctions have arrived, since a limited account's follows need approval. */
      reviewFollowsOfLimited: reviewUnanswered(
        sql,
        sql`follower = ANY(ARRAY(SELECT account FROM restrictions WHERE limited AND NOT is_remote(account)))`
      )
    }))

export type AccessChanges = Effect.Success<ReturnType<typeof make>>

/** Deletes this datacenter's rows that are older than `keepMillis`, at most `rowsMax`. Returns how many. */
export const sweep = (sql: SqlClient.SqlClient, keepMillis: number): Sql<number> =>
  Effect.map(
    sql`
      DELETE FROM access_changes WHERE id = ANY(ARRAY(
        SELECT id FROM access_changes
        WHERE created_at < now() - ${BigInt(keepMillis)} * interval '1 millisecond' AND NOT is_remote(account)
          AND ${DeletionPause.allowsSql(sql)}
        ORDER BY created_at LIMIT ${rowsMax})) RETURNING 1`,
    (deleted) => deleted.length
  )
