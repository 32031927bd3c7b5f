/** A receiver of webhooks on loopback. It checks deliveries with the library of the Standard Webhooks project. */
import { Effect, Schedule, type Scope } from "effect"
import { once } from "node:events"
import { createServer, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import { text } from "node:stream/consumers"
import { Webhook } from "standardwebhooks"
import { WaitExpired } from "../runner/Waiting.ts"

interface Event {
  /** The header `webhook-id`. */
  readonly id: string
  readonly type: string
  readonly data: Readonly<Record<string, unknown>>
}

export interface Receiver {
  readonly url: string
  /** Set it once the hook is made. */
  secret: string
  /** Replace it to refuse deliveries. It may leave a response open. */
  answer: (response: ServerResponse) => unknown
  readonly requests: Array<{ readonly headers: Record<string, string>; readonly body: string }>
  /** The events of all `requests`. Throws if a signature is wrong. */
  readonly events: (secret?: string) => ReadonlyArray<Event>
  /** Waits until the events are as wanted. */
  readonly until: (holds: (events: ReadonlyArray<Event>) => boolean) => Effect.Effect<unknown, Error>
}

const patience = Schedule.upTo(Schedule.spaced(25), { duration: "30 seconds" })

/** Serves until the scope closes. */
export const start: Effect.Effect<Receiver, never, Scope.Scope> = Effect.gen(function*() {
  const server = createServer()
  yield* Effect.acquireRelease(
    Effect.promise(() => once(server.listen(0, "127.0.0.1"), "listening")),
    () => Effect.sync(() => server.close().closeAllConnections())
  )
  const receiver: Receiver = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/hook`,
    secret: "",
    answer: (response) => response.end(),
    requests: [],
    events: (secret = receiver.secret) =>
      receiver.requests.map(({ body, headers }) => ({
        ...new Webhook(secret).verify(body, headers) as Event,
        id: headers["webhook-id"]!
      })),
    until: (holds) =>
      Effect.sync(() => receiver.events()).pipe(
        Effect.filterOrFail(
          holds,
          (events) => new WaitExpired(`received only: ${events.map(({ type }) => type).join()}`)
        ),
        Effect.retry(patience)
      )
  }
  server.on("request", (request, response) =>
    void text(request).then((body) => {
      receiver.requests.push({ headers: request.headers as Record<string, string>, body })
      receiver.answer(response)
    }, () => response.destroy()))
  return receiver
})
