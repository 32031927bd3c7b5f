/**
 * The catalogue of tables: the purpose and bound of each table, and whether each personal column is erased, moved and downloaded.
 *
 * test/erasure/tables.fast.test.ts compares the catalogue with Postgres, with the deletion of an account and with a
 * move. packages/front/test/features/transfer/ownData.slow.test.ts compares the catalogue with a download.
 */
import * as AccountTables from "./AccountTables.ts"
import * as ClusterTables from "./ClusterTables.ts"
import * as CommunityTables from "./CommunityTables.ts"
import * as PostTables from "./PostTables.ts"
import * as ReadingTables from "./ReadingTables.ts"
import type { PersonalColumns, Table } from "./Table.ts"

export const tables: Readonly<Record<string, Table>> = {
  ...AccountTables.tables,
  ...PostTables.tables,
  ...ReadingTables.tables,
  ...CommunityTables.tables,
  ...ClusterTables.tables
}

interface PersonalColumn extends Omit<PersonalColumns, "columns"> {
  readonly table: string
  readonly column: string
  /** The column's key in a JSON file of the download. */
  readonly key: string
}

const wordsOf = (text: string): ReadonlyArray<string> => text.split(/\s+/).filter((word) => word !== "")

export const personalColumns: ReadonlyArray<PersonalColumn> = Object.entries(tables).flatMap(([table, entry]) =>
  (entry.personal ?? []).flatMap(({ columns, download, move }) =>
    wordsOf(columns).map((word) => {
      const [column = word, key = column] = word.split(":")
      return { table, column, key, move, download }
    })
  )
)

/** Every column, as `table.column`. */
export const allColumns: ReadonlyArray<string> = [
  ...personalColumns.map(({ column, table }) => `${table}.${column}`),
  ...Object.entries(tables).flatMap(([table, { technical }]) => wordsOf(technical).map((name) => `${table}.${name}`))
]
