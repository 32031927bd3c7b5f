/** People who keep a `user` stream open, and open it again when it closes, as client apps do. */
import { Effect } from "effect"
import { once } from "node:events"
import { WebSocket } from "ws"
import { tokenOf } from "../bench/load/Tokens.ts"

/** A client waits between one and two times this long before it reconnects. */
const reconnectMillis = 500

/** Names one event of one person. `status` is the id of the post that the event is about. */
export const keyOf = (person: number, event: "update" | "notification", status: string | undefined): string =>
  `${event} ${status} for ${person}`

/** Opens the streams of the first `count` people. They close with the scope. */
export const open = Effect.fnUntraced(function*(url: string, count: number) {
  /** How often each event came. */
  const received = new Map<string, number>()
  const refusals: Array<{ readonly at: number; readonly error: string }> = []
  const sockets = new Map<number, WebSocket>()

  const receive = (person: number, message: string) => {
    const { event, payload } = JSON.parse(message) as { readonly event: string; readonly payload: string }
    if (event !== "update" && event !== "notification") return
    const { id, status } = JSON.parse(payload) as { readonly id: string; readonly status?: { readonly id: string } }
    const key = keyOf(person, event, event === "update" ? id : status?.id)
    received.set(key, (received.get(key) ?? 0) + 1)
  }
  const connect = (person: number): WebSocket => {
    const socket = new WebSocket(
      `${url.replace("http", "ws")}/api/v1/streaming?stream=user&access_token=${tokenOf(person)}`
    )
    sockets.set(person, socket)
    return socket
      .on("message", (data) => receive(person, String(data)))
      .on("error", ({ message }) => refusals.push({ at: performance.now(), error: `stream: ${message}` }))
      .on(
        "close",
        () => setTimeout(() => sockets.has(person) && connect(person), reconnectMillis * (1 + person / count)).unref()
      )
  }

  yield* Effect.addFinalizer(() =>
    Effect.sync(() => {
      for (const socket of sockets.values()) socket.terminate()
      sockets.clear()
    })
  )
  yield* Effect.forEach(
    Array.from({ length: count }),
    (_, person) => Effect.promise(() => once(connect(person), "open")),
    { concurrency: 8 }
  )
  return { received, refusals }
})
