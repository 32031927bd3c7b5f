/** The tables of relations between accounts. */
import type { Tables } from "../catalog/Table.ts"

export const relationTables: Tables = {
  follows: {
    purpose: "Follows and group memberships. An ended follow stays as an inactive row, with its version.",
    bound: "content",
    erasure: { deletedBy: "follower" },
    personal: [
      { columns: "followee reblogs notify languages", move: "otherStep", download: "following_accounts.csv" },
      { columns: "follower", move: "otherStep", download: "followers.csv" }
    ],
    technical: "follower_no followee_no follower_shard active version id created_at"
  },
  follow_requests: {
    purpose: "Requests to follow a locked account or to join a group.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "target:account reblogs notify languages",
      move: "otherStep",
      download: "follow_requests.json"
    }],
    technical: "account account_no target_no id created_at"
  },
  blocks: {
    purpose: "Blocks, and the bans of groups.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "target", move: "copied", download: "blocked_accounts.csv" }],
    technical: "account account_no target_no id created_at"
  },
  mutes: {
    purpose: "The accounts that a person has muted.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "target notifications", move: "copied", download: "muted_accounts.csv" },
      { columns: "expires_at", move: "copied", download: "temporary_mutes.json" }
    ],
    technical: "account account_no target_no id created_at"
  },
  endorsements: {
    purpose: "The accounts that a profile features.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "target:account", move: "copied", download: "featured_accounts.json" }],
    technical: "account account_no target_no id created_at"
  },
  account_notes: {
    purpose: "Private notes about other accounts.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "target:account note", move: "copied", download: "notes.json" }],
    technical: "account"
  }
}
