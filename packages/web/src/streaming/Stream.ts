/**
 * The WebSocket with a person's live events. masto's client does not say when it has connected again, and the app must
 * catch up then.
 */
import type { mastodon } from "masto"
import { SerializerNativeImpl } from "masto/adapters/serializers/index.js"

/**
 * Waits before another attempt, in milliseconds. They double, and chance spreads the browsers of a front that stopped.
 */
const waitMillisMin = 1_000
const waitMillisMax = 30_000

const serializer = new SerializerNativeImpl()

const eventOf = (text: string): mastodon.streaming.Event => {
  const { event, payload, stream = [] } = JSON.parse(text) as {
    readonly event?: string
    readonly payload?: string
    readonly stream?: ReadonlyArray<string>
  }
  // The id of a deleted post is too large for a number.
  const content = event === "delete" || payload === undefined ? payload : serializer.deserialize("json", payload)
  return { event, stream, payload: content } as mastodon.streaming.Event
}

/**
 * Listens until the returned function is called. `onOpen` loads what was missed before each connection, and returns
 * whether that worked. If not, the stream connects again later.
 */
export const listen = (
  token: string,
  onOpen: () => Promise<boolean>,
  onEvent: (event: mastodon.streaming.Event) => void
): () => void => {
  const stopping = new AbortController()
  const { signal } = stopping
  let wait = waitMillisMin
  let timer: ReturnType<typeof setTimeout> | undefined
  let current: WebSocket
  const connect = (): void => {
    const socket = current = new WebSocket(
      `${location.origin.replace(/^http/, "ws")}/api/v1/streaming?stream=user`,
      token
    )
    const begin = async (): Promise<void> => {
      if (await onOpen()) wait = waitMillisMin
      else socket.close()
    }
    socket.addEventListener("open", () => {
      // Messages also come without a notification: from muted conversations, and from the person's other devices.
      socket.send(JSON.stringify({ type: "subscribe", stream: "direct" }))
      void begin()
    }, { signal })
    socket.addEventListener("message", ({ data }) => onEvent(eventOf(String(data))), { signal })
    socket.addEventListener("close", () => {
      timer = setTimeout(connect, wait * (1 + Math.random()))
      wait = Math.min(2 * wait, waitMillisMax)
    }, { signal })
  }
  connect()
  return () => {
    stopping.abort()
    clearTimeout(timer)
    current.close()
  }
}
