/** The rows of `cluster_settings` with which `rookery datacenters split` keeps its place (decision 222). */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { Sql } from "../db/Statement.ts"

export const names = {
  /** In every datacenter, while its gossip waits: whether the shipper has noticed, and for which split. */
  hold: "splitHold",
  holder: "splitHolder",
  /** In both halves, from the seal on: how far the latest split has got. */
  state: "splitState",
  /** In both halves: the attempt of the latest split that has ended. A later split that is cancelled leaves it. */
  last: "splitLast",
  /** In every datacenter: the account machines that any split has handed over, as an array in Postgres' format. */
  machines: "splitMachines"
} as const

type Name = typeof names[keyof typeof names]

export const read = (sql: SqlClient.SqlClient, name: Name): Sql<string | undefined> =>
  Effect.map(sql<{ value: string }>`SELECT value FROM cluster_settings WHERE name = ${name}`, ([row]) => row?.value)
