/** Compares a server of ten years with a young one that has the same members and the same last two months. */
import { assert, inject, it } from "@effect/vitest"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Array as Arrays, Console, Effect } from "effect"
import { readFileSync } from "node:fs"
import { connect } from "../bench/clients/Query.ts"
import * as PlanLog from "../hot/PlanLog.ts"
import * as Plans from "../hot/Plans.ts"
import * as Server from "../hot/Server.ts"
import * as Everyday from "./Everyday.ts"
import * as History from "./History.ts"

const members = 300

const privateMegabytes = (pid) =>
  Number.parseInt(readFileSync(`/proc/${pid}/status`, "utf8").split("RssAnon:")[1], 10) / 1024

/** The mean of the connections, after 500 requests. */
const memoryOf = Effect.fnUntraced(function*(url, sql, names) {
  const server = yield* Server.start(url)
  const visits = Arrays.makeBy(25, (i) => Effect.promise(() => Everyday.visit(server.url, names, 2 * i)))
  yield* Effect.all(visits, { concurrency: 5 })
  const connections = yield* sql`
    SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'test cluster'`
  return Math.round(connections.reduce((sum, { pid }) => sum + privateMegabytes(pid), 0) / connections.length)
}, Effect.scoped)

/** For each request the least of five members, since jobs and the planning of functions add to some. */
const buffersOf = Effect.fnUntraced(function*(url, names) {
  const least = new Map()
  let buffers = 0
  const server = yield* Server.start(
    yield* PlanLog.open(url, (notice, isNested) => {
      if (!isNested) buffers += Plans.parse(notice).buffers
    })
  )
  for (const member of [90, 131, 172, 213, 254]) {
    yield* Effect.promise(() => Everyday.visit(server.url, names, member, async (step, send) => {
      buffers = 0
      const body = await send()
      least.set(step, Math.min(least.get(step) ?? Infinity, buffers))
      return body
    }))
  }
  return least
}, Effect.scoped)

const measure = Effect.fnUntraced(function*(months) {
  const url = yield* TestCluster.database(inject("postgresUrl"))
  const [sql, now, shape] = [yield* connect(url), Date.now(), { months, members, posts: 1_000 * months }]
  const names = Everyday.namesAt(now)
  yield* History.addPartitions(sql, shape, now)
  const posts = [...History.oldPosts(names, shape, now), ...History.recentPosts(names, members, 2_000, now)]
  yield* Everyday.addMembers(sql, names, members, posts)
  yield* Autovacuum.withHousekeeping(sql)
  return { megabytes: yield* memoryOf(url, sql, names), buffers: yield* buffersOf(url, names) }
}, Effect.scoped)

/** On the young server, these pages have only a few posts. */
const fullerPages = ["profile", "favourites"]

it.live.runIf(process.platform === "linux")(
  "ten years cost a bounded multiple of buffers and memory",
  () =>
    Effect.gen(function*() {
      const [young, old] = [yield* measure(0), yield* measure(120)]
      const lines = [...old.buffers].map(([step, buffers]) =>
        `${step}: ${young.buffers.get(step)} → ${buffers} buffers`
      )
      yield* Console.log([...lines, `a connection: ${young.megabytes} → ${old.megabytes} MB`].join("\n"))
      for (const [step, buffers] of old.buffers) {
        assert.isAtMost(buffers, fullerPages.includes(step) ? 600 : Math.max(100, 3 * young.buffers.get(step)), step)
      }
      // The cached catalogue of the partitions alone nearly doubles a connection. Plans of everyday statements add the rest.
      assert.isBelow(old.megabytes, 3.3 * young.megabytes)
    }),
  900_000
)
