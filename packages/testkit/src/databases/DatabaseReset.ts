/** Puts the rows and sequences of a database back to an earlier state, without closing its connections. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"

/** Deleted rows keep their space. Above this many bytes in one table, Postgres would choose other plans. */
const TABLE_BYTES_MAX = 512 * 1024

/**
 * Changes of the schema and of statistics add, replace or remove rows in these catalogs. Only the estimated number of
 * rows is updated in place.
 */
const CATALOGS = ["pg_class", "pg_attribute", "pg_constraint", "pg_trigger", "pg_proc", "pg_statistic"]

const TABLES = "pg_class WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'"

const STATE = `SELECT
  ${CATALOGS.map((name) => `(SELECT count(*) || ':' || coalesce(sum(hashxid(xmin)), 0) FROM ${name})`).join(" || ")}
    || (SELECT sum(reltuples::float8) FROM ${TABLES}) AS catalogs,
  EXISTS (
    SELECT FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid() AND state <> 'idle'
  ) AS "isBusy",
  (SELECT max(pg_relation_size(oid)) > ${TABLE_BYTES_MAX} FROM ${TABLES}) AS "isLarge"`

interface State {
  readonly catalogs: string
  readonly isBusy: boolean
  readonly isLarge: boolean
}

/** Returns statements that put the present rows into empty tables, and give the sequences their present values. */
const restoringStatements = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const tables = yield* sql.unsafe<{ name: string }>(
    `SELECT oid::regclass::text AS name FROM ${TABLES} AND pg_relation_size(oid) > 0`
  )
  const queries = [
    ...tables.map(({ name }) => `SELECT format(
        'INSERT INTO ${name} OVERRIDING SYSTEM VALUE SELECT * FROM unnest(%L::${name}[]);', array_agg(${name}.*)
      ) FROM ${name}`),
    `SELECT format(
      'PERFORM setval(%L, %s, %L);', quote_ident(sequencename), coalesce(last_value, start_value), last_value IS NOT NULL
    ) FROM pg_sequences WHERE schemaname = 'public'`
  ]
  return (yield* sql.unsafe<{ format: string }>(queries.join(" UNION ALL "))).map(({ format }) => format)
})

/**
 * Records the state of a database, and returns an Effect that restores it. That returns false and changes nothing if
 * the schema has changed, a table has grown large, or a statement or transaction is still running.
 *
 * Give it a superuser's connection that tests do not use, since a reset empties that connection's cache of plans.
 */
export const record = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const readState = Effect.map(sql.unsafe<State>(STATE), ([row]) => row!)
  const { catalogs } = yield* readState
  const script = `DO $reset$ DECLARE used regclass; BEGIN
    -- No triggers, and so no checks of foreign keys.
    SET LOCAL session_replication_role = replica;
    FOR used IN SELECT oid FROM ${TABLES} AND pg_relation_size(oid) > 0 LOOP
      EXECUTE format('DELETE FROM %s', used);
    END LOOP;
    ${(yield* restoringStatements(sql)).join("\n")}
  END $reset$`
  const reset: Effect.Effect<boolean, SqlError.SqlError> = Effect.flatMap(
    readState,
    (now) =>
      now.catalogs !== catalogs || now.isBusy || now.isLarge
        ? Effect.succeed(false)
        : Effect.as(sql.unsafe(script), true)
  )
  return reset
})
