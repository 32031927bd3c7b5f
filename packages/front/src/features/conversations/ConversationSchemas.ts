/** Describes the entity of ConversationJson.ts. */
import { about, entity, Flag, Id, list, optional } from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"

export const Conversation = entity("Conversation", "A thread of direct posts", () => ({
  id: Id,
  unread: Flag,
  accounts: about(list(AccountSchemas.Account), "The other people, or else the caller"),
  others_gone: about(optional(Flag), "True if all other people are suspended or deleted"),
  last_status: PostSchemas.Status
}))
