/** Answers requests for the API inside this process, as if a client had sent them. */
import * as ConnectionQueue from "@rookery/store/admission/ConnectionQueue"
import type { StoreError } from "@rookery/store/StoreError"
import { type Context, Effect, Exit } from "effect"
import type { RouteShares } from "../admission/RouteShares.ts"
import type { Identity } from "../features/auth/Identity.ts"
import type { PublicAnswer, ReadPublic } from "../features/pages/WebApp.ts"
import { type Answer, isPartial } from "./Answer.ts"
import { type ApiError, bodyOf, notFound, overloaded } from "./Errors.ts"
import * as Failures from "./Failures.ts"
import * as Fields from "./input/Fields.ts"
import type { Request, Route } from "./Route.ts"
import type { Router } from "./Router.ts"

const noFiles: ReadonlyMap<string, Buffer> = new Map()

const textOf = (body: Answer["body"]): string =>
  typeof body === "string" ? body : Buffer.from(body.buffer, body.byteOffset, body.byteLength).toString("utf8")

const answerOf = (answer: Answer): PublicAnswer => ({
  status: answer.status,
  body: textOf(answer.body),
  link: answer.link,
  isPartial: isPartial(answer)
})

const failureOf = (failure: ApiError): PublicAnswer => ({
  status: failure.status,
  body: bodyOf(failure),
  link: undefined
})

/**
 * Makes a reader for one request of a browser. Without an identity, only routes that need no token answer; for others
 * the answer is 404. Errors have the same bodies as over HTTP.
 */
export type ReadAs = (from: Request, identity?: Identity) => ReadPublic

/** If `admits` returns false for a read, its answer is 503. Visitors share pages, so no read is dropped. */
export const make = (
  router: Router,
  services: Context.Context<never>,
  admits: (route: Route, from: Request) => boolean = () => true,
  shareOf: RouteShares = () => undefined
): ReadAs => {
  const run = Effect.runPromiseExitWith(services)
  const log = Failures.makeLog((effect) => void run(effect))
  const resultOf = (exit: Exit.Exit<Answer, ApiError | StoreError>) =>
    Exit.isSuccess(exit) ? answerOf(exit.value) : failureOf(Failures.toApiError(exit, log))
  return (from, identity) => async (address) => {
    const mark = address.indexOf("?")
    const path = mark === -1 ? address : address.slice(0, mark)
    const rawQuery = mark === -1 ? "" : address.slice(mark + 1)
    const match = router.find("GET", path)
    const mayRead = match._tag === "Found" &&
      (identity !== undefined || match.route.access.kind === "open" || match.route.access.kind === "optional")
    if (!mayRead) return failureOf(notFound())
    const consumer = shareOf(match.route)
    if (!admits(match.route, from) || consumer?.isBehind === true) return failureOf(overloaded())
    const read = match.route.handle({
      method: "GET",
      path,
      rawQuery,
      params: match.params,
      headers: {},
      address: from.address,
      isGone: from.isGone,
      fields: Fields.ofQuery(rawQuery),
      files: noFiles,
      identity
    })
    return resultOf(
      await run(consumer ? Effect.provideService(read, ConnectionQueue.CurrentCaller, { consumer }) : read)
    )
  }
}
