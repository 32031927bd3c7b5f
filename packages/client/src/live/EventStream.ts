/** Reads the server-sent events of one connection. */
import { createParser, type EventSourceMessage } from "eventsource-parser"
import { RookeryError } from "../RookeryError.ts"
import { orAborted } from "../Waiting.ts"

/** The events that have arrived together, and the cursor after them. */
export interface Batch {
  readonly events: ReadonlyArray<EventSourceMessage>
  readonly cursor: string | undefined
}

/** The server writes a heartbeat every 30 s. A connection that is silent for longer than this is dead. */
const silenceMillisMax = 75_000

/** Far above the size of any post. */
const eventLengthMax = 4_000_000

const closed = new Error("the server has closed it")

/** Whether the server has ended the stream in an orderly way, as it does when the token expires. */
export const wasClosed = (error: unknown): boolean => error instanceof RookeryError && error.cause === closed

/**
 * Returns a function that waits for the next batch. It rejects when the connection has ended. Nothing is read between
 * two calls, so a busy reader slows the server down instead of filling its own memory.
 */
export const readerOf = (response: Response, signal: AbortSignal): () => Promise<Batch> => {
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader()
  const events: Array<EventSourceMessage> = []
  let cursor: string | undefined
  const parser = createParser({
    onEvent: (event) => events.push(event),
    // Some blocks only move the cursor, and have no event.
    onId: (id) => cursor = id,
    maxBufferSize: eventLengthMax
  })
  // The signal of a request may be collected as garbage before its body ends.
  signal.addEventListener("abort", () => void reader.cancel().catch(() => {/* It had failed already. */}))

  return async () => {
    const silence = new AbortController()
    const timer = setTimeout(() => silence.abort(new Error("it is silent")), silenceMillisMax)
    try {
      const { done, value } = await orAborted(reader.read(), silence.signal)
      if (done) throw closed
      parser.feed(value)
      return { events: events.splice(0), cursor }
    } catch (cause) {
      throw new RookeryError(`The stream has ended: ${String(cause)}`, { code: "network", cause })
    } finally {
      clearTimeout(timer)
    }
  }
}
