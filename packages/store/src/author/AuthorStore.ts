/** State of an Author actor besides its posts: delivery mode, follower set, row version. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { type Mode, modes, type Override, overrides } from "@rookery/domain/timelines/FanoutMode"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { notRevoked, type Ticketed } from "../cluster/WriteFence.ts"
import { int4s, int8s, operations, type Sql } from "../db/Statement.ts"
import { followUpClaimMillis, taskKinds } from "../outbox/OutboxTask.ts"
import * as PendingWork from "../PendingWork.ts"
import { authorColumns, authorOf, type AuthorRow, headings, type ModeRow, type StoredAuthor } from "./AuthorRows.ts"
import * as FollowerRows from "./FollowerRows.ts"

export type { AuthorRow, ModeRow } from "./AuthorRows.ts"
export type { FollowerRows } from "./FollowerRows.ts"

/**
 * Range of local numbers whose followers are packed into one value. This keeps a value far below the driver's limit for
 * one message.
 */
const followersPerChunk = 500_000

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const author = sql.literal(authorColumns)

  /** Loads many authors, in any order, without unknown ones. */
  const loadMany = (accounts: ReadonlyArray<AccountId>): Sql<ReadonlyArray<AuthorRow>> =>
    Effect.map(
      sql<StoredAuthor>`SELECT ${author} FROM authors WHERE account = ANY(${int8s(accounts)})`,
      (rows) => rows.map(authorOf)
    )

  /** Returns the followers in this datacenter of some authors. In any order, without unknown authors. */
  const followersOf = (accounts: ReadonlyArray<AccountId>): Sql<ReadonlyArray<FollowerRows.FollowerRows>> =>
    Effect.map(
      sql<FollowerRows.Packed & { readonly author: AccountId }>`
        SELECT a.account AS author, a.edge_sequence AS "edgeSequence", packed.chunk FROM authors a
        LEFT JOIN LATERAL (
          ${sql.literal(FollowerRows.select("a.account"))} GROUP BY follower_no / ${followersPerChunk}::int
        ) packed ON true
        WHERE a.account = ANY(${int8s(accounts)})`,
      (rows) =>
        Array.from(Map.groupBy(rows, (row) => row.author), ([account, own]) => FollowerRows.unpack(account, own))
    )

  /**
   * Writes mode, heading and override, and raises the epoch. Mode `both` also leaves a `transition` outbox row. Returns
   * undefined if `version` is stale. Mode `both` is a transition. Its outbox row stays until the transition ends.
   */
  const setMode = (
    account: AccountId,
    version: number,
    change: Ticketed & { readonly mode: Mode; readonly heading: "push" | "pull"; readonly override: Override }
  ): Sql<{ readonly row: AuthorRow; readonly outboxId: bigint | undefined } | undefined> =>
    Effect.map(
      sql<StoredAuthor & { outboxId: bigint | null }>`
        WITH changed AS (
          UPDATE authors SET version = version + 1, epoch = epoch + 1, mode = ${modes.indexOf(change.mode)},
            heading = ${headings.indexOf(change.heading)}, override = ${overrides.indexOf(change.override)}
          WHERE account = ${account} AND version = ${BigInt(version)} AND ${notRevoked(sql, [change])}
          RETURNING ${author}
        ), queued AS (
          INSERT INTO outbox (owner, kind, payload, claimed_until)
          SELECT author, ${taskKinds.Transition}, jsonb_build_object('epoch', epoch),
            clock_timestamp() + ${followUpClaimMillis}::int * interval '1 millisecond'
          FROM changed WHERE ${change.mode === "both"} RETURNING id
        )
        SELECT changed.*, queued.id AS "outboxId" FROM changed LEFT JOIN queued ON true`,
      ([row]) => row && { row: authorOf(row), outboxId: row.outboxId ?? undefined }
    )

  /** All authors that are not in mode `push`. Runners read them at the start. */
  const notInPushMode = Effect.map(
    sql<StoredAuthor>`SELECT ${author} FROM authors WHERE mode <> 0`,
    (rows) => rows.map(modeOf)
  )

  /** The modes of the authors with these local numbers, in any order. */
  const modesOf = (numbers: ReadonlyArray<number>): Sql<ReadonlyArray<ModeRow>> =>
    Effect.map(
      sql<StoredAuthor>`
        SELECT ${author} FROM authors WHERE account = ANY(ARRAY(SELECT id FROM accounts WHERE no = ANY(${
          int4s(numbers)
        })))`,
      (rows) => rows.map(modeOf)
    )

  const importVersion = Effect.map(
    sql<{ mark: bigint }>`SELECT ${sql.literal(PendingWork.imports.sql)} AS mark`,
    ([row]) => row!.mark
  )

  return operations("AuthorStore", {
    load: (account: AccountId): Sql<AuthorRow | undefined> =>
      Effect.map(
        sql<StoredAuthor>`SELECT ${author} FROM authors WHERE account = ${account}`,
        ([row]) => row && authorOf(row)
      ),
    loadMany,
    followersOf,
    setMode,
    notInPushMode,
    modesOf,
    importVersion
  })
})

const modeOf = (row: StoredAuthor): ModeRow => ({
  author: row.author,
  authorNo: row.authorNo,
  mode: modes[row.mode]!,
  epoch: row.epoch
})

export class AuthorStore extends Context.Service<AuthorStore>()("rookery/store/AuthorStore", { make }) {}
