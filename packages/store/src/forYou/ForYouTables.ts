/** The tables of the ranked timeline. */
import type { Tables } from "../catalog/Table.ts"

export const forYouTables: Tables = {
  engagements: {
    purpose: "A log of recent likes, reposts and replies, for the ranked timeline.",
    bound: "expiry",
    split: "both",
    erasure: "temporary",
    technical: "at arrived account post_id kind more_accounts more_posts"
  },
  for_you_controls: {
    purpose: "A person's settings for the ranked timeline.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "strangers languages", move: "copied", download: "settings.json" }],
    technical: "account"
  },
  for_you_less: {
    purpose: "The posts of which a person wants to see less.",
    bound: "content",
    order: "id",
    erasure: { deletedBy: "account" },
    keptUnder: { post_id: "other people's choices" },
    personal: [
      { columns: "post_id:show_less", move: "copied", download: "settings.json" },
      { columns: "author tags", move: "copied", download: "aboutOthers" }
    ],
    technical: "account id"
  },
  for_you_lists: {
    purpose: "A person's latest ranked lists.",
    bound: "expiry",
    split: { by: ["account"], inSweep: true },
    erasure: { deletedBy: "account" },
    technical: "account id created_at entries placed"
  },
  for_you_rankings: {
    purpose: "The entries of ranked lists. Unlogged, and in no backup.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    technical: "account id entries"
  },
  for_you_seen: {
    purpose: "Empty. Processes of 0.11 still read it.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: "account post_ids"
  },
  for_you_seen_parts: {
    purpose: "The latest posts that the ranked timeline has shown to a person, so that none repeats.",
    bound: "perAccount",
    split: { by: ["account"], inSweep: true },
    erasure: { deletedBy: "account" },
    technical: "account id post_ids"
  },
  for_you_tuning: {
    purpose: "The weights and time scales that the server has learned.",
    bound: "fixed",
    technical: "one tuning"
  }
}
