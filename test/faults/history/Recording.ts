/** Clients that use only HTTP and WebSockets, and add what they see to a history. */
import { answers } from "@rookery/cluster/servers/Readiness"
import { Effect, Latch } from "effect"
import { WebSocket } from "ws"
import { violated } from "../../oracle/Scenario.ts"
import { absent, type Connection, type History } from "./History.ts"

export interface Person {
  readonly id: string
  readonly name: string
  readonly token: string
  /** The fronts between which the person's requests alternate. */
  readonly fronts: ReadonlyArray<string>
  /** Those of the person's own cell, where the streams are. */
  readonly ownFronts: ReadonlyArray<string>
}

const requestMillis = 30_000
const retryMillis = 200
/** Longer than any fault and the recovery from it. */
const retriesMillisMax = 60_000

/** The clock of a history. It is monotonic, and can be compared with the times in logs. */
export const now = (): number => performance.timeOrigin + performance.now()

export const keyOfPost = (id: string): string => `post ${id}`
/** The value of a post is the word in its text that names the version. */
export const valueOfPost = (status): string => status ? /version\d+/.exec(status.content)?.[0] ?? "no text" : absent

/** A client sends one request at a time, each to the next front. Paths begin after `/api`. */
export const client = (history: History, { fronts, name: person, token }: Person) => {
  let turn = 0

  /** Returns undefined for a response that says that it is unavailable or incomplete. */
  const attempt = Effect.fnUntraced(function*(method: string, path: string, body?: object, headers = {}) {
    const url = `${fronts[turn++ % fronts.length]}/api${path}`
    const response = yield* Effect.tryPromise(() =>
      fetch(url, {
        method,
        signal: AbortSignal.timeout(requestMillis),
        headers: { ...headers, authorization: `Bearer ${token}`, "content-type": "application/json" },
        ...(body && { body: JSON.stringify(body) })
      })
    )
    const { status } = response
    const json = yield* Effect.tryPromise(() => response.json())
    const isPartial = ["x-rookery-partial", "x-rookery-owning-datacenter"].some((name) => response.headers.has(name))
    if (status === 503 || (isPartial && method === "GET")) return undefined
    if (status === 200) return { url, json, isDegraded: response.headers.get("x-rookery-degraded") === "database" }
    // A repeated deletion finds nothing.
    if (status === 404 && (method === "GET" || method === "DELETE")) return { url, json: undefined }
    return yield* violated("a valid request succeeds, or gets 503", { person, method, url, status, json })
  })

  /** Repeats a request until it is acknowledged. */
  const send = Effect.fnUntraced(function*(method: string, path: string, body?: object) {
    const from = now()
    const headers = { "idempotency-key": crypto.randomUUID() }
    for (let attempts = 1; now() - from < retriesMillisMax; attempts++) {
      const response = yield* attempt(method, path, body, headers)
      if (response !== undefined) return { ...response, person, from, to: now(), attempts }
      yield* Effect.sleep(retryMillis)
    }
    return yield* violated("a request succeeds after the fault", { person, method, path })
  })

  /** Records and returns the value that `valueOf` finds in the response. Undefined if the data is unavailable. */
  const read = Effect.fnUntraced(function*(key: string, path: string, valueOf: (json) => string) {
    const from = now()
    const response = yield* attempt("GET", path)
    if (response === undefined) return undefined
    // Without Postgres, a response says that it lacks viewer state. Its posts must still be current.
    if (response.isDegraded && !key.startsWith(keyOfPost(""))) return undefined
    const operation = { person, key, value: valueOf(response.json), from, to: now(), url: response.url }
    history.reads.push(operation)
    return operation.value
  })

  return { read, send }
}

const receive = ({ events }: Connection, message: string): void => {
  const { event: name, payload } = JSON.parse(message)
  if (name === "filters_changed" || name === "notifications_changed") return
  if (name === "delete") return void events.push({ name, key: keyOfPost(payload), value: absent, at: now() })
  const body = JSON.parse(payload)
  const status = name === "notification" ? body.status : name === "conversation" ? body.last_status : body
  if (status) events.push({ name, key: keyOfPost(status.id), value: valueOfPost(status), at: now() })
}

/** Keeps a stream open until the scope closes, and reconnects as an app does. Returns when it is first open. */
export const listen = Effect.fnUntraced(function*(history: History, person: Person, front: string, stream: string) {
  const opened = Latch.makeUnsafe()
  let refusal: string | undefined
  const connect = Effect.callback<void>((resume) => {
    const socket = new WebSocket(`${front.replace("http", "ws")}/api/v1/streaming?stream=${stream}`, person.token)
    socket.on("error", ({ message }) => refusal = message).on("close", () => resume(Effect.void)).on("open", () => {
      const connection: Connection = { person: person.name, stream, openedAt: now(), events: [] }
      history.connections.push(connection)
      socket.on("message", (data) => receive(connection, String(data)))
      socket.on("close", (code) => connection.closeCode = code)
      opened.openUnsafe()
    })
    return Effect.sync(() => socket.terminate())
  })
  yield* Effect.forkScoped(Effect.forever(Effect.andThen(connect, Effect.sleep(retryMillis))))
  yield* Effect.timeoutOrElse(opened.await, {
    duration: retriesMillisMax,
    orElse: () => violated("a stream opens", { person: person.name, stream, refusal })
  })
})

const probeMillis = 100
/** The response time of NATS above which I6 allows stale reads. */
const slowMillis = 250
/** The time in which all processes reconnect to NATS. */
const reconnectMillis = 2_000

/** Records when a NATS server is down, or may be slow because the machine is busy, until the scope closes. */
export const watchBus = ({ busOutages }: History, natsUrl: string) => {
  let from = now()
  const probe = Effect.promise(async () => {
    const isUp = await answers(Number(new URL(natsUrl).port), "", "INFO")
    const to = now()
    if (!isUp) busOutages.push({ from, to: to + reconnectMillis })
    else if (to - from >= slowMillis) busOutages.push({ from, to: to + slowMillis })
    from = to
  })
  return Effect.forkScoped(Effect.forever(Effect.delay(probe, probeMillis)))
}
