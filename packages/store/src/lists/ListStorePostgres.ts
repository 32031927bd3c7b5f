/** Lists of accounts in Postgres. A write locks its list, so that writes of one list run one after the other. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Lists from "@rookery/domain/lists/Lists"
import { Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { int8s, operation, storable } from "../db/Statement.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import { heavyRead } from "../replicas/Routing.ts"
import { reloadWindow } from "../timelines/WindowReload.ts"
import type { List, ListSettings, ListStore, ListWritten, MemberRefusal } from "./ListStore.ts"
import * as ListPages from "./ListTimelinePages.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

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

export const make = Effect.map(SqlClient.SqlClient, (sql): ListStore["Service"] => {
  const from = sql.literal(`SELECT ${columns} FROM lists l`)
  const lists = (rows: Sql<ReadonlyArray<ListRow>>) => Effect.map(rows, (found) => found.map(listOf))

  /** Locks the owner, so that the number of their lists stays valid until the commit. */
  const create = (owner: AccountId, settings: ListSettings) =>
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

  const change = (owner: AccountId, list: bigint, to: Partial<ListSettings>) =>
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

  const remove = (owner: AccountId, list: bigint) =>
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

  const refusal = (list: bigint, accounts: ReadonlyArray<AccountId>): Sql<MemberRefusal | undefined> =>
    Effect.map(
      sql<{ known: bigint; present: bigint; members: bigint }>`
        SELECT (SELECT count(*) FROM accounts WHERE id = ANY(${int8s(accounts)}) AND NOT gone) AS known,
          count(*) FILTER (WHERE account = ANY(${int8s(accounts)})) AS present, count(*) AS members
        FROM list_members WHERE list = ${list}`,
      ([counts]) => {
        const { known, members, present } = counts!
        if (Number(known) < accounts.length) return "NotFound"
        if (present > 0n) return "Present"
        return Number(members) + accounts.length > Lists.membersMax ? "Full" : undefined
      }
    )

  const addMembers = (owner: AccountId, list: bigint, given: ReadonlyArray<AccountId>) =>
    withList(owner, list, ({ exclusive }): Sql<ListWritten | MemberRefusal> =>
      Effect.gen(function*() {
        const accounts = [...new Set(given)]
        yield* dropDeleted(list)
        const refused = yield* refusal(list, accounts)
        if (refused !== undefined) return refused
        yield* sql`
          INSERT INTO list_members (list, account, account_no, owner, exclusive)
          SELECT ${list}, a.id, a.no, ${owner}, ${exclusive}
          FROM unnest(${int8s(accounts)}) WITH ORDINALITY AS i (id, ord) JOIN accounts a ON a.id = i.id ORDER BY i.ord`
        return yield* written(owner, exclusive && accounts.length > 0)
      }))

  const removeMembers = (owner: AccountId, list: bigint, accounts: ReadonlyArray<AccountId>) =>
    withList(owner, list, ({ exclusive }) =>
      Effect.flatMap(
        sql`DELETE FROM list_members WHERE list = ${list} AND account = ANY(${int8s(accounts)}) RETURNING 1 AS one`,
        (members: Touched) => written(owner, exclusive && members.length > 0)
      ))

  const members = (list: bigint, query: CursorQuery) =>
    Effect.map(
      sql<{ id: AccountId; cursor: bigint }>`
        SELECT m.account AS id, m.id AS cursor FROM list_members m JOIN accounts a ON a.id = m.account AND a.disabled_at IS NULL
        WHERE m.list = ${list} AND ${pageBy(sql, "m.id", query)}`,
      (found) => ({ accounts: newestFirst(query, found) })
    )

  const withMembers = (wanted: ReadonlyArray<Pick<List, "id" | "owner">>) =>
    Effect.map(
      sql<ListRow & { members: Uint8Array | null }>`
        SELECT ${sql.literal(columns)}, (
          SELECT string_agg(int8send(m.account), '' ORDER BY m.account) FROM list_members m WHERE m.list = l.id
        ) AS members
        FROM unnest(${int8s(wanted.map(({ id }) => id))}, ${int8s(wanted.map(({ owner }) => owner))}) AS i (id, owner)
        JOIN lists l ON l.id = i.id AND l.owner = i.owner`,
      (rows) => rows.map((row) => ({ ...listOf(row), members: row.members?.slice() ?? new Uint8Array(0) }))
    )

  return {
    create: (owner, settings) => operation("ListStore.create", create(owner, settings)),
    change: (owner, list, to) => operation("ListStore.change", change(owner, list, to)),
    remove: (owner, list) => operation("ListStore.remove", remove(owner, list)),
    addMembers: (owner, list, accounts) => operation("ListStore.addMembers", addMembers(owner, list, accounts)),
    removeMembers: (owner, list, accounts) =>
      operation("ListStore.removeMembers", removeMembers(owner, list, accounts)),
    ofOwner: (owner) =>
      operation("ListStore.ofOwner", lists(sql<ListRow>`${from} WHERE l.owner = ${owner} ORDER BY l.id`)),
    containing: (owner, account) =>
      operation(
        "ListStore.containing",
        lists(sql<ListRow>`
        ${from} WHERE l.id IN (SELECT list FROM list_members WHERE account = ${account} AND owner = ${owner}) ORDER BY l.id`)
      ),
    byId: (owner, list) =>
      operation(
        "ListStore.byId",
        Effect.map(lists(sql<ListRow>`${from} WHERE l.id = ${list} AND l.owner = ${owner}`), ([found]) => found)
      ),
    members: (list, query) => operation("ListStore.members", members(list, query)),
    withMembers: (wanted) => operation("ListStore.withMembers", withMembers(wanted)),
    page: (list, query) => heavyRead(sql, "ListStore.page", ListPages.page(sql, list, query))
  }
})
