/** An admin watches the page for the cluster, while real runners come and go and a cell is cut off. */
import { assert, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as LocalDatacenters from "@rookery/cluster/local/LocalDatacenters"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import { Effect } from "effect"
import { join } from "node:path"
import { makeToken } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { preparePostgres } from "../cluster/Templates.ts"
import * as People from "../datacenters/People.ts"
import { seriousProblems } from "./Accessibility.ts"
import { logIn, startTestBrowser } from "./Browser.ts"
import { password } from "./Seed.ts"
import { visit } from "./Site.ts"

const startCells = Effect.fnUntraced(function*(options) {
  const [folder, datacenters] = [yield* Program.folder, ["east", "west"]]
  for (const name of datacenters) yield* preparePostgres(join(folder, name, "postgres"))
  const env = { LOG_LEVEL: "Warn", REQUEST_WAIT_MILLIS_MAX: "0", ...options.env }
  const local = yield* LocalDatacenters.make({
    folder,
    datacenters,
    site: "main",
    postgresSettings: UNSAFE_BUT_FAST,
    ...options,
    env
  })
  yield* Effect.forEach(local.datacenters, (cell) => cell.start({ runners: 1, fronts: 1 }), { concurrency: 2 })
  return { folder, network: local.network, east: local.datacenter("east"), west: local.datacenter("west") }
})

const addressOf = ({ clusterPort }) => `127.0.0.1:${clusterPort}`

it.live(
  "the page shows a new runner, a killed one, a cut and its end, each within ten seconds",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const port = yield* findFreePort
      const url = `http://127.0.0.1:${port}`
      const { east, network, west } = yield* startCells({ env: { PUBLIC_URL: url } })
      const cluster = east.cluster()
      yield* cluster.startFront({ port })
      const memberOf = Effect.fnUntraced(function*(cell, name) {
        const token = yield* makeToken(cell.env(), name)
        const api = People.at({ frontsUrl: cell.frontsUrl, token })
        return { ...api, id: (yield* api.api("/accounts/verify_credentials")).id }
      })
      const [ann, bob] = [yield* memberOf(east, "ann"), yield* memberOf(west, "bob")]
      yield* People.soon("they follow each other", Effect.all([ann.follow(bob.id), bob.follow(ann.id)]))
      const admin = ["accounts", "create", "mona", "--email", "mona@example.org", "--password", password, "--admin"]
      assert.strictEqual((yield* Program.run("rookery", admin, east.env())).code, 0)

      const browser = yield* startTestBrowser
      const { page, problems } = yield* Effect.promise(() => visit({ browser, url }, "/log-in?next=/admin/cluster"))
      yield* Effect.promise(() => logIn(page, "mona"))
      const shows = (what, read, holds, seconds = 10) => People.until(what, Effect.promise(read), holds, seconds)
      const says = (selector, pattern, seconds?) =>
        shows(`${pattern}`, () => page.locator(selector).allInnerTexts(), (all) => pattern.test(all.join(" ")), seconds)
      const onMap = () =>
        page.evaluate(`[...document.querySelectorAll(".cluster-map [data-runner]")].map((one) => one.dataset.runner)`)
      const countsOf = (owners) => new Map([...Map.groupBy(owners, String)].map(([owner, own]) => [owner, own.length]))
      const hasRunners = Effect.fnUntraced(function*(runners) {
        const wanted = runners.map(addressOf).sort().join()
        yield* shows(
          wanted,
          onMap,
          (all) => all.length === 127 && [...new Set(all)].map(String).sort().join() === wanted
        )
        const { stdout } = yield* Program.run("rookery", ["status"], east.env())
        const held = new Map(
          Array.from(stdout.matchAll(/^runner +(\S+) .* ([1-9]\d*) shards/gm), ([, owner, count]) => [owner, +count])
        )
        assert.deepStrictEqual(countsOf(yield* Effect.promise(onMap)), held)
      })
      const first = cluster.members().find(({ kind }) => kind === "runner")
      yield* says(".cluster-verdict", /Everything works/, 60)
      yield* hasRunners([first])

      const second = yield* cluster.startRunner()
      yield* says(".cluster-map", /Just moved/)
      yield* hasRunners([first, second])

      yield* first.kill("SIGKILL")
      yield* says(".cluster-runner", /Ended/)
      yield* says(".cluster-verdict", /Replace .?runner 1/)
      yield* hasRunners([second])

      network.cut("east", "west")
      yield* says(".cluster-diagram", /Not responding.*Cut/s)
      const posts = [yield* ann.post("From the east"), yield* bob.post("From the west")]
      yield* says(".cluster-link", /Backlog [1-9]/)
      const wayOf = (post, pattern) =>
        shows(`${pattern}`, async () => {
          await page.getByLabel("Link or ID of a public post").fill(post.id)
          await page.getByRole("button", { name: "Show", exact: true }).click()
          return await page.locator(".cluster-way").innerText()
        }, (text) => pattern.test(text))
      yield* wayOf(
        posts[0],
        new RegExp(`Shard \\d+ · ${second.name}.*Owns the post.*west\\s+Not responding`, "s")
      )
      assert.deepStrictEqual(yield* Effect.promise(() => seriousProblems(page)), [])

      network.heal("east", "west")
      yield* says(".cluster-diagram", /west.*Healthy.*Lag \d.*Backlog 0/s)
      for (const reader of [ann, bob]) {
        const hasBoth = (home) => posts.every(({ id }) => home.some((one) => one.id === id))
        yield* People.until("both posts arrive", reader.home, hasBoth)
      }
      const follower = new RegExp(
        `east\\s+Has the post\\s+Pushed · 1 follower.*${second.name}\\s+1\\s+west\\s+Owns`,
        "s"
      )
      yield* wayOf(posts[1], follower)

      yield* Effect.promise(() => page.locator(".cluster-cell", { hasText: "west" }).click())
      const inWest = addressOf(west.cluster().members().find(({ kind }) => kind === "runner"))
      yield* shows(inWest, onMap, (all) => all.includes(inWest))
      yield* says(".cluster-runner", /runner 1\s+Healthy/)
      assert.deepStrictEqual(problems, [])
    })),
  600_000
)
