/** Implements the port `Questions` of fronts. */
import type { Questions } from "@rookery/front/internal/datacenters/Questions"
import { Effect, Schema } from "effect"
import { waitMillis } from "../rows/Patience.ts"
import * as Topology from "../Topology.ts"
import { askAll } from "./AskAll.ts"
import { answer } from "./DatacenterCalls.ts"

const asText = <T>(codec: Schema.Codec<T, unknown>): Schema.Codec<T, string> =>
  Schema.fromJsonString(Schema.toCodecJson(codec))

export const make = (topology: Topology.Linked): Questions => ({
  share: ({ millis = waitMillis, name, ...codecs }, handle) => {
    const kind = { name, request: asText(codecs.request), answer: asText(codecs.answer) }
    return Effect.as(Effect.orDie(answer(topology, kind, handle)), {
      all: (question, among) =>
        Effect.suspend(() =>
          askAll(topology, kind, question, { millis, ...among && { among: Topology.otherCells(topology) } })
        ),
      owner: (id, question) => {
        const owner = Topology.remoteOwnerOf(topology, id)
        return askAll(topology, kind, question, { millis, among: owner === undefined ? [] : [owner] })
      }
    })
  }
})
