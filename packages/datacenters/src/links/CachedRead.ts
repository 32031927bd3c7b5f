/** Reads from other datacenters through a cache, so that equal requests share an answer. */
import * as LoadingCache from "@rookery/front/cache/LoadingCache"
import { Effect } from "effect"
import { decodeText, encodeText, type RequestKind } from "../messages/JsonMessage.ts"
import * as OwnerGuard from "../rows/OwnerGuard.ts"
import type { Linked } from "../Topology.ts"
import { ask, unanswered } from "./DatacenterCalls.ts"

interface Options<A> extends Pick<LoadingCache.Options<string, A>, "bytesMax" | "loadsMax" | "millis"> {
  readonly bytesOf: (key: string, answer: A) => number
  readonly waitMillis?: number
}

/**
 * Returns a function that asks one datacenter. Only calls with the same `version` share an answer. The caller limits the
 * time in the cache's queue.
 */
export const make = Effect.fnUntraced(function*<Q, A>(topology: Linked, kind: RequestKind<Q, A>, options: Options<A>) {
  const { bytesOf, waitMillis = OwnerGuard.waitMillis, ...limits } = options
  const cache = yield* LoadingCache.make<string, { readonly answer: A; readonly bytes: number }>({
    ...limits,
    sizeOf: ({ bytes }) => bytes,
    missingMillis: () => 0,
    batchMax: 1,
    load: Effect.fnUntraced(function*([key = ""]) {
      const to = Number.parseInt(key)
      const question = decodeText(kind.request, key.slice(key.indexOf(" ") + 1))
      const request = Effect.flatMap(question, (asked) => ask(topology, to, kind, asked, waitMillis))
      const answer = yield* OwnerGuard.guard(to, request, waitMillis)
      return new Map(answer === undefined ? [] : [[key, { answer, bytes: bytesOf(key, answer) }]])
    })
  })
  return (to: number, question: Q, version = 0) =>
    Effect.flatMap(
      Effect.orDie(cache.all([`${to}:${version} ${encodeText(kind.request, question)}`])),
      ([found]) => found ? Effect.succeed(found.answer) : Effect.fail(unanswered(topology, to, "down"))
    )
})
