/**
 * Lists of accounts. Only the datacenter that owns a person has their lists. Members may belong to any datacenter. A
 * write locks its list, so that writes of one list run one after the other.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Lists from "@rookery/domain/lists/Lists"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operations, type Sql, storable, type Stored } from "../db/Statement.ts"
import { isSuspended } from "../moderation/sanctions/Restrictions.ts"
import { isFollowersOnly, isOpen } from "../posts/AudienceSql.ts"
import type { WithShownTo } from "../posts/ShownTo.ts"
import type { AccountPage, CursorQuery } from "../relations/FollowStore.ts"
import { heavyRead } from "../replicas/Routing.ts"
import { reloadWindow } from "../timelines/WindowReload.ts"
import type { List, ListSettings } from "./ListTimelinePages.ts"
import * as ListPages from "./ListTimelinePages.ts"

export type { List, ListSettings } from "./ListTimelinePages.ts"

export interface ListWithMembers extends List {
  /** Ids in 8 bytes each, big-endian and ascending. */
  readonly members: Uint8Array
}

/**
 * Result of a write. `outboxId` is set if the write changed which accounts the owner's home timeline leaves out. Then
 * the owner's UserTimeline actor must process this outbox row, which loads the home timeline again. If nobody asks it
 * to, a sweeper does so later.
 */
export interface ListWritten {
  readonly outboxId: bigint | undefined
}

/**
 * - `NotFound`: one of the accounts does not exist.
 * - `Present`: one of the accounts is in the list already.
 * - `Full`: the list would have more than `membersMax` accounts.
 */
export type MemberRefusal = "NotFound" | "Present" | "Full"

interface ListRow extends Omit<List, "repliesPolicy"> {
  readonly replies: number
}

const listOf = <A extends ListRow>({ replies, ...row }: A) => ({
  ...row,
  repliesPolicy: Lists.repliesPolicies[replies]!
})

const columns = "l.id, l.owner, l.title, l.replies, l.exclusive"

const repliesOf = ({ repliesPolicy }: Partial<ListSettings>): number | null =>
  repliesPolicy === undefined ? null : Lists.repliesPolicies.indexOf(repliesPolicy)

