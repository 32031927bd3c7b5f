/** The tables of the archive. */
import type { Tables } from "../catalog/Table.ts"

export const archiveTables: Tables = {
  past_parts: {
    purpose: "The progress of archiving each month.",
    bound: "calendar",
    split: "both",
    technical: `id name from_id to_id live copied_to tidied_to posts_total posts packed bytes_before bytes_after
      started_at finished_at is_rewrite`
  },
  bloated_partitions: {
    purpose: "Months of posts that a split has thinned out. New posts never fill that space, so each is rewritten.",
    bound: "queue",
    split: "both",
    technical: "name"
  },
  past_chunks: {
    purpose: "The compressed texts of archived posts.",
    bound: "forGood",
    split: "both",
    erasure: { erasedWith: "posts" },
    technical: "id part first_id posts codec raw_bytes data"
  },
  past_changes: {
    purpose: "Posts that have changed while their month is being archived.",
    bound: "queue",
    split: "both",
    technical: "id"
  },
  past_loose: {
    purpose: "Posts whose text must be removed from a chunk.",
    bound: "queue",
    split: "both",
    technical: "id"
  }
}
