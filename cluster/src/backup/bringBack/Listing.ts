/** Tells the operator what would return, who has deleted it, and what cannot return. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { type Plan, type Post, returning } from "@rookery/store/backup/bringBack/Plan"
import type { Medium } from "@rookery/store/backup/bringBack/Preparation"
import { counted } from "../../admin/Figures.ts"

/** Sums posts that have the same description. */
const linesOfPosts = (posts: ReadonlyArray<Post>, describe: (post: Post) => string): Array<string> =>
  [...Map.groupBy(posts, (post) => `${post.isRepost} ${describe(post)}`).values()]
    .map((alike) => `${counted(alike.length, alike[0]!.isRepost ? "repost" : "post")} ${describe(alike[0]!)}`)

const section = (title: string, lines: ReadonlyArray<string>): Array<string> =>
  lines.length === 0 ? [] : [`${title}:`, ...lines.map((line) => `  ${line}`)]

const aboutAccounts =
  "An account returns as it was in the backup, also if it was suspended since. It gets no scheduled " +
  "posts and no roles. It is a member of a private group only if that group returns in the same run."

export const aboutLogged = "Posts that were deleted through their author's account are not included. If an intruder " +
  'did that, run this again with --posts-of NAME, and change the password with "rookery accounts password NAME".'

/** Such as "1 account, 2 groups and 30 posts". */
export const summaryOf = ({ accounts, posts }: Plan): string => {
  const nouns = [
    ...returning(accounts).map(({ isGroup }) => isGroup ? "group" : "account"),
    ...returning(posts).map(({ isRepost }) => isRepost ? "repost" : "post")
  ]
  const counts = Array.from(Map.groupBy(nouns, (noun) => noun), ([noun, all]) => counted(all.length, noun))
  return new Intl.ListFormat("en-GB").format(counts)
}

export const linesOf = (
  { accounts, posts }: Plan,
  lost: ReadonlyArray<Medium>,
  usernames: ReadonlyMap<AccountId, string>
): ReadonlyArray<string> => {
  const titleOf = ({ isGroup, username }: Plan["accounts"][number]) =>
    `the ${isGroup ? "group" : "account"} ${username}`
  const authorOf = ({ author }: Post) => `of ${usernames.get(author) ?? author}`
  return [
    ...section("these would return", [
      ...returning(accounts).map((one) =>
        `${titleOf(one)}, deleted by ${one.deletedBy} at ${one.deletedAt.toISOString()}`
      ),
      ...linesOfPosts(returning(posts), (post) => `${authorOf(post)}, deleted by ${post.deletedBy}`)
    ]),
    ...section("these are skipped", [
      ...accounts.flatMap((one) => one.obstacle === null ? [] : `${titleOf(one)}: ${one.obstacle}`),
      ...linesOfPosts(
        posts.filter(({ obstacle }) => obstacle !== null),
        (post) => `${authorOf(post)}: ${post.obstacle}`
      )
    ]),
    ...section(
      "the backup lacks these media, so they do not return",
      lost.map(({ objects, shownBy }) => `${objects[0]}, of ${shownBy}`)
    ),
    ...returning(accounts).some(({ isGroup }) => !isGroup) ? [aboutAccounts] : []
  ]
}
