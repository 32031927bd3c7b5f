/** The tables of filters. */
import type { Tables } from "../catalog/Table.ts"

export const filterTables: Tables = {
  filters: {
    purpose: "All filters of a person, in one row.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "list:keywords", move: "copied", download: "filters.json" }],
    moved: { also: "version" },
    technical: "account version"
  }
}
