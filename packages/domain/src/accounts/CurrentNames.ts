/** A post stores each mention with the name that its text has. The account may since have been renamed or deleted. */
import type * as PostText from "../formatting/PostText.ts"
import * as TypedMentions from "../formatting/TypedMentions.ts"
import type { AccountId } from "../ids/Ids.ts"
import type { Mention } from "../posts/Post.ts"
import * as TextTokens from "../text/TextTokens.ts"

/** Usernames by account. Null for a deleted account, whose name somebody else may have by now. */
export type CurrentNames = ReadonlyMap<AccountId, string | null>

/** Returns the mentions with their current names, without those of deleted accounts. */
export const ofMentions = (mentions: ReadonlyArray<Mention>, current: CurrentNames): ReadonlyArray<Mention> =>
  mentions.flatMap(({ id, username }) =>
    current.get(id) === null ? [] : [{ id, username: current.get(id) ?? username }]
  )

/**
 * Returns a text that reaches the same people when it is sent again. The name of a deleted account loses its `@`. `host`
 * is this server.
 */
export const inText = (
  source: PostText.Source,
  mentions: ReadonlyArray<Mention>,
  current: CurrentNames,
  host: string
): string => {
  const names = new Map(mentions.map(({ id, username }) => [username.toLowerCase(), current.get(id)]))
  return TypedMentions.replaced(source, (part) => {
    const name = TextTokens.isLocal(part, host) ? names.get(part.name.toLowerCase()) : undefined
    if (name === undefined || name?.toLowerCase() === part.name.toLowerCase()) return undefined
    return name === null ? part.name : `@${name}`
  })
}
