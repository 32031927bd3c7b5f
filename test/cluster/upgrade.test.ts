/** Upgrades a running cluster from the previous release, as docs/operations/upgrade.md describes it, while people use it. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as LevelReport from "@rookery/cluster/admin/LevelReport"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as RedisServer from "@rookery/cluster/servers/RedisServer"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import * as Rotation from "@rookery/store/secrets/Rotation"
import * as TestCluster from "@rookery/testkit/TestCluster"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect } from "effect"
import { join } from "node:path"
import { until } from "../bench/cluster/Metrics.ts"
import { tokenOf } from "../bench/load/Tokens.ts"
import * as Balancer from "../faults/Balancer.ts"
import * as Traffic from "../faults/Traffic.ts"
import * as PrivateGroups from "../releases/PrivateGroups.ts"
import * as QuotesAndLinks from "../releases/QuotesAndLinks.ts"
import { previous } from "../releases/Releases.ts"
import * as PreviousVersion from "./PreviousVersion.ts"
import * as Program from "./Program.ts"

const plan: Traffic.Plan = { people: 80, streams: 12, rate: 20, seed: 1 }
const env = {
  RATE_LIMITS: "off",
  RATE_LIMIT_EXEMPT: "127.0.0.1",
  REQUEST_WAIT_MILLIS_MAX: "0",
  WEB_APP: "false",
  ...QuotesAndLinks.env
}

/** Uses each kind of actor through one front. Both people must have no stream, since their relation changes. */
const useActors = (url: string, one: number, other: number) =>
  Effect.promise(async () => {
    const call = async (person: number, method: string, path: string, body?: object) => {
      const headers = { authorization: `Bearer ${tokenOf(person)}`, "content-type": "application/json" }
      const response = await fetch(`${url}/api/v1/${path}`, {
        method,
        headers,
        ...(body === undefined ? {} : { body: JSON.stringify(body) })
      })
      assert.strictEqual(response.status, 200, `${method} ${path}`)
      return await response.json() as
        & { readonly id: string; readonly content: string }
        & Record<"account" | "poll", { readonly id: string }>
    }
    const { account, id, poll } = await call(one, "POST", "statuses", {
      status: "Tea? #upgrade",
      poll: { options: ["yes", "no"], expires_in: 600 }
    })
    await call(other, "POST", `polls/${poll.id}/votes`, { choices: [0] })
    for (const action of ["favourite", "reblog"]) await call(other, "POST", `statuses/${id}/${action}`)
    assert.include((await call(one, "PUT", `statuses/${id}`, { status: "Coffee?" })).content, "Coffee?")
    for (const path of ["timelines/tag/upgrade", "notifications"]) await call(one, "GET", path)
    for (const action of ["follow", "mute", "unmute", "block", "unblock"]) {
      await call(other, "POST", `accounts/${account.id}/${action}`)
    }
    await call(one, "DELETE", `statuses/${id}`)
  })

/** Returns the status of a first page of "For you", and which list it is. */
const forYou = ({ url }: LocalCluster.Member) =>
  Effect.promise(async () => {
    const headers = { authorization: `Bearer ${tokenOf(plan.streams)}` }
    const response = await fetch(`${url}/api/x/timelines/for-you`, { headers })
    await response.arrayBuffer()
    return `${response.status} ${response.headers.get("x-rookery-degraded") ?? "personal"}`
  })

/** Waits until every post so far has reached all shards. A runner that another cannot deliver to would prevent that. */
const fanoutsFinish = (postgresUrl: string) =>
  Effect.gen(function*() {
    const now = Snowflake.make(Date.now(), 0, 0)
    const isDone = Effect.map((yield* OutboxStore).backlog, ({ lowestFanout = now }) => lowestFanout >= now)
    yield* until("fan-out between the versions", 30, 100, isDone)
  }).pipe(Effect.provide(TestCluster.stores(postgresUrl, "test")))

/** The ids of the keys that stored secrets have. An empty one stands for plain text. */
const keysInUse = (postgresUrl: string) =>
  Effect.provide(
    Effect.map(Rotation.usage, (all) => [...new Set(all.map(({ key }) => key))]),
    TestCluster.stores(postgresUrl, "test")
  )

