/** Implements the port `RemoteCounts` of fronts. */
import * as Insights from "@rookery/domain/insights/Insights"
import type { RemoteCounts } from "@rookery/front/features/insights/RemoteCounts"
import { unavailable } from "@rookery/front/http/Errors"
import { InsightStore } from "@rookery/store/insights/InsightStore"
import { Effect, Schema, type Scope } from "effect"
import { askAll, whole } from "../links/AskAll.ts"
import { answer } from "../links/DatacenterCalls.ts"
import type { LinkError } from "../links/DatacenterLinks.ts"
import { frontRead } from "../messages/JsonMessage.ts"
import type * as Topology from "../Topology.ts"

const request = frontRead(
  "counts",
  {
    name: Schema.Literals([...Insights.daily, ...Insights.others]),
    from: Schema.Int,
    to: Schema.Int,
    tag: Schema.String
  },
  { counts: Schema.Array(Schema.Tuple([Schema.String, Schema.Number])) }
)

/** A count may read many rows. */
const askMillis = 8_000

/** Also answers the other datacenters, until the scope closes. */
export const make = (topology: Topology.Linked): Effect.Effect<RemoteCounts, LinkError, InsightStore | Scope.Scope> =>
  Effect.gen(function*() {
    const store = yield* InsightStore
    yield* answer(
      topology,
      request,
      (question) => Effect.map(store.count(question), (found) => ({ counts: [...found] }))
    )
    return (question) =>
      Effect.mapBoth(Effect.flatMap(askAll(topology, request, question, { millis: askMillis }), whole), {
        onFailure: ({ datacenter }) => unavailable(`The datacenter ${datacenter} cannot count its accounts now`, 5),
        onSuccess: (answers) => answers.map(({ counts }) => new Map(counts))
      })
  })
