/** The tables of lists. */
import type { Tables } from "../catalog/Table.ts"
import { hasRow } from "../db/Lookups.ts"
import { blockedText } from "../relations/RelationRules.ts"

export const listTables: Tables = {
  lists: {
    purpose: "A person's lists.",
    bound: "content",
    erasure: { deletedBy: "owner" },
    personal: [{ columns: "title replies:replies_policy exclusive", move: "copied", download: "lists.json" }],
    technical: "id owner"
  },
  list_members: {
    purpose: "The members of lists.",
    bound: "content",
    erasure: { deletedBy: "owner", inSteps: [["account", "owner"]] },
    personal: [{ columns: "account", move: "otherStep", download: "lists.csv" }],
    returns: {
      accounts: "owner account",
      after: "follows",
      where: `${hasRow("lists", "id = r.list")} AND NOT ${blockedText("r.owner", "r.account")}`,
      set: { exclusive: "(SELECT exclusive FROM lists WHERE id = r.list)" }
    },
    technical: "list account_no owner exclusive id"
  }
}
