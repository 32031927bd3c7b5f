/** Describes the entity of ConversationJson.ts. */
import { about, entity, Flag, Id, list } from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"

export const Conversation = entity("Conversation", "A thread of direct posts", () => ({
  id: Id,
  unread: Flag,
  accounts: about(list(AccountSchemas.Account), "The other people"),
  last_status: PostSchemas.Status
}))
