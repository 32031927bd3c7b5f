/** Reads server-sent events. */
import { Effect } from "effect"

export interface Received {
  readonly event: string | undefined
  readonly data: string
  readonly id: string | undefined
}

const parse = (block: string): Received => {
  const lines = block.split("\n").filter((line) => line !== "" && !line.startsWith(":"))
  const fields = new Map(lines.map((line) => [line.slice(0, line.indexOf(":")), line.slice(line.indexOf(":") + 2)]))
  return { event: fields.get("event"), data: fields.get("data") ?? "", id: fields.get("id") }
}

/** Reads until the stream ends. Rejects if the connection breaks. */
const consume = async (body: ReadableStream<Uint8Array>, take: (received: Received) => void): Promise<void> => {
  const decoder = new TextDecoder()
  let text = ""
  for await (const chunk of body) {
    text += decoder.decode(chunk, { stream: true })
    const blocks = text.split("\n\n")
    text = blocks.pop()!
    for (const block of blocks) take(parse(block))
  }
}

export interface Options {
  readonly token: string
  /** Another stream than `/api/x/stream`. */
  readonly path?: string
  /** Id of the last received event, to resume after it. */
  readonly cursor: string | undefined
  readonly signal: AbortSignal
  /** Called when the stream is open. */
  readonly onOpen: () => void
  readonly take: (received: Received) => void
}

/** Reads `/api/x/stream` of a front until it ends, and returns the HTTP status. Rejects if the connection breaks. */
export const read = async (frontsUrl: string, options: Options): Promise<number> => {
  const { cursor, onOpen, path = "/api/x/stream", signal, take, token } = options
  const response = await fetch(`${frontsUrl}${path}`, {
    signal,
    headers: { authorization: `Bearer ${token}`, ...(cursor === undefined ? {} : { "last-event-id": cursor }) }
  })
  if (response.status !== 200) {
    await response.text()
    return response.status
  }
  onOpen()
  await consume(response.body!, take)
  return response.status
}

/** Opens a stream until the scope closes. Returns an effect that gives its events with content so far. */
export const listen = Effect.fnUntraced(
  function*({ frontsUrl, token }: { readonly frontsUrl: string; readonly token: string }, path: string) {
    const events: Array<Received> = []
    const signal = yield* Effect.abortSignal
    const take = (received: Received) => {
      if (received.event && received.event !== "notifications_changed") events.push(received)
    }
    yield* Effect.callback<void>((resume) => {
      const onOpen = () => resume(Effect.void)
      const fail = (why: unknown) => resume(Effect.die(why))
      read(frontsUrl, { token, path, signal, take, onOpen, cursor: undefined }).then(fail, fail)
    })
    return Effect.sync((): ReadonlyArray<Received> => events)
  }
)
