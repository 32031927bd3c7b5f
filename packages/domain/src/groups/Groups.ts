/**
 * A group is an account, and its members are its followers. A post in a group is its author's own post with the part
 * `group`. The group's `Author` delivers it (docs/decisions/0208).
 */
import * as Roles from "../accounts/Roles.ts"
import type { AccountId } from "../ids/Ids.ts"
import * as Parts from "../posts/Parts.ts"
import type { Mention, Post } from "../posts/Post.ts"
import * as TextTokens from "../text/TextTokens.ts"

/** Who can read a group. It never changes, since members wrote their posts for these readers. */
export const visibilities = ["public", "private"] as const
export type GroupVisibility = (typeof visibilities)[number]

export const joinings = ["open", "approval", "invitation"] as const
export type Joining = (typeof joinings)[number]

/** Who may start threads. All members may reply. */
export const postings = ["members", "moderators"] as const
export type Posting = (typeof postings)[number]

/** Lowest first. Moderators look after members and posts. Owners also appoint them, and may delete the group. */
export const roles = ["member", "moderator", "owner"] as const
export type GroupRole = (typeof roles)[number]

export const isAtLeast = (role: GroupRole, needed: GroupRole): boolean => roles.indexOf(role) >= roles.indexOf(needed)

/** Whether somebody may remove or ban a person with this role. */
export const outranks = (actor: GroupRole, target: GroupRole): boolean => !isAtLeast(target, actor)

/** Values of the option `groups_by`. */
export const creators = ["member", "moderator", "admin", "owner"] as const

export const mayCreate = (role: Roles.Role, lowest: (typeof creators)[number]): boolean =>
  lowest === "member" || Roles.isAtLeast(role, lowest)

/** Most characters of a group's rules. */
export const rulesMax = 5_000
/** Most groups that one person can own. The staff has no limit. */
export const ownedMax = 50
/** Most groups that one invitation to the server puts new members into. */
export const perInvitationMax = 20
/** Unread posts are counted up to this number. */
export const unreadMax = 100

/** The group of a post or a draft. */
export const of: (post: Pick<Post, "parts">) => AccountId | null = Parts.groupOf

/** Whether an account is a person's, and not a group's. Only people count as members, sign-ups or active users. */
export const isPerson = (account: { readonly isGroup?: boolean }): boolean => account.isGroup !== true

/** The people whom a text links to. They are a part wherever a mention must not let them read the post. */
export const linkedPeople = (post: Pick<Post, "mentions" | "parts">): ReadonlyArray<Mention> =>
  post.parts === undefined || post.mentions.length > 0 ? post.mentions : Parts.read(post.parts).groupMentions ?? []

/** Whether an account is a private group's. A group cannot choose to hide its followers: just the private ones do. */
export const isPrivateAccount = (account: { readonly isGroup?: boolean; readonly hideCollections: boolean }): boolean =>
  account.isGroup === true && account.hideCollections

/**
 * The username, in lower case, with which a text plainly begins. The database finds no other address;
 * `Addressing.ts` finds all.
 */
export const addressedName = (text: string, host: string): string | undefined => {
  const trimmed = text.trimStart()
  if (trimmed[0] !== "@" && trimmed[0] !== "\uff20") return undefined
  const [first] = TextTokens.parse(trimmed)
  return first?.kind === "mention" && first.start === 0 && TextTokens.isLocal(first, host)
    ? first.name.toLowerCase()
    : undefined
}
