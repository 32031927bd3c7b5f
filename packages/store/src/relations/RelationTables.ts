/** The tables of relations between accounts. */
import type { Tables } from "../catalog/Table.ts"
import { isPrivateGroup } from "../groups/GroupSql.ts"
import { blockedText } from "./RelationRules.ts"

export const relationTables: Tables = {
  follows: {
    purpose: "Follows and group memberships. An ended follow stays as an inactive row, with its version.",
    bound: "content",
    split: "converted",
    erasure: {
      deletedBy: "follower",
      inSteps: [["follower", "followee"], ["followee", "id", "active"], ["followee", "followee", "NOT active"]]
    },
    keptUnder: { follower: "ended follows" },
    personal: [
      { columns: "followee reblogs notify languages", move: "otherStep", download: "following_accounts.csv" },
      { columns: "follower", move: "otherStep", download: "followers.csv" }
    ],

    // A private group that still exists must invite its former member again.
    returns: {
      accounts: "follower followee",
      only: "active",
      after: "blocks",
      where: `(r.followee IN (TABLE returning_accounts) OR NOT ${isPrivateGroup("r.followee")})
        AND NOT ${blockedText("r.follower", "r.followee")}`,
      set: { follower_shard: "(SELECT shard FROM accounts WHERE id = r.follower)" }
    },
    technical: "follower_no followee_no follower_shard active version id created_at"
  },
  follow_requests: {
    purpose: "Requests to follow a locked account or to join a group.",
    bound: "content",
    split: "converted",
    order: "target",
    erasure: { deletedBy: "account", inSteps: [["account"], ["target", "id"]] },
    keptUnder: { target: "other people's requests" },
    personal: [
      { columns: "target:account reblogs notify languages", move: "otherStep", download: "follow_requests.json" },
      { columns: "created_at", move: "staysAsRecord", download: "follow_requests.json" }
    ],
    file: { name: "follow_requests.json", about: "people you asked to follow" },
    technical: "account account_no target_no id"
  },
  blocks: {
    purpose: "Blocks, and the bans of groups.",
    bound: "content",
    split: "converted",
    order: "id",
    erasure: { deletedBy: "account", inSteps: [["account"], ["target", "account"]] },
    personal: [{ columns: "target", move: "copied", download: "blocked_accounts.csv" }],
    technical: "account account_no target_no id created_at"
  },
  ended_relations: {
    purpose: "Blocks, ended follows and revoked quotes of what is deleted, which hold if it is brought back.",
    bound: "forGood",
    split: { by: ["subject", "target"] },
    erasure: { keptAs: "blocks, bans, ended follows and revoked quotes" },
    keptUnder: { subject: "ended relations" },
    technical: "subject target kind"
  },
  mutes: {
    purpose: "The accounts that a person has muted.",
    bound: "content",
    order: "id",
    erasure: { deletedBy: "account", inSteps: [["account"], ["target"]] },
    personal: [
      { columns: "target notifications", move: "copied", download: "muted_accounts.csv" },
      { columns: "expires_at", move: "copied", download: "temporary_mutes.json" }
    ],
    technical: "account account_no target_no id created_at"
  },
  endorsements: {
    purpose: "The accounts that a profile features.",
    bound: "content",
    order: "id",
    erasure: { deletedBy: "account", inSteps: [["account"], ["target"]] },
    personal: [{ columns: "target:account", move: "copied", download: "featured_accounts.json" }],
    technical: "account account_no target_no id created_at"
  },
  account_notes: {
    purpose: "Private notes about other accounts.",
    bound: "content",
    order: "target",
    erasure: { deletedBy: "account", inSteps: [["account"], ["target"]] },
    keptUnder: { target: "other people's notes" },
    personal: [{ columns: "target:account note", move: "copied", download: "notes.json" }],
    file: { name: "notes.json", about: "your private notes about people" },
    technical: "account"
  }
}
