/**
 * Adds an app's ids to its accounts and groups in a response, if a request with its server key asks for them. This happens after
 * all caches and on a copy, so no other caller gets the ids.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { AppStore } from "@rookery/store/apps/AppStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Predicate } from "effect"
import type { IncomingHttpHeaders } from "node:http"
import type { Answer } from "../../http/Answer.ts"
import { tokenOf } from "../../http/Authorize.ts"
import * as BufferPool from "../../http/BufferPool.ts"
import { type ApiError, badRequest, forbidden } from "../../http/Errors.ts"
import type { Request, Route } from "../../http/Route.ts"
import type { Account } from "../accounts/AccountSchemas.ts"
import type { TokensAndKeys } from "../auth/Tokens.ts"
import type { Status } from "../posts/PostSchemas.ts"
import type { Key } from "./Keys.ts"

export interface Needs {
  readonly apps: Pick<AppStore["Service"], "linksOf">
}

/** Takes and returns JSON. */
export type AddIds = (json: string) => Effect.Effect<string, StoreError>

const header = "x-rookery-external-ids"

/** People hold signed tokens, and must not learn which account has which of the app's ids. */
const needsServerKey = forbidden("Only a server key can ask for X-Rookery-External-Ids")

const malformed = badRequest("X-Rookery-External-Ids must be true or false")

interface Place {
  readonly entity: Record<string, unknown>
  readonly key: keyof Account | keyof Status
  readonly account: AccountId
}

/** Accounts and mentions have a `username`. Custom fields are the app's, whatever they look like. */
const placesIn = (value: unknown): ReadonlyArray<Place> => {
  if (Array.isArray(value)) return value.flatMap(placesIn)
  if (!Predicate.isObject(value)) return []
  const inner = Object.entries(value).flatMap(([key, one]) => key === "custom" ? [] : placesIn(one))
  const isAccount = "username" in value
  const text = value[isAccount ? "id" : "in_reply_to_account_id"]
  const id = typeof text === "string" ? Snowflake.parse(text) : undefined
  if (id === undefined) return inner
  const key = isAccount ? "external_id" satisfies keyof Account : "in_reply_to_account_external_id"
  return [{ entity: value, key, account: AccountId.make(id) }, ...inner]
}

const addIdsOf = ({ apps }: Needs, app: bigint): AddIds =>
  Effect.fnUntraced(function*(json) {
    const value: unknown = JSON.parse(json)
    const places = placesIn(value)
    if (places.length === 0) return json
    const links = yield* apps.linksOf([...new Set(places.map(({ account }) => account))])
    const ids = new Map(links.filter((link) => link.app === app).map((link) => [link.account, link.externalId]))
    for (const { account, entity, key } of places) if (ids.has(account)) entity[key] = ids.get(account)
    return JSON.stringify(value)
  })

/** Returns the function that adds the ids, if the request asks for them. */
export const ifAsked = (
  deps: Needs,
  headers: IncomingHttpHeaders,
  key: Key | undefined
): Effect.Effect<AddIds | undefined, ApiError> => {
  const value = headers[header] ?? "false"
  if (value === "false") return Effect.undefined
  if (value !== "true") return Effect.fail(malformed)
  return key?.kind === "server" ? Effect.succeed(addIdsOf(deps, key.app.id)) : Effect.fail(needsServerKey)
}

/** Without `cache`, no cache may store the response. */
const inAnswer = (addIds: AddIds, answer: Answer): Effect.Effect<Answer, StoreError> => {
  const { body, cache: _cache, isPooled, ...rest } = answer
  const isPlainJson = rest.type === undefined && rest.headers?.includes("content-encoding") !== true
  if (!isPlainJson || body.length === 0) return Effect.succeed(answer)
  const json = typeof body === "string" ? body : new TextDecoder().decode(body)
  if (isPooled === true && typeof body !== "string") BufferPool.release(body)
  return Effect.map(addIds(json), (withIds) => ({ ...rest, body: withIds }))
}

export const wrap = (deps: Needs & { readonly tokens: TokensAndKeys }) => (route: Route): Route => {
  /** An open route has no identity, and may show accounts too. Its token is not checked, so a wrong one is ignored. */
  const askedBy = ({ fields, headers, identity }: Request): ReturnType<typeof ifAsked> => {
    if (route.access.kind !== "open") return ifAsked(deps, headers, identity?.key)
    const key = deps.tokens.serverKeyOf(tokenOf(headers, fields) ?? "")
    return key === undefined ? Effect.undefined : ifAsked(deps, headers, key)
  }
  const handleAsking: Route["handle"] = Effect.fnUntraced(function*(request) {
    const addIds = yield* askedBy(request)
    const answer = yield* route.handle(request)
    return addIds === undefined ? answer : yield* inAnswer(addIds, answer)
  })
  return {
    ...route,
    handle: (request) => request.headers[header] === undefined ? route.handle(request) : handleAsking(request)
  }
}
