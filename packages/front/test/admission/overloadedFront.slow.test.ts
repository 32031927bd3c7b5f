/** Tests what clients notice of an overloaded front. The overload is artificial: the event loop does other work. */
import { assert, describe, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import { Effect, Queue, Stream } from "effect"
import { connect } from "node:net"
import type { Level } from "../../src/admission/Levels.ts"
import { counterOf } from "../fixtures/CounterOf.ts"
import { type Client, eventually, type Reply, withFront } from "../fixtures/FrontFixture.ts"
import { serve } from "../fixtures/RawClient.ts"
import { withLog } from "../fixtures/WithLog.ts"

const busyMillis = 200
/** So long that the front is not overloaded because other tests use the machine. */
const requestWaitMillisMax = 100

/** Keeps the event loop busy in each of its turns until the returned function is called. */
const keepBusy = () => {
  let isOver = false
  const work = (): void => {
    const end = performance.now() + busyMillis
    while (performance.now() < end);
    if (!isOver) setImmediate(work)
  }
  work()
  return () => void (isOver = true)
}

const isRefused = ({ status }: Reply): boolean => status === 503

describe("an overloaded front", () => {
  it.live("refuses what people can miss, says when to try again, and recovers", () =>
    withFront(({ call, ok }) =>
      Effect.gen(function*() {
        const read = (path: string, count: number) =>
          Effect.all(Array.from({ length: count }, () => call("GET", path)), { concurrency: "unbounded" })
        const level = Effect.map(ok("GET", "/api/x/status"), (status): string => status.level)
        yield* eventually(level, (now) => now === "normal")
        assert.isNull((yield* call("GET", "/api/v1/trends/tags")).headers.get("x-rookery-degraded"))
        const round = Effect.all(
          { core: read("/api/v2/instance", 5), extra: read("/api/v1/trends/tags", 30) },
          { concurrency: "unbounded" }
        )
        // Open the connections first, since a busy front accepts only a few in each turn.
        yield* round
        const rest = keepBusy()
        const { core, extra } = yield* eventually(round, (replies) => replies.extra.some(isRefused)).pipe(
          Effect.ensuring(Effect.sync(rest))
        )
        assert.isFalse(core.some(isRefused))
        const refusal = extra.find(isRefused)!
        assert.match(refusal.headers.get("retry-after")!, /^[0-9]+$/)
        assert.match(refusal.body.error, /try again/)
        assert.notStrictEqual(yield* level, "normal")
        const answer = yield* eventually(call("GET", "/api/v1/trends/tags"), ({ status }) => status === 200)
        assert.strictEqual(answer.headers.get("x-rookery-degraded"), yield* level)
        yield* eventually(level, (now) => now === "normal")
      }), { limits: { requestWaitMillisMax } }))
})

/** Runs `use` with a front, and a function that sets its level as an operator does. */
const withLevels = <A, E>(
  use: (client: Client, set: (level: Level) => Effect.Effect<unknown>) => Effect.Effect<A, E>
) =>
  Effect.flatMap(
    Queue.unbounded<Level>(),
    (levels) =>
      withFront(
        (client) =>
          use(
            client,
            (level) =>
              Effect.andThen(
                Queue.offer(levels, level),
                eventually(client.ok("GET", "/api/x/status"), (status) => status.level === level)
              )
          ),
        {
          levelsByHand: Stream.fromQueue(levels)
        }
      )
  )

describe("a level that an operator sets", () => {
  it.live("refuses one class after the other, and shows in metrics and in the log", () =>
    withLog((logged) =>
      withLevels((client, set) =>
        Effect.gen(function*() {
          const { token } = yield* client.signUp("ann")
          const paths = [
            "/ready",
            "/avatars/missing.svg",
            "/api/v1/timelines/home",
            "/api/v1/notifications",
            "/api/v1/trends/tags"
          ]
          const refusals = () => counterOf('rookery_overload_refused_total{priority="extra"}')
          const before = refusals()
          const seen: Array<unknown> = []
          for (const level of ["saving", "reduced", "core", "normal"] as const) {
            yield* set(level)
            const replies = yield* Effect.forEach(paths, (path) => client.call("GET", path, { token }))
            seen.push([
              counterOf("rookery_overload_level"),
              replies.filter(isRefused).length,
              replies.findIndex(isRefused)
            ])
            const lines = Effect.sync(() =>
              logged(Logs.names.savingWork, Logs.names.overloaded, Logs.names.overloadFalls)
            )
            yield* eventually(lines, (all) => all.at(-1)?.annotations["level"] === level)
          }
          assert.deepStrictEqual([seen, refusals() - before], [[[1, 0, -1], [2, 1, 4], [3, 2, 3], [0, 0, -1]], 2])
        })
      )
    ))

  it.live("suggests active people, but not the viewer, their followees, or people whom they dismissed", () =>
    withLevels((client, set) =>
      Effect.gen(function*() {
        const [dan, cat, bob, ann] = [
          yield* client.signUp("dan"),
          yield* client.signUp("cat"),
          yield* client.signUp("bob"),
          yield* client.signUp("ann")
        ]
        for (const person of [dan, cat, bob, ann]) {
          yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", {
            token: person.token,
            json: { discoverable: true }
          })
          yield* client.post(person, "hello")
        }
        yield* client.ok("POST", `/api/v1/accounts/${bob.id}/follow`, { token: ann.token })
        yield* client.ok("DELETE", `/api/v1/suggestions/${cat.id}`, { token: ann.token })
        yield* set("saving")
        const { body, headers } = yield* client.call("GET", "/api/v1/suggestions?limit=1", { token: ann.token })
        assert.deepStrictEqual(
          [body.map(({ id }: { id: string }) => id), headers.get("x-rookery-degraded")],
          [[dan.id], "saving"]
        )
      })
    ))
})

describe("new connections", () => {
  it.live("are accepted several at a time, so that they wait less for a busy front", () =>
    Effect.scoped(Effect.gen(function*() {
      const { port, server } = yield* serve([], { newConnectionsPerAddressMax: 1_000 })
      const count = 40
      let accepted = 0
      server.on("connection", () => void accepted++)
      const sockets = Array.from({ length: count }, () => connect(port, "127.0.0.1"))
      let turns = 0
      yield* Effect.suspend(() => (turns++, Effect.promise(() => new Promise((resolve) => setImmediate(resolve)))))
        .pipe(
          Effect.repeat({ until: () => accepted === count })
        )
      for (const socket of sockets) socket.destroy()
      // Other systems than Linux cannot share a port.
      if (process.platform === "linux") assert.isBelow(turns, count * 0.75)
    })))
})
