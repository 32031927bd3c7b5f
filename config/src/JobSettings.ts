/** The settings of background jobs. */
import { integer, text } from "./Setting.ts"

export const searchAndTrends = {
  searchIndexMillis: integer("SEARCH_INDEX_MILLIS", 50, 600_000, {
    fallback: 3_000,
    doc:
      "The pause between two updates of the search index, in milliseconds. If the pause has passed, a new post is added within a second"
  }),
  searchMillisMax: integer("SEARCH_MILLIS_MAX", 100, 8_000, {
    fallback: 2_000,
    doc:
      "Time limit for one page of search results, in milliseconds. Then the page shows the posts found so far, and the next page continues"
  }),
  trendsMillis: integer("TRENDS_MILLIS", 1_000, 86_400_000, {
    fallback: 60_000,
    doc:
      "How often trends are computed, in milliseconds. If a computation takes over 0.1 s, up to four of five rounds are skipped, for a pause of at most five minutes. While nothing trends and nobody writes, up to nine of ten rounds are skipped"
  }),
  trendsHalfLifeMillis: integer("TRENDS_HALF_LIFE_MILLIS", 60_000, 604_800_000, {
    fallback: 21_600_000,
    doc:
      "Half-life of trends, in milliseconds. After this time, the use of a tag and the score of a post count only half"
  }),
  trendsAccountsMin: integer("TRENDS_ACCOUNTS_MIN", 2, 1_000_000, {
    fallback: 3,
    doc: "Minimum number of accounts that must use a tag, or like or repost a post, to make it a trend"
  })
}

export const graph = {
  graphRunAt: text("GRAPH_RUN_AT", {
    fallback: "03:00",
    allowed: "a time of day in UTC such as 03:00, or off",
    pattern: /^(off|([01][0-9]|2[0-3]):[0-5][0-9])$/,
    lengthMax: 5,
    doc: "When influence and communities of all accounts are computed each day"
  }),
  graphFollowsMax: integer("GRAPH_FOLLOWS_MAX", 1_000, 1_000_000_000, {
    fallback: 20_000_000,
    doc:
      "Maximum number of follows for which a runner computes influence and communities. Allow 80 MB of memory per million"
  })
}
