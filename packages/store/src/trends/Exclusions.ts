/**
 * What does not count for trends. Few accounts and posts are excluded, and small indexes have them. Reading those once
 * costs far less than looking up the author and the post of every use. Arguments are SQL.
 */
import type * as IndexBuild from "../db/online/IndexBuild.ts"

const isExcludedPost = "(sensitive OR (deleted_at IS NOT NULL))"

export const indexes: ReadonlyArray<IndexBuild.Definition> = [
  { name: "posts_not_trending", table: "posts", shape: `USING btree (id) WHERE ${isExcludedPost}` },
  { name: "accounts_not_discoverable", table: "accounts", shape: "USING btree (id) WHERE (NOT discoverable)" }
]

/** Selects those in the array `accounts` who are suspended, or whose row in `restrictions` meets the condition. */
export const sanctionedAmong = (accounts: string, restricted: string): string => `
  SELECT account FROM authors WHERE disabled AND account = ANY(${accounts})
  UNION SELECT account FROM restrictions WHERE (${restricted}) AND account = ANY(${accounts})`

export const discountedAccounts = "SELECT discounted_accounts()"

const discountedRowsMax = 1_000_000

/** A subquery with what discounted accounts did. `select` reads the rows of the account `newcomer`. */
export const byDiscounted = (select: string): string => `(
  SELECT own.* FROM discounted_accounts() newcomer CROSS JOIN LATERAL (${select} OFFSET 0) own LIMIT ${discountedRowsMax})`

const authors = "ARRAY(SELECT author FROM recent)"

/** Conditions on a row of the CTE `recent (post_id, author)`, which has uses of hashtags or links. */
export const isCountedUse = `author NOT IN (${sanctionedAmong(authors, "limited OR sensitized")})
  AND author NOT IN (${discountedAccounts})
  AND post_id NOT IN (SELECT id FROM posts WHERE ${isExcludedPost} AND id = ANY(ARRAY(SELECT post_id FROM recent)))`

export const isByDiscoverable =
  `author NOT IN (SELECT id FROM accounts WHERE NOT discoverable AND id = ANY(${authors}))`
