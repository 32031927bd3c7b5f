/** Streams that open and close together, at a front whose idle time the test decides. */
import { assert, describe, it } from "@effect/vitest"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect } from "effect"
import { get } from "node:http"
import { batchSizes } from "../../../../src/features/streaming/channels/Bursts.ts"
import { eventually, withFront } from "../../../fixtures/FrontFixture.ts"
import { frozenLoopTime } from "../../../fixtures/LoopTime.ts"

const upgradeHeaders = {
  connection: "Upgrade",
  upgrade: "websocket",
  "sec-websocket-version": "13",
  "sec-websocket-key": "dGhlIHNhbXBsZSBub25jZQ=="
}

describe.each([{ name: "WebSockets", headers: upgradeHeaders }, { name: "event streams", headers: {} }])(
  "$name",
  ({ headers }) => {
    const makeScene = Effect.fnUntraced(function*(client, time) {
      const { token } = yield* client.signUp("ann")
      const all = []
      const closeAll = () => all.splice(0).forEach(({ close }) => close())
      yield* Effect.addFinalizer(() => Effect.sync(closeAll))
      const connect = (address: string) => {
        const stream = { status: undefined, close: () => request.socket.destroy() }
        const request = get(`${client.base}/api/v1/streaming/user`, {
          agent: false,
          headers: { ...headers, authorization: `Bearer ${token}`, "x-forwarded-for": address }
        })
        const onAnswer = (response) => void (stream.status = response.on("error", () => {}).statusCode)
        request.on("response", onAnswer).on("upgrade", onAnswer).on("error", () => stream.status ??= "broken")
        all.push(stream)
        return stream
      }
      const count = (...statuses) => all.filter(({ status }) => statuses.includes(status)).length
      const rest = Effect.sync(() => void (time.idle += 10))
      return {
        closeAll,
        connect,
        connectMany: (length: number, address: string) => Array.from({ length }, () => connect(address)),
        opened: () => count(101, 200),
        refused: () => count(503),
        until: (read, wanted) => eventually(Effect.sync(read), (found) => found === wanted),
        untilResting: (read, wanted) => eventually(Effect.map(rest, read), (found) => found === wanted),
        readHome: client.ok("GET", "/api/v1/timelines/home", { token }),
        rest
      }
    })
    const withScene = (use, limits = {}) =>
      Effect.flatMap(
        frozenLoopTime,
        (time) =>
          withFront((client) => Effect.scoped(Effect.flatMap(makeScene(client, time), use)), {
            settings: { trustedProxies: ["127.0.0.1"] },
            limits: { streamsPerAccountMax: 1_000, ...limits }
          })
      )
    const batch = batchSizes.opening

    it.live("wait for idle time while requests pass, and one address neither fills the queue nor delays others", () =>
      withScene(
        Effect.fnUntraced(function*({ connect, connectMany, opened, readHome, refused, rest, until, untilResting }) {
          connectMany(4 * batch + 1, "192.0.2.1")
          yield* until(refused, 1)
          yield* until(opened, batch)
          const other = connect("192.0.2.2")
          yield* Effect.replicateEffect(readHome, 3)
          assert.deepStrictEqual([opened(), other.status], [batch, undefined])
          yield* rest
          yield* until(opened, 2 * batch)
          assert.oneOf(other.status, [101, 200])
          yield* untilResting(opened, 4 * batch + 1)
          assert.strictEqual(refused(), 1)
        }),
        { connectionsPerAddressMax: 3 * batch }
      ))

    it.live("are refused if as many wait as the front can hold, and leave nothing behind if they give up", () =>
      withScene(
        Effect.fnUntraced(function*({ closeAll, connectMany, opened, readHome, refused, rest, until, untilResting }) {
          const sessions = Metrics.sessions.value
          connectMany(2 * batch + 1, "192.0.2.1")
          yield* until(refused, 1)
          yield* until(opened, batch)
          closeAll()
          yield* until(() => Metrics.sessions.value, sessions)
          yield* rest
          yield* Effect.replicateEffect(readHome, 3)
          connectMany(batch, "192.0.2.2")
          yield* untilResting(opened, batch)
        }),
        { socketsMax: batch }
      ))

    it.live("close in idle time too", () =>
      withScene(Effect.fnUntraced(function*({ closeAll, connectMany, opened, readHome, untilResting }) {
        const sessions = Metrics.sessions.value
        // Two batches may close at once, since the idle time of the opening counts for the second.
        const count = 2 * batchSizes.closing + 1
        connectMany(count, "192.0.2.1")
        yield* untilResting(opened, count)
        closeAll()
        yield* Effect.replicateEffect(readHome, 3)
        assert.strictEqual(Metrics.sessions.value, sessions + 1)
        yield* untilResting(() => Metrics.sessions.value, sessions)
      })))
  }
)
