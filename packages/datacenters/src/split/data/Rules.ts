/** Reads from the catalogue of tables what a split does with each table. */
import * as Catalog from "@rookery/store/catalog/Catalog"
import type { Split } from "@rookery/store/catalog/Table"
import type { Sql } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"

export interface Rule {
  readonly table: string
  /** Undefined if the table's description lacks a rule, and no default fits. */
  readonly split: Split | undefined
}

const defaultOf = ({ bound, erasure, owner }: Catalog.Entry, isReplicated: boolean): Split | undefined => {
  if (isReplicated || (bound === "fixed" && erasure === undefined)) return "both"
  return owner === undefined ? undefined : { by: [owner] }
}

export const read = (sql: SqlClient.SqlClient): Sql<ReadonlyArray<Rule>> =>
  Effect.map(sql<{ name: string }>`SELECT name FROM replicated_tables`, (rows) => {
    const replicated = new Set(rows.map(({ name }) => name))
    return Catalog.entries.map((entry) => ({
      table: entry.name,
      split: entry.split ?? defaultOf(entry, replicated.has(entry.name))
    }))
  })

/**
 * Condition: a row with these ids belongs to the other half alone. Rows that neither half owns stay in the old half,
 * which has the lower number.
 */
export const leaves = (ids: ReadonlyArray<string>, other: number): string => {
  const owners = `ARRAY[${ids.map((id) => `home_of(${id})`).join(", ")}]`
  return `((SELECT own_datacenter()) = ANY(${owners})) IS NOT TRUE
    AND ((SELECT own_datacenter()) > ${other} OR ${other} = ANY(${owners}))`
}
