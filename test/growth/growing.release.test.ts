/** From an empty folder to several cells, with the commands of the manual. `ROOKERY_RESTARTS=20` restarts more often. */
import { assert, inject, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import { startTime } from "@rookery/cluster/servers/ProcessIdentity"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Logs from "@rookery/observe/Logs"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { cpSync, readFileSync, rmSync } from "node:fs"
import { request } from "node:http"
import { join } from "node:path"
import { preparePostgres } from "../cluster/Templates.ts"
import { call, until } from "../datacenters/People.ts"
import { commandsIn } from "../docs/Manual.ts"
import * as Steps from "../docs/Steps.ts"
import { makeCommunity } from "./Community.ts"
import { childrenOf, makeOperator } from "./Operator.ts"

const restarts = Number(process.env["ROOKERY_RESTARTS"] ?? 2)

const plainStart = Steps.startInstalled
const [startFronts] = commandsIn("docs/operations/growing.md", "More cores")
const [growB, startB, listCells, growC, startC] = commandsIn("docs/operations/growing.md", "Add an empty cell")
const [backUp, restore] = commandsIn("docs/operations/site-backup.md", "By hand")
  .map((line) => `npx ${line.split(" $BACKUPS")[0]} site.backup`)

/** Registers an app on a new connection, from another address of this machine. Each address may do so five times. */
const addAppFrom = (localAddress: string, url: string) =>
  Effect.callback<number>((resume) => {
    const headers = { "content-type": "application/x-www-form-urlencoded" }
    request(`${url}/api/v1/apps`, { method: "POST", localAddress, headers, agent: false }, (response) => {
      resume(Effect.succeed(response.resume().statusCode!))
    }).on("error", (error) => resume(Effect.die(error))).end("client_name=x&redirect_uris=urn:ietf:wg:oauth:2.0:oob")
  })

const allEnded = (pids: ReadonlyArray<number>) =>
  until("no process is left", Effect.sync(() => pids.filter((pid) => startTime(pid))), (left) => left.length === 0)

it.live.runIf(process.platform === "linux")(
  "a server grows by the manual, and its members notice nothing",
  () =>
    Effect.gen(function*() {
      const { folder, run, siteFiles, start, url } = yield* makeOperator
      let a = yield* start(plainStart)
      const community = yield* makeCommunity(url)
      const carryOn = (text: string, ...fronts: ReadonlyArray<string>) =>
        Effect.andThen(community.goOn(text), Effect.forEach([url, ...fronts], community.requireAllAt))
      const restart = Effect.fnUntraced(function*(line: string) {
        const children = childrenOf(a.pid)
        yield* a.stop
        assert.isEmpty(children.filter((pid) => startTime(pid)))
        a = yield* start(line)
      })
      yield* carryOn("One process")
      for (let i = 1; i <= restarts; i++) yield* Effect.andThen(restart(plainStart), carryOn(`Restart ${i}`))

      // More cores
      yield* restart(startFronts!)
      yield* carryOn("Two fronts")
      const setupLink = /http:\S{1,40}\/setup\?key=\S+/.exec(a.said)![0]
      assert.strictEqual((yield* Effect.promise(() => fetch(setupLink))).status, 200)
      const statuses = yield* Effect.replicateEffect(addAppFrom("127.0.0.2", url), 40)
      assert.deepStrictEqual(statuses, statuses.map((_, i) => i < 5 ? 200 : 429))
      assert.strictEqual(yield* addAppFrom("127.0.0.3", url), 200)
      for (const host of ["127.0.1.1", "127.0.1.2"]) {
        assert.strictEqual((yield* call(`${url.replace("127.0.0.1", host)}/api/v2/instance`)).status, 200)
      }
      const metricsUrls = [...a.said.matchAll(/of front \d: (\S+)/g)].map((found) => found[1]!)
      assert.lengthOf(metricsUrls, 2)
      for (const metrics of metricsUrls) {
        assert.include(yield* Effect.promise(async () => (await fetch(metrics)).text()), 'route="/api/v1/apps"')
      }
      for (const line of [plainStart, startFronts!]) assert.include(yield* run(line, 1), "another Rookery")
      assert.lengthOf((yield* run("npx rookery status")).match(/^(?:runner|front) /gm)!, 3)
      yield* run("npx rookery doctor")
      assert.notInclude(yield* run("npx rookery backup fronts.backup"), " 0 files of pictures")
      // Fronts keep tokens for a minute, unless the command reaches them.
      const me = call(`${url}/api/v1/accounts/verify_credentials`, { token: community.ann.token })
      for (const [command, status] of [["suspend", 403], ["unsuspend", 200]] as const) {
        yield* me
        yield* run(`npx rookery accounts ${command} ann`)
        yield* until(`the front knows of the ${command}`, me, (answer) => answer.status === status, 20)
      }

      const front = childrenOf(a.pid).find((pid) => readFileSync(`/proc/${pid}/cmdline`, "utf8").endsWith("front\0"))!
      process.kill(front, "SIGKILL")
      yield* a.says(new RegExp(Logs.names.serverRestarted), 120_000)
      yield* community.requireAllAt(url)
      const children = childrenOf(a.pid)
      assert.lengthOf(children, 6)
      a.kill("SIGKILL")
      yield* allEnded(children)
      a = yield* start(plainStart)
      yield* carryOn("One process again")

      // More cells
      /** Sign-ups go to the cell with the fewest accounts. */
      const requireJoinsIn = Effect.fnUntraced(function*(name: string, cell: string, server: typeof a) {
        yield* server.says(/this cell has caught up/, 180_000)
        assert.include(yield* run(listCells!), `${cell.padEnd(12)} open`)
        const { datacenters } = JSON.parse(siteFiles()[".data/site/topology.json"]!)
        const { first, last } = datacenters.find((one) => one.name === cell).machines
        // A cell that answers late is passed over, which happens on a busy machine.
        for (const attempt of [1, 2, 3]) {
          const machine = Snowflake.machineOf(BigInt((yield* community.join(`${name}${attempt}`)).id))
          if (first <= machine && machine <= last) return
        }
        assert.fail(`${cell} gets no sign-ups`)
      })
      const grow = Effect.fnUntraced(function*(line: string, name: string, startLine: string) {
        const said = yield* run(line)
        assert.include(said.replaceAll(`${folder}/`, ""), startLine)
        yield* preparePostgres(join(folder, ".data/site", name, "postgres"))
        return said
      })

      assert.include(yield* grow(growB!, "b", startB!), "Stop a")
      const written = siteFiles()
      assert.include(yield* run(growB!), "nothing was changed")
      assert.deepStrictEqual(siteFiles(), written)
      yield* restart(plainStart)
      yield* carryOn("The first cell")
      let b = yield* start(startB!)
      yield* requireJoinsIn("bob", "b", b)
      yield* carryOn("Two cells", b.url)
      assert.match(yield* run("npx rookery datacenters status"), /^b {12}connected/m)

      assert.include(yield* grow(growC!, "c", startC!), "No restart is needed for a, b")
      assert.include(yield* run(`PORT=${yield* findFreePort} ${startC}`, 1), "the other cells reach c at")
      let c = yield* start(`${startC} --fronts 1`)
      yield* requireJoinsIn("cat", "c", c)
      yield* carryOn("Three cells", b.url, c.url)

      // Back up, wipe, restore
      yield* run(backUp!)
      yield* Effect.all([a.stop, b.stop, c.stop], { concurrency: "unbounded" })
      rmSync(join(folder, ".data"), { recursive: true })
      assert.include(yield* run(restore!), "all cells agree")
      a = yield* start(plainStart)
      b = yield* start(startB!)
      c = yield* start(startC!)
      yield* carryOn("Restored", b.url, c.url)

      // A cell with its own servers, on a copy of its folder
      const [port, nats, leaf] = yield* Effect.replicateEffect(findFreePort, 3)
      const addresses = `--nats nats://127.0.0.1:${nats} --leaf nats-leaf://127.0.0.1:${leaf}`
      assert.include(
        yield* run(`npx rookery datacenters grow d ${addresses} --fronts http://127.0.0.1:${port}`),
        "Copy"
      )
      const copy = join(folder, "elsewhere")
      cpSync(join(folder, ".data/site/d"), copy, { recursive: true })
      const configuration = readFileSync(join(copy, "nats.conf"), "utf8")
        .replace("/var/lib/nats", ".").replace("0.0.0.0", "127.0.0.1")
      yield* NatsServer.start({ folder: copy, port: nats, configuration })
      const DATABASE_URL = yield* TestCluster.database(inject("postgresUrl"))
      const d = yield* start(`DATA_DIR=elsewhere ${plainStart}`, { DATABASE_URL })
      yield* requireJoinsIn("dan", "d", d)
      yield* carryOn("Four cells", d.url)
      yield* Effect.all([a.stop, b.stop, c.stop, d.stop], { concurrency: "unbounded" })
    }),
  900_000 + restarts * 60_000
)
