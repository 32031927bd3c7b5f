/** The files of `datacenters grow`. Nothing is started with them: test/growth does that. */
import { assert, inject, it } from "@effect/vitest"
import { load } from "@rookery/config/Load"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { appendFileSync, globSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import * as Grow from "../../src/admin/datacenters/Grow.ts"
import * as GrowthSteps from "../../src/admin/datacenters/GrowthSteps.ts"
import * as CellFolder from "../../src/local/CellFolder.ts"
import { findFreePort } from "../../src/local/FreePort.ts"
import * as SiteCells from "../../src/local/SiteCells.ts"
import { requireServer } from "../../src/servers/Debian.ts"

const elsewhere = (host: string) => ({
  elsewhere: {
    nats: `nats://${host}:4222`,
    leaf: `nats-leaf://${host}:7422`,
    fronts: [`http://${host}:8080`],
    media: undefined
  }
})

const makeServer = Effect.fnUntraced(function*(more: CellFolder.Environment = {}) {
  yield* requireServer("nats-server")
  const dataDir = yield* Effect.acquireRelease(
    Effect.sync(() => mkdtempSync(join(tmpdir(), "rookery-grow-"))),
    (folder) => Effect.sync(() => rmSync(folder, { recursive: true, force: true }))
  )
  const DATABASE_URL = yield* TestCluster.database(inject("postgresUrl"))
  yield* SqlClient.SqlClient.use((sql) => sql`INSERT INTO machine_leases (machine, high_water) VALUES (20, 2)`).pipe(
    Effect.provide(TestCluster.stores(DATABASE_URL, "test"))
  )
  const port = yield* findFreePort
  const env = { DATA_DIR: dataDir, DATABASE_URL, PORT: `${port}`, TRUSTED_PROXIES: "192.0.2.99", ...more }
  const within = (given: CellFolder.Environment) => <A, E, R>(effect: Effect.Effect<A, E, R>) =>
    Effect.flatMap(
      CellFolder.read(given["DATA_DIR"]!),
      (file) => CellFolder.withEnvironment(CellFolder.merge(file, given))(effect)
    )
  const none = { port: undefined, elsewhere: undefined, here: undefined, tls: undefined }
  return {
    dataDir,
    port,
    grow: (name: string, wanted: Partial<Grow.Wanted> = {}, other: CellFolder.Environment = {}) =>
      Effect.flatMap(Grow.grow({ ...none, name, ...wanted }), (grown) => GrowthSteps.describe(grown, name)).pipe(
        within({ ...env, ...other })
      ),
    settings: (name?: string) => within(name === undefined ? env : { DATA_DIR: join(dataDir, "site", name) })(load),
    files: () =>
      Object.fromEntries(
        globSync("**/*.*", { cwd: dataDir }).map((file) => [file, readFileSync(join(dataDir, file), "utf8")])
      )
  }
})

it.live("bad input changes nothing, and a repetition only completes the files", () =>
  Effect.gen(function*() {
    const { dataDir, files, grow, settings } = yield* makeServer()
    const refuses = Effect.fnUntraced(function*(reason: string, ...args: Parameters<typeof grow>) {
      const before = files()
      assert.include((yield* Effect.flip(grow(...args))).message, reason)
      assert.deepStrictEqual(files(), before)
    })
    yield* refuses("a is the first cell", "a")
    yield* refuses("the topology would be wrong", "../b")
    yield* refuses("the topology would be wrong", "b", elsewhere("no host"))
    yield* refuses("add --here", "b", elsewhere("192.0.2.2"))
    yield* refuses("--here must be", "b", { here: "127.0.0.1" })
    yield* refuses("--tls needs", "b", { tls: "/etc/tls" })
    yield* refuses("set PORT", "b", {}, { PORT: "0" })
    yield* refuses("has no database", "b", {}, { DATABASE_URL: "" })
    yield* refuses("is unused", "b", {}, { DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")) })
    assert.isEmpty(files())

    yield* grow("b")
    const { datacenters, port } = yield* settings()
    assert.deepStrictEqual(datacenters.map(({ machines }) => machines.last), [31, 47])
    yield* refuses("is taken", "c", { port })
    yield* refuses("exists, with other addresses", "b", { port })
    yield* refuses("settings of the first cell", "c", {}, { DATA_DIR: join(dataDir, "site/b") })
    const whole = files()
    assert.sameMembers([...SiteCells.filesIn(dataDir)], Object.keys(whole))
    for (const file of Object.keys(whole)) assert.strictEqual(statSync(join(dataDir, file)).mode & 0o777, 0o600)
    rmSync(join(dataDir, "cell.env"))
    yield* grow("b")
    assert.deepStrictEqual(files(), whole)
  }), 60_000)

it.live(
  "a cell elsewhere gives those on this machine an address, and keeps what the operator has set",
  () =>
    Effect.gen(function*() {
      const { dataDir, files, grow, port, settings } = yield* makeServer()
      yield* grow("b")
      appendFileSync(join(dataDir, "site/b/cell.env"), "POST_TEXT_MAX=77\n")
      const said = yield* grow("c", { ...elsewhere("192.0.2.3"), here: "192.0.2.1" })
      assert.include(said, "b listens on all addresses")
      const [a, b, c] = yield* Effect.all([settings(), settings("b"), settings("c")])
      for (const one of [a, b, c]) {
        assert.deepInclude(one, { host: "0.0.0.0", publicUrl: `http://127.0.0.1:${port}`, datacenters: a.datacenters })
        assert.includeMembers([...one.trustedProxies], ["192.0.2.1", "192.0.2.3"])
      }
      assert.include(a.trustedProxies, "192.0.2.99")
      assert.deepStrictEqual(a.datacenters[0]!.fronts, [`http://192.0.2.1:${port}`])
      assert.deepStrictEqual([b.postTextMax, c.port, c.linkNatsConfig], [77, 8_080, ""])

      assert.include(yield* grow("d"), "Give the NATS servers of c")
      assert.include((yield* settings("c")).datacenters[3]!.nats!.leafUrl, "192.0.2.1")
      assert.include(files()["site/a/nats.conf"], "a.d")
      const cells = yield* SiteCells.list(yield* settings())
      assert.deepStrictEqual(cells.map(({ environment }) => environment !== undefined), [true, true, false, true])
    }),
  60_000
)

it.live("a cluster becomes the first cell with a NATS server of its own", () =>
  Effect.gen(function*() {
    const { files, grow, settings } = yield* makeServer({ REDIS_URL: "redis://a.test", NATS_URL: "nats://a.test" })
    assert.include((yield* Effect.flip(grow("b"))).message, "with {name} in them")
    const said = yield* grow("b", elsewhere("{name}.test"))
    for (const step of ["NATS server of a", "Restart all processes of a", "TRUSTED_PROXIES"]) assert.include(said, step)
    const { host, linkNatsConfig, links } = yield* settings()
    assert.deepStrictEqual([host, linkNatsConfig, links?.natsUrl], ["127.0.0.1", "", "nats://a.test:4222"])
    assert.include(files()["site/a/nats.conf"], "include")
  }), 60_000)
