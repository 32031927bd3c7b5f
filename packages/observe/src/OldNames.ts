/**
 * Names that a release had, each with today's name. They keep working. Add a row whenever you rename something;
 * `test/releases/names.test.ts` fails if a name disappears.
 */

export const oldNames = {
  settings: {
    EDGE_SECONDS: "EDGE_CACHE_SECONDS",
    EDGE_STALE_SECONDS: "EDGE_CACHE_STALE_SECONDS",
    VIEWS_MILLIS: "VIEW_COUNT_FLUSH_MILLIS",
    PAST_DAYS: "ARCHIVE_AFTER_DAYS",
    REMOTE_COPIES_MAX: "REMOTE_CONTENT_CACHE_MAX",
    REMOTE_COPY_DAYS: "REMOTE_CONTENT_CACHE_DAYS",
    REMOTE_FETCH_AHEAD_READERS: "REMOTE_PREFETCH_FOLLOWERS"
  },
  commands: {
    "rookery past": "rookery archive"
  },
  routes: {
    "GET /metrics on PORT": "GET /metrics on OPS_PORT"
  },
  metrics: {
    rookery_audience_hits_total: "rookery_follower_cache_hits_total",
    rookery_audience_loads_total: "rookery_follower_cache_loads_total",
    rookery_content_absent_total: "rookery_remote_content_unavailable_total",
    rookery_content_ahead_total: "rookery_remote_content_prefetches_total",
    rookery_content_asked_total: "rookery_remote_content_fetches_total",
    rookery_content_copies_hits_total: "rookery_remote_content_cache_hits_total",
    rookery_content_copies_misses_total: "rookery_remote_content_cache_misses_total",
    rookery_events_total: "rookery_live_events_total",
    rookery_link_asks_total: "rookery_link_requests_total",
    rookery_notices_total: "rookery_notifications_total",
    rookery_passed_total: "rookery_forwarded_requests_total",
    rookery_past_bytes_after: "rookery_archive_bytes_after",
    rookery_past_bytes_before: "rookery_archive_bytes_before",
    rookery_past_chunk_hits_total: "rookery_archive_chunk_hits_total",
    rookery_past_chunk_loads_total: "rookery_archive_chunk_loads_total",
    rookery_past_failures_total: "rookery_archive_failures_total",
    rookery_past_lost_total: "rookery_archive_lost_total",
    rookery_past_months_waiting: "rookery_archive_months_waiting",
    rookery_past_posts: "rookery_archive_posts",
    rookery_past_steps_total: "rookery_archive_steps_total",
    rookery_ring_hits_total: "rookery_feed_cache_hits_total",
    rookery_ring_loads_total: "rookery_feed_cache_loads_total",
    rookery_search_fetched_total: "rookery_remote_search_text_fetches_total",
    rookery_transitions_total: "rookery_fanout_mode_changes_total"
  }
} as const

type Kind = keyof typeof oldNames

export type OldName = { [K in Kind]: keyof (typeof oldNames)[K] }[Kind]

const newNames = Object.assign({}, ...Object.values(oldNames)) as Readonly<Record<OldName, string>>

/** Returns the old names of one kind that became `name`. */
export const oldNamesOf = (kind: Kind, name: string): ReadonlyArray<OldName> =>
  (Object.keys(oldNames[kind]) as ReadonlyArray<OldName>).filter((old) => newNames[old] === name)

export const deprecationOf = (old: OldName): string => `${old} is deprecated: use ${newNames[old]}`

const warned = new Set<string>()

/**
 * Warns once in each process that an old name was used. `more` continues the sentence. It writes to standard error,
 * since scripts read the output of commands.
 */
export const warnOnce = (old: OldName, more = ""): void => {
  const warning = `rookery: ${deprecationOf(old)}${more}`
  if (!warned.has(warning)) console.error(warning)
  warned.add(warning)
}
