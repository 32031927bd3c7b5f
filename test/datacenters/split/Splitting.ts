/** A site that an operator grows and splits with the real commands. */
import { assert, inject } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { requireServer } from "@rookery/cluster/servers/Debian"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { randomUUID } from "node:crypto"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import * as Program from "../../cluster/Program.ts"
import * as PostgresGroup from "../../postgres/PostgresGroup.ts"
import { until } from "../People.ts"

type Environment = Readonly<Record<string, string>>

/** A database on a server of its own, and the URL that it has on that server's streaming standby. */
export const withStandby = Effect.gen(function*() {
  const { primary, standbys: [standby] } = yield* PostgresGroup.start({ standbys: ["copy"] })
  yield* primary.query("CREATE DATABASE rookery")
  const [url, standbyUrl] = [primary, standby!].map((server) => PostgresGroup.withDatabase(server.url, "rookery"))
  return { url: url!, standbyUrl: standbyUrl!, standby: standby! }
})

/** The URL of a database beside another one. It does not exist yet, and is dropped when the scope closes. */
export const besides = (url: string) => {
  const name = `half_${randomUUID().replaceAll("-", "")}`
  return Effect.acquireRelease(
    Effect.succeed(Object.assign(new URL(url), { pathname: name }).href),
    () => Effect.orDie(PostgresGroup.queryAt(url, `DROP DATABASE IF EXISTS ${name} WITH (FORCE)`))
  )
}

/** The first cell is `a`, on `firstUrl`. All cells get the settings `common`. Those in `clusters` have a runner and a front. */
export const makeSite = Effect.fnUntraced(
  function*(firstUrl: string, common: Environment = {}, clusters: ReadonlyArray<string> = []) {
    yield* Effect.all([requireServer("nats-server"), requireServer("redis-server")])
    const [folder, port] = [yield* Program.folder, yield* findFreePort]
    const urls = new Map([["a", firstUrl]])
    const running = new Map<string, Program.Program>()
    const fronts = new Map<string, string>()
    const envOf = (name: string): Environment => ({
      RATE_LIMITS: "off",
      WEB_APP: "false",
      OPS_PORT: "0",
      REQUEST_WAIT_MILLIS_MAX: "0",
      BACKUP_LOCAL: "false",
      ...common,
      ...name === "a" ? { DATA_DIR: folder, PORT: `${port}` } : { DATA_DIR: join(folder, "site", name) },
      ...urls.has(name) && { DATABASE_URL: urls.get(name)! }
    })
    const run = Effect.fnUntraced(function*(name: string, args: ReadonlyArray<string>, code = 0) {
      const ended = yield* Program.run("rookery", args, envOf(name))
      assert.strictEqual(ended.code, code, `${args.join(" ")}\n${ended.output}`)
      return ended
    })
    const startOne = Effect.fnUntraced(function*(name: string) {
      const server = yield* Program.start(
        "rookery",
        ["start", ...clusters.includes(name) ? ["--fronts", "1"] : []],
        envOf(name)
      )
      running.set(name, server)
      fronts.set(name, (yield* server.says(/is running at (http:\S+)/, 240_000))[1]!)
    })
    const start = (...names: ReadonlyArray<string>) => Effect.forEach(names, startOne, { concurrency: "unbounded" })
    const stop = (name: string) =>
      Effect.suspend(() => {
        running.get(name)!.kill("SIGTERM")
        return running.get(name)!.ended
      })
    const query = (name: string, text: string) => PostgresGroup.queryAt(urls.get(name)!, text)
    const startSplit = (from: string, to: string, copyUrl: string) =>
      Program.start("rookery", ["datacenters", "split", to, "--database", copyUrl], envOf(from))
    /** Starts both halves after a split. The new one finds its database in its `cell.env`. */
    const startHalves = (from: string, to: string, copyUrl: string) =>
      Effect.tap(start(from, to), () => Effect.sync(() => urls.set(to, copyUrl)))
    return {
      folder,
      fronts,
      envOf,
      run,
      start,
      stop,
      query,
      startSplit,
      startHalves,
      /** Adds empty cells to the server `a`, which runs. */
      grow: Effect.fnUntraced(function*(...names: ReadonlyArray<string>) {
        for (const name of names) {
          yield* run("a", ["datacenters", "grow", name])
          urls.set(name, yield* TestCluster.database(inject("postgresUrl")))
        }
        yield* Effect.andThen(stop("a"), start("a", ...names))
        for (const name of names) yield* running.get(name)!.says(/this cell has caught up/, 240_000)
      }),
      /** Splits a cell that runs, and starts both halves. Returns the command's output. */
      split: Effect.fnUntraced(function*(from: string, to: string, copyUrl: string, whileHeld = Effect.void) {
        const command = yield* startSplit(from, to, copyUrl)
        yield* command.says(/Stop all processes/, 240_000)
        yield* Effect.andThen(whileHeld, stop(from))
        const { code, output } = yield* command.ended
        assert.strictEqual(code, 0, output)
        yield* startHalves(from, to, copyUrl)
        return output
      }),
      /** The name of the cell that owns an id, by the topology's file. */
      ownerOf: (id: string): string => {
        const { datacenters } = JSON.parse(readFileSync(join(folder, "site/topology.json"), "utf8"))
        return datacenters[Datacenters.ownerOf(Datacenters.make(datacenters, "a"), BigInt(id))!].name
      },
      awaitSweep: (name: string) =>
        until(
          `${name} has swept`,
          run(name, ["datacenters", "status"]),
          ({ output }) => !output.includes("sweep after the split"),
          240
        )
    }
  }
)

export type Site = Effect.Success<ReturnType<typeof makeSite>>
