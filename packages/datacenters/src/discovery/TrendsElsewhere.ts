/** Collects what the other datacenters contribute to the trends that a runner computes. */
import type { StoreError } from "@rookery/store/StoreError"
import { type Elsewhere, nowhere } from "@rookery/store/trends/TrendCandidates"
import { type TrendRules, TrendStore } from "@rookery/store/trends/TrendStore"
import { Effect } from "effect"
import * as Requests from "../messages/requests/DiscoveryRequests.ts"
import * as RetentionWatch from "../rows/RetentionWatch.ts"
import type { Linked } from "../Topology.ts"
import * as Gathering from "./Gathering.ts"

/** Milliseconds. No client waits for candidates. Usages are asked for within the transaction of the trends. */
const candidatesMillis = 10_000
const usagesMillis = 2_000

/** Returns `TrendStore.refresh`, with the other datacenters if this one is sparse. */
export const refresh = Effect.fnUntraced(function*(topology: Linked) {
  const store = yield* TrendStore
  const gathering = Gathering.make(topology, yield* RetentionWatch.make)
  const candidates = yield* gathering.of(Requests.trends, { cacheMillis: 0, waitMillis: candidatesMillis })
  const usages = yield* gathering.of(Requests.usages, { cacheMillis: 0, waitMillis: usagesMillis })

  const collect = Effect.fnUntraced(function*(rules: TrendRules): Effect.fn.Return<Elsewhere> {
    const first = yield* candidates(rules)
    let { isPartial } = first
    return {
      candidates: first.answers,
      isPartial: () => isPartial,
      usages: (of, keys) =>
        keys.length === 0 ? Effect.succeed([]) : Effect.map(usages({ of, keys }), (gathered) => {
          isPartial ||= gathered.isPartial
          return gathered.answers.map((answer) => new Map(answer.usages))
        })
    }
  })

  return Effect.fnUntraced(function*(now: number, rules: TrendRules): Effect.fn.Return<boolean, StoreError> {
    if (!(yield* gathering.isSparse)) return yield* store.refresh(now, rules, nowhere)
    return (yield* store.isDue(now, rules.everyMillis)) && (yield* store.refresh(now, rules, yield* collect(rules)))
  })
})
