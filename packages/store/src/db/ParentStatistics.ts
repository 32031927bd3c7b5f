/** Analyzes partitioned tables. Autovacuum analyzes only their partitions, but joins are planned from the parent. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Maintenance from "./online/Maintenance.ts"
import type { Sql } from "./Statement.ts"

/**
 * A parent is due when autovacuum has counted a fifth more rows than the parent knows, and at least 500 more. It is also
 * due when its statistics are a month old, or of unknown age, as after a crash.
 */
const dueParents = `
  SELECT p.oid::regclass::text AS name, current_setting('server_version_num')::int >= 180000 AS "hasOnly"
  FROM pg_partitioned_table JOIN pg_class p ON p.oid = partrelid
  WHERE p.relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = 'posts'::regclass)
    AND pg_has_role(p.relowner, 'USAGE') AND (1.2 * p.reltuples + 500 < (
      SELECT sum(greatest(c.reltuples, 0)) FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid WHERE inhparent = p.oid)
      OR p.reltuples > 0 AND coalesce(pg_stat_get_last_analyze_time(p.oid), '-infinity') < now() - interval '30 days')`

/** Leaves a table for later during other maintenance. PostgreSQL 17 lacks `ONLY`, and analyzes the partitions too. */
export const refresh = (sql: SqlClient.SqlClient): Sql<void> =>
  Effect.gen(function*() {
    for (const { hasOnly, name } of yield* sql.unsafe<{ name: string; hasOnly: boolean }>(dueParents)) {
      yield* Maintenance.inSession(sql, (run) => run(`ANALYZE (SKIP_LOCKED) ${hasOnly ? "ONLY" : ""} ${name}`))
    }
  })
