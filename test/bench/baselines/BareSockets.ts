/** Opens sockets on the bare server and measures their memory. By default each has its own channel. */
import { Effect } from "effect"
import type { ChildServer } from "../harness/ChildServer.ts"
import * as Sockets from "../live/Sockets.ts"
import * as Probing from "../memory/Probing.ts"

export interface Wanted {
  /**
   * Returns the path of the socket with this index, which names the channel. The sockets for warming up are counted
   * too.
   */
  readonly path: (index: number) => string
  readonly onText: Sockets.Target["onText"]
  /** Sockets opened before the first measurement, so that code and caches do not count. */
  readonly warm: number
  /** Sockets that are measured. */
  readonly count: number
}

/** Each person has a channel, as in Mastodon. */
export const timelinePath = (index: number): string => `/timeline:${index}`

/** Opens all sockets until the scope ends. Returns the bytes that each measured socket added to the server. */
export const open = Effect.fnUntraced(
  function*(server: ChildServer, probeFolder: string, { count, onText, path, warm }: Wanted) {
    const look = Probing.memoryOf(probeFolder, server.pid)
    const openFrom = (from: number, sockets: number) =>
      Sockets.open({
        port: server.port,
        onText,
        path: (i) => path(from + i),
        tokens: Array.from({ length: sockets }, () => "")
      })
    yield* openFrom(0, warm)
    const before = yield* look
    yield* openFrom(warm, count)
    return Probing.addedBy(before, yield* look, count)
  }
)
