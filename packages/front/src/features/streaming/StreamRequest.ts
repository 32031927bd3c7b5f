/** Checks requests that open a stream, as a WebSocket or as server-sent events: path, token and stream name. */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import type { OwnKind } from "@rookery/domain/notifications/Notification"
import { watchedMax } from "@rookery/domain/reactions/Reactions"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { IncomingHttpHeaders, IncomingMessage } from "node:http"
import { tokenOf } from "../../http/Authorize.ts"
import { type ApiError, badRequest, bodyOf, forbidden, notFound, unauthorized, unavailable } from "../../http/Errors.ts"
import * as Fields from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import { type Access, person } from "../../http/Route.ts"
import * as SecurityHeaders from "../../http/SecurityHeaders.ts"
import * as RequestId from "../../http/telemetry/RequestId.ts"
import * as RequestLog from "../../http/telemetry/RequestLog.ts"
import type { Identity } from "../auth/Identity.ts"
import * as Scopes from "../auth/Scopes.ts"
import * as FeedInput from "../feeds/FeedInput.ts"
import type { ListStreams } from "../lists/ListStreams.ts"
import * as OwnKinds from "../notifications/OwnKinds.ts"
import * as StreamNames from "./StreamNames.ts"

export interface Admitted {
  readonly identity: Identity
  /** The stream named in the address, if any. */
  readonly stream: string | undefined
  /** The hashtag in the address as it was sent, or "". */
  readonly tag: string
  readonly ownKinds?: ReadonlyArray<OwnKind> | undefined
}

export interface Address {
  readonly path: string
  readonly fields: Fields.Fields
}

/** Returns the path without the query and without a slash at the end. */
export const pathOf = (request: IncomingMessage): string => {
  const url = request.url ?? "/"
  const mark = url.indexOf("?")
  const path = mark === -1 ? url : url.slice(0, mark)
  return path.length > 1 && path.endsWith("/") ? path.slice(0, -1) : path
}

export const addressOf = (request: IncomingMessage): Address => {
  const url = request.url ?? "/"
  const mark = url.indexOf("?")
  return { path: pathOf(request), fields: Fields.ofQuery(mark === -1 ? "" : url.slice(mark + 1)) }
}

export const root = "/api/v1/streaming"

/** Returns the token from the WebSocket subprotocol. Browsers can set no other header. */
const protocolToken = (request: IncomingMessage): string | undefined =>
  request.headers["sec-websocket-protocol"]?.split(",")[0]?.trim()

/** A client may name its streams later. It needs a token that can read statuses all the same. */
const anyStream = person("read:statuses")

/** Returns who opens a stream, and counts the request for rate limits. Can fail with 429. */
export type AuthorizeStream = (
  request: IncomingMessage,
  access: Access,
  headers: IncomingHttpHeaders
) => Effect.Effect<Identity | undefined, ApiError | StoreError>

/** Returns who opens the stream. Fails with 401 if there is no valid token. */
export const identify = (
  authorize: AuthorizeStream,
  request: IncomingMessage,
  fields: Fields.Fields,
  access: Access
): Effect.Effect<Identity, ApiError | StoreError> => {
  const token = tokenOf(request.headers, fields) ?? protocolToken(request)
  return Effect.flatMap(
    authorize(request, access, { authorization: `Bearer ${token ?? ""}` }),
    (identity) => {
      RequestLog.setAccount(request, identity?.account?.id)
      return identity === undefined ? Effect.fail(unauthorized()) : Effect.succeed(identity)
    }
  )
}

export const readQuery = Input.tokens("stream", "only_media", "list", "group", "posts", "tag", "feed")

const unlessEmpty = (text: string): string | undefined => text === "" ? undefined : text

/**
 * Returns the name of the stream from the path (`…/user/notification`) or from the query. `only_media` changes the
 * name.
 */
