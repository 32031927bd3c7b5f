/** Settings of fan-out, and of the memory of runners. */
import { fraction, integer } from "./Setting.ts"

export const fanout = {
  fanoutPushThreshold: integer("FANOUT_PUSH_THRESHOLD", 1, 100_000_000, {
    fallback: 10_000,
    doc: "Local follower count at which an author's posts are pulled by readers instead of pushed to them"
  }),
  fanoutDemoteShare: fraction("FANOUT_DEMOTE_SHARE", 0.1, 1, {
    fallback: 0.7,
    doc: "Fraction of the threshold below which an author's posts are pushed again"
  }),
  residentTimelinesMax: integer("RESIDENT_TIMELINES_MAX", 100, 10_000_000, {
    fallback: 100_000,
    doc: "Maximum number of home timelines in the memory of one runner. Each takes about 13 kB"
  }),
  feedCacheMegabytesMax: integer("FEED_CACHE_MEGABYTES_MAX", 0, 8_000, {
    fallback: 64,
    doc:
      "Memory of one runner for the ids of pulled posts. An author takes up to 10 kB. Evicted ids are read from Postgres"
  }),
  recentIdsMegabytesMax: integer("RECENT_IDS_MEGABYTES_MAX", 0, 4_000, {
    fallback: 64,
    doc:
      "Memory of one runner for the recent post ids of all authors, from which it builds the home timelines of rare readers. A post takes 12 bytes, and an account 8. 0 turns this off"
  }),
  deliveryLingerMillis: integer("DELIVERY_LINGER_MILLIS", 0, 2_000, {
    fallback: 500,
    doc: "Longest time that a busy runner holds deliveries back to send fewer messages. An idle runner never waits"
  }),
  graphMegabytesMax: integer("GRAPH_MEGABYTES_MAX", 2, 8_000, {
    fallback: 256,
    doc: "Memory limit of each runner's follow graph cache, in MB. A follow takes about 10 bytes"
  }),
  residentEntitiesMax: integer("RESIDENT_ENTITIES_MAX", 1_000, 10_000_000, {
    fallback: 100_000,
    doc:
      "Maximum number of actors in the memory of one runner. Each takes about 17 kB. At the limit, new ones are refused"
  })
}
