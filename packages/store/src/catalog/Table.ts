/** An entry of the table catalogue (Catalog.ts). Lists of columns are separated by whitespace. */

/**
 * An index that begins with an account's id. `next` is its next column, if that is a number. `condition` is that of a
 * partial index.
 */
export type Index = readonly [column: string, next?: string, condition?: string]

/** What happens to a table's rows when their account is deleted. */
type Erasure =
  /**
   * No row remains that has the account's id in this column, the table's owner. AccountRemoval.ts deletes the rows that
   * the indexes of `inSteps` find. Other rows need a foreign key, a trigger or a step of their own. In a replicated table,
   * Leftovers.ts also deletes them.
   */
  | { readonly deletedBy: string; readonly inSteps?: ReadonlyArray<Index> }
  /** The content is erased along with the row of that table. test/erasure/markers.release.test.ts looks for remains. */
  | { readonly erasedWith: string }
  /** An exception, which docs/community/deletion.md lists with these words. */
  | { readonly keptAs: string }
  /** A queue, a cache or a computed result, whose rows expire. */
  | "temporary"
  /** Rows may stay, but have no text. */
  | "onlyIds"

/** What a move to another datacenter does with a column (packages/datacenters/src/moves/). */
type Move =
  /** OwnData.ts copies the value. If the column is `target`, References.ts also copies rows about the account. */
  | "copied"
  /** The successor gets the value in another way, such as Follows.ts. */
  | "otherStep"
  /** Posts, likes, votes and notifications stay with the former account. */
  | "staysWithPosts"
  /** A record of what happened to the former account. */
  | "staysAsRecord"
  /** Roles must be given again. */
  | "staysAsRole"
  /** The person logs in again. */
  | "endsWithLogin"
  /** Moves.ts must refuse an account that has such data. */
  | "preventsMove"

/** The file of the person's download that has a column, or the reason why no file does. */
type Download = `${string}.${"json" | "csv"}` | "secret" | "staffOnly" | "aboutOthers" | "belongsToApp"

/** What limits the number of a table's rows over the years. With several kinds of rows, the longest-lived counts. */
type Bound =
  /** The release and the topology. */
  | "fixed"
  /** A limited number for each account. */
  | "perAccount"
  /** A row belongs to something that a member or the staff has made, and stays until that or its account is deleted. */
  | "content"
  /** A row is deleted when its work is done. */
  | "queue"
  /** A row is deleted by its age. */
  | "expiry"
  /** New rows replace the old ones. */
  | "replaced"
  /** A few rows for each period of time, which stay. */
  | "calendar"
  /** Tombstones, versions, registrations and records, which may be needed at any later time. */
  | "forGood"

/** What the split of a cell does with a table's rows (packages/datacenters/src/split/data/). Both halves begin with all. */
export type Split =
  | "both"
  /** The new half starts without the rows. Right for counts that reads add up over all cells. */
  | "stays"
  /**
   * A row goes to each half that owns one of these ids, which are SQL. A row without such a half stays. The others are
   * deleted while the cell is stopped. For a large table, `inSweep` leaves that to the background: until then, no request
   * or job may act on the other half's rows.
   */
  | { readonly by: ReadonlyArray<string>; readonly inSweep?: true }
  /** The split has code for the table, or its rows go with those of `posts`. */
  | "converted"

export interface PersonalColumns {
  /** Write `column:key` if the JSON file has the column under another key. */
  readonly columns: string
  readonly move: Move
  readonly download: Download
}

/** A JSON file of the download that is read from tables, since no route of the API lists its records. */
interface File {
  readonly name: `${string}.json`
  /** For the download's README.txt. */
  readonly about: string
  /**
   * Selects the records of the account `$1`, with a unique positive `cursor`. By default, the records have the columns
   * whose `download` is this file. The key `account` stands for a username.
   */
  readonly select?: string
}

/**
 * Which rows `rookery bring-back` copies from a backup (backup/bringBack/Copy.ts). A row returns with any account or post
 * that it names in these columns, if all the others exist. SQL may read `returning_accounts` and `returning_posts`.
 */
export interface Return {
  readonly accounts?: string
  readonly posts?: string
  /** In the backup: a condition for further rows, and one that all rows must meet. */
  readonly also?: string
  readonly only?: string
  /** In the present database: a condition for the row `r`, and the table whose returned rows it needs. */
  readonly where?: string
  readonly after?: string
  /** Values in place of the backup's. */
  readonly set?: Readonly<Record<string, string>>
  /** Follows `ON CONFLICT`, for the present row `t`. By default, that row stays. */
  readonly onConflict?: string
}

export interface Table {
  /** Becomes the table's comment in schema.sql. */
  readonly purpose: string
  readonly bound: Bound
  /**
   * By default, both halves keep a replicated table, and a `fixed` one without `erasure`. The rows of other tables go with
   * their owner (`erasure.deletedBy`). Required for all the rest.
   */
  readonly split?: Split
  /** A positive number that is unique among an account's rows, for paging. Not needed if an account has one row. */
  readonly order?: string
  /** For a replicated table: Leftovers.ts deletes a row once the row whose `id` is in this column is deleted. */
  readonly parent?: readonly [table: string, column: string]
  /** Applies to all columns. Required if the table names an account, or can hold a person's text. */
  readonly erasure?: Erasure
  /** The columns in which a deleted id may stay, each with the words that `rookery erasure check` prints. */
  readonly keptUnder?: Readonly<Record<string, string>>
  /** What a person has written or chosen, and what the server records about the person. */
  readonly personal?: ReadonlyArray<PersonalColumns>
  /** A condition for the rows that a move copies, and technical columns that it copies too. */
  readonly moved?: { readonly where?: string; readonly also?: string }
  readonly file?: File
  /** By default, only what a move copies returns. */
  readonly returns?: Return
  /** All other columns: keys, bookkeeping, derived values, and the server's own content. */
  readonly technical: string
}

export type Tables = Readonly<Record<string, Table>>
