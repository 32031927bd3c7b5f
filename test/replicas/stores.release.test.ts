/** Which reads of the stores and commands use a replica, and how the long ones survive its failure. */
import { assert, layer } from "@effect/vitest"
import { exportGraph } from "@rookery/cluster/admin/graph/ExportGraph"
import { backup } from "@rookery/cluster/backup/Backup"
import * as Storage from "@rookery/cluster/dependencies/Storage"
import * as Derive from "@rookery/cluster/programs/Derive"
import { load } from "@rookery/config/Load"
import { AccountId } from "@rookery/domain/ids/Ids"
import { work } from "@rookery/graph/jobs/GraphJob"
import * as Metrics from "@rookery/observe/Metrics"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import * as Dump from "@rookery/store/backup/Dump"
import * as Stores from "@rookery/store/db/AllStores"
import * as Client from "@rookery/store/db/Client"
import { migrate } from "@rookery/store/db/Migrate"
import { GraphRunStore } from "@rookery/store/graph/GraphRunStore"
import * as MediaStoreFolder from "@rookery/store/media/MediaStoreFolder"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { SearchStore } from "@rookery/store/search/SearchStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { TrendStore } from "@rookery/store/trends/TrendStore"
import { ConfigProvider, Context, Effect, Layer, Redacted, References, Stream } from "effect"
import { readFile } from "node:fs/promises"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"
import * as PostgresGroup from "../postgres/PostgresGroup.ts"
import {
  answeringPort,
  applicationName,
  conflict,
  onReplica,
  pools,
  readCounts,
  sessionsOn,
  untilUsed
} from "./ReplicaFixture.ts"

class Servers extends Context.Service<Servers, Record<"primary" | "replica", PostgresGroup.Server>>()("test/Servers") {}

const accounts = 100
const ann = AccountId.make(1n)

/** Everybody follows the next account. The first table of a backup fills more than the buffers of its compression. */
const setUp = [
  `INSERT INTO accounts (id, shard, username, username_key)
    SELECT n, 1, 'u' || n, 'u' || n FROM generate_series(1, ${accounts}) n`,
  `INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active)
    SELECT a.id, b.id, a.no, b.no, 1, true FROM accounts a JOIN accounts b ON b.id = a.id % ${accounts} + 1`,
  "INSERT INTO authors (account, no) SELECT id, no FROM accounts",
  "INSERT INTO readers (account) SELECT id FROM accounts",
  "CREATE TABLE a_filler AS SELECT gen_random_uuid() AS value FROM generate_series(1, 60000)",
  "CREATE ROLE reader LOGIN PASSWORD 'secret' IN ROLE pg_read_all_stats",
  "GRANT SELECT ON ALL TABLES IN SCHEMA public TO reader",
  "GRANT SELECT ON ALL SEQUENCES IN SCHEMA public TO reader"
]

const asReader = ({ url }: PostgresGroup.Server) =>
  Object.assign(new URL(url), { username: "reader", password: "secret" }).href

const site = Layer.unwrap(Effect.gen(function*() {
  const settings = { max_standby_streaming_delay: "0", autovacuum: "off" }
  const { primary, standbys } = yield* PostgresGroup.start({ standbys: ["replica"], settings })
  const replica = standbys[0]!
  yield* Effect.provide(migrate, Client.operatorLayer({ url: Redacted.make(primary.url), applicationName }))
  yield* Effect.forEach(setUp, (text) => primary.query(text))
  yield* PostgresGroup.caughtUp(replica, primary)
  return Layer.mergeAll(
    Layer.succeed(Servers, { primary, replica }),
    Layer.succeed(References.MinimumLogLevel, "Error"),
    MediaStoreFolder.layer(yield* Program.folder),
    Layer.provideMerge(Stores.layer, pools(primary.url, [asReader(replica)], 2))
  )
}))

const failedReads = Metrics.heavyReads.at("primary", "failed")

/** Repeats `read` until it has failed on the replica. Returns the result of that time. */
const afterFailure = <A, E, R>(read: Effect.Effect<A, E, R>) =>
  Effect.gen(function*() {
    const before = failedReads.value
    const ready = untilUsed((yield* Servers).replica)
    return yield* Effect.repeat(Effect.andThen(ready, read), { until: () => failedReads.value > before })
  })

