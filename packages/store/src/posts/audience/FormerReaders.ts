/** Who could read a post until a moment ago. They may still report it. All arguments are SQL. */
import { graceMinutes } from "@rookery/domain/moderation/Reports"
import { hasRow } from "../../db/Lookups.ts"
import { commentOn, isOpenToFollowers, stored } from "../AudienceSql.ts"

const graceStart = `now() - interval '${graceMinutes} minutes'`

/** Condition: the post exists, or was deleted less than `graceMinutes` ago. */
export const existedLately = (post: string): string =>
  `(${post}.deleted_at IS NULL OR ${post}.deleted_at > ${graceStart})`

/** The visibility that the post had before it was narrowed a moment ago, or NULL. */
export const recentVisibility = (post: string): string => `CASE
  WHEN (${post}.parts #>> '{narrowed,at}')::bigint > millis_of(${graceStart})
  THEN (${post}.parts #>> '{narrowed,from}')::smallint END`

const followsOrIsNamed = (account: string, post: string): string => `(
  coalesce(${post}.mentions, ${post}.parts -> 'groupMentions') @> jsonb_build_array(jsonb_build_object('id', ${account}::text))
  OR ${hasRow("follows", `follower = ${account} AND followee = ${post}.author AND active`)})`

/** Condition: the post was narrowed less than `graceMinutes` ago, and was written for the account until then. */
export const hadReader = (account: string, post: string): string => `coalesce(
  ${recentVisibility(post)} <= ${stored.unlisted}
  OR ${recentVisibility(post)} = ${stored.followers} AND ${followsOrIsNamed(account, post)}, false)`

/** Condition: the account reads the root of the comment `post`, or did until that was deleted or narrowed a moment ago. */
export const hadRootReader = (account: string, post: string): string => `EXISTS (
  SELECT FROM post_by_id(${commentOn(post)}) root WHERE ${existedLately("root")} AND (root.author = ${account}
    OR (${isOpenToFollowers("root")} OR ${recentVisibility("root")} IS NOT NULL) AND ${
      followsOrIsNamed(account, "root")
    }))`
