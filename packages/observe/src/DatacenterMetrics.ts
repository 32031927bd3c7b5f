/** The metrics of a server with several datacenters. Metrics.ts exports them too. */
import { seconds, sizes } from "./Buckets.ts"
import { counter, counters, gauge, gauges, histogram, histograms } from "./Counters.ts"

// Between datacenters
export const linkUp = gauges(
  "rookery_link_up",
  "1 while another datacenter's NATS server answers, 0 while it does not",
  ["datacenter"]
)
export const linkPending = gauges(
  "rookery_link_pending",
  "Messages of another datacenter that this one has not read yet",
  ["datacenter"]
)
export const linkMessages = counters("rookery_link_messages_total", "Messages between datacenters", ["direction"])
export const linkRefused = counters(
  "rookery_link_refused_total",
  "Messages of another datacenter that cannot be used",
  ["datacenter"]
)
export const forwardedRequests = counters(
  "rookery_forwarded_requests_total",
  "Requests forwarded to the datacenter that owns their account",
  ["datacenter", "result"]
)
export const linkRequests = counters("rookery_link_requests_total", "Requests over NATS to another datacenter", [
  "datacenter",
  "result"
])

// Gossip
export const gossipRows = gauge(
  "rookery_gossip_outbox_rows",
  "Changes not yet sent to other datacenters, at the last check"
)
export const gossipOldestSeconds = gauge(
  "rookery_gossip_outbox_oldest_seconds",
  "Age of the oldest change not yet sent to other datacenters"
)
export const gossipShipped = counters("rookery_gossip_shipped_total", "Changes sent to other datacenters", ["to"])
export const gossipShippedBatch = histogram(
  "rookery_gossip_shipped_batch",
  "Changes in one message to other datacenters",
  sizes
)
export const gossipShippedBytes = counter(
  "rookery_gossip_shipped_bytes_total",
  "Bytes of messages to other datacenters; each message counts once"
)
export const gossipApplied = counters(
  "rookery_gossip_applied_total",
  "Changes of another datacenter that were applied",
  ["datacenter"]
)
export const gossipAppliedBatch = histogram("rookery_gossip_applied_batch", "Changes in one transaction", sizes)
export const gossipDelaySeconds = histograms(
  "rookery_gossip_delay_seconds",
  "Time from the creation of a remote post until it is applied here",
  ["datacenter"],
  [...seconds, 30, 60, 300]
)
export const gossipRefused = counters(
  "rookery_gossip_refused_total",
  "Refused messages of another datacenter; the table gossip_refused has them",
  ["datacenter", "reason"]
)
export const gossipFailures = counters(
  "rookery_gossip_failures_total",
  "Failed attempts to apply messages; they are repeated",
  ["datacenter"]
)
export const gossipWaitingSeconds = gauges(
  "rookery_gossip_waiting_seconds",
  "How long private posts, follows or notifications have waited for their sender's restrictions; the reason is a table that cannot be copied, or unreachable",
  ["datacenter", "reason"]
)
export const datacenterUnsupported = gauges(
  "rookery_datacenter_unsupported",
  "1 while another datacenter reports a process that is older than the previous release",
  ["datacenter"]
)
export const gossipCompared = counters("rookery_gossip_compared_total", "Ranges compared with another datacenter", [
  "datacenter",
  "result"
])
export const gossipRepaired = counters(
  "rookery_gossip_repaired_total",
  "Changes requested from another datacenter because a range differed",
  ["datacenter", "kind"]
)

// Content of remote posts
export const remoteContentCacheHits = counter(
  "rookery_remote_content_cache_hits_total",
  "Contents of remote posts found in the cache"
)
export const remoteContentCacheMisses = counter(
  "rookery_remote_content_cache_misses_total",
  "Contents of remote posts missing in the cache"
)
export const remoteContentFetches = counters(
  "rookery_remote_content_fetches_total",
  "Contents of remote posts fetched from their owner",
  ["datacenter", "result"]
)
export const remoteContentPrefetches = counter(
  "rookery_remote_content_prefetches_total",
  "Contents of remote posts fetched before anybody read them"
)
export const remoteSearchTextFetches = counters(
  "rookery_remote_search_text_fetches_total",
  "Remote posts whose text was fetched for search",
  ["datacenter"]
)
export const remoteContentUnavailable = counter(
  "rookery_remote_content_unavailable_total",
  "Posts left out of an answer because their content did not arrive in time"
)
