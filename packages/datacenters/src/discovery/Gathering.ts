/**
 * Asks all datacenters whose posts have no rows here, at once and with one deadline (decision 204). Each answer is cached
 * by itself, so one datacenter that is unavailable does not make the others answer more often.
 */
import * as LoadingCache from "@rookery/front/internal/cache/LoadingCache"
import { Effect } from "effect"
import * as AskAll from "../links/AskAll.ts"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as OwnerGuard from "../rows/OwnerGuard.ts"
import type { RetentionWatch } from "../rows/RetentionWatch.ts"
import { knownAmong, type Linked, nameOf } from "../Topology.ts"

export interface Gathered<A> {
  /** Empty unless this datacenter is sparse. */
  readonly answers: ReadonlyArray<A>
  /** Whether an answer is missing. */
  readonly isPartial: boolean
}

export interface Scope {
  /** Chooses among the datacenters. Default: all. */
  readonly among?: ((datacenter: number) => boolean) | undefined
  /** An earlier deadline, in milliseconds from now. */
  readonly waitMillis?: number
}

export type Gather<Q, A> = (question: Q, scope?: Scope) => Effect.Effect<Gathered<A>>

/** Milliseconds. */
export interface Times {
  /** How long equal requests share an answer. With 0, only concurrent requests do. */
  readonly cacheMillis: number
  /** The timeout for a slow kind of request. It gets its own guard, so that its failures block no other kind. */
  readonly waitMillis?: number
}

/** Limits for each kind of request. */
const cacheBytes = 8 * 1024 * 1024
const requestsAtOnce = 256

/** Quick requests share the guard `shared`, so a reader waits only once for a silent datacenter. */
export const make = (topology: Linked, retention: RetentionWatch, shared = OwnerGuard.make(topology)) => {
  const asked = Effect.map(retention.current, ({ askedOwners }) => knownAmong(topology, askedOwners))

  const of = Effect.fnUntraced(function*<Q, A>(kind: JsonMessage.RequestKind<Q, A>, times: Times) {
    const { cacheMillis, waitMillis = OwnerGuard.waitMillis } = times
    const guard = times.waitMillis === undefined ? shared : OwnerGuard.make(topology, waitMillis)
    const load = ([key = ""]: ReadonlyArray<string>) => {
      const to = Number.parseInt(key)
      const request = Effect.flatMap(
        JsonMessage.decodeText(kind.request, key.slice(key.indexOf(" ") + 1)),
        (question) => DatacenterCalls.ask(topology, to, kind, question, waitMillis)
      )
      const sized = (answer: A) => ({
        answer,
        bytes: cacheMillis === 0 ? 0 : 2 * (key.length + JsonMessage.encodeText(kind.answer, answer).length)
      })
      return Effect.map(guard(to, request), (answer) => new Map(answer === undefined ? [] : [[key, sized(answer)]]))
    }
    const cache = yield* LoadingCache.make<string, { readonly answer: A; readonly bytes: number }>({
      bytesMax: cacheBytes,
      sizeOf: ({ bytes }) => bytes,
      millis: cacheMillis,
      missingMillis: () => 0,
      batchMax: 1,
      loadsMax: requestsAtOnce,
      load
    })
    const gather: Gather<Q, A> = Effect.fnUntraced(function*(question, scope = {}) {
      const all = (yield* asked).filter((to) => scope.among?.(to) ?? true)
      if (all.length === 0) return { answers: [], isPartial: false }
      const text = JsonMessage.encodeText(kind.request, question)
      // `load` cannot fail. The deadline also covers the time in the cache's queue.
      const one = (to: number) =>
        Effect.flatMap(
          Effect.orDie(cache.all([`${to} ${text}`])),
          ([found]) => found ? Effect.succeed(found.answer) : Effect.fail(AskAll.unanswered(topology, to, "down"))
        )
      const millis = scope.waitMillis ?? waitMillis
      const { answers, missing } = yield* AskAll.gather(topology, one, { among: all, millis })
      return { answers: answers.map(({ answer }) => answer), isPartial: missing.length > 0 }
    })
    return gather
  })

  return {
    of,
    isSparse: Effect.map(asked, (all) => all.length > 0),
    /** Whether the link to any of the asked datacenters is down. */
    isCutOff: Effect.map(asked, (all) => all.some((to) => !topology.links.state(nameOf(topology, to)).connected))
  }
}

export type Gathering = ReturnType<typeof make>