describe(`a cluster of ${previous.version}`, () => {
  const { commit } = previous
  it.live("is upgraded under load, and clients see no error", ({ skip }) =>
    Effect.scoped(Effect.gen(function*() {
      if (!(yield* PreviousVersion.hasCommit(commit))) {
        const reason =
          `the upgrade is NOT tested: git does not have commit ${commit}. Use a full clone, or run "git fetch --unshallow"`
        console.warn(reason)
        skip(reason)
      }
      const folder = yield* Program.folder
      const postgresUrl = yield* TestDatabase.make({
        serverUrl: inject("postgresUrl"),
        template: "empty",
        migrate: () => Effect.void
      })
      const redis = yield* RedisServer.start({ folder: join(folder, "redis") })
      const nats = yield* NatsServer.start({ folder: join(folder, "nats") })
      const lines: Array<string> = []
      yield* Effect.addFinalizer((exit) => Effect.sync(() => exit._tag === "Failure" && console.log(lines.join("\n"))))
      const optionsOf = (version: string): LocalCluster.Options => ({
        folder,
        servers: { postgresUrl, redisUrl: redis.url, natsUrl: nats.url },
        env,
        onLine: (member, line) => lines.push(`${version} ${member}: ${line}`)
      })

      const old = yield* LocalCluster.make({
        ...optionsOf("old"),
        checkout: yield* PreviousVersion.programsOf(previous)
      })
      const graph = yield* Traffic.populate(postgresUrl, plan)
      const [oldRunner, oldFront] = yield* Effect.all([
        old.startRunner(),
        old.startFront({ env: { SHUTDOWN_DELAY_MILLIS: "3000" } })
      ], { concurrency: 2 })
      const port = yield* findFreePort
      const traffic = yield* Traffic.start(
        yield* Balancer.start([oldFront.url, `http://127.0.0.1:${port}`]),
        graph,
        plan
      )
      const use = (...fronts: ReadonlyArray<LocalCluster.Member>) =>
        Effect.forEach(fronts, ({ url }, n) => useActors(url, plan.streams + 2 * n, plan.streams + 2 * n + 1), {
          concurrency: 2
        })
      const site = yield* QuotesAndLinks.site
      const at = ({ url }: LocalCluster.Member, n: number) => ({ frontsUrl: url, token: tokenOf(plan.streams + n) })
      /** Each of two people uses another front. */
      const exchange = (one: LocalCluster.Member, other: LocalCluster.Member) =>
        QuotesAndLinks.exchange(site, at(one, 4), at(other, 5))
      // The old processes prepare their statements before the schema changes.
      yield* use(oldFront)

      // This migrates the database. Then each version of the front meets each version of the runner.
      const next = yield* LocalCluster.make({
        ...optionsOf("new"),
        env: { ...env, ENCRYPTION_KEY: crypto.randomUUID() }
      })
      const newFront = yield* next.startFront({ port })
      yield* use(oldFront, newFront)
      yield* exchange(newFront, oldFront)
      const group = yield* PrivateGroups.make(at(newFront, 6), "class", at(newFront, 7))
      const writers = [{ ...at(newFront, 6), editsAt: oldFront.url }, at(oldFront, 7)]
      const postToGroup = PrivateGroups.staysPrivate(group, writers, at(oldFront, 8))
      yield* PrivateGroups.join(group, at(oldFront, 7))
      yield* postToGroup
      yield* next.startRunner({ env: { HANDOVER_MILLIS: "1000" } })
      yield* use(oldFront, newFront)
      yield* Effect.all([exchange(oldFront, newFront), exchange(newFront, oldFront)], { concurrency: 2 })
      yield* fanoutsFinish(postgresUrl)
      yield* oldRunner.stop
      yield* use(oldFront, newFront)
      yield* exchange(oldFront, newFront)
      yield* PrivateGroups.shows(group, at(newFront, 6), yield* postToGroup)
      const isPersonal = (answer: string) => answer === "200 personal"
      assert.strictEqual(yield* Effect.repeat(forYou(newFront), { until: isPersonal, times: 50 }), "200 personal")
      // Secrets are encrypted only when no process is left that could not read them.
      assert.deepStrictEqual(yield* keysInUse(postgresUrl), [""])
      const behind = Effect.provide(LevelReport.read, TestCluster.stores(postgresUrl, "test")).pipe(
        Effect.map((levels) => levels.behind.map(({ name }) => name.split(" ")[1]))
      )
      assert.deepStrictEqual(yield* behind, previous.level < FeatureLevels.current ? ["front"] : [])
      yield* oldFront.stop
      assert.isEmpty(yield* behind)
      yield* use(newFront)
      yield* until("secrets are encrypted", 60, 500, Effect.map(keysInUse(postgresUrl), (ids) => !ids.includes("")))

      // Fronts of the previous version lose live events while shards move, so this test does not count them.
      yield* traffic.finish(0, 0)
      const { errors, requests } = traffic.between(0)
      console.log(`${requests.length} requests during the upgrade`, errors)
      assert.isAbove(requests.length, plan.rate)
      assert.deepStrictEqual(errors, [])
    })), 240_000)
})
