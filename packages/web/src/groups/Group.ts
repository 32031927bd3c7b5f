/** Groups as the API has them, and their addresses in the app. */
import type { Entity, Post } from "../api/Api.ts"

export type Membership = NonNullable<Group["membership"]>

export type Group = Entity<"Group">

export type Member = Entity<"GroupMember">

/** What a post says about its group. */
export type GroupName = Pick<Group, "acct" | "id">

export const groupOf = (post: Post): GroupName | undefined => post.group

export const isInPrivateGroup = (post: Post): boolean => post.visibility === "private" && groupOf(post) !== undefined

/** The id of a post's group, if that is private. */
export const privateGroupOf = (post: Post | undefined): string | undefined =>
  post !== undefined && isInPrivateGroup(post) ? groupOf(post)!.id : undefined

export const pathOfGroup = ({ acct }: Pick<Group, "acct">): string => `/groups/@${acct}`

export const isMember = ({ membership }: Group): boolean => membership?.state === "member"

export const mayRead = (group: Group): boolean => group.visibility === "public" || isMember(group)

export const mayStartThreads = (group: Group): boolean => group.posting !== "moderators" || moderates(group)

export const moderates = ({ membership }: Group): boolean =>
  membership?.role === "moderator" || membership?.role === "owner"
