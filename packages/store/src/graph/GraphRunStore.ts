/**
 * Runs of the whole-graph job, and their results: influence and community of each account.
 *
 * At most one run is open, and at most one is published. Each attempt gets a new id. So if two processes work on the
 * same run, only the later one can report and publish, and the other one learns that it was replaced.
 *
 * There is no lock. After `kill -9`, Postgres keeps a session's advisory lock until its current statement ends, and a
 * timeout would mistake a long step for a dead process. Attempts are limited and back off, since one that exhausts the
 * memory of its runner would do so on the next one too.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { float8s, int4s, operations, type Sql, storable, type Stored } from "../db/Statement.ts"
import { isPrivateGroup } from "../groups/GroupSql.ts"
import { longRead } from "../replicas/Routing.ts"
import { StoreError } from "../StoreError.ts"
import { atOneMoment, eachRange } from "./FollowSnapshot.ts"

/** Steps of a run, in order. */
export type GraphPhase = "reading" | "influence" | "communities" | "saving"

/** Parallel arrays, one item for each account. */
export interface GraphScores {
  /** Local numbers, ascending. */
  readonly accounts: Int32Array
  /** 1 on average. */
  readonly influence: Float32Array
  readonly community: Int32Array
}

export interface GraphResult {
  readonly accounts: number
  readonly edges: number
  readonly communities: number
  /** From -0.5 to 1. */
  readonly modularity: number
  readonly seconds: number
  /** Most memory that the computation held. */
  readonly memoryBytes: number
}

/** The run that waits, works, or has failed. */
export interface OpenGraphRun {
  /** Undefined before the first attempt. */
  readonly startedAt: Date | undefined
  readonly attempts: number
  readonly phase: GraphPhase
  /** Finished share of the phase, from 0 to 1. */
  readonly share: number
  /** Seconds since the process that works on it last reported. */
  readonly silentSeconds: number
  /** Why the last attempt failed. Undefined while one is running. */
  readonly problem: string | undefined
  /** No further attempt follows until somebody asks for a run again. */
  readonly givenUp: boolean
}

export interface PublishedGraphRun {
  readonly id: bigint
  readonly publishedAt: Date
  /** An operator imported the scores. Then only `accounts` and `communities` of the result are known. */
  readonly imported: boolean
  readonly result: GraphResult
}

export interface GraphRunStatus {
  readonly open: OpenGraphRun | undefined
  readonly published: PublishedGraphRun | undefined
}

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
          SELECT string_agg(int4send(f.follower_no) || int4send(f.followee_no), ''::bytea) AS edges FROM follows f
          WHERE f.active AND NOT ${sql.literal(isPrivateGroup("f.followee"))} AND ${range}`,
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

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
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

  /** Replaces the published result by that of this attempt. Returns false if another attempt has replaced this one. */
  const publish = (id: bigint, result: GraphResult): Sql<boolean> =>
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
    ...operations("GraphRunStore", {
      status: status(sql),
      /** Asks for a run. Does nothing if one is waiting or working. */
      request: Effect.asVoid(request(undefined)),
      /**
       * Asks for a run if the last one started before `since`, in milliseconds since 1970. A database without accounts
       * from that time gets none.
       */
      requestUnlessSince: (since: number) => Effect.asVoid(request(new Date(since))),
      /**
       * Starts the next attempt of the open run, also if another process worked on it. Returns its id. Undefined if
       * there is nothing to do, or not yet: from the third attempt on there are pauses.
       */
      claim: Effect.map(claim, ([row]) => row?.id),
      /** Returns false if another attempt has replaced this one. */
      report: (id: bigint, phase: GraphPhase, share: number): Sql<boolean> => isTrue(report(id, phase, share)),
      fail: (id: bigint, problem: string) =>
        Effect.asVoid(sql`
        UPDATE graph_runs SET problem = ${
          storable(problem).slice(0, problemLengthMax)
        } WHERE id = ${id} AND published_at IS NULL`),
      /**
       * Saves scores for an attempt. At most 20,000 accounts. Returns false if another attempt has replaced this one.
       */
      save: (id: bigint, scores: GraphScores): Sql<boolean> => isTrue(save(id, scores)),
      publish,
      /** Deletes some scores of runs that are neither open nor published. Returns whether there are more. */
      removeOld: Effect.map(removeOld, ([row]) => row!.removed > 0)
    }),
    /**
     * Reads all follows as they are at one moment. `onEdges` gets pairs `follower, followee` of local numbers, and the
     * share that has been read. Returns the local numbers of suspended accounts. With `discard` it may use a replica.
     * It may then have to start again, and runs `discard` before each start.
     */
    // Without the time limit of other operations: a large table takes minutes.
    readEdges: (
      onEdges: (edges: Int32Array, share: number) => Effect.Effect<void>,
      discard?: Effect.Effect<void>
    ): Stored<ReadonlyArray<number>> =>
      Effect.mapError(
        discard === undefined
          ? readEdges(sql, onEdges)
          : longRead(sql, Effect.andThen(discard, readEdges(sql, onEdges))),
        (cause) => new StoreError({ operation: "GraphRunStore.readEdges", cause })
      )
  }
})

export class GraphRunStore extends Context.Service<GraphRunStore>()("rookery/store/GraphRunStore", { make }) {}
