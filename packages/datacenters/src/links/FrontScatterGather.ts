/** Implements the port `ScatterGather` of fronts. */
import type { ScatterGather } from "@rookery/front/datacenters/ScatterGather"
import { Effect, Schema } from "effect"
import { waitMillis } from "../rows/OwnerGuard.ts"
import { answerCells } from "../site/CellCalls.ts"
import * as Topology from "../Topology.ts"
import { askAll, gather } from "./AskAll.ts"
import { answer, ask } from "./DatacenterCalls.ts"

const asText = <T>(codec: Schema.Codec<T, unknown>): Schema.Codec<T, string> =>
  Schema.fromJsonString(Schema.toCodecJson(codec))

export const make = (topology: Topology.Linked): ScatterGather => ({
  share: ({ isForSite = false, isWrite, millis = waitMillis, name, worksWithoutDatabase, ...codecs }, handle) => {
    const readsFrom = isWrite === true ? undefined : "fronts" as const
    const kind = {
      name,
      readsFrom,
      worksWithoutDatabase,
      request: asText(codecs.request),
      answer: asText(codecs.answer)
    }
    const askable = (isAtSite = isForSite) => isAtSite ? Topology.otherCells(topology) : Topology.others(topology)
    const owners = <Id extends bigint>(
      ids: ReadonlyArray<Id>,
      questionFor: (ids: ReadonlyArray<Id>) => typeof kind.request.Type
    ) => {
      const byOwner = Map.groupBy(ids, (id) => Topology.remoteOwnerOf(topology, id))
      return gather(topology, (to) => ask(topology, to, kind, questionFor(byOwner.get(to)!), millis), {
        millis,
        among: askable().filter((to) => byOwner.has(to))
      })
    }
    return Effect.as(Effect.orDie((isForSite ? answerCells : answer)(topology, kind, handle)), {
      all: (question, among) =>
        Effect.suspend(() =>
          askAll(topology, kind, question, { millis, among: askable(isForSite || among === "site") })
        ),
      owner: (id, question) => owners([id], () => question),
      owners
    })
  }
})
