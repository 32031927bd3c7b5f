/** The database of `clients`. It is loaded once, and each run gets its own copy. */
import { migrate } from "@rookery/store/db/Migrate"
import * as OnlineChanges from "@rookery/store/db/online/OnlineChanges"
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { say } from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import * as Embedded from "../Embedded.ts"
import { realisticPosts } from "../feed/RealisticPosts.ts"
import type { Person } from "../load/Plan.ts"
import { tokenOf } from "../load/Tokens.ts"
import { connect, query } from "./Query.ts"
import * as Statistics from "./Statistics.ts"

export interface DataPlan {
  readonly accounts: number
  readonly isRealistic: boolean
  readonly seed: number
  /** The checkout whose schema the data has. Later versions migrate their copy. */
  readonly checkout: string | undefined
  /** Keeps the loaded data for later runs with the same plan. */
  readonly keptFolder: string | undefined
}

const follows = { followsMin: 50, followsMax: 150 }
export const postsPerAccount = 50

const withDatabase = (url: string, name: string): string => Object.assign(new URL(url), { pathname: name }).href

const accountsIn = (url: string) => query<{ id: bigint }>(url, "SELECT id FROM accounts ORDER BY id")

/** Otherwise the later of two checkouts would build its new indexes while it is measured. */
const upgrade = Effect.fnUntraced(function*(url: string) {
  const sql = yield* connect(url)
  yield* Effect.provideService(migrate, SqlClient.SqlClient, sql)
  yield* sql.withTransaction(OnlineChanges.finishWhileLocked(sql, "all tables"))
}, Effect.scoped)

export const prepare = Effect.fnUntraced(function*({ accounts, checkout, isRealistic, keptFolder, seed }: DataPlan) {
  const { pid, socketUrl: url } = yield* Embedded.postgresFor(checkout, keptFolder)
  const graph = GraphGenerator.socialGraph({ ...follows, accounts, seed })
  if ((yield* accountsIn(url)).length === 0) {
    yield* say(`loading ${accounts} accounts with ${postsPerAccount} posts each`)
    const oldPosts = isRealistic ? realisticPosts(graph, seed) : undefined
    yield* loadGraph(url, graph, { postsPerAccount: () => postsPerAccount, oldPosts, token: tokenOf, seed })
    // A server in use has indexed its old posts long ago. Here that would take half of the CPU time.
    yield* query(url, "UPDATE search_progress SET posts_to = (SELECT max(id) FROM posts)")
  }
  const people = (yield* accountsIn(url)).map(({ id }, i): Person => ({ accountId: String(id), token: tokenOf(i) }))
  if (people.length !== accounts) return yield* Effect.fail(new Error(`${keptFolder} has ${people.length} accounts`))

  const admin = (text: string) => query(withDatabase(url, "template1"), text)
  const drop = admin("DROP DATABASE IF EXISTS run WITH (FORCE)")
  const copyUrl = withDatabase(url, "run")
  /** Returns the URL of a copy for a checkout, by default this one. The copy lasts until the scope closes. */
  const copyFor = (served?: string) =>
    Effect.acquireRelease(
      Effect.andThen(drop, admin("CREATE DATABASE run TEMPLATE postgres STRATEGY FILE_COPY")),
      () => Effect.orDie(drop)
    ).pipe(Effect.andThen(served === checkout ? Effect.void : upgrade(copyUrl)), Effect.as(copyUrl))
  yield* admin("CREATE EXTENSION IF NOT EXISTS pg_walinspect")
  return { copyFor, graph, people, postgresPid: pid, statistics: Statistics.of(withDatabase(url, "template1"), "run") }
})

export type Data = Effect.Success<ReturnType<typeof prepare>>
