/**
 * The same sockets and payloads on a plain `ws` server behind Redis. There is only one PUBLISH for each post, which
 * favours the baseline.
 */
import { Effect } from "effect"
import * as BareServer from "../baselines/BareServer.ts"
import * as BareSockets from "../baselines/BareSockets.ts"
import * as OwnRedis from "../baselines/OwnRedis.ts"
import * as RespClient from "../baselines/RespClient.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import * as Probing from "../memory/Probing.ts"
import { makeClock, postSteps, retimed } from "./Posts.ts"
import { type Setup, warmSockets } from "./Setup.ts"

/** Every post goes to this channel. */
const activeChannel = "active"

export const measureBare = Effect.fnUntraced(function*(
  { active, cluster, idle }: Setup,
  sample: string,
  rates: ReadonlyArray<number>,
  options: BenchOptions
) {
  const redis = yield* OwnRedis.start()
  const server = yield* BareServer.start(redis.port, Probing.environment(cluster.probeFolder))
  const publisher = yield* Effect.acquireRelease(
    Effect.promise(() => RespClient.open(redis.port)),
    (client) => Effect.sync(client.close)
  )
  const clock = makeClock()
  const bareSocket = yield* BareSockets.open(server, cluster.probeFolder, {
    // The idle sockets come first.
    path: (i) => i < idle ? BareSockets.timelinePath(i) : `/${activeChannel}`,
    onText: clock.onText,
    warm: warmSockets,
    count: idle + active - warmSockets
  })
  const { payload } = JSON.parse(sample) as { readonly payload: string }
  const message = JSON.stringify({ stream: "user", event: "update", payload: JSON.parse(payload) as unknown })
  const publish = (text: string) =>
    Effect.promise(() => publisher.send(RespClient.command("PUBLISH", activeChannel, retimed(message, text)), 1))
  const watched = [{ name: "ws", pid: server.pid }, { name: "redis", pid: redis.pid }]
  const bareSteps = yield* postSteps({ watched, clock, active, publish }, rates, options)
  return { bareSocket, bareSteps }
})
