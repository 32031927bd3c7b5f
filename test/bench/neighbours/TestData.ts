/** The database at the start of the bench: a reader, an abuser, and other people. */
import * as Client from "@rookery/store/db/Client"
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { loadGraph, usernameOf } from "../cluster/LoadGraph.ts"
import * as Embedded from "../Embedded.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import type { Person } from "../load/Plan.ts"
import { tokenOf } from "../load/Tokens.ts"

const accounts = 1_000
const [followsMin, followsMax] = [50, 150]
const history = 20
/** More posts than the server can delete in a phase. */
const postsToDelete = 25_000

export interface TestData {
  readonly postgres: { readonly url: string; readonly socketUrl: string; readonly pid: number }
  /** All people except the abuser. The first is the reader. */
  readonly people: ReadonlyArray<Person>
  /** Their usernames, in the same order. */
  readonly names: ReadonlyArray<string>
  readonly abuser: Person & { readonly name: string }
  /** The abuser's posts, by id. */
  readonly posts: ReadonlyArray<string>
}

const postsOf = (postgresUrl: string, author: bigint) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) => sql<{ id: bigint }>`SELECT id FROM posts WHERE author = ${author} ORDER BY id DESC`
  ).pipe(
    Effect.map((rows) => rows.map(({ id }) => String(id))),
    Effect.provide(Client.operatorLayer({ url: Redacted.make(postgresUrl), applicationName: "rookery bench" }))
  )

/**
 * Prepares the database. The reader and the abuser have few followers and do not follow each other, so they share only
 * the server.
 */
export const prepare = Effect.fnUntraced(
  function*({ seed }: BenchOptions, checkout?: string, abuserPosts = postsToDelete) {
    const postgres = yield* Embedded.postgresFor(checkout)
    const graph = GraphGenerator.socialGraph({ accounts, followsMin, followsMax, seed })
    const reader = accounts - 1
    const followed = new Set(graph.followees.subarray(graph.starts[reader], graph.starts[reader + 1]))
    let abuser = reader - 1
    while (followed.has(abuser)) abuser--
    const loaded = yield* loadGraph(postgres.url, graph, {
      postsPerAccount: (i) => i === abuser ? abuserPosts : history,
      token: tokenOf,
      seed
    })
    const personAt = (i: number): Person => ({ accountId: String(loaded.ids[i]), token: tokenOf(i) })
    const others = Array.from({ length: accounts }, (_, i) => i).filter((i) => i !== abuser && i !== reader)
    const people = [reader, ...others]
    return {
      postgres,
      people: people.map(personAt),
      names: people.map(usernameOf),
      abuser: { ...personAt(abuser), name: usernameOf(abuser) },
      posts: yield* postsOf(postgres.url, loaded.ids[abuser]!)
    } satisfies TestData
  }
)
