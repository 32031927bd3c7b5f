/** The tables of link previews. */
import type { Tables } from "../catalog/Table.ts"

export const linkTables: Tables = {
  link_jobs: {
    purpose: "The queue of posts that need a link preview.",
    bound: "queue",
    split: { by: ["post_id"] },
    erasure: "temporary",
    technical: "post_id author version attempts queued_at due_at"
  },
  link_pages: {
    purpose: "The cache of link previews.",
    bound: "expiry",
    split: "stays",
    erasure: "temporary",
    technical: "link preview is_failed expires_at"
  },
  card_pictures: {
    purpose: "The posts that use each picture of a link preview.",
    bound: "content",
    split: { by: ["picture"], inSweep: true },
    returns: { posts: "post_id" },
    technical: "picture post_id"
  },
  post_links: {
    purpose: "Posts by link, for trends and link timelines.",
    bound: "content",
    split: "converted",
    erasure: { erasedWith: "posts" },
    returns: { posts: "post_id" },
    technical: "post_id author link host"
  },
  attributions: {
    purpose: "The domains that may name an account as an author, copied from the profile.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    returns: { accounts: "account" },
    technical: "account domains"
  }
}
