/** A server that has used up its machine numbers becomes the first of two cells. */
import { assert, inject, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { at, createAccount, program, signUp, soon, until } from "./People.ts"

const common = { RATE_LIMITS: "off", WEB_APP: "false", TRUSTED_PROXIES: "127.0.0.1" }

it.live(
  "a server with no unused machine number grows, and its members, posts and tokens stay",
  () =>
    Effect.gen(function*() {
      const folder = yield* Program.folder
      const site = join(folder, "site")
      const prepare = Effect.fnUntraced(function*(name: string) {
        const [port, nats, leaf] = yield* Effect.replicateEffect(findFreePort, 3)
        const url = yield* TestCluster.database(inject("postgresUrl"))
        const alone = { ...common, DATABASE_URL: url, DATA_DIR: join(folder, name), PORT: String(port) }
        const frontsUrl = `http://127.0.0.1:${port}`
        const addresses = ["--nats", `nats://127.0.0.1:${nats}`, "--leaf", `nats-leaf://127.0.0.1:${leaf}`]
        const files = { TOPOLOGY: join(site, "topology.json"), LINK_CREDENTIALS: join(site, name, "links.json") }
        return {
          alone,
          frontsUrl,
          env: { ...alone, ...files, DATACENTER: name },
          add: ["datacenters", "add", site, name, "--site", "main", ...addresses, "--fronts", frontsUrl],
          startNats: Effect.suspend(() => {
            const configuration = readFileSync(join(site, name, "nats.conf"), "utf8")
              .replace("/var/lib/nats", ".").replace("0.0.0.0", "127.0.0.1")
            return NatsServer.start({ folder: join(site, name), port: nats, configuration })
          })
        }
      })
      const [a, b] = [yield* prepare("a"), yield* prepare("b")]
      const inA = (text: string) =>
        Effect.provide(
          SqlClient.SqlClient.use((sql) => sql.unsafe(text)),
          TestCluster.stores(a.env.DATABASE_URL, "test")
        )

      // The server gets the number 16, which the second cell will have.
      yield* inA(`INSERT INTO machine_leases (machine, high_water, holder, expires_at)
      SELECT m, ${Date.now()}, CASE WHEN m < 16 THEN 'rookery cli/1' END, 9e15 FROM generate_series(0, 1023) m`)
      const before = yield* startOne(a.env.DATA_DIR, a.alone)
      const ann = yield* signUp(a.frontsUrl, "ann")
      const [old, oldApp] = [yield* at(ann).post("From before"), yield* program(a.frontsUrl)]
      assert.strictEqual(Snowflake.machineOf(BigInt(old.id)), 16)
      before.one.kill("SIGTERM")
      yield* before.one.ended
      yield* inA("UPDATE machine_leases SET holder = NULL, expires_at = 0")

      for (const { add } of [a, b]) assert.strictEqual((yield* Program.run("rookery", add, a.alone)).code, 0)
      const { datacenters } = JSON.parse(readFileSync(a.env.TOPOLOGY, "utf8"))
      assert.deepInclude(datacenters[1], { machines: { first: 16, last: 31 }, slots: [] })

      const wrong = join(folder, "wrong.json")
      writeFileSync(
        wrong,
        JSON.stringify({ datacenters }, (key, value) => key === "formerMachines" ? undefined : value)
      )
      const refused = yield* Program.run("one", [], { ...a.env, TOPOLOGY: wrong })
      assert.include(refused.output, "gives away machine numbers from 16 to 1023")

      yield* Effect.forEach([a, b], (cell) => Effect.andThen(cell.startNats, startOne(cell.env.DATA_DIR, cell.env)))
      yield* inA("UPDATE gossip_datacenters SET takes_accounts = false WHERE own")
      const bob = yield* soon("bob signs up with the old app", createAccount(b.frontsUrl, "bob", oldApp), 90)
      assert.approximately(Snowflake.machineOf(BigInt(bob.id)), 27.5, 3.5, "the accounts of b have 24 to 31")
      const annAtB = at({ ...ann, frontsUrl: b.frontsUrl })
      yield* soon("bob follows", at(bob).follow(ann.id))
      yield* soon("ann follows", annAtB.follow(bob.id))
      const fresh = yield* at(bob).post("From after")
      assert.strictEqual(Snowflake.machineOf(BigInt(fresh.id)), Snowflake.machineOf(BigInt(bob.id)))
      for (const reader of [annAtB, at(bob)]) {
        const hasBoth = (posts) => [old, fresh].every((one) => posts.some(({ content }) => content === one.content))
        yield* until("both posts are at home", reader.home, hasBoth)
      }

      // A command that is given only the database still makes a token that names its cell.
      const { stdout } = yield* Program.run("rookery", ["accounts", "token", "bob"], b.alone)
      const bobAtA = at({ ...bob, token: stdout.trim(), frontsUrl: a.frontsUrl })
      assert.include((yield* bobAtA.home).map(({ id }) => id), fresh.id)

      const file = join(folder, "import.jsonl")
      writeFileSync(file, "{}\n")
      yield* Program.run("rookery", ["apps", "add", "Recipes"], b.env)
      const { output } = yield* Program.run("rookery", ["import", file, "--app", "Recipes"], b.env)
      assert.include(output, "import in a")

      const backup = join(folder, "a.backup")
      assert.strictEqual((yield* Program.run("rookery", ["backup", backup], a.env)).code, 0)
      for (const [env, conflict] of [[b.env, "DATACENTER is b"], [b.alone, "the database belongs to b"]] as const) {
        const restored = yield* Program.run("rookery", ["restore", backup, "--replace", "--exact"], env)
        assert.include(restored.output, `a backup of the datacenter a, but ${conflict}`)
      }
    }),
  300_000
)
