/** The work that waits for `NewcomerReviews.ts`, as SQL. */

/** Delivered mentions of a surge to which the crowd's allowance has not been applied. Follows `FROM`. */
export const unreviewed = "newcomer_mentions WHERE NOT held AND NOT in_crowd AND sender >= (SELECT surge_first_id())"

export const hasWork =
  `EXISTS (SELECT FROM newcomer_releases) OR (SELECT sender FROM ${unreviewed} ORDER BY sender LIMIT 1) IS NOT NULL`
