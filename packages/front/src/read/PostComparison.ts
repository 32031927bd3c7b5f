/** How the audit compares a cached post with a new rendering. */
import { Effect } from "effect"
import { isDeepStrictEqual } from "node:util"
import type * as Comparison from "../cache/Comparison.ts"
import type { RenderedPost } from "../features/posts/StatusJson.ts"
import type { RenderedAccounts } from "./RenderedAccounts.ts"

const fields = [
  "prefix",
  "tail",
  "poll",
  "pinned",
  "hasInteractions",
  "isQuoteRevoked",
  "replyChoices",
  "reposters"
] as const

/** A private reply changes no counter. The flag of an old post is no longer loaded, so that is no difference. */
const lacksReply = (cached: RenderedPost, loaded: RenderedPost): boolean =>
  cached.post.hasReplies === false && loaded.post.hasReplies === true

export const make = (
  accounts: Pick<RenderedAccounts, "all">
): Pick<Comparison.Options<bigint, RenderedPost>, "isSame" | "isUnreachable" | "name"> => ({
  name: "posts",
  isSame: (cached, loaded) =>
    Effect.succeed(
      // After a rename, the next read replaces the cached post (Hydration.ts).
      cached.username !== loaded.username ||
        fields.every((field) => isDeepStrictEqual(cached[field], loaded[field])) && !lacksReply(cached, loaded)
    ),
  // Each read looks up the group of a post, and leaves the post out if the group is deleted. A remote group
  // then keeps a disabled row without a name.
  isUnreachable: ({ groupNo }) =>
    groupNo === undefined
      ? Effect.succeed(false)
      : Effect.map(accounts.all([groupNo]), ([group]) => group?.row.disabledAt !== null)
})
