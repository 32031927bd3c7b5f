/** Tests the route of the page for the cluster with real processes, while each kind of part is frozen. */
import { assert, it } from "@effect/vitest"
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import { Duration, Effect } from "effect"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { until } from "../datacenters/People.ts"
import { ask, makeToken } from "./One.ts"
import * as Program from "./Program.ts"
import { preparePostgres } from "./Templates.ts"

const childrenOf = (pid) =>
  readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ").filter((one) => one !== "").map(Number)

/** Stops a process of this test and its children for the time of `use`. */
const frozen = (pid, use) =>
  Effect.acquireUseRelease(
    Effect.sync(() => {
      process.kill(pid, "SIGSTOP")
      return [pid, ...childrenOf(pid)].filter((one) => process.kill(one, "SIGSTOP"))
    }),
    () => use,
    (all) => Effect.sync(() => all.toReversed().forEach((one) => process.kill(one, "SIGCONT")))
  )

it.live(
  "the cluster's route has all processes and shards, and marks each part that is frozen",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const folder = yield* Program.folder
      yield* preparePostgres(join(folder, "postgres"))
      const env = { WEB_APP: "false", REQUEST_WAIT_MILLIS_MAX: "0", SHARD_LOCK_EXPIRATION_MILLIS: "30000" }
      const cluster = yield* LocalCluster.make({ folder, postgresSettings: UNSAFE_BUT_FAST, env })
      const urls = { DATABASE_URL: cluster.postgresUrl, REDIS_URL: cluster.redisUrl, NATS_URL: cluster.natsUrl }
      const [runner, front, token] = yield* Effect.all(
        [cluster.startRunner(), cluster.startFront(), makeToken(urls, "mona", "--admin")],
        { concurrency: 3 }
      )
      const read = Effect.gen(function*() {
        const [time, { body, status }] = yield* Effect.timed(ask(`${front.url}/api/x/admin/cluster`, token))
        assert.strictEqual(status, 200, JSON.stringify(body))
        const troubled = [...body.details.processes, ...body.details.servers].filter(({ health }) =>
          health !== "healthy"
        )
        return {
          ...body.details,
          text: JSON.stringify(body),
          millis: Duration.toMillis(time),
          troubled: troubled.map((one) => one.name ?? one.address),
          advice: body.cells[0].summary.advice,
          runner: body.details.processes.find(({ kind }) => kind === "runner")
        }
      })
      const allWell = until(
        "all is well",
        read,
        (view) => view.troubled.length === 0 && view.runner.shards.length === 127
      )
      const address = `127.0.0.1:${runner.clusterPort}`

      const view = yield* allWell
      assert.sameMembers(view.processes.map(({ kind }) => kind), ["front", "runner"])
      assert.deepStrictEqual(view.runner.shards, Array.from({ length: 127 }, (_, i) => i + 1))
      assert.deepStrictEqual(view.servers.map(({ name }) => name), ["Postgres", "Redis", "NATS"])
      for (const { version } of view.servers) assert.match(version, /^\d+\./)
      for (const secret of ["://", new URL(cluster.postgresUrl).password]) assert.notInclude(view.text, secret)

      // The first read loads the timeline, and the others find it.
      for (let n = 0; n < 4; n++) yield* ask(`${front.url}/api/v1/timelines/home`, token)
      const { figures } = (yield* allWell).runner
      assert.deepInclude(figures.runner, { timelines: 1 })
      assert.closeTo(figures.runner.postgres_share, 0.25, 1e-9)

      const { nats, postgres, redis } = cluster.servers
      const parts = [
        ["Redis", redis.process],
        ["NATS", nats.process],
        [address, runner],
        ["Postgres", postgres.process]
      ]
      for (const [name, { pid }] of parts) {
        yield* allWell
        const views = yield* frozen(pid, Effect.replicateEffect(read, 2))
        // A loaded machine may delay one answer.
        assert.isBelow(Math.min(...views.map(({ millis }) => millis)), 2_000, name)
        for (const one of views) {
          assert.include(one.troubled, name)
          assert.include(one.advice.map(({ subject }) => subject), name)
        }
        // Postgres and the runner each know the shards.
        assert.isTrue(views.some((one) => one.runner?.shards.length === 127), name)
      }
    })),
  180_000
)
