/** The tables of direct messages and muted threads. */
import type { Tables } from "../catalog/Table.ts"

export const conversationTables: Tables = {
  conversations: {
    purpose: "A person's inbox of direct messages.",
    bound: "content",
    erasure: { deletedBy: "account", inSteps: [["account", "thread"]] },
    personal: [{ columns: "thread people unread", move: "staysWithPosts", download: "aboutOthers" }],
    technical: "id account last_post read_up_to"
  },
  conversation_posts: {
    purpose: "The messages of each conversation.",
    bound: "content",
    erasure: { erasedWith: "conversations" },
    technical: "conversation post_id"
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
