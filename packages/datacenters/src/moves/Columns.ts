/** The columns that a move writes, by the catalogue of tables. Their names travel between releases. */
import * as Catalog from "@rookery/store/catalog/Catalog"

/** The tables of which a move copies something. */
export const tables: ReadonlyArray<Catalog.Entry> = Catalog.entries.filter(({ personal }) =>
  personal.some(({ move }) => move === "copied")
)

/** Without the owner's column. */
export const copied = ({ moved, owner, personal }: Catalog.Entry): ReadonlyArray<string> => [
  ...personal.filter(({ column, move }) => move === "copied" && column !== owner).map(({ column }) => column),
  ...Catalog.wordsOf(moved?.also ?? "")
]

export const isAboutOthers = (table: Catalog.Entry): boolean => copied(table).includes("target")

/** Local numbers differ in each datacenter, so they come from the accounts `a` (the owner) and `t` (the target). */
const ofAccounts: Readonly<Record<string, string>> = { target: "t.id", account_no: "a.no", target_no: "t.no" }

/** Starts a statement that copies rows to the account `a`. The caller adds `FROM`, with the source rows as `r`. */
export const insert = (table: Catalog.Entry): string => {
  const numbers = table.technical.filter((column) => column in ofAccounts)
  const columns = [...copied(table), ...numbers]
  const values = columns.map((column) => ofAccounts[column] ?? `r.${column}`)
  return `INSERT INTO ${table.name} (${[table.owner, ...columns].join()}) SELECT ${["a.id", ...values].join()}`
}
