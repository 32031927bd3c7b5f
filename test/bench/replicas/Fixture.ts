/** A primary and a streaming standby with five days of posts, likes and a search index. */
import * as Stores from "@rookery/store/db/AllStores"
import * as Client from "@rookery/store/db/Client"
import { migrate } from "@rookery/store/db/Migrate"
import { SearchStore } from "@rookery/store/search/SearchStore"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import * as Graph from "@rookery/testkit/GraphGenerator"
import { Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as PostgresGroup from "../../postgres/PostgresGroup.ts"
import * as Words from "../archive/Words.ts"
import { say } from "../cluster/BenchCluster.ts"
import { loadGraph } from "../cluster/LoadGraph.ts"
import type { Watched } from "../harness/ProcessCpu.ts"
import { tokenOf } from "../load/Tokens.ts"

export const postsPerAccount = 20
export const follows = { followsMin: 50, followsMax: 150 }

export interface Fixture {
  readonly primary: PostgresGroup.Server
  readonly replica: PostgresGroup.Server
  readonly ids: BigInt64Array
  readonly watched: ReadonlyArray<Watched>
}

/** Every third post has a like, so that pages need the viewer's state as real ones do. */
const addLikes = `
  WITH liked AS (
    INSERT INTO likes (account, post_id)
    SELECT author, id FROM (SELECT id, author, row_number() OVER (ORDER BY id) AS n FROM posts) p WHERE n % 3 = 0
    RETURNING post_id
  )
  INSERT INTO post_counts (post_id, likes) SELECT post_id, 1 FROM liked`

export const indexPosts = Effect.flatMap(
  SearchStore,
  ({ index }) => Effect.repeat(index, { while: (done) => done?.more === true })
)

const watchedOf = (server: PostgresGroup.Server) =>
  Effect.map(
    server.query<{ text: string }>("SELECT pg_read_file('postmaster.pid') AS text"),
    ([row]): Watched => ({ name: server.name, pid: Number.parseInt(row!.text) })
  )

export const make = Effect.fnUntraced(function*(accounts: number, seed: number) {
  const { primary, standbys } = yield* PostgresGroup.start({
    standbys: ["replica"],
    settings: { hot_standby_feedback: "on", wal_keep_size: "4GB" }
  })
  const replica = standbys[0]!
  const pool = { url: Redacted.make(primary.socketUrl), maxConnections: 2, applicationName: "rookery bench" }
  yield* Effect.provide(migrate, Client.operatorLayer(pool))
  yield* say(`loading ${accounts} accounts`)
  const { ids } = yield* loadGraph(primary.socketUrl, Graph.socialGraph({ accounts, ...follows, seed }), {
    postsPerAccount: () => postsPerAccount,
    text: Words.text,
    token: tokenOf,
    seed
  })
  yield* primary.query(addLikes)
  yield* say("indexing the posts")
  yield* Effect.provide(indexPosts, Layer.provide(Stores.layer, Client.layer(pool)))
  yield* Effect.provide(SqlClient.SqlClient.use(Autovacuum.withHousekeeping), Client.operatorLayer(pool))
  yield* primary.query("CHECKPOINT")
  yield* PostgresGroup.caughtUp(replica, primary)
  for (const server of [primary, replica]) yield* server.set({ fsync: "on" })
  return { primary, replica, ids, watched: yield* Effect.forEach([primary, replica], watchedOf) } satisfies Fixture
})
