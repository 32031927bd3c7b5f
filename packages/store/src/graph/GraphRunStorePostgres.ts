/** Runs of the whole-graph job in Postgres. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { float8s, int4s, operation, storable } from "../db/Statement.ts"
import { longRead } from "../replicas/Routing.ts"
import { StoreError } from "../StoreError.ts"
import { atOneMoment, eachRange } from "./FollowSnapshot.ts"
import type {
  GraphPhase,
  GraphRunStatus,
  GraphRunStore,
  GraphScores,
  OpenGraphRun,
  PublishedGraphRun
} from "./GraphRunStore.ts"

/** Attempts of one run. After that it waits for the next request. */
const attemptsMax = 5
/** A process reports every 2 s. After this many seconds without a report it is gone. */
const silentSecondsMax = 30
const problemLengthMax = 1_000
/** Rows that one statement deletes. */
const removedMax = 50_000

interface OpenRow extends Omit<OpenGraphRun, "startedAt" | "problem"> {
  readonly startedAt: Date | null
  readonly problem: string | null
}

interface PublishedRow extends Omit<PublishedGraphRun, "result"> {
  readonly accounts: number
  readonly edges: number
  readonly communities: number
  readonly modularity: number
  readonly seconds: number
  readonly memoryBytes: number
}

const isStopped =
  `(graph_runs.problem IS NOT NULL OR graph_runs.seen_at < now() - interval '${silentSecondsMax} seconds')`

/**
 * Copies integers from Postgres' byte order into that of x64 and ARM. The copy has its own buffer, so that it can move
 * to another thread.
 */
const numbersOf = (bytes: Uint8Array): Int32Array => {
  const { buffer } = new Uint8Array(bytes)
  Buffer.from(buffer).swap32()
  return new Int32Array(buffer)
}

const readEdges = (sql: SqlClient.SqlClient, onEdges: (edges: Int32Array, share: number) => Effect.Effect<void>) =>
  atOneMoment(
    sql,
    Effect.gen(function*() {
      const suspended = yield* sql<{ no: number }>`SELECT no FROM authors WHERE disabled`
      // One value for each part of the table: decoding a row for each follow would take ten times as long.
      yield* eachRange(sql, (range, share) =>
        Effect.flatMap(
          sql<{ edges: Uint8Array | null }>`
          SELECT string_agg(int4send(f.follower_no) || int4send(f.followee_no), ''::bytea) AS edges FROM follows f WHERE f.active AND ${range}`,
          ([row]) => onEdges(numbersOf(row?.edges ?? new Uint8Array(0)), share)
        ))
      return suspended.map(({ no }) => no)
    })
  )

const status = (sql: SqlClient.SqlClient): Effect.Effect<GraphRunStatus, SqlError.SqlError> =>
  Effect.gen(function*() {
    const [open] = yield* sql<OpenRow>`
      SELECT started_at AS "startedAt", attempts, phase, share::float8 AS share, problem, extract(epoch FROM now() - seen_at)::float8 AS "silentSeconds",
        attempts >= ${attemptsMax} AND ${sql.literal(isStopped)} AS "givenUp"
      FROM graph_runs WHERE published_at IS NULL`
    const [last] = yield* sql<PublishedRow>`
      SELECT id, published_at AS "publishedAt", imported, accounts, edges::float8 AS edges, communities, modularity::float8 AS modularity,
        seconds::float8 AS seconds, memory_bytes::float8 AS "memoryBytes"
      FROM graph_runs WHERE published_at IS NOT NULL`
    const published = last &&
      (({ id, imported, publishedAt, ...result }) => ({ id, imported, publishedAt, result }))(last)
    return {
      open: open && { ...open, startedAt: open.startedAt ?? undefined, problem: open.problem ?? undefined },
      published
    }
  })

