/** The tables of direct messages, left chats and muted threads. */
import type { Tables } from "../catalog/Table.ts"
import { hasRow } from "../db/Lookups.ts"
import { namesOrIsBy } from "../posts/AudienceSql.ts"

export const conversationTables: Tables = {
  conversations: {
    purpose: "A person's inbox of direct messages.",
    bound: "content",
    split: { by: ["account"], inSweep: true },
    erasure: { deletedBy: "account", inSteps: [["account", "thread"]] },
    personal: [{ columns: "thread people unread", move: "staysWithPosts", download: "aboutOthers" }],
    returns: { accounts: "account" },
    technical: "id account last_post read_up_to"
  },
  conversation_posts: {
    purpose: "The messages of each conversation.",
    bound: "content",
    split: "converted",
    erasure: { erasedWith: "conversations" },
    returns: {
      posts: "post_id",
      also: "conversation IN (SELECT id FROM conversations WHERE account IN (TABLE returning_accounts))",
      after: "conversations",
      where: hasRow("conversations v", `v.id = r.conversation AND ${namesOrIsBy("r.post_id", "v.account")}`)
    },
    technical: "conversation post_id"
  },
  left_chats: {
    purpose: "The chats that a person has left, each by the sorted ids of its other people.",
    bound: "content",
    order: "id",
    erasure: { deletedBy: "account", inSteps: [["account"]] },
    personal: [{ columns: "people created_at", move: "copied", download: "left_chats.json" }],
    file: {
      name: "left_chats.json",
      about: "chats you left, by their other people",
      select: `
        SELECT l.id AS cursor, l.created_at,
          ARRAY(SELECT username FROM accounts WHERE id = ANY(l.people) AND disabled_at IS NULL ORDER BY id) AS people
        FROM left_chats l WHERE l.account = $1`
    },
    technical: "id account"
  },
  conversation_mutes: {
    purpose: "The threads that a person has muted.",
    bound: "content",
    order: "thread",
    erasure: { deletedBy: "account", inSteps: [["account", "thread"]] },
    personal: [{ columns: "thread:post_id created_at", move: "copied", download: "muted_conversations.json" }],
    file: { name: "muted_conversations.json", about: "conversations you mute, by their first post" },
    technical: "account"
  }
}
