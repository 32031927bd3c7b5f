/** The same questions, answered by the memory of a runner and by SQL. */
import type * as RunnerGraph from "@rookery/graph/FollowGraph"
import { bounds } from "@rookery/graph/Suggestions"
import type { FollowGraph } from "@rookery/testkit/GraphGenerator"
import type * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { LoadedGraph } from "../cluster/LoadGraph.ts"
import * as Histogram from "../harness/Histogram.ts"
import { followeesOf } from "./Edges.ts"

export interface Question {
  /** Indexes in the graph. `other` is followed by somebody whom `viewer` follows. */
  readonly viewer: number
  readonly other: number
}

/** Draws questions about people who follow somebody. */
export const draw = (graph: FollowGraph, random: Seeded.Seeded, count: number): ReadonlyArray<Question> => {
  const questions: Array<Question> = []
  for (let tries = 0; questions.length < count && tries < 1_000 * count; tries++) {
    const viewer = random.int(graph.accounts)
    const friends = followeesOf(graph, viewer)
    const theirs = friends.length === 0 ? friends : followeesOf(graph, friends[random.int(friends.length)]!)
    const other = theirs[random.int(theirs.length)]
    if (other !== undefined && other !== viewer) questions.push({ viewer, other })
  }
  return questions
}

const suggestionsShown = 20

/** The followees of `viewer` who follow `other`, without those who hide it. */
const commonInSql = (viewer: bigint, other: bigint) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
      SELECT mine.followee_no FROM follows mine
      JOIN follows theirs ON theirs.follower = mine.followee AND theirs.followee = ${other} AND theirs.active
      JOIN accounts a ON a.id = mine.followee AND a.disabled_at IS NULL AND NOT a.hide_collections
      WHERE mine.follower = ${viewer} AND mine.active`)

/** The same ranking as in graph/Suggestions.ts, with the same limits, but without privacy and popularity. */
const suggestions = `
  WITH friends AS MATERIALIZED (
    SELECT followee AS id FROM follows WHERE follower = $1 AND active ORDER BY id DESC LIMIT ${bounds.followees}
  ), share AS (SELECT ceil(${bounds.similar}::float8 / greatest(1, count(*)))::int AS n FROM friends
  ), alike AS MATERIALIZED (
    SELECT s.follower AS id, sum(w.followers / (w.followers + 3.0) / least(w.followers, (SELECT n FROM share))) AS chance
    FROM friends JOIN authors w ON w.account = friends.id CROSS JOIN LATERAL (
      SELECT follower FROM follows WHERE followee = friends.id AND active ORDER BY id DESC LIMIT (SELECT n FROM share)
    ) s WHERE s.follower <> $1 GROUP BY 1
  ), points AS (
    SELECT t.followee_no AS no, 0.3 / sqrt(r.following + 1) * greatest(1, r.following / ${bounds.followedByEach}.0) AS points
    FROM friends JOIN readers r ON r.account = friends.id CROSS JOIN LATERAL (
      SELECT followee_no FROM follows WHERE follower = friends.id AND active ORDER BY id DESC LIMIT ${bounds.followedByEach}
    ) t
    UNION ALL
    SELECT t.followee_no, chance FROM alike CROSS JOIN LATERAL (
      SELECT followee_no FROM follows WHERE follower = alike.id AND active ORDER BY id DESC LIMIT ${bounds.followedBySimilar}
    ) t
  ), followed AS MATERIALIZED (SELECT followee_no AS no FROM follows WHERE follower = $1 AND active
  ), sums AS MATERIALIZED (SELECT no, sum(points) AS sum FROM points GROUP BY no)
  SELECT no, sum FROM sums WHERE no <> ALL(ARRAY(SELECT no FROM followed)) ORDER BY sum DESC LIMIT ${suggestionsShown}`

const suggestInSql = (viewer: bigint) => Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe(suggestions, [viewer]))

/** Asks one question after the other. Returns the latencies in milliseconds. */
const time = <E, R>(questions: ReadonlyArray<Question>, ask: (question: Question) => Effect.Effect<unknown, E, R>) =>
  Effect.gen(function*() {
    const latency = Histogram.make()
    for (const question of questions) {
      const start = performance.now()
      yield* ask(question)
      Histogram.record(latency, performance.now() - start)
    }
    return Histogram.summary(latency)
  })

export interface Answers {
  readonly name: string
  readonly memory: Histogram.Summary
  readonly sql: Histogram.Summary
}

/** Measures both ways after a first round, in which both get their data into memory. */
export const measure = (
  runner: RunnerGraph.FollowGraph,
  { ids, nos }: LoadedGraph,
  questions: ReadonlyArray<Question>,
  sqlQuestions: number
) =>
  Effect.gen(function*() {
    const askerOf = ({ viewer }: Question) => ({ no: nos[viewer]!, hidden: new Set<number>() })
    const ways = [
      {
        name: "common follows",
        memory: (question: Question) => runner.familiar(askerOf(question), [nos[question.other]!]),
        sql: ({ other, viewer }: Question) => commonInSql(ids[viewer]!, ids[other]!)
      },
      {
        name: "suggestions",
        memory: (question: Question) => runner.suggest(askerOf(question), [], suggestionsShown),
        sql: ({ viewer }: Question) => suggestInSql(ids[viewer]!)
      }
    ]
    return yield* Effect.forEach(ways, ({ memory, name, sql }) =>
      Effect.gen(function*() {
        const few = questions.slice(0, sqlQuestions)
        yield* time(questions, memory)
        yield* time(few, sql)
        return { name, memory: yield* time(questions, memory), sql: yield* time(few, sql) } satisfies Answers
      }))
  })
