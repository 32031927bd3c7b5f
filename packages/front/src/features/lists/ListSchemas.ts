/** Describes lists. */
import { repliesPolicies } from "@rookery/domain/lists/Lists"
import { about, entity, Flag, Id, oneOf, Text } from "../../http/Output.ts"

export const List = entity("List", "A list of accounts, with a timeline of its own", () => ({
  id: Id,
  title: Text,
  replies_policy: about(oneOf(repliesPolicies), "Replies to whom its timeline has"),
  exclusive: about(Flag, "Whether the posts of its members stay out of the home timeline")
}))
