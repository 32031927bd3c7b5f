/** The tables of trends. */
import type { Tables } from "../catalog/Table.ts"

export const trendTables: Tables = {
  trending_posts: {
    purpose: "The posts that trend now.",
    bound: "replaced",
    split: "both",
    erasure: "temporary",
    technical: "post_id author score"
  },
  trending_tags: {
    purpose: "The hashtags that trend now.",
    bound: "replaced",
    split: "both",
    erasure: "temporary",
    technical: "tag score accounts"
  },
  trending_links: {
    purpose: "The links that trend now.",
    bound: "replaced",
    split: "both",
    erasure: "temporary",
    technical: "link host score"
  },
  community_trends: {
    purpose: "The trending posts of each community of the follow graph.",
    bound: "replaced",
    split: "both",
    technical: "run community post_id score"
  },
  trend_progress: { purpose: "When trends were last computed.", bound: "fixed", technical: "computed_at is_partial" },
  trend_reviews: {
    purpose: "Moderators' decisions about trends.",
    bound: "forGood",
    erasure: { keptAs: "what the staff has blocked or reviewed" },
    technical: "kind key approved"
  }
}
