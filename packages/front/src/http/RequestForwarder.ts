/** Port: forwards requests to the datacenter that owns their account. */
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { IncomingMessage, ServerResponse } from "node:http"
import type { Duplex } from "node:stream"
import type { Answer } from "./Answer.ts"
import type { ApiError } from "./Errors.ts"
import type { Fields } from "./input/Fields.ts"
import type { Route } from "./Route.ts"

/** In the answer to a forwarded request: it has counted for a proof, so the first datacenter refunds it too. */
export const refundedHeader = "x-rookery-refunded"

/** Removes that header from names and values, since it is not for clients. */
export const withoutRefunded = (headers: ReadonlyArray<string>): ReadonlyArray<string> =>
  headers.includes(refundedHeader) ? headers.filter((_, at) => headers[at - at % 2] !== refundedHeader) : headers

export interface Matched {
  readonly route: Route
  readonly params: ReadonlyArray<string>
}

/** Lets the front choose the datacenter for a token that does not name it. */
interface Directing {
  /** Whether another datacenter has sent the request. */
  readonly wasForwarded: (request: IncomingMessage) => boolean
  /** The other methods then use this datacenter, even for a request that was forwarded. The caller prevents loops. */
  readonly sendTo: (request: IncomingMessage, datacenter: number) => void
}

export interface RequestForwarder {
  readonly directing?: Directing
  /** Call it first. If it returns a promise, the datacenter is known when that resolves. It never rejects. */
  readonly locate?: (request: IncomingMessage, matched?: Matched) => Promise<void> | undefined
  /** Whether `forwardByFields` decides about the request, although its head has a token. */
  readonly needsFields?: (request: IncomingMessage) => boolean
  /** Returns the number of the datacenter that must answer, by headers and path. Undefined if this one must. */
  readonly ownerOf: (route: Route, request: IncomingMessage, rawQuery: string) => number | undefined
  /**
   * Forwards the request to `owner`. Calls `done` with the status of the answer. If the owner is unreachable, it may
   * call `answerAnonymously` instead, for a public route.
   */
  readonly forward: (
    owner: number,
    route: Route,
    request: IncomingMessage,
    response: ServerResponse,
    ends: {
      readonly done: (status: number, isRefunded?: boolean) => void
      readonly answerAnonymously: () => void
      readonly writeError?: (failure: ApiError) => void
    }
  ) => void
  /**
   * Forwards a request if its fields belong to another datacenter. The answer is undefined if this datacenter must
   * answer.
   */
  readonly forwardByFields: (
    route: Route,
    request: IncomingMessage,
    fields: Fields,
    body: Buffer
  ) => Effect.Effect<Answer | undefined, ApiError | StoreError> | undefined
  /**
   * Forwards a request that opens an event stream for an account of another datacenter. Returns false for any other
   * request.
   */
  readonly tryForwardStream: (request: IncomingMessage, response: ServerResponse) => boolean
  /** Like `tryForwardStream`, for WebSockets. */
  readonly tryForwardUpgrade: (request: IncomingMessage, socket: Duplex, head: Buffer) => boolean
  /**
   * Tells the clients of forwarded streams to reconnect. Runs when the front stops, before it waits for active
   * requests.
   */
  readonly drain: Effect.Effect<void>
}

/** For a single datacenter, which answers all requests. */
export const none: RequestForwarder = {
  ownerOf: () => undefined,
  forward: () => {},
  forwardByFields: () => undefined,
  tryForwardStream: () => false,
  tryForwardUpgrade: () => false,
  drain: Effect.void
}