export const make = Effect.map(SqlClient.SqlClient, (sql): GraphRunStore["Service"] => {
  const isTrue = (rows: Effect.Effect<ReadonlyArray<unknown>, SqlError.SqlError>) =>
    Effect.map(rows, (found) => found.length > 0)

  /** Adds a run. If the open one has stopped, it may try again at once. */
  const request = (since: Date | undefined) => sql`
      INSERT INTO graph_runs (started_at) SELECT NULL
      WHERE ${since === undefined} OR (
        NOT EXISTS (SELECT FROM graph_runs WHERE started_at >= ${since ?? new Date(0)})
        AND EXISTS (SELECT FROM accounts WHERE id < ${Snowflake.floorAt(since?.getTime() ?? 0)}))
      ON CONFLICT ((true)) WHERE published_at IS NULL DO UPDATE SET attempts = 0, retry_at = now() WHERE ${
        sql.literal(isStopped)
      }`

  const claim = sql<{ id: bigint }>`
    UPDATE graph_runs SET id = DEFAULT, attempts = attempts + 1, started_at = now(), seen_at = now(), retry_at = now() + attempts * interval '2 minutes',
      phase = 'reading', share = 0, problem = NULL
    WHERE published_at IS NULL AND attempts < ${attemptsMax} AND retry_at <= now() RETURNING id`

  const report = (id: bigint, phase: GraphPhase, share: number) =>
    sql`UPDATE graph_runs SET phase = ${phase}, share = ${share}::float8, seen_at = now() WHERE id = ${id} AND published_at IS NULL RETURNING id`

  /** The lock makes the next attempt wait until these rows are complete. */
  const save = (id: bigint, { accounts, community, influence }: GraphScores) => sql`
      WITH run AS MATERIALIZED (
        SELECT id FROM graph_runs WHERE id = ${id} AND published_at IS NULL FOR KEY SHARE
      ), saved AS (
        INSERT INTO graph_scores (run, account_no, influence, community)
        SELECT run.id, s.* FROM run, unnest(${int4s([...accounts])}, ${float8s([...influence])}, ${
          int4s([...community])
        }) s
      )
      SELECT FROM run`

  const publish: GraphRunStore["Service"]["publish"] = (id, result) =>
    operation(
      "GraphRunStore.publish",
      sql.withTransaction(Effect.gen(function*() {
        const run = yield* sql`SELECT FROM graph_runs WHERE id = ${id} AND published_at IS NULL FOR UPDATE`
        if (run.length === 0) return false
        yield* sql`DELETE FROM graph_runs WHERE published_at IS NOT NULL`
        yield* sql`
        UPDATE graph_runs SET published_at = now(), accounts = ${result.accounts}, edges = ${
          BigInt(result.edges)
        }, communities = ${result.communities},
          modularity = ${result.modularity}::float8, seconds = ${result.seconds}::float8, memory_bytes = ${
            BigInt(result.memoryBytes)
          }
        WHERE id = ${id}`
        return true
      }))
    )

  /** Looks at the first row of each run, since the table may have millions. */
  const removeOld = sql<{ removed: number }>`
    WITH RECURSIVE saved (run) AS (
      SELECT min(run) FROM graph_scores
      UNION ALL SELECT (SELECT min(s.run) FROM graph_scores s WHERE s.run > saved.run) FROM saved WHERE saved.run IS NOT NULL
    ), old AS MATERIALIZED (
      SELECT run FROM saved WHERE run IS NOT NULL AND NOT EXISTS (SELECT FROM graph_runs r WHERE r.id = saved.run) LIMIT 1
    ), removed AS (
      DELETE FROM graph_scores WHERE ctid = ANY (ARRAY(
        SELECT s.ctid FROM graph_scores s WHERE s.run = (SELECT run FROM old) LIMIT ${removedMax})) RETURNING 1
    )
    SELECT count(*)::int4 AS removed FROM removed`

  return {
    status: operation("GraphRunStore.status", status(sql)),
    request: operation("GraphRunStore.request", Effect.asVoid(request(undefined))),
    requestUnlessSince: (since) =>
      operation("GraphRunStore.requestUnlessSince", Effect.asVoid(request(new Date(since)))),
    claim: operation("GraphRunStore.claim", Effect.map(claim, ([row]) => row?.id)),
    report: (id, phase, share) => operation("GraphRunStore.report", isTrue(report(id, phase, share))),
    fail: (id, problem) =>
      operation(
        "GraphRunStore.fail",
        Effect.asVoid(sql`
        UPDATE graph_runs SET problem = ${
          storable(problem).slice(0, problemLengthMax)
        } WHERE id = ${id} AND published_at IS NULL`)
      ),
    // Without the time limit of other operations: a large table takes minutes.
    readEdges: (onEdges, discard) =>
      Effect.mapError(
        discard === undefined
          ? readEdges(sql, onEdges)
          : longRead(sql, Effect.andThen(discard, readEdges(sql, onEdges))),
        (cause) => new StoreError({ operation: "GraphRunStore.readEdges", cause })
      ),
    save: (id, scores) => operation("GraphRunStore.save", isTrue(save(id, scores))),
    publish,
    removeOld: operation("GraphRunStore.removeOld", Effect.map(removeOld, ([row]) => row!.removed > 0))
  }
})
