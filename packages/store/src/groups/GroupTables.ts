/** The tables of groups. */
import type { Tables } from "../catalog/Table.ts"
import { hasRow } from "../db/Lookups.ts"

export const groupTables: Tables = {
  groups: {
    purpose: "The settings of a group. A group is an account, with members in follows and bans in blocks.",
    bound: "perAccount",
    erasure: { erasedWith: "accounts" },
    returns: {
      accounts: "account",
      onConflict: `(account) DO UPDATE
        SET (joining, rules, pins, posting) = (excluded.joining, excluded.rules, excluded.pins, excluded.posting)`
    },
    technical: "account private joining rules pins posting"
  },
  group_roles: {
    purpose: "The owners and moderators of groups. A stand-in has the former role to which they return.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "group_id:account role", move: "staysAsRole", download: "groups.json" }],
    file: {
      name: "groups.json",
      about: "your groups, with your role and your choices in each",
      select: `
        SELECT g.account AS cursor, a.username AS account, coalesce(r.role, 'member') AS role, f.reblogs AS home, f.notify,
          m.last_read_id::text AS last_read_id
        FROM follows f JOIN groups g ON g.account = f.followee JOIN accounts a ON a.id = g.account
        LEFT JOIN group_roles r ON r.group_id = g.account AND r.account = $1
        LEFT JOIN group_markers m ON m.group_id = g.account AND m.account = $1
        WHERE f.follower = $1 AND f.active`
    },

    // Somebody else may lead a group that still exists.
    returns: {
      accounts: "group_id",
      where: hasRow("follows", "follower = r.account AND followee = r.group_id AND active"),
      after: "follows"
    },
    technical: "account former_role"
  },
  group_removals: {
    purpose: "When people were last removed from groups. Join links from before that do not admit them.",
    bound: "content",
    erasure: { deletedBy: "account", inSteps: [["account"]] },
    personal: [{ columns: "group_id removed_at", move: "otherStep", download: "staffOnly" }],
    returns: { accounts: "group_id account" },
    technical: "account"
  },
  group_invitations: {
    purpose: "Open invitations into groups.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "group_id inviter", move: "staysAsRecord", download: "aboutOthers" }],
    technical: "account id"
  },
  group_reports: {
    purpose: "The reports that a group's moderators handle.",
    bound: "forGood",
    parent: ["reports", "report"],
    technical: "group_id report shown resolved"
  },
  group_events: {
    purpose: "Invitations, approvals, new roles and removals, of which each datacenter notifies its own people.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    technical: "id group_id kind account sender withdrawn created_at"
  },
  group_markers: {
    purpose: "A member's reading position in a group.",
    bound: "content",
    order: "group_id",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "group_id:account last_read_id", move: "copied", download: "groups.json" }],
    technical: "account"
  },
  group_joins: {
    purpose: "The queue of new accounts that will join their invitation's groups.",
    bound: "queue",
    erasure: { deletedBy: "account" },
    technical: "account invitation due_at"
  },
  group_counts: {
    purpose: "The number of a group's posts, as several rows to sum, so that writers never wait.",
    bound: "perAccount",
    split: "converted",
    technical: "id group_id posts last_post"
  },
  ended_groups: {
    purpose: "Groups that were deleted in the last hour, for the sweep.",
    bound: "expiry",
    split: "both",
    erasure: "temporary",
    technical: "account ended_at"
  },
  deleted_private_groups: {
    purpose: "The names of deleted private groups, which a post must not begin with.",
    bound: "forGood",
    erasure: { keptAs: "a username" },
    keptUnder: { account: "the name stays taken" },
    technical: "username_key account"
  },
  important_posts: {
    purpose: "Each marking of a group's post as important.",
    bound: "expiry",
    erasure: "onlyIds",
    returns: { accounts: "group_id" },
    technical: "id group_id post_id author marked_by ended created_at"
  },
  acknowledgements: {
    purpose: "Who has acknowledged an important post. Stored in the member's datacenter.",
    bound: "expiry",
    order: "marking",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "marking:post_id created_at", move: "copied", download: "acknowledged_posts.json" }],
    file: {
      name: "acknowledged_posts.json",
      about: "important posts of groups that you have acknowledged",
      select: `
        SELECT k.marking AS cursor, m.post_id::text, k.created_at
        FROM acknowledgements k JOIN important_posts m ON m.id = k.marking WHERE k.account = $1`
    },
    technical: "account"
  }
}
