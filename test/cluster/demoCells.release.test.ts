/** Tests `rookery demo --cells` with the commands of its guide. */
import { assert, it } from "@effect/vitest"
import { requireServer } from "@rookery/cluster/servers/Debian"
import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { isDeepStrictEqual } from "node:util"
import * as Manual from "../docs/Manual.ts"
import { makeCall } from "../web/Seed.ts"
import * as Program from "./Program.ts"

const guide = Manual.read("docs/operations/tour.md").split("\n")
const args = guide.find((line) => line.startsWith("npm run demo")).split(" ").slice(2).filter((word) => word !== "--")
const [viral, add, addAnother, drain, kill, cut, heal, split] = guide.filter((line) => line.startsWith("| `"))
  .map((row) => row.split("`")[1])

const until = (what, effect, isDone) =>
  Effect.repeat(effect, { until: isDone, schedule: Schedule.spaced(250) }).pipe(
    Effect.timeoutOrElse({ duration: 60_000, orElse: () => Effect.die(new Error(`never saw ${what}`)) })
  )

const isAlive = (pid) => {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

it.live(
  "refuses a number of cells that it cannot run",
  () =>
    Effect.forEach(
      ["1", "9"],
      (cells) =>
        Effect.map(Program.run("rookery", ["demo", "--cells", cells], {}), ({ code, output }) => {
          assert.strictEqual(code, 1)
          assert.include(output, "between 2 and 8")
        })
    ),
  60_000
)

it.live(
  "the demo spreads its people over cells, pulls one of them, and survives its guide",
  () =>
    Effect.scoped(Effect.gen(function*() {
      yield* Effect.all([requireServer("redis-server"), requireServer("nats-server")])
      const [dataDir, temporary] = [yield* Program.folder, yield* Program.folder]
      const real = { DATA_DIR: dataDir, DATABASE_URL: "postgres://127.0.0.1:1/real", INSTANCE_TITLE: "Real" }
      const demo = yield* Program.start("rookery", args, { ...real, PORT: "0", TMPDIR: temporary })
      const [, url, username, password] = yield* demo.says(
        /cluster at (http:\S{1,40})\/admin\/cluster\n\nThe owner:\n {2}Username: (\w+)\n {2}Password: (\w+)\n/,
        480_000
      )
      for (const progress of [/is ready \(3 of 3\)/, /posts +100 %/, /follows +100 %/]) yield* demo.says(progress)
      const ownFolders = () => readdirSync(temporary).filter((name) => name.startsWith("rookery-demo-"))
      const entry = () => JSON.parse(readFileSync(join(temporary, ownFolders()[0], "cluster.json"), "utf8"))
      const cells = Object.fromEntries(entry().datacenters.map((cell) => [cell.name, cell]))
      assert.deepStrictEqual(Object.keys(cells), ["east", "west", "south"])

      const call = (address, ...rest) => Effect.promise(() => makeCall(address)(...rest))
      const scope = "read write admin:read"
      const registration = { client_name: "test", redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: scope }
      const app = yield* call(url, "POST", "/api/v1/apps", undefined, registration)
      const login = { ...app, grant_type: "password", scope, username, password }
      const { access_token: token } = yield* call(url, "POST", "/oauth/token", undefined, login)
      const read = (path) => call(url, "GET", path, token)
      assert.strictEqual((yield* read("/api/v1/accounts/verify_credentials")).role.name, "Owner")
      assert.deepInclude(yield* read("/api/v2/instance"), { demo: true, title: "Rookery demo" })
      const home = yield* read("/api/v1/timelines/home?limit=40")
      assert.isTrue(home.some(({ card }) => card?.title.includes("bridge")))

      const query = (cell, text) =>
        SqlClient.SqlClient.use((sql) => sql.unsafe(text).values).pipe(
          Effect.provide(
            Client.layer({ url: Redacted.make(cell.servers.postgresUrl), maxConnections: 1, applicationName: "test" })
          )
        )
      for (const cell of Object.values(cells)) {
        const pulled = query(cell, "SELECT username FROM authors JOIN accounts ON id = account WHERE mode <> 0")
        assert.deepStrictEqual(yield* until("a pulled author", pulled, (rows) => rows.length > 0), [["ada"]])
      }
      const metric = (member, name) =>
        Effect.promise(async () => {
          const lines = (await (await fetch(`${member.opsUrl}/metrics`)).text()).split("\n")
          return Number(lines.find((line) => line.startsWith(`${name} `)).split(" ")[1])
        })
      const runner = (number) =>
        entry().members.find((one) => one.datacenter === "east" && one.kind === "runner" && one.number === number)
      const grows = (member, name) =>
        Effect.flatMap(metric(member, name), (before) => until(name, metric(member, name), (now) => now > before))
      yield* until("a stream", metric(runner(1), "rookery_sessions"), (count) => count > 0)

      const cluster = read("/api/x/admin/cluster")
      const shows = (number, what, isSo) =>
        until(
          `runner ${number} ${what}`,
          cluster,
          ({ details }) => details?.processes.some((one) => one.kind === "runner" && one.number === number && isSo(one))
        )
      yield* shows(1, "with authors", ({ figures }) => figures?.runner.actors.author > 1)

      demo.tell(viral)
      const [, viralPost] = yield* demo.says(/@tomas has posted http:\S{1,40}\/@tomas\/(\d+)/)
      demo.tell(viral)
      yield* demo.says(/the crowd is still at/)
      for (const name of Object.keys(cells)) yield* demo.says(new RegExp(`${name} pulls @tomas`), 120_000)
      const crowd = Number((yield* demo.says(/\b(\d{1,4}) people have followed @tomas/, 120_000))[1])
      assert.isAtLeast(crowd, 60)
      yield* until("all likes", read(`/api/v1/statuses/${viralPost}`), (post) => post.favourites_count >= crowd)
      yield* until("the thread", read(`/api/v1/statuses/${viralPost}/context`), (all) => all.descendants.length >= 20)

      demo.tell(add)
      yield* shows(2, "starting", ({ phase }) => phase === "starting")
      yield* demo.says(/runner 2 +pid/, 90_000)
      yield* grows(runner(2), "rookery_window_hits_total")
      demo.tell(addAnother)
      yield* demo.says(/runner 3 +pid/, 90_000)
      demo.tell(drain)
      yield* shows(2, "draining", ({ phase }) => phase === "draining")
      yield* demo.says(/runner 2 stopped/)
      demo.tell(kill)
      yield* demo.says(/runner 3 has ended/)
      yield* shows(3, "ended", ({ health }) => health === "gone")
      yield* grows(runner(1), "rookery_deliveries_total")

      demo.tell(cut)
      yield* demo.says(/east – west: cut/)
      const { id } = yield* call(url, "POST", "/api/v1/statuses", token, { status: "Hello from east" })
      demo.tell(heal)
      yield* demo.says(/east – west: open/)
      const inWest = Effect.promise(() => fetch(`${cells.west.frontsUrl}/api/v1/statuses/${id}`))
      yield* until("the post in west", inWest, ({ ok }) => ok)

      const ownAccounts = (cell) =>
        Effect.map(query(cell, "SELECT id::text FROM accounts WHERE NOT remote ORDER BY 1"), (rows) => rows.flat())
      const before = yield* ownAccounts(cells.west)
      demo.tell(split)
      yield* demo.says(/north: http/, 400_000)
      const [kept, moved] = yield* Effect.forEach([1, 3], (i) => ownAccounts(entry().datacenters[i]))
      assert.sameMembers([...kept, ...moved], before)
      assert.isAtLeast(Math.min(kept.length, moved.length), before.length / 3)
      const splits = Effect.map(cluster, (all) => all.cells.map(({ summary }) => summary && (summary.split ?? "none")))
      const swept = ["none", "none", "none", { other: "west", swept: 1 }]
      yield* until("both halves have swept", splits, (all) => isDeepStrictEqual(all, swept))

      const pids = entry().members.map(({ pid }) => pid)
      demo.kill("SIGINT")
      assert.strictEqual((yield* demo.ended).code, 0)
      assert.deepStrictEqual([readdirSync(dataDir), ownFolders(), pids.filter(isAlive)], [[], [], []])
    })),
  1_200_000
)