layer(site, { excludeTestServices: true })("with a replica", (it) => {
  it.effect("timelines, search and trends use it, while accounts and blocks come from the primary", () =>
    Effect.gen(function*() {
      const timelines = yield* TimelineStore
      const search = yield* SearchStore
      const trends = yield* TrendStore
      const [window] = yield* onReplica(timelines.loadWindows([{ reader: ann, since: 0n }], 10, 10))
      assert.lengthOf(window!.followees, 2)
      const page = { limit: 10, minId: 0n, sinceId: 0n, maxId: undefined }
      assert.isEmpty(yield* onReplica(timelines.homePage(ann, page)))
      assert.deepStrictEqual(yield* onReplica(search.accounts(["u77"], 5)), [AccountId.make(77n)])
      const rules = { halfLifeMillis: 3_600_000, accountsMin: 1, everyMillis: 0 }
      assert.isTrue(yield* onReplica(Effect.suspend(() => trends.refresh(Date.now(), rules))))

      const before = readCounts()
      yield* (yield* AccountStore).byIds([ann])
      yield* (yield* RelationStore).blocksAndMutes([ann])
      assert.deepStrictEqual(readCounts(), before)
    }))

  it.effect("the graph job counts each follow once after a conflict with recovery", () =>
    Effect.gen(function*() {
      const { primary, replica } = yield* Servers
      const store = yield* GraphRunStore
      const isReading = replica.holds("EXISTS (SELECT FROM pg_locks WHERE relation = 'follows'::regclass)")
      const disturb = Effect.asVoid(Effect.when(conflict(primary, replica, "follows"), Effect.orDie(isReading)))
      const readEdges: typeof store.readEdges = (onEdges, discard) =>
        store.readEdges((edges, share) => Effect.andThen(onEdges(edges, share), disturb), discard)
      const run = Effect.andThen(store.request, work({ runAt: "off", followsMax: accounts }))
      yield* afterFailure(Effect.provideService(run, GraphRunStore, { ...store, readEdges }))
      const { open, published } = yield* store.status
      assert.isUndefined(open)
      assert.strictEqual(published?.result.edges, accounts)
    }))

  it.effect("an export that fails half way on the replica has the same files", () =>
    Effect.gen(function*() {
      const { primary } = yield* Servers
      const files = Effect.flatMap(
        exportGraph({ folder: yield* Program.folder, format: "spark", gzip: false }),
        ({ edges, nodes }) => Effect.promise(() => Promise.all([readFile(nodes, "utf8"), readFile(edges, "utf8")]))
      )
      const expected = yield* onReplica(files)
      assert.lengthOf(expected[1].trim().split("\n"), accounts + 1)
      yield* primary.query("REVOKE SELECT ON follows FROM reader")
      assert.deepStrictEqual(yield* afterFailure(files), expected)
      yield* primary.query("GRANT SELECT ON follows TO reader")
    }))

  it.effect("a dump keeps schema changes on the primary waiting until its rows are read", () =>
    Effect.gen(function*() {
      const { primary } = yield* Servers
      const isLocked = primary.holds("EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory')")
      const locks = yield* onReplica(
        Dump.read(({ rows }) => Effect.all([isLocked, Effect.andThen(Stream.runDrain(rows), isLocked)]))
      )
      assert.deepStrictEqual(locks, [true, false])
    }))

  it.effect("a backup is complete although the replica ends its session half way", () =>
    Effect.gen(function*() {
      const { replica } = yield* Servers
      const path = join(yield* Program.folder, "backup")
      const whole = yield* onReplica(backup(path, { withPictures: true, onStep: () => {} }))
      assert.isAbove(whole.rows, 60_000)
      const disturbed = Effect.flatMap(sessionsOn(replica), (pids) => {
        let batches = 0
        const onStep = () => {
          if (++batches === 30) pids.forEach((pid) => process.kill(pid, "SIGTERM"))
        }
        return backup(path, { withPictures: true, onStep })
      })
      assert.strictEqual((yield* afterFailure(disturbed)).rows, whole.rows)
    }))

  it.effect("the pool of a server process uses the replicas of its settings", () =>
    Effect.gen(function*() {
      const { primary, replica } = yield* Servers
      const env = ConfigProvider.fromEnv({ env: { DATABASE_REPLICA_URLS: replica.url } })
      const storage = Derive.storage(yield* Effect.provideService(load, ConfigProvider.ConfigProvider, env), "server")
      const pool = Storage.layerPostgres({
        ...storage,
        postgresUrl: primary.url,
        redisUrl: undefined,
        natsUrl: undefined
      })
      assert.strictEqual(yield* Effect.provide(onReplica(answeringPort), pool), replica.port)
    }))

  it.effect("rookery backup tries the replica, and says why it starts again", () =>
    Effect.gen(function*() {
      const { primary, replica } = yield* Servers
      const folder = yield* Program.folder
      const env = { DATABASE_URL: primary.url, DATABASE_REPLICA_URLS: asReader(replica), DATA_DIR: folder }
      yield* primary.query("DROP TABLE a_filler")
      yield* primary.query("REVOKE SELECT ON follows FROM reader")
      const { code, output } = yield* Effect.repeat(Program.run("rookery", ["backup", join(folder, "backup")], env), {
        until: ({ output }) => output.includes("failed on a replica"),
        times: 2
      })
      assert.strictEqual(code, 0, output)
      assert.include(output, "permission denied for table follows")
    }))

  it.effect("rookery status describes each replica, without its password", () =>
    Effect.gen(function*() {
      const { primary, replica } = yield* Servers
      const env = { DATABASE_URL: primary.url, DATABASE_REPLICA_URLS: `${replica.url} ${primary.url}` }
      const { code, output } = yield* Program.run("rookery", ["status"], env)
      assert.strictEqual(code, 0, output)
      assert.include(output, `replica 1 at 127.0.0.1:${replica.port} takes reads`)
      assert.include(output, `replica 2 at 127.0.0.1:${primary.port} takes no reads: it is a primary`)
      assert.notInclude(output, new URL(replica.url).password)
    }))
})
