/** The conditions on which publishing takes a reply or a group's new thread, and whom a reply notifies. All arguments are SQL. */
import { isComment, isMessage, moderates, readsRootOf } from "../posts/AudienceSql.ts"

/**
 * The post `p` and its thread take the reply `c`. A first post without parts has no policy and is in no group, so most
 * replies need no lookup of the thread. People still see their own comments after they have lost access to the root,
 * so a comment checks the root too.
 */
export const threadAdmits = `((${isMessage("p")} AND ${isMessage("c")}) OR (NOT keeps_out(p.author, c.author)
  AND (NOT ${isComment("c")} OR ${readsRootOf("c.author", "c")})
  AND ((p.conversation IS NULL AND p.parts IS NULL) OR thread_admits(c.author, coalesce(p.conversation, p.id)))))`

/** The group lets the account start a thread, if it is a member. */
export const mayStartThread = (
  account: string,
  group: string
): string => `(NOT EXISTS (SELECT FROM groups WHERE groups.account = ${group} AND posting = 'moderators')
    OR ${moderates(account, group)})`

/**
 * The account that the row `reply` notifies without naming it, or null: the author of the post with the id `parent`.
 * `reply_to_author` can be somebody else. A message notifies only those whom it names.
 */
export const parentAuthorOf = (reply: string, parent: string): string =>
  `CASE WHEN ${parent} IS NOT NULL AND NOT ${isMessage(reply)} THEN (SELECT author FROM post_by_id(${parent})) END`
