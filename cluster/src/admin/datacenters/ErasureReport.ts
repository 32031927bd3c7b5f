/** Asks the datacenters what they still have of an id, and puts that into words. */
import { load } from "@rookery/config/Load"
import * as RemainsElsewhere from "@rookery/datacenters/erasure/RemainsElsewhere"
import { streamDefaults } from "@rookery/datacenters/nats/OwnStream"
import * as Remains from "@rookery/store/erasure/Remains"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { remotePostCache } from "../../dependencies/OtherDatacenters.ts"
import { link } from "./OtherDatacenters.ts"

export interface Findings {
  readonly answers: ReadonlyArray<Remains.Remains & { readonly name: string }>
  readonly missing: ReadonlyArray<{ readonly name: string; readonly reason: string }>
}

const ANSWER_MS = 15_000

export const find = Effect.fnUntraced(function*(id: bigint) {
  const linked = yield* link
  if (linked !== undefined) {
    return yield* RemainsElsewhere.everywhere({ ...linked, copies: yield* remotePostCache(yield* load) }, id, ANSWER_MS)
  }
  const sql = yield* SqlClient.SqlClient
  const others = yield* sql<{ name: string }>`SELECT name FROM gossip_datacenters WHERE NOT own ORDER BY number`
  return {
    answers: [{ ...yield* Remains.of(id, { objects: yield* MediaStore }), name: "this server" }],
    missing: others.map(({ name }) => ({
      name,
      reason: "set TOPOLOGY, DATACENTER and LINK_CREDENTIALS as for the servers"
    }))
  }
}, Effect.scoped)

const timeOf = (millis: number): string => `${new Date(millis).toISOString().slice(0, 16).replace("T", " ")} UTC`

const lineOf = ({ count, isKept, place, what }: Remains.Remains["found"][number]): string =>
  `  ${isKept ? "kept" : "LEFT"}  ${place}: ${what} (${count}${count < Remains.countMax ? "" : " or more"})`

export const textOf = ({ answers, missing }: Findings): string => {
  const deletedAt = Math.max(0, ...answers.map((one) => one.deletedAt ?? 0))
  const end = deletedAt === 0
    ? `${streamDefaults.keepMillis / 3_600_000} hours after its deletion`
    : timeOf(deletedAt + streamDefaults.keepMillis)
  return [
    ...deletedAt === 0 ? [] : [`deleted: ${timeOf(deletedAt)}`],
    ...answers.flatMap(({ found, name }) =>
      found.length === 0 ? `${name}: nothing under this id` : [`${name}:`, ...found.map(lineOf)]
    ),
    ...missing.map(({ name, reason }) => `${name}: NO ANSWER (${reason})`),
    answers.length + missing.length === 1
      ? "NATS: one datacenter has no streams"
      : `NATS: streams keep messages about it until ${end}`
  ].join("\n")
}

/** Undefined if all have answered, and only what the manual lists is left. */
export const problemOf = ({ answers, missing }: Findings): string | undefined => {
  const holders = answers.filter(({ found }) => found.some(({ isKept }) => !isKept))
  const problems = [
    ...holders.map(({ name }) => `${name} has not erased it`),
    ...missing.map(({ name }) => `${name} did not answer`)
  ]
  return problems.length === 0 ? undefined : problems.join("; ")
}
