/** Who could read a post until it was narrowed a moment ago. They may still report it. All arguments are SQL. */
import { graceMinutes } from "@rookery/domain/moderation/Reports"
import { hasRow } from "../../db/Lookups.ts"
import { stored } from "../AudienceSql.ts"

/** The visibility that the post had before it was narrowed a moment ago, or NULL. */
export const recentVisibility = (post: string): string => `CASE
  WHEN (${post}.parts #>> '{narrowed,at}')::bigint > millis_of(now() - interval '${graceMinutes} minutes')
  THEN (${post}.parts #>> '{narrowed,from}')::smallint END`

/** Condition: the post was narrowed less than `graceMinutes` ago, and was written for the account until then. */
export const hadReader = (account: string, post: string): string => `coalesce(
  ${recentVisibility(post)} <= ${stored.unlisted} OR ${recentVisibility(post)} = ${stored.followers} AND (
    ${post}.parts -> 'groupMentions' @> jsonb_build_array(jsonb_build_object('id', ${account}::text))
    OR ${hasRow("follows", `follower = ${account} AND followee = ${post}.author AND active`)}), false)`