const namedIn = ({ fields, path }: Address): string | undefined => {
  const { only_media: onlyMedia, stream } = readQuery(fields)
  const name = path === root ? unlessEmpty(stream) : path.slice(root.length + 1).replaceAll("/", ":")
  return name !== undefined && ["true", "1", "on"].includes(onlyMedia.toLowerCase())
    ? StreamNames.withOnlyMedia(name)
    : name
}

/** Checks a request that opens a stream. Fails with the error that the client gets instead. */
export const admit = (
  authorize: AuthorizeStream,
  lists: Pick<ListStreams, "check">,
  request: IncomingMessage
): Effect.Effect<Admitted, ApiError | StoreError> =>
  Effect.suspend((): Effect.Effect<Admitted, ApiError | StoreError> => {
    const address = addressOf(request)
    if (address.path !== root && !address.path.startsWith(`${root}/`)) return Effect.fail(notFound("Not found"))
    const name = namedIn(address)
    const { feed, group, list, posts, tag } = readQuery(address.fields)
    const stream = name === undefined
      ? undefined
      : StreamNames.parse(name, { tag: unlessEmpty(tag), list: unlessEmpty(list), group, posts, feed })
    if (name !== undefined && stream === undefined) {
      if (name === "reactions") return Effect.fail(badRequest(`posts must be at most ${watchedMax} ids with commas`))
      if (name === "feed") return Effect.fail(badRequest(`The name of a feed ${Feeds.nameRule}`))
      if (StreamNames.isKnown(name)) {
        return Effect.fail(badRequest(`Missing ${name === "list" || name === "group" ? `${name} id` : "tag name"}`))
      }
      return Effect.fail(address.path === root ? badRequest("Unknown stream type") : notFound("Not found"))
    }
    const access = stream === undefined ? anyStream : person(StreamNames.scopeOf(stream))
    return identify(authorize, request, address.fields, access).pipe(
      Effect.tap((identity) => stream === undefined ? Effect.void : lists.check(identity.account!, stream)),
      Effect.flatMap((identity) => {
        const key = stream && StreamNames.forApp(stream, identity.key?.app.id)
        return stream !== undefined && key === undefined
          ? Effect.fail(forbidden(FeedInput.onlyForApps))
          : Effect.succeed({ identity, stream: key, tag, ownKinds: OwnKinds.ofStream(identity, address.fields) })
      })
    )
  })

/** Returns what a client with this token may listen to. */
export const permissionsOf = ({ scopes }: Identity) => ({
  mayReadStatuses: Scopes.covers(scopes, "read:statuses"),
  mayReadNotifications: Scopes.covers(scopes, "read:notifications")
})

const phrases: Record<number, string> = {
  400: "Bad Request",
  401: "Unauthorized",
  403: "Forbidden",
  404: "Not Found",
  422: "Unprocessable Content",
  429: "Too Many Requests",
  503: "Service Unavailable",
  508: "Loop Detected"
}

export const toApiError = (error: ApiError | StoreError): ApiError => error._tag === "ApiError" ? error : unavailable()

/** Returns the raw HTTP answer that refuses a WebSocket. An answer to `HEAD` has no body. */
export const refusal = (error: ApiError | StoreError, request: IncomingMessage): string => {
  const failure = toApiError(error)
  const body = bodyOf(failure)
  const retry = failure.retryAfter === undefined ? "" : `retry-after: ${failure.retryAfter}\r\n`
  const more = [...failure.headers ?? [], RequestId.header, RequestId.of(request)].map((text, i) =>
    i % 2 === 0 ? `${text}: ` : `${text}\r\n`
  ).join("")
  return `HTTP/1.1 ${failure.status} ${
    phrases[failure.status] ?? "Error"
  }\r\ncontent-type: application/json; charset=utf-8\r\n` +
    `${SecurityHeaders.lines}content-length: ${Buffer.byteLength(body)}\r\n${retry}${more}connection: close\r\n\r\n${
      request.method === "HEAD" ? "" : body
    }`
}
