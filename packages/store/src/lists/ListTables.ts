/** The tables of lists. */
import type { Tables } from "../catalog/Table.ts"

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
    technical: "list account_no owner exclusive id"
  }
}
