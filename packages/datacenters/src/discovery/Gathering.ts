/**
 * Asks all datacenters whose posts have no rows here, at once and with one deadline (decision 204). Each answer is cached
 * by itself, so one datacenter that is unavailable does not make the others answer more often.
 */
import { Effect } from "effect"
import * as AskAll from "../links/AskAll.ts"
import * as CachedRead from "../links/CachedRead.ts"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as OwnerGuard from "../rows/OwnerGuard.ts"
import type { RetentionWatch } from "../rows/RetentionWatch.ts"
import { isCutOff, knownAmong, type Linked } from "../Topology.ts"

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
  /** The timeout for a slow kind of request. */
  readonly waitMillis?: number
}

/** Limits for each kind of request. */
const cacheBytes = 8 * 1024 * 1024
const requestsAtOnce = 256

export const make = (topology: Linked, retention: RetentionWatch) => {
  const asked = Effect.map(retention.current, ({ askedOwners }) => knownAmong(topology, askedOwners))

  const of = Effect.fnUntraced(function*<Q, A>(kind: JsonMessage.RequestKind<Q, A>, times: Times) {
    const { cacheMillis, waitMillis = OwnerGuard.waitMillis } = times
    const ask = yield* CachedRead.make(topology, kind, {
      waitMillis,
      millis: cacheMillis,
      bytesMax: cacheBytes,
      loadsMax: requestsAtOnce,
      bytesOf: (key, answer) => cacheMillis && 2 * (key.length + JsonMessage.encodeText(kind.answer, answer).length)
    })
    const gather: Gather<Q, A> = Effect.fnUntraced(function*(question, scope = {}) {
      const all = (yield* asked).filter((to) => scope.among?.(to) ?? true)
      if (all.length === 0) return { answers: [], isPartial: false }
      const millis = scope.waitMillis ?? waitMillis
      const { answers, missing } = yield* AskAll.gather(topology, (to) => ask(to, question), { among: all, millis })
      return { answers: answers.map(({ answer }) => answer), isPartial: missing.length > 0 }
    })
    return gather
  })

  return {
    of,
    isSparse: Effect.map(asked, (all) => all.length > 0),
    /** Whether any of the asked datacenters is known not to answer. */
    isCutOff: Effect.map(asked, (all) => all.some((to) => isCutOff(topology, to)))
  }
}

export type Gathering = ReturnType<typeof make>
