/** The conditions on which publishing takes a reply, or a new thread in a group. All arguments are SQL. */
import { isMessage, moderates } from "../posts/AudienceSql.ts"

/**
 * The post `p` and its thread take the reply `c`. A first post without parts has no policy and is in no group, so most
 * replies need no lookup of the thread.
 */
export const threadAdmits = `((${isMessage("p")} AND ${isMessage("c")}) OR (NOT keeps_out(p.author, c.author)
  AND ((p.conversation IS NULL AND p.parts IS NULL) OR thread_admits(c.author, coalesce(p.conversation, p.id)))))`

/** The group lets the account start a thread, if it is a member. */
export const mayStartThread = (
  account: string,
  group: string
): string => `(NOT EXISTS (SELECT FROM groups WHERE groups.account = ${group} AND posting = 'moderators')
    OR ${moderates(account, group)})`
