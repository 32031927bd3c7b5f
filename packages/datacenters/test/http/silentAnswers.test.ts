/** Tests how long a front waits in the middle of an answer that it forwards. */
import { assert, it, onTestFinished } from "@effect/vitest"
import * as MediaJson from "@rookery/front/features/media/MediaJson"
import { downloadPath } from "@rookery/front/features/transfer/DownloadRoutes"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { Effect } from "effect"
import { once } from "node:events"
import { createServer } from "node:http"
import * as Forwarder from "../../src/http/Forwarder.ts"
import { defaults } from "../../src/http/ForwardingLimits.ts"

const headMillis = 1_000

const listen = (server) =>
  Effect.promise(async () => {
    onTestFinished(() => server.close().closeAllConnections())
    await once(server.listen(0, "127.0.0.1"), "listening")
    return `http://127.0.0.1:${server.address().port}`
  })

it.live("a person's download may pause for longer than other answers", () =>
  Effect.gen(function*() {
    const owner = createServer((_, response) => {
      response.write("a")
      setTimeout(() => response.end("b"), 2 * headMillis)
    })
    const forwarder = yield* Forwarder.make(
      { datacenters: { own: 0, names: ["east", "west"] }, fronts: [[], [yield* listen(owner)]] },
      { limits: { ...defaults, headMillis, uploadMillisMax: 30_000 }, addressOf: () => "127.0.0.1" }
    ).pipe(Effect.provideService(AccountStore, {}), Effect.provideService(RateLimits, { limiter: () => ({}) }))
    const front = yield* listen(createServer((request, response) => {
      const route = { pattern: request.url, access: { kind: "open" } }
      forwarder.forward(1, route, request, response, { done: () => {} })
    }))
    const read = async (path: string) => (await fetch(front + path)).text().catch(() => "cut off")
    const bodies = yield* Effect.promise(() => Promise.all([downloadPath, MediaJson.path].map(read)))
    assert.deepStrictEqual(bodies, ["ab", "cut off"])
  }))
