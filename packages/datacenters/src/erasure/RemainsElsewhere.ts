/** Asks every datacenter what it still has of a deleted post or account. Runners answer. */
import * as Remains from "@rookery/store/erasure/Remains"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Context, Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { askAll } from "../links/AskAll.ts"
import { answer } from "../links/DatacenterCalls.ts"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as Topology from "../Topology.ts"

type Needs = Pick<Topology.Topology, "copies" | "datacenters" | "links">

const question = JsonMessage.kind("remains", { id: JsonMessage.Id }, Remains.Remains.fields)

const here = Effect.fnUntraced(function*({ copies }: Needs, id: bigint) {
  return yield* Remains.of(id, {
    objects: Context.getOrUndefined(yield* Effect.context<never>(), MediaStore),
    countCopies: (ids) =>
      Effect.map(copies.get(ids), (all) => [...all.values()].filter((one) => one !== "missing").length)
  })
})

export const serve = Effect.fnUntraced(function*(needs: Needs) {
  const services = yield* Effect.context<SqlClient.SqlClient>()
  yield* answer(needs, question, ({ id }) => Effect.provideContext(here(needs, BigInt(id)), services))
})

/** This datacenter comes first. */
export const everywhere = Effect.fnUntraced(function*(needs: Needs, id: bigint, millis: number) {
  const own = { datacenter: needs.datacenters.own, answer: yield* here(needs, id) }
  const { answers, missing } = yield* askAll(needs, question, { id: String(id) }, { millis })
  return {
    answers: [own, ...answers].map((one) => ({ ...one.answer, name: Topology.nameOf(needs, one.datacenter) })),
    missing: missing.map(({ error }) => ({ name: error.datacenter, reason: error.reason }))
  }
})