/** The rows that a write of members touched. Nothing touched means that home timelines stay as they are. */
type Touched = ReadonlyArray<unknown>

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const from = sql.literal(`SELECT ${columns} FROM lists l`)
  const lists = (rows: Sql<ReadonlyArray<ListRow>>) => Effect.map(rows, (found) => found.map(listOf))

  /**
   * Returns undefined if the owner has `listsMax` lists. Locks the owner, so that the number of their lists stays valid
   * until the commit.
   */
  const create = (owner: AccountId, settings: ListSettings): Sql<List | undefined> =>
    sql.withTransaction(Effect.andThen(
      sql`SELECT 1 FROM readers WHERE account = ${owner} FOR UPDATE`,
      Effect.map(
        lists(sql<ListRow>`
          INSERT INTO lists AS l (owner, title, replies, exclusive)
          SELECT ${owner}, ${storable(settings.title)}, ${repliesOf(settings)}, ${settings.exclusive}
          WHERE (SELECT count(*) FROM lists WHERE owner = ${owner}) < ${Lists.listsMax}
          RETURNING ${sql.literal(columns)}`),
        ([list]) => list
      )
    ))

  /** Runs a write of one list in a transaction. Returns undefined if the owner has no such list. */
  const withList = <A>(owner: AccountId, list: bigint, write: (list: List) => Sql<A>): Sql<A | undefined> =>
    sql.withTransaction(Effect.flatMap(
      lists(sql<ListRow>`${from} WHERE l.id = ${list} AND l.owner = ${owner} FOR UPDATE`),
      ([found]): Sql<A | undefined> => found === undefined ? Effect.succeed(undefined) : write(found)
    ))

  const written = (owner: AccountId, isHomeChanged: boolean): Sql<ListWritten> =>
    isHomeChanged
      ? Effect.map(reloadWindow(sql, owner), (outboxId) => ({ outboxId }))
      : Effect.succeed({ outboxId: undefined })

  /** Changes the given settings. Returns undefined if there is no such list. */
  const change = (
    owner: AccountId,
    list: bigint,
    to: Partial<ListSettings>
  ): Sql<(ListWritten & { readonly list: List }) | undefined> =>
    withList(owner, list, (before) =>
      Effect.gen(function*() {
        const [row] = yield* sql<ListRow>`
          UPDATE lists l SET title = coalesce(${to.title === undefined ? null : storable(to.title)}, title),
            replies = coalesce(${repliesOf(to)}::int, replies), exclusive = coalesce(${
              to.exclusive ?? null
            }::boolean, exclusive)
          WHERE id = ${list} RETURNING ${sql.literal(columns)}`
        const after = listOf(row!)
        const moved: Touched = after.exclusive === before.exclusive ? [] : yield* sql`
          UPDATE list_members SET exclusive = ${after.exclusive} WHERE list = ${list} RETURNING 1 AS one`
        return { list: after, ...(yield* written(owner, moved.length > 0)) }
      }))

  /** Returns undefined if there is no such list. */
  const remove = (owner: AccountId, list: bigint): Sql<ListWritten | undefined> =>
    withList(owner, list, ({ exclusive }) =>
      Effect.gen(function*() {
        const members: Touched = yield* sql`DELETE FROM list_members WHERE list = ${list} RETURNING 1 AS one`
        yield* sql`DELETE FROM lists WHERE id = ${list}`
        return yield* written(owner, exclusive && members.length > 0)
      }))

  /**
   * Accounts that other datacenters deleted keep their rows here. They must not count, since nobody sees them in the
   * list.
   */
  const dropDeleted = (list: bigint) =>
    sql`DELETE FROM list_members m USING accounts a WHERE m.list = ${list} AND a.id = m.account AND a.gone`

  /** Neither does anybody see suspended members. They stay until their place is needed, the earliest first. */
  const dropSuspended = (list: bigint, added: number) => sql`
    DELETE FROM list_members WHERE list = ${list} AND id IN (
      SELECT m.id FROM list_members m WHERE m.list = ${list} AND ${sql.literal(isSuspended("m.account"))} ORDER BY m.id
      LIMIT greatest((SELECT count(*) FROM list_members WHERE list = ${list}) - ${Lists.membersMax - added}::int, 0))`

  const refusal = (list: bigint, accounts: ReadonlyArray<AccountId>): Sql<MemberRefusal | undefined> =>
    Effect.map(
      sql<{ known: bigint; present: bigint; members: bigint }>`
        SELECT (SELECT count(*) FROM accounts WHERE id = ANY(${int8s(accounts)}) AND NOT gone) AS known,
          count(*) FILTER (WHERE account = ANY(${int8s(accounts)})) AS present,
          count(*) FILTER (WHERE NOT ${sql.literal(isSuspended("list_members.account"))}) AS members
        FROM list_members WHERE list = ${list}`,
      ([counts]) => {
        const { known, members, present } = counts!
        if (Number(known) < accounts.length) return "NotFound"
        if (present > 0n) return "Present"
        return Number(members) + accounts.length > Lists.membersMax ? "Full" : undefined
      }
    )

  /** Adds all accounts or none. Returns undefined if there is no such list. At most `membersMax` accounts. */
  const addMembers = (
    owner: AccountId,
    list: bigint,
    given: ReadonlyArray<AccountId>
  ): Sql<ListWritten | MemberRefusal | undefined> =>
    withList(owner, list, ({ exclusive }): Sql<ListWritten | MemberRefusal> =>
      Effect.gen(function*() {
        const accounts = [...new Set(given)]
        yield* dropDeleted(list)
        const refused = yield* refusal(list, accounts)
        if (refused !== undefined) return refused
        yield* dropSuspended(list, accounts.length)
        yield* sql`
          INSERT INTO list_members (list, account, account_no, owner, exclusive)
          SELECT ${list}, a.id, a.no, ${owner}, ${exclusive}
          FROM unnest(${int8s(accounts)}) WITH ORDINALITY AS i (id, ord) JOIN accounts a ON a.id = i.id ORDER BY i.ord`
        return yield* written(owner, exclusive && accounts.length > 0)
      }))

  /** Ignores accounts that are not in the list. Returns undefined if there is no such list. */
  const removeMembers = (
    owner: AccountId,
    list: bigint,
    accounts: ReadonlyArray<AccountId>
  ): Sql<ListWritten | undefined> =>
    withList(owner, list, ({ exclusive }) =>
      Effect.flatMap(
        sql`DELETE FROM list_members WHERE list = ${list} AND account = ANY(${int8s(accounts)}) RETURNING 1 AS one`,
        (members: Touched) => written(owner, exclusive && members.length > 0)
      ))

  /** Returns the newest member first, without suspended accounts. */
  const members = (list: bigint, query: CursorQuery): Sql<AccountPage> =>
    Effect.map(
      sql<{ id: AccountId; cursor: bigint }>`
        SELECT m.account AS id, m.id AS cursor FROM list_members m JOIN accounts a ON a.id = m.account AND a.disabled_at IS NULL
        WHERE m.list = ${list} AND ${pageBy(sql, "m.id", query)}`,
      (found) => ({ accounts: newestFirst(query, found) })
    )

  /** Returns lists of many owners, in any order. Leaves out missing ones. */
  const withMembers = (wanted: ReadonlyArray<Pick<List, "id" | "owner">>): Sql<ReadonlyArray<ListWithMembers>> =>
    Effect.map(
      sql<ListRow & { members: Uint8Array | null }>`
        SELECT ${sql.literal(columns)}, (
          SELECT string_agg(int8send(m.account), '' ORDER BY m.account) FROM list_members m WHERE m.list = l.id
        ) AS members
        FROM unnest(${int8s(wanted.map(({ id }) => id))}, ${int8s(wanted.map(({ owner }) => owner))}) AS i (id, owner)
        JOIN lists l ON l.id = i.id AND l.owner = i.owner`,
      (rows) => rows.map((row) => ({ ...listOf(row), members: row.members?.slice() ?? new Uint8Array(0) }))
    )

  /**
   * Whether a list of the owner could have shown a deleted post of `source`. A list may have accounts that they do not
   * follow. Blocks do not count: the post may have been shown before the block, and must still disappear.
   */
  const couldShow = (owner: AccountId, source: bigint, post: bigint): Sql<boolean> =>
    Effect.map(
      sql`
        SELECT WHERE ${owner === source} OR EXISTS (SELECT FROM posts
          WHERE id = ${post} AND (${sql.literal(isOpen())} OR (${sql.literal(isFollowersOnly())}
            AND EXISTS (SELECT FROM post_mentions WHERE account = ${owner} AND post_id = ${post}))))
          OR EXISTS (SELECT FROM follows WHERE follower = ${owner} AND followee = ${source} AND active)`,
      (rows) => rows.length > 0
    )

  return {
    ...operations("ListStore", {
      create,
      change,
      remove,
      addMembers,
      removeMembers,
      couldShow,
      /** Returns the oldest list first. */
      ofOwner: (owner: AccountId): Sql<ReadonlyArray<List>> =>
        lists(sql<ListRow>`${from} WHERE l.owner = ${owner} ORDER BY l.id`),
      /** Returns the owner's lists that contain the account. */
      containing: (owner: AccountId, account: AccountId): Sql<ReadonlyArray<List>> =>
        lists(sql<ListRow>`
        ${from} WHERE l.id IN (SELECT list FROM list_members WHERE account = ${account} AND owner = ${owner}) ORDER BY l.id`),
      byId: (owner: AccountId, list: bigint): Sql<List | undefined> =>
        Effect.map(lists(sql<ListRow>`${from} WHERE l.id = ${list} AND l.owner = ${owner}`), ([found]) => found),
      members,
      withMembers
    }),
    /**
     * Returns a page of the members' posts, newest first. A short page is the end. It leaves out replies that the list
     * never shows. Only if the query names the viewer, it also leaves out what depends on their relations to others.
     */
    page: (list: List, query: PageQuery & WithShownTo): Stored<ReadonlyArray<PostId>> =>
      heavyRead(sql, "ListStore.page", ListPages.page(sql, list, query))
  }
})

/** Operations that name the owner treat the lists of others as missing. */
export class ListStore extends Context.Service<ListStore>()("rookery/store/ListStore", { make }) {}
