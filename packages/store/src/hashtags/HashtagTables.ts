/** The tables of followed and featured hashtags. */
import type { Tables } from "../catalog/Table.ts"

export const hashtagTables: Tables = {
  followed_tags: {
    purpose: "The hashtags and feeds that a person follows.",
    bound: "content",
    order: "id",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "tag:name", move: "copied", download: "followed_hashtags.json" }],
    technical: "account id is_outdated"
  },
  featured_tags: {
    purpose: "The hashtags that a profile features.",
    bound: "content",
    order: "id",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "tag:name", move: "copied", download: "featured_hashtags.json" }],
    technical: "account id"
  }
}
