/** The tables of erasure. */
import type { Tables } from "../catalog/Table.ts"

export const erasureTables: Tables = {
  post_erasures: {
    purpose: "The queue of deleted posts whose content must be erased.",
    bound: "queue",
    split: "both",
    technical: "post_id deleted_at due_at"
  },
  erasure_backlog: {
    purpose: "The cursor of erasure over the posts that earlier releases have deleted.",
    bound: "fixed",
    technical: "begins_at last_author last_post"
  },
  erased_imports: {
    purpose: "Hashes of the posts of apps' deleted accounts, which an import must not bring back.",
    bound: "forGood",
    split: "both",
    erasure: { keptAs: "hashes of an app's ids" },
    technical: "hash"
  }
}
