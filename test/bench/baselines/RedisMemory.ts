/** Reads the memory use of a Redis server. */
import { Effect } from "effect"
import * as OwnRedis from "./OwnRedis.ts"
import * as RespClient from "./RespClient.ts"

/** Time for the server to notice closed connections, whose buffers would count. */
const settleMillis = 500

/** Bytes that Redis has allocated, including rounding by the allocator. */
const usedMemory = (port: number) =>
  Effect.gen(function*() {
    yield* Effect.sleep(settleMillis)
    const client = yield* OwnRedis.connect(port)
    const info = yield* Effect.promise(() => client.ask(RespClient.command("INFO", "memory")))
    const used = /^used_memory:(\d+)/m.exec(info)?.[1]
    return used === undefined
      ? yield* Effect.fail(new Error(`Redis does not say what memory it uses: ${info}`))
      : Number(used)
  }).pipe(Effect.scoped)

/** Returns the bytes that `work` adds. Its connection is closed before the second measurement. */
export const addedBytes = (port: number, work: (client: RespClient.RespClient) => Promise<void>) =>
  Effect.gen(function*() {
    const before = yield* usedMemory(port)
    yield* Effect.scoped(Effect.flatMap(OwnRedis.connect(port), (client) => Effect.promise(() => work(client))))
    return (yield* usedMemory(port)) - before
  })
