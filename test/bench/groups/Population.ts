/** Loads people who follow each other, small groups for two thirds of them, and one large group. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Client from "@rookery/store/db/Client"
import { int8s } from "@rookery/store/db/Statement"
import * as Import from "@rookery/store/graph/BulkImport"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { loadGraph } from "../cluster/LoadGraph.ts"
import type { Reader } from "../cluster/Member.ts"
import type { Person } from "../load/Plan.ts"
import { tokenOf } from "../load/Tokens.ts"

export interface Size {
  readonly people: number
  /** Groups of each person who is in any. */
  readonly groups: number
  /** Members of the large group. */
  readonly members: number
}

export interface Somebody extends Person, Reader {}

/** People who are all in the same groups. */
export interface Cohort {
  readonly people: ReadonlyArray<Somebody>
  readonly groups: ReadonlyArray<bigint>
}

const history = 20
const follows = { followsMin: 100, followsMax: 400 }

/** The groups of a cohort get one in so many of its members' old posts. They then fill about half of a page. */
const postsPerGroupPost = 3

/** Every other group is private, beginning with the first. */
const insertGroups = (sql: SqlClient.SqlClient, ids: ReadonlyArray<bigint>) => sql`
    INSERT INTO groups (account, private, joining)
    SELECT id, place % 2 = 1, 'open' FROM unnest(${int8s(ids)}) WITH ORDINALITY AS i (id, place)`

const fill = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, { groups, people }: Cohort) {
  yield* insertGroups(sql, groups)
  yield* Import.importEdges(
    people.flatMap(({ id }) =>
      groups.map((group) => ({ follower: AccountId.make(id), followee: AccountId.make(group) }))
    )
  )
  yield* sql`
    UPDATE posts p SET parts = jsonb_build_object('group', g.account::text), visibility = CASE WHEN g.private THEN 3 ELSE 0 END
    FROM (SELECT id, row_number() OVER (ORDER BY id) AS n FROM posts WHERE author = ANY(${
      int8s(people.map(({ id }) => id))
    })) o
    JOIN groups g ON g.account = (${int8s(groups)})[(1 + o.n / ${postsPerGroupPost}::int % ${groups.length}::int)::int]
    WHERE p.id = o.id AND o.n % ${postsPerGroupPost}::int = 0`
})

export const load = Effect.fnUntraced(function*(postgresUrl: string, size: Size, seed: number) {
  const [largeAt, membersFrom] = [size.people + 2 * size.groups, size.people + 2 * size.groups + 1]
  const graph = [
    GraphGenerator.socialGraph({ accounts: size.people, ...follows, seed }),
    GraphGenerator.nested([], 2 * size.groups),
    GraphGenerator.nested([size.members], size.members)
  ].reduce(GraphGenerator.disjointUnion)
  const { ids, nos } = yield* loadGraph(postgresUrl, graph, {
    postsPerAccount: (i) => i < size.people ? history : 0,
    token: (i) => i < size.people || i === membersFrom || i === graph.accounts - 1 ? tokenOf(i) : undefined,
    seed
  })
  const all = Array.from(ids, (id, i): Somebody => ({ id, no: nos[i]!, accountId: String(id), token: tokenOf(i) }))
  const cohort = (n: number, from: number, count: number): Cohort => ({
    people: all.slice(0, size.people).filter((_, i) => i % 3 === n),
    groups: Array.from(ids.subarray(from, from + count))
  })
  const population = {
    none: cohort(0, 0, 0),
    push: cohort(1, size.people, size.groups),
    pull: cohort(2, size.people + size.groups, size.groups),
    large: { group: ids[largeAt]!, members: all.slice(membersFrom) }
  }
  yield* Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    for (const one of [population.push, population.pull]) yield* fill(sql, one)
    yield* insertGroups(sql, [population.large.group])
    yield* Autovacuum.withHousekeeping(sql)
  }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(postgresUrl), applicationName: "rookery bench" })))
  return population
})

export type Population = Effect.Success<ReturnType<typeof load>>
