/** Server-sent events: the streams of the client API, and Rookery's own resumable stream. */
import type { StoreError } from "@rookery/store/StoreError"
import { Cause, Effect, Exit, Schema } from "effect"
import type { IncomingMessage, ServerResponse } from "node:http"
import * as Cors from "../../http/Cors.ts"
import { type ApiError, badRequest, forbidden, unavailable } from "../../http/Errors.ts"
import type { RequestForwarder } from "../../http/RequestForwarder.ts"
import { person as personAccess } from "../../http/Route.ts"
import * as SecurityHeaders from "../../http/SecurityHeaders.ts"
import * as RequestId from "../../http/telemetry/RequestId.ts"
import * as Writer from "../../http/Writer.ts"
import * as ExternalIds from "../apps/ExternalIds.ts"
import type { Identity } from "../auth/Identity.ts"
import * as OwnKinds from "../notifications/OwnKinds.ts"
import * as ClientMessages from "./ClientMessages.ts"
import * as Frames from "./Frames.ts"
import * as People from "./People.ts"
import * as Watching from "./resumable/Watching.ts"
import * as ResumableStream from "./ResumableStream.ts"
import * as StreamRequest from "./StreamRequest.ts"
import * as Streams from "./Streams.ts"
import * as Subscriptions from "./Subscriptions.ts"

/** `cursorOf` and `Watching.keysOf` refuse wrong values. A wrong cursor gets the same error as in the header. */
export const ResumableQuery = Schema.Struct({
  cursor: Schema.optionalKey(Schema.Unknown),
  watch: Schema.optionalKey(Schema.Unknown)
})

const readQuery = Schema.decodeUnknownSync(ResumableQuery)

const resumable = "/api/x/stream"
const health = `${StreamRequest.root}/health`

/** Headers of an answer that stays open. Proxies must not buffer it, and caches must not store it. */
const headers = [
  ...Cors.headers,
  ...SecurityHeaders.headers,
  "content-type",
  "text/event-stream",
  "cache-control",
  "private, no-store",
  "x-accel-buffering",
  "no"
]

export interface EventStreamDeps extends ExternalIds.Needs {
  readonly clients: Streams.Streams
  readonly authorize: StreamRequest.AuthorizeStream
  readonly forwarder: Pick<RequestForwarder, "locate" | "tryForwardStream">
  readonly resume: ResumableStream.ResumableStreamDeps
  readonly run: (
    effect: Effect.Effect<void, ApiError | StoreError>,
    options: { readonly onExit: (exit: Exit.Exit<void, ApiError | StoreError>) => void }
  ) => () => void
}

/** Ends when the client or this front closes the response. */
const closed = ({ bursts }: Streams.Streams, response: ServerResponse): Effect.Effect<void> =>
  Effect.callback((resume) => {
    if (response.destroyed || response.closed) return resume(Effect.void)
    response.once("close", () => bursts.close(() => resume(Effect.void)))
  })

const begin = (response: ServerResponse): void => {
  response.writeHead(200, [...headers, RequestId.header, RequestId.of(response.req)])
  response.write(Frames.heartbeat)
}

/** Counts a stream that is opening. `done` may be called several times. */
const entering = (clients: Streams.Streams): { readonly done: () => void } => {
  clients.entering++
  let isIn = false
  return {
    done: () => {
      if (!isIn) clients.entering--
      isIn = true
    }
  }
}

/** Runs `body` while the person counts as connected here. */
const asConnected = (
  deps: EventStreamDeps,
  identity: Identity,
  body: (person: People.Person) => Effect.Effect<void, ApiError | StoreError>
): Effect.Effect<void, ApiError | StoreError> => {
  const { events, people } = deps.clients
  return Effect.suspend(() => {
    const person = People.beginEntering(people, identity.account!)
    const connected = Streams.hasTooMany(deps.clients, person)
      ? Effect.fail(Streams.tooMany)
      : Effect.andThen(events.connect(person), Effect.suspend(() => body(person)))
    return connected.pipe(
      Effect.ensuring(
        Effect.suspend(() => People.endEntering(people, person) ? events.disconnect(person) : Effect.void)
      )
    )
  })
}

