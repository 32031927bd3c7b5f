/** Tests what operators see of a real cluster: traces, logs, and the metrics of its processes. */
import { assert, describe, it } from "@effect/vitest"
import * as Scrape from "@rookery/cluster/admin/Scrape"
import * as Logs from "@rookery/observe/Logs"
import { Effect } from "effect"
import { randomBytes } from "node:crypto"
import { soon } from "../cluster/Actors.ts"
import { ask, makeToken } from "../cluster/One.ts"
import { startOperated } from "../cluster/OperatedCluster.ts"
import { startCollector } from "./Collector.ts"

const secretText = "for my eyes only"

describe("a watched cluster", () => {
  it.live(
    "traces sampled requests down to SQL and no others, reports its load, and outlives its collector",
    () =>
      Effect.gen(function*() {
        const collector = yield* startCollector("Bearer a=b")
        const { cluster, urls } = yield* startOperated({
          OTEL_EXPORTER_OTLP_ENDPOINT: collector.url,
          OTEL_EXPORTER_OTLP_HEADERS: "authorization=Bearer%20a=b",
          OTEL_TRACES_SAMPLER_ARG: "0",
          TRUSTED_PROXIES: "127.0.0.1",
          ACCESS_LOG: "all",
          WEB_APP: "false"
        })
        const [runner, front, token] = yield* Effect.all([
          cluster.startRunner(),
          cluster.startFront(),
          makeToken(urls, "ada")
        ], { concurrency: 3 })
        /** Sends a request as a proxy that traces it. Returns the trace's id. */
        const traced = (path: string, init: RequestInit = {}) =>
          Effect.promise(async () => {
            const trace = randomBytes(16).toString("hex")
            const response = await fetch(front.url + path, {
              ...init,
              headers: { authorization: `Bearer ${token}`, traceparent: `00-${trace}-00f067aa0ba902b7-01` }
            })
            assert.strictEqual(response.status, 200, await response.text())
            return trace
          })
        const awaitPath = (trace: string, path: RegExp) =>
          soon(Effect.sync(() => collector.paths(trace)), (paths) => path.test(paths))
        const postUntraced = soon(
          ask(`${front.url}/api/v1/statuses`, token, { status: "untraced" }),
          ({ status }) => status === 200
        )

        yield* postUntraced
        const post = yield* traced("/api/v1/statuses", {
          method: "POST",
          body: new URLSearchParams({ status: secretText })
        })
        const home = yield* traced("/api/v1/timelines/home")
        // The post goes to its author's actor if the front does not know its runner yet.
        yield* awaitPath(
          post,
          /^rookery-front: POST \/api\/v1\/statuses > (message > rookery-runner: Author\.Publish|batch > rookery-runner: Publisher\.PublishAll) > batch .*> postgresql$/m
        )
        yield* awaitPath(post, /\.Publish(All)? > fan-out$/m)
        yield* awaitPath(
          home,
          /^rookery-front: GET \/api\/v1\/timelines\/home > batch .*> rookery-runner: TimelineShard\.Read.*> postgresql$/m
        )
        yield* awaitPath(home, /home > cache miss .*> postgresql$/m)
        assert.sameMembers([...new Set(collector.spans.map(({ traceId }) => traceId))], [post, home])
        assert.include(front.logs(), `"traceId":"${home}"`)
        const exported = JSON.stringify(collector.spans)
        assert.include(exported, "INSERT INTO posts")
        for (const secret of [token, secretText]) assert.notInclude(exported + front.logs() + runner.logs(), secret)

        for (const [member, own, other] of [[front, "fronts", "runners"], [runner, "runners", "fronts"]] as const) {
          const samples = yield* soon(
            Scrape.member(member.opsUrl),
            (all) => Scrape.sumOf(all, `rookery_${own}_needed`) > 0
          )
          for (const name of [`${other}_needed`, "http_requests_active"]) {
            assert.deepStrictEqual(Scrape.valuesOf(samples, `rookery_${name}`), [0], name)
          }
          for (const name of [
            "process_cpu_seconds_total",
            "process_memory_bytes",
            "event_loop_delay_seconds_count",
            "postgres_seconds_total"
          ]) {
            assert.isAbove(Scrape.sumOf(samples, `rookery_${name}`), 0, name)
          }
        }

        yield* collector.stop
        yield* traced("/api/v1/timelines/home")
        yield* soon(Effect.sync(front.logs), (logs) => logs.includes(Logs.names.tracesLost))
        yield* traced("/api/v1/timelines/home")
      }),
    180_000
  )
})
