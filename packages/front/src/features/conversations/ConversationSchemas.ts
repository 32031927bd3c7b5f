/** Describes the entity of ConversationJson.ts. */
import { about, Count, entity, Flag, Id, list, optional, Text } from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"

export const Conversation = entity("Conversation", "A thread of direct posts", () => ({
  id: Id,
  chat_id: about(
    Text,
    "The same for all of the caller's conversations with the same people, including those who are gone"
  ),
  unread: Flag,
  accounts: about(list(AccountSchemas.Account), "The other people, or else the caller"),
  gone_count: about(optional(Count), "How many people `accounts` lacks, since they are suspended or deleted"),
  left: about(optional(Flag), "True if the caller has left the chat"),
  others_gone: about(optional(Flag), "True if all other people are suspended or deleted"),
  last_status: PostSchemas.Status
}))
