/** What a person made that no route of the API lists. Only the download of their data reads it. */
import * as Catalog from "../catalog/Catalog.ts"

export const recordFiles = Catalog.entries.flatMap(({ file }) => file ?? [])

export interface OwnRecord {
  /** The next page continues above this. */
  readonly cursor: bigint
  /** JSON values, named as in the download. `account` is a username, and `file` the key of an object. */
  readonly values: {
    readonly account?: string
    readonly file?: string
    /** Of an attached file. */
    readonly name?: string | null
    readonly format?: string | null
  }
}

export interface RecordQuery {
  /** The name of one of `recordFiles`. */
  readonly file: string
  /** 0 for the first page. */
  readonly after: bigint
  readonly limit: number
}
