/**
 * Applies what other people have set for the former account to its successor. Nobody escapes a block, a mute or a
 * removal from a group by moving, and no chat that somebody has left comes back.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type * as Catalog from "@rookery/store/catalog/Catalog"
import { int8s } from "@rookery/store/db/Statement"
import { reloadWindow } from "@rookery/store/timelines/WindowReload"
import { Effect } from "effect"
import type { SqlError } from "effect/sql"
import * as MoveRequests from "../messages/requests/MoveRequests.ts"
import * as Columns from "./Columns.ts"
import * as Step from "./Step.ts"

interface Table {
  /** The columns of the person who wrote the row, and of the account that it is about. */
  readonly columns: readonly [owner: string, target: string]
  readonly write: (
    context: Step.StepContext,
    move: Step.Move,
    owners: ReadonlyArray<AccountId>
  ) => Effect.Effect<unknown, SqlError.SqlError>
}

/** The old row stays, since the posts of the former account do. */
const copied = (table: Catalog.Entry): Table => ({
  columns: [table.owner!, "target"],
  write: ({ sql }, { former, successor }, owners) => sql`
      ${sql.literal(Columns.insert(table))}
      FROM ${sql(table.name)} r JOIN accounts a ON a.id = r.${sql(table.owner!)} JOIN accounts t ON t.id = ${successor}
      WHERE r.target = ${former} AND r.${sql(table.owner!)} = ANY(${int8s(owners)}) ON CONFLICT DO NOTHING`
})

/** Home timelines in memory must learn of the new row. */
const hiding = (table: Catalog.Entry): Table => ({
  ...copied(table),
  write: (context, move, owners) =>
    Effect.andThen(
      copied(table).write(context, move, owners),
      context.sql`SELECT count(gossip_tell_window(id, ${move.successor}, true)) FROM unnest(${int8s(owners)}) id`
    )
})

const endorsements = (): Table => ({
  columns: ["account", "target"],
  write: ({ sql }, { former, successor }, owners) => sql`
      UPDATE endorsements r SET target = s.id, target_no = s.no FROM accounts s
      WHERE s.id = ${successor} AND r.target = ${former} AND r.account = ANY(${int8s(owners)})
        AND NOT EXISTS (SELECT FROM endorsements o WHERE o.account = r.account AND o.target = s.id)`
})

const listMembers: Table = {
  columns: ["owner", "account"],
  write: Effect.fnUntraced(function*({ invalidations, sql }, { former, successor }, owners) {
    const changed = yield* sql<{ list: bigint; owner: AccountId; exclusive: boolean }>`
      UPDATE list_members r SET account = s.id, account_no = s.no FROM accounts s
      WHERE s.id = ${successor} AND r.account = ${former} AND r.owner = ANY(${int8s(owners)})
        AND NOT EXISTS (SELECT FROM list_members o WHERE o.list = r.list AND o.account = s.id) RETURNING r.list, r.owner, r.exclusive`
    for (const { exclusive, list, owner } of changed) {
      if (exclusive) yield* reloadWindow(sql, owner)
      invalidations.push({ _tag: "RelationChanged", accountIds: [String(owner)], listId: String(list) })
    }
  })
}

const special: Readonly<Record<string, typeof copied>> = { blocks: hiding, mutes: hiding, endorsements }

const tables: ReadonlyMap<string, Table> = new Map([
  ...Columns.tables.filter(Columns.isAboutOthers).map((one) => [one.name, (special[one.name] ?? copied)(one)] as const),
  ["list_members", listMembers]
])

/** Join links from before a removal do not admit the person. Each datacenter copies the removals that it knows of. */
export const copyGroupRemovals = (sql: Step.StepContext["sql"], { former, successor }: Step.Move) => sql`
  INSERT INTO group_removals AS r (group_id, account, removed_at)
  SELECT group_id, ${successor}, removed_at FROM group_removals WHERE account = ${former}
  ON CONFLICT (account, group_id) DO UPDATE SET removed_at = excluded.removed_at WHERE r.removed_at < excluded.removed_at`

/** The old row stays, since replies still name the former account. The same `created_at` lets one message rejoin both. */
const copyLeftChats = (sql: Step.StepContext["sql"], { former, successor }: Step.Move) => sql`
  INSERT INTO left_chats (account, people, created_at)
  SELECT account, ARRAY(SELECT DISTINCT unnest(array_replace(people, ${former}, ${successor})) ORDER BY 1), created_at
  FROM left_chats WHERE ${former} = ANY(people) ON CONFLICT DO NOTHING`

/**
 * Lets a third datacenter find the person whom its posts mention by the former account. Its row has no username and counts
 * as finished, since only the two datacenters of a move continue it.
 */
const rememberMove = (sql: Step.StepContext["sql"], { former, successor }: Step.Move) => sql`
  INSERT INTO account_moves (former, successor, username, finished) SELECT ${former}, ${successor}, '', true
  WHERE is_remote(${former}) AND is_remote(${successor}) ON CONFLICT DO NOTHING`

/** Handles the rows of the next people of this datacenter. */
export const step = Step.make(
  MoveRequests.references,
  Effect.fnUntraced(function*(context, request) {
    const { invalidations, sql } = context
    const table = tables.get(request.table)
    if (table === undefined) return yield* Effect.fail(`its version cannot move ${request.table}`)
    // Removals and left chats go with the blocks. Release 0.11 would refuse a request that names their tables.
    if (request.table === "blocks" && request.after === null) {
      yield* copyGroupRemovals(sql, request)
      yield* copyLeftChats(sql, request)
      yield* rememberMove(sql, request)
    }
    const [owner, target] = table.columns
    const rows = yield* sql<{ account: AccountId }>`
    SELECT account FROM readers WHERE account > ${request.after ?? 0n}
      AND account IN (SELECT r.${sql(owner)} FROM ${sql(request.table)} r WHERE r.${sql(target)} = ${request.former})
    ORDER BY account LIMIT ${MoveRequests.pageMax} FOR UPDATE`
    const owners = rows.map(({ account }) => account)
    if (owners.length > 0) {
      yield* table.write(context, request, owners)
      invalidations.push(Step.relationsChanged(owners))
    }
    return { next: owners[MoveRequests.pageMax - 1] ?? null }
  })
)

/** Runs the step for all tables and people of one datacenter. */
export const carryOver = Effect.fnUntraced(function*(context: Step.MoveContext, move: Step.Move, datacenter: number) {
  for (const table of tables.keys()) {
    let page = yield* step.at(context, datacenter, { ...move, table, after: null })
    while (page.next !== null) page = yield* step.at(context, datacenter, { ...move, table, after: page.next })
  }
})
