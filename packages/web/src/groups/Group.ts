/** Groups as the API has them, and their addresses in the app. */
import type { GroupRole, GroupVisibility, Joining, Posting } from "@rookery/domain/groups/Groups"
import type { mastodon } from "masto"

export interface Membership {
  readonly state: "banned" | "invited" | "member" | "none" | "requested"
  readonly role: GroupRole | null
  readonly standIn?: boolean
  readonly home: boolean
  readonly notify: boolean
  readonly unreadCount: number
  readonly lastReadId: string | null
  /** The newest post or reply. */
  readonly lastStatusId?: string | null
  readonly importantStatusIds?: ReadonlyArray<string>
}

export interface Group extends mastodon.v1.Account {
  readonly visibility: GroupVisibility
  readonly joining: Joining
  readonly posting?: Posting
  readonly rules: string
  readonly noteSource: string
  /** Null for visitors. */
  readonly membership: Membership | null
}

export interface Member extends mastodon.v1.Account {
  readonly groupRole: GroupRole
}

/** What a post says about its group. */
export type GroupName = Pick<Group, "acct" | "id">

export const groupOf = (post: mastodon.v1.Status): GroupName | undefined =>
  (post as { readonly group?: GroupName }).group

export const isInPrivateGroup = (post: mastodon.v1.Status): boolean =>
  post.visibility === "private" && groupOf(post) !== undefined

/** The id of a post's group, if that is private. */
export const privateGroupOf = (post: mastodon.v1.Status | undefined): string | undefined =>
  post !== undefined && isInPrivateGroup(post) ? groupOf(post)!.id : undefined

export const pathOfGroup = ({ acct }: Pick<Group, "acct">): string => `/groups/@${acct}`

export const isMember = ({ membership }: Group): boolean => membership?.state === "member"

export const mayRead = (group: Group): boolean => group.visibility === "public" || isMember(group)

export const mayStartThreads = (group: Group): boolean => group.posting !== "moderators" || moderates(group)

export const moderates = ({ membership }: Group): boolean =>
  membership?.role === "moderator" || membership?.role === "owner"