const contractStream = (deps: EventStreamDeps, request: IncomingMessage, response: ServerResponse, isIn: () => void) =>
  Effect.flatMap(StreamRequest.admit(deps.authorize, deps.clients.lists, request), ({ identity, ownKinds, stream }) => {
    if (stream === undefined) return Effect.fail(badRequest("Missing stream name"))
    return asConnected(deps, identity, (person) =>
      Effect.suspend((): Effect.Effect<void, ApiError> => {
        const client = Streams.enter(deps.clients, response, person, identity, undefined, undefined, ownKinds)
        const left = Effect.sync(() => Streams.leave(deps.clients, client))
        if (ClientMessages.start(deps.clients, client, stream) !== undefined) {
          return Effect.andThen(left, Effect.fail(forbidden()))
        }
        isIn()
        begin(response)
        return Effect.ensuring(closed(deps.clients, response), left)
      }))
  })

/** Serves the resumable stream. Live events only wake it; it sends what it reads from the store. */
const resumableStream = (deps: EventStreamDeps, request: IncomingMessage, response: ServerResponse, isIn: () => void) =>
  Effect.gen(function*() {
    const { fields } = StreamRequest.addressOf(request)
    const identity = yield* StreamRequest.identify(deps.authorize, request, fields, personAccess("read:statuses"))
    const { cursor, watch } = readQuery(fields)
    const from = yield* ResumableStream.cursorOf(deps.resume, request.headers["last-event-id"] ?? cursor)
    const watched = yield* Watching.keysOf(watch, identity.key?.app.id)
    const reading = ResumableStream.make(
      deps.resume,
      identity.account!,
      response,
      StreamRequest.permissionsOf(identity).mayReadNotifications,
      OwnKinds.ofStream(identity, fields),
      yield* ExternalIds.ifAsked(deps, request.headers, identity.key)
    )
    yield* reading.check(from)
    yield* asConnected(deps, identity, (person) =>
      Effect.suspend(() => {
        const client = Streams.enter(deps.clients, response, person, identity, reading.wake)
        for (const key of watched) Subscriptions.add(deps.clients.subscriptions, client, key)
        isIn()
        begin(response)
        return Effect.raceFirst(closed(deps.clients, response), reading.follow(from)).pipe(
          Effect.ensuring(Effect.sync(() => Streams.leave(deps.clients, client)))
        )
      }))
  })

const failureOf = (exit: Exit.Failure<void, ApiError | StoreError>): ApiError => {
  const found = Cause.findErrorOption(exit.cause)
  return found._tag === "Some" ? StreamRequest.toApiError(found.value) : unavailable()
}

const isOfContract = (path: string): boolean => path === StreamRequest.root || path.startsWith(`${StreamRequest.root}/`)

/** Whether the request opens a stream. The health check of the streaming API does not. */
export const isStream = (request: IncomingMessage): boolean => {
  const path = StreamRequest.pathOf(request)
  return request.method === "GET" && path !== health && (path === resumable || isOfContract(path))
}

const serve = (
  deps: EventStreamDeps,
  request: IncomingMessage,
  response: ServerResponse,
  isContract: boolean
): void => {
  const { clients } = deps
  // The client may have given up while it waited.
  if (response.destroyed) return
  if (!clients.isClosed && deps.forwarder.tryForwardStream(request, response)) return
  if (clients.isClosed || Streams.isFull(clients)) return Writer.error(response, unavailable(), false)
  const { done } = entering(clients)
  const interrupt = deps.run(
    isContract ? contractStream(deps, request, response, done) : resumableStream(deps, request, response, done),
    {
      onExit: (exit) => {
        done()
        if (!response.headersSent && Exit.isFailure(exit)) Writer.error(response, failureOf(exit), false)
        else response.end()
      }
    }
  )
  response.once("close", () => clients.bursts.close(interrupt))
}

/** Serves a request that opens a stream. Returns false for any other request. */
export const tryServe = (deps: EventStreamDeps) => (request: IncomingMessage, response: ServerResponse): boolean => {
  if (request.method !== "GET") return false
  const path = StreamRequest.pathOf(request)
  const isContract = isOfContract(path)
  if (!isContract && path !== resumable) return false
  if (path === health) {
    Writer.answer(response, { status: 200, body: "OK", type: "text/plain; charset=utf-8" }, false)
    return true
  }
  const locating = deps.forwarder.locate?.(request)
  if (locating !== undefined) {
    void locating.then(() => response.destroyed || tryServe(deps)(request, response))
    return true
  }
  response.on("error", () => response.destroy())
  if (!deps.clients.bursts.open(request, () => serve(deps, request, response, isContract))) {
    Writer.error(response, unavailable(), false)
  }
  return true
}
