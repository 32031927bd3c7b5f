/** Writes scores that another program computed. Use it in one transaction, so that nobody sees half of them. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { float8s, int4s, int8s } from "../db/Statement.ts"

export interface ImportedScore {
  readonly account: bigint
  /** 1 on average. */
  readonly influence: number
  readonly community: number
}

export const newRun = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    sql<{ id: bigint }>`SELECT nextval(pg_get_serial_sequence('graph_runs', 'id')) AS id`,
    ([row]) => row!.id
  ))

/**
 * Returns how many of the accounts exist. Leaves out the others. Fails with a unique violation if an account comes
 * twice.
 */
export const addScores = (run: bigint, scores: ReadonlyArray<ImportedScore>) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    Effect.map(
      sql<{ added: number }>`
        WITH added AS (
          INSERT INTO graph_scores (run, account_no, influence, community)
          SELECT ${run}, a.no, s.influence, s.community
          FROM unnest(${int8s(scores.map((score) => score.account))}, ${
            float8s(scores.map((score) => score.influence))
          },
            ${
              int4s(scores.map((score) => score.community))
            }) AS s (id, influence, community) JOIN accounts a ON a.id = s.id
          RETURNING 1
        )
        SELECT count(*)::int4 AS added FROM added`,
      ([row]) => row!.added
    ))

/** Replaces the published scores. The next daily run replaces these. */
export const publishImported = (run: bigint, accounts: number, communities: number) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) =>
    Effect.andThen(
      sql`DELETE FROM graph_runs WHERE published_at IS NOT NULL`,
      sql`
        INSERT INTO graph_runs (id, started_at, published_at, imported, accounts, communities) OVERRIDING SYSTEM VALUE
        VALUES (${run}, now(), clock_timestamp(), true, ${accounts}, ${communities})`
    ))
