/** Lists of accounts: their settings and limits, and which replies they show. */

/**
 * Which replies a list shows: replies to members of the list, replies to people whom the owner follows, or none.
 * Replies to oneself and to the owner always appear. The database stores the index, so never reorder these.
 */
export const repliesPolicies = ["list", "followed", "none"] as const
export type RepliesPolicy = (typeof repliesPolicies)[number]

/** Maximum lists of one person, accounts in a list, and characters of a title. */
export const listsMax = 50
export const membersMax = 500
export const titleMax = 256
