/** What the three tables of blocks have in common. */
import type { ModerationAction } from "@rookery/domain/moderation/Moderation"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { operation } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"

export interface BlockList<Block> {
  readonly page: (query: CursorQuery) => Effect.Effect<ReadonlyArray<Block>, StoreError>
  readonly byId: (id: bigint) => Effect.Effect<Block | undefined, StoreError>
  /** Returns false if there is no such block. */
  readonly remove: (id: bigint, audit: AuditInfo) => Effect.Effect<boolean, StoreError>
}

export interface Table {
  readonly name: string
  /** SQL for the fields of a block, for its name in the log, and for whether it counts. The table's alias is `b`. */
  readonly columns: string
  readonly subject: string
  readonly isInForce?: string
  readonly removal: ModerationAction
}

export const make = <Block extends object>(sql: SqlClient.SqlClient, table: Table): BlockList<Block> => {
  const all = sql.literal(`SELECT ${table.columns} FROM ${table.name} b WHERE ${table.isInForce ?? "true"}`)
  return {
    page: (query) =>
      operation(
        "SignUpStore.blocks",
        Effect.map(sql<Block>`${all} AND ${pageBy(sql, "b.id", query)}`, (rows) => newestFirst(query, rows))
      ),
    byId: (id) => operation("SignUpStore.block", Effect.map(sql<Block>`${all} AND b.id = ${id}`, ([row]) => row)),
    remove: (id, audit) =>
      operation(
        "SignUpStore.unblock",
        sql.withTransaction(Effect.gen(function*() {
          const [gone] = yield* sql<{ subject: string }>`
            DELETE FROM ${sql.literal(table.name)} b WHERE id = ${id} RETURNING ${
              sql.literal(table.subject)
            } AS subject`
          if (gone !== undefined) yield* ModerationLog.record(sql, audit, table.removal, gone)
          return gone !== undefined
        }))
      )
  }
}

/** Runs a change while no other one runs. It can then look for duplicates, which no unique index may refuse. */
export const changeAlone = <A>(
  sql: SqlClient.SqlClient,
  table: Table,
  change: Effect.Effect<A, SqlError.SqlError>
): Effect.Effect<A, StoreError> =>
  operation(
    "SignUpStore.changeBlocks",
    sql.withTransaction(Effect.andThen(sql`LOCK TABLE ${sql.literal(table.name)} IN SHARE ROW EXCLUSIVE MODE`, change))
  )
