/**
 * The questions of domain/posts/Audience.ts as SQL conditions. No other module knows the numbers in the column
 * `visibility`. They are literals, not parameters, so that the planner can match partial indexes. SQL functions
 * and triggers have the same conditions in `audience/functions.sql`.
 *
 * All arguments are SQL. `row` names a row with that column, in `posts`, `post_tags` or `post_search`, and may be left
 * out if the statement has only one. `post` must also have `parts`, as jsonb or as text.
 */
import { visibilityNumber } from "@rookery/domain/posts/Post"
import { hasRow } from "../db/Lookups.ts"

/** Values for the column. */
export const stored = {
  public: visibilityNumber("public"),
  unlisted: visibilityNumber("unlisted"),
  followers: visibilityNumber("private"),
  /** Direct messages, posts with a mark (Audience.ts), and tombstones that do not tell who could see the post. */
  narrowest: visibilityNumber("direct")
} as const

const visibilityIs = (comparison: string) => (row?: string): string =>
  `(${row === undefined ? "" : `${row}.`}visibility ${comparison})`

/** The server may offer it to strangers. */
export const isPublic = visibilityIs(`= ${stored.public}`)

/** Everybody may read it. */
export const isOpen = visibilityIs(`<= ${stored.unlisted}`)

export const isFollowersOnly = visibilityIs(`= ${stored.followers}`)

/** Every follower of its author may read it. */
export const isOpenToFollowers = visibilityIs(`<= ${stored.followers}`)

/** It also holds for comments and "only me". Prefer {@link isMessage} or {@link isInPrivateGroup}. */
export const isMessageOrInPrivateGroup = visibilityIs(`= ${stored.narrowest}`)

/** The group of the post, or NULL. The index `posts_of_group` has this expression. */
export const groupOf = (post: string): string => `(${post}.parts::jsonb ->> 'group')::bigint`

export const isInGroup = (post: string): string => `(${groupOf(post)} IS NOT NULL)`

/** The root of a comment, or NULL. */
export const commentOn = (post: string): string => `(${post}.parts::jsonb ->> 'commentOn')::bigint`

export const isComment = (post: string): string => `(${commentOn(post)} IS NOT NULL)`

export const isOnlyMe = (post: string): string => `(${post}.parts::jsonb -> 'onlyMe' IS NOT NULL)`

/** It is in a group, a comment, or "only me". */
export const hasMark = (post: string): string => `has_audience_mark(${post}.parts::jsonb)`

export const isMessage = (post: string): string => `(${isMessageOrInPrivateGroup(post)} AND NOT ${hasMark(post)})`

export const isInPrivateGroup = (post: string): string => `(${isMessageOrInPrivateGroup(post)} AND ${isInGroup(post)})`

/** The followers of its author get it. */
export const reachesFollowers = (post: string): string => `(${isOpenToFollowers(post)} AND NOT ${isInGroup(post)})`

/** The same, as Postgres writes the condition of an index. */
export const reachesFollowersInCatalog = `${isOpenToFollowers()} AND (((parts ->> 'group'::text))::bigint IS NULL)`

/** With `active` in the `WHERE`, the planner may choose a partial index, and pass all of the account's follows in it. */
export const follows = (account: string, followee: string): string =>
  `((SELECT active FROM follows WHERE follower = ${account} AND followee = ${followee}) IS TRUE)`

/** The members of a group are the followers of its account. */
export const isMember = (account: string, group: string): string => follows(account, group)

/** The account is a moderator or an owner of the group. */
export const moderates = (
  account: string,
  group: string
): string => `(EXISTS (SELECT FROM group_roles given WHERE given.group_id = ${group} AND given.account = ${account})
    AND ${isMember(account, group)})`

/** The account may read the root of the comment `post`. `withoutRoot` is the result if the root has no row here. */
export const readsRootOf = (account: string, post: string, withoutRoot = "false"): string =>
  `coalesce(reads_comments_on(${account}, ${commentOn(post)}), ${withoutRoot})`

/** For `withoutRoot`, where the rules decide again later: another datacenter may have the root. */
export const hasRemoteRoot = (post: string): string => `coalesce(is_remote(${commentOn(post)}), false)`

/** The row `post` of `posts` is written for the account. Blocks, mutes and suspensions are the caller's business. */
export const isInAudience = (
  account: string,
  post: string,
  withoutRoot?: string
): string => `(${isOpen(post)} OR CASE WHEN ${isInGroup(post)} THEN ${isMember(account, groupOf(post))}
    WHEN ${post}.author = ${account} THEN true
    WHEN ${hasMark(post)} THEN ${readsRootOf(account, post, withoutRoot)}
    ELSE ${hasRow("post_mentions named", `named.account = ${account} AND named.post_id = ${post}.id`)}
      OR (${isFollowersOnly(post)} AND ${follows(account, `${post}.author`)}) END)`

/** The same, for notifications. If another datacenter has the root, a remote comment's part `rootAuthor` stands in for it. */
export const isKnownReader = (account: string, post: string): string =>
  isInAudience(
    account,
    post,
    `${hasRemoteRoot(post)} AND ${follows(account, `(${post}.parts::jsonb ->> 'rootAuthor')::bigint`)}`
  )

/** The post with this id is by the account, or mentions it now. */
export const namesOrIsBy = (post: string, account: string): string => `EXISTS (SELECT FROM post_by_id(${post}) p
  WHERE p.author = ${account} OR p.mentions @> jsonb_build_array(jsonb_build_object('id', ${account}::text)))`

/** The sorted ids of the people in the message `a`, including its author. The statement must have `named_people`. */
export const peopleOfMessage =
  "ARRAY(SELECT a.author UNION SELECT n.account FROM named_people n WHERE n.post_id = a.id ORDER BY 1)"
