/** The one stream of a client's live lists. It stays open until it is stopped, and resumes by its cursor. */
import { isTemporary, RookeryError } from "../RookeryError.ts"
import type { Send } from "../Transport.ts"
import { pauseAfter, sleep } from "../Waiting.ts"
import * as EventStream from "./EventStream.ts"

export interface ServerEvent {
  /** `home`, which also has the notifications, or a value of `watch`. */
  readonly stream: string
  readonly name: string
  readonly data: string
}

export interface Health {
  readonly state: "live" | "reconnecting" | "failed"
  readonly error?: Error | undefined
}

/** Parameters of `/api/x/stream`. */
export interface Wanted {
  readonly "watch[]": ReadonlyArray<string>
  readonly "supported_types[]": ReadonlyArray<string>
}

interface Owner {
  readonly wanted: () => Wanted
  readonly reconnectsMax: () => number
  /** After a resume, Home has missed no events. The watched streams may have missed some in any case. */
  readonly onOpen: (isResumed: boolean) => void
  readonly onEvent: (event: ServerEvent) => void
  readonly onHealth: () => void
}

/** A connection that lasts this long ends a series of failures. */
const steadyMillis = 10_000

/** Without this limit, a timer would overflow and fire at once. */
const pauseMillisMax = 3_600_000

const eventOf = (name: string, data: string): ServerEvent => {
  if (name !== "watched") return { stream: "home", name, data }
  const { event, payload = "", stream } = JSON.parse(data) as { stream: Array<string>; event: string; payload?: string }
  return { stream: stream.join(":"), name: event, data: payload }
}

export const make = (send: Send, owner: Owner) => {
  let health: Health = { state: "reconnecting" }
  let cursor: string | undefined
  let session: AbortController | undefined
  /** The parameters of the connection, while it is open. */
  let open: Wanted | undefined

  const report = (next: Health): void => {
    health = next
    owner.onHealth()
  }

  const connect = async (signal: AbortSignal, onOpen: () => void): Promise<never> => {
    const wanted = owner.wanted()
    const { data } = await send("get", "/api/x/stream", { query: { cursor, ...wanted }, signal, retries: 0 })
    const next = EventStream.readerOf(data as Response, signal)
    signal.throwIfAborted()
    open = wanted
    onOpen()
    owner.onOpen(cursor !== undefined)
    report({ state: "live" })
    while (true) {
      const batch = await next()
      signal.throwIfAborted()
      cursor = batch.cursor ?? cursor
      for (const { data, event = "" } of batch.events) owner.onEvent(eventOf(event, data))
    }
  }

  const stayConnected = async (signal: AbortSignal): Promise<void> => {
    for (let failures = 1;; failures++) {
      const connection = new AbortController()
      const end = (): void => connection.abort()
      let openSince = Infinity
      signal.addEventListener("abort", end)
      const error: unknown = await connect(connection.signal, () => openSince = Date.now()).catch((cause) => cause)
      signal.removeEventListener("abort", end)
      end()
      signal.throwIfAborted()
      open = undefined
      if (Date.now() - openSince >= steadyMillis) failures = 1
      const hasLostCursor = cursor !== undefined && error instanceof RookeryError && error.status === 410
      if (hasLostCursor) cursor = undefined
      else if (!isTemporary(error) || failures > owner.reconnectsMax()) throw error
      // Each token's expiry closes the stream. That is a failure only if the next connection fails too.
      if (failures > 1 || !EventStream.wasClosed(error)) {
        report({ state: "reconnecting", error: hasLostCursor ? undefined : error })
      }
      await sleep(Math.min(pauseAfter(failures, error), pauseMillisMax), signal)
    }
  }

  /** Replaces the connection, if there is one. */
  const start = (): void => {
    session?.abort()
    open = undefined
    const { signal } = session = new AbortController()
    if (health.state === "failed") report({ ...health, state: "reconnecting" })
    stayConnected(signal).catch((error) => signal.aborted || report({ state: "failed", error }))
  }

  return {
    health: (): Health => health,
    isOpen: (): boolean => open !== undefined,
    start,
    /** Connects again if the open connection lacks something. What it has too much does no harm. */
    update: (): void => {
      const [has, wanted] = [open, owner.wanted()]
      const names = Object.keys(wanted) as Array<keyof Wanted>
      if (has !== undefined && names.some((name) => wanted[name].some((one) => !has[name].includes(one)))) start()
    },
    stop: (): void => {
      session?.abort()
      session = open = cursor = undefined
      health = { state: "reconnecting" }
    }
  }
}
