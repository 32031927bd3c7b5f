/** All metrics of the project. Times are in seconds, as Prometheus recommends. */
import { seconds, sizes } from "./Buckets.ts"
import { counter, counters, gauge, gauges, histogram, histograms } from "./Counters.ts"

export * from "./DatacenterMetrics.ts"

// The process
export const processRole = gauges("rookery_process_role", "1 for each role of this process: front, runner", ["role"])
export const processStart = gauge("rookery_process_start_time_seconds", "When this process started, in Unix time")
export const cpuSeconds = counter("rookery_process_cpu_seconds_total", "CPU time of all threads")
export const memoryBytes = gauge("rookery_process_memory_bytes", "Resident memory")
export const heapBytes = gauge("rookery_process_heap_bytes", "Used part of the JavaScript heap")
export const heapBytesMax = gauge(
  "rookery_process_heap_limit_bytes",
  "Size of the JavaScript heap at which the process crashes"
)
export const busySeconds = counter("rookery_event_loop_busy_seconds_total", "Time in which the event loop did not wait")
export const eventLoopDelay = histogram(
  "rookery_event_loop_delay_seconds",
  "How late a timer runs; new requests wait as long",
  seconds
)
export const gcSeconds = histogram("rookery_gc_pause_seconds", "Pauses for garbage collection", seconds)
export const traceExports = counters("rookery_trace_exports_total", "Attempts to send spans to the collector", [
  "result"
])
export const frontsNeeded = gauge(
  "rookery_fronts_needed",
  "Fronts that the load of this process needs; add up all processes"
)
export const runnersNeeded = gauge(
  "rookery_runners_needed",
  "Runners that the load of this process needs; add up all processes"
)

// Background jobs. Prometheus uses the label `job` itself.
export const jobLastSuccess = gauges(
  "rookery_job_last_success_time_seconds",
  "When a background job of this process last succeeded, in Unix time; 0 if it has not yet",
  ["name"]
)
export const jobInterval = gauges(
  "rookery_job_interval_seconds",
  "Usual pause between two rounds of a background job; 0 if it waits for work",
  ["name"]
)
export const jobOverdue = gauges(
  "rookery_job_overdue_seconds",
  "How long a background job has been running or failing without a success",
  ["name"]
)
export const jobFailures = counters("rookery_job_failures_total", "Failed rounds and items of a background job", [
  "name"
])

// Postgres
export const postgresOperations = counters("rookery_postgres_operations_total", "Operations on Postgres that ended", [
  "operation"
])
export const postgresSeconds = counters(
  "rookery_postgres_seconds_total",
  "Time of operations on Postgres, with waits for a connection",
  ["operation"]
)
export const postgresActive = gauge(
  "rookery_postgres_operations_active",
  "Operations that run or wait for a connection"
)
export const poolConnectionsMax = gauge("rookery_postgres_pool_size", "Most connections in the pool of this process")
export const poolWaitSeconds = counter(
  "rookery_postgres_pool_wait_seconds_total",
  "Estimated time that operations waited for a connection"
)
export const poolQueued = gauge(
  "rookery_postgres_pool_queued_requests",
  "Requests outside the core routes that wait for a connection"
)
export const poolRefused = counters(
  "rookery_postgres_pool_refused_total",
  "Requests refused because their route waited too long for connections",
  ["route"]
)
export const heavyReads = counters(
  "rookery_postgres_heavy_reads_total",
  "Reads that may use a replica, by the server that answered and the reason. Only counted with replicas",
  ["server", "reason"]
)
export const replicaUp = gauges("rookery_postgres_replica_up", "1 while a read replica takes reads", ["replica"])
export const replicaLagSeconds = gauges(
  "rookery_postgres_replica_lag_seconds",
  "Age of the last commit on a read replica that is behind; otherwise 0",
  ["replica"]
)
export const replicaLagBytes = gauges(
  "rookery_postgres_replica_lag_bytes",
  "WAL of the primary that a read replica has not replayed",
  ["replica"]
)

// Fan-out
export const deliveries = counter("rookery_deliveries_total", "Posts added to home timelines in memory")
export const deliveryBatches = counter("rookery_delivery_batches_total", "Messages sent to timeline shards by fan-out")
export const batchRecords = histogram("rookery_delivery_batch_records", "Posts in one fan-out message", sizes)
export const deliveryFailures = counter(
  "rookery_delivery_failures_total",
  "Posts in fan-out messages that failed and are sent again"
)
export const outboxRows = gauge("rookery_outbox_rows", "Outbox rows not yet done, at the last check")
export const outboxOldestSeconds = gauge("rookery_outbox_oldest_seconds", "Age of the oldest outbox row not yet done")
export const outboxSwept = counter(
  "rookery_outbox_swept_total",
  "Outbox rows that were processed again after their process ended"
)
export const fanoutSeconds = histogram(
  "rookery_fanout_seconds",
  "Time from the acknowledgement of a post until the last timeline shard has it",
  seconds
)
export const fanoutModeChanges = counters("rookery_fanout_mode_changes_total", "Changes of an author's fan-out mode", [
  "to"
])

// Publishing, queues and the follow graph
export const searchIndexed = counter(
  "rookery_search_indexed_total",
  "Posts added to the search index, or updated in it"
)
export const published = counter("rookery_published_total", "Posts acknowledged")
export const authorStarts = counter("rookery_author_starts_total", "Author actors started")
export const scheduledPosts = counters("rookery_scheduled_posts_total", "Attempts to publish scheduled posts", [
  "result"
])
export const mediaConversions = counters("rookery_media_conversions_total", "Attempts to convert video and audio", [
  "result"
])
export const pushMessages = counters("rookery_push_messages_total", "Attempts to send Web Push messages", ["result"])
export const webhookDeliveries = counters(
  "rookery_webhook_deliveries_total",
  "Attempts to deliver webhooks, and events that were dropped from a full or old queue",
  ["result"]
)
export const activityMails = counters(
  "rookery_activity_mails_total",
  "Attempts to send digests and mails about notifications",
  ["result"]
)
export const linkPreviews = counters("rookery_link_previews_total", "Attempts to fetch a page for a link preview", [
  "result"
])
export const publishGroupSize = histogram("rookery_publish_group_size", "Posts in one group commit", sizes)
export const followerCacheLoads = counter(
  "rookery_follower_cache_loads_total",
  "Follower lists loaded from Postgres to deliver a post"
)
export const followerCacheHits = counter(
  "rookery_follower_cache_hits_total",
  "Follower lists that an author's actor took from the cache, also those that came with the commit of a post"
)
export const graphLists = gauge("rookery_graph_lists", "Lists of the follow graph in memory")
export const graphMemory = gauge("rookery_graph_bytes", "Memory of the follow graph's lists, in bytes")
export const graphListsLoaded = counter(
  "rookery_graph_lists_loaded_total",
  "Lists of the follow graph loaded from Postgres"
)
export const engagements = gauge("rookery_engagements", "Recent likes, reposts and replies in memory")
export const engagementMemory = gauge("rookery_engagement_bytes", "Memory of recent engagements, in bytes")
export const forYouLists = counters("rookery_for_you_lists_total", "First pages of the For you timeline", ["kind"])
export const idMintRefusals = counter(
  "rookery_id_mint_refusals_total",
  "Ids refused because the process had no valid machine lease"
)

// Timelines
export const residentTimelines = gauge("rookery_resident_timelines", "Home timelines held in memory")
export const windowLoads = counter("rookery_window_loads_total", "Home timelines loaded into memory")
export const windowExtensions = counter(
  "rookery_window_extensions_total",
  "Home timelines whose older entries were loaded after their first page"
)
export const windowsFromRecentIds = counter(
  "rookery_windows_from_recent_ids_total",
  "Loads and extensions of home timelines that the index of recent post ids answered"
)
export const recentIdsBytes = gauge("rookery_recent_ids_bytes", "Memory in use by the index of recent post ids")
export const windowHits = counter("rookery_window_hits_total", "Reads that found their home timeline in memory")
export const windowEvictions = counter("rookery_window_evictions_total", "Home timelines dropped from memory")
export const windowsOfAwayPeople = counter(
  "rookery_away_windows_dropped_total",
  "Home timelines that an overloaded runner dropped because their readers are inactive"
)
export const pagesFromMemory = counter(
  "rookery_pages_from_memory_total",
  "Pages of home timelines answered from memory alone"
)
export const pagesFromDatabase = counter(
  "rookery_pages_from_database_total",
  "Pages of home timelines that needed Postgres"
)
export const feedCacheLoads = counter("rookery_feed_cache_loads_total", "Feed caches of pulled authors loaded")
export const feedCacheEvictions = counter(
  "rookery_feed_cache_evictions_total",
  "Feed caches of pulled authors dropped at the memory limit"
)
export const feedCacheHits = counter(
  "rookery_feed_cache_hits_total",
  "Reads that found a pulled author's feed cache in memory"
)
export const snapshotFailures = counter(
  "rookery_snapshot_failures_total",
  "Timeline snapshots that could not be read or written"
)
export const pauses = counter("rookery_pauses_total", "Pauses of this process that were longer than its locks allow")

// Live events and streams
export const sessions = gauge("rookery_sessions", "Connected people on the timeline shards of this process")
export const liveEvents = counter("rookery_live_events_total", "Live events sent to fronts")
export const notificationsDelivered = counter("rookery_notifications_total", "Notifications sent to timeline shards")
export const streams = gauge("rookery_streams", "Open WebSockets and event streams of this front")
export const streamEvents = counter("rookery_stream_events_total", "Events written to clients' streams")
export const streamsDropped = counters("rookery_streams_dropped_total", "Streams closed by this front", ["reason"])

// Front
export const httpRequests = counters("rookery_http_requests_total", "HTTP requests answered", ["route", "status"])
export const httpSeconds = histograms("rookery_http_seconds", "Time to answer an HTTP request", ["route"], seconds)
export const httpActive = gauge(
  "rookery_http_requests_active",
  "HTTP requests that have arrived and have no answer yet"
)
export const httpQueued = gauge(
  "rookery_http_reads_queued",
  "Reads that wait for earlier reads of the same client, or for the end of its pause"
)
export const rateLimited = counters("rookery_rate_limited_total", "Requests refused by rate limits", ["class", "limit"])
export const overloadLevel = gauge(
  "rookery_overload_level",
  "Level of overload of this front: 0 normal, 1 saving, 2 reduced, 3 core"
)
export const overloadRefused = counters(
  "rookery_overload_refused_total",
  "Requests refused because the front was overloaded",
  ["priority"]
)
export const sharedResults = counters(
  "rookery_shared_results_total",
  "Expensive results that were not fresh in this front",
  ["cache", "source"]
)
export const homeChecks = counters("rookery_home_checks_total", "Home timelines compared with the database", ["result"])
export const cacheChecks = counters("rookery_cache_checks_total", "Cached entries compared with the database", [
  "cache",
  "result"
])
export const authorPageHits = counter("rookery_author_page_hits_total", "Pages of profiles' posts answered from memory")
export const authorPageMisses = counter(
  "rookery_author_page_misses_total",
  "Pages of profiles' posts read from the database"
)
export const listCacheHits = counter("rookery_list_feed_hits_total", "Reads of list timelines whose list was in memory")
export const listCacheMisses = counter(
  "rookery_list_feed_misses_total",
  "Reads of list timelines whose list was loaded from the database"
)
export const renderCacheHits = counter("rookery_render_cache_hits_total", "Rendered posts found in the cache")
export const renderCacheMisses = counter(
  "rookery_render_cache_misses_total",
  "Posts that had to be loaded and rendered"
)
export const readBatchSize = histogram("rookery_read_batch_size", "Reads of home timelines in one message", sizes)
export const retries = counters("rookery_retries_total", "Messages to actors sent again", ["reason"])

// Archive
export const archiveBytesBefore = gauge(
  "rookery_archive_bytes_before",
  "Bytes of the archived months before compression, at the last check"
)
export const archiveBytesAfter = gauge("rookery_archive_bytes_after", "Bytes of the archived months now")
export const archivedPosts = gauge("rookery_archive_posts", "Posts in the archived months")
export const schemaChangesPending = gauge(
  "rookery_schema_changes_pending",
  "Indexes and tables that are still being built in the background after an upgrade"
)
export const archiveMonthsWaiting = gauge(
  "rookery_archive_months_waiting",
  "Months that are old enough to be archived, but are not archived yet"
)
export const archiveSteps = counters("rookery_archive_steps_total", "Steps done to archive old posts", ["step"])
export const archiveFailures = counter(
  "rookery_archive_failures_total",
  "Failed steps to archive old posts; they are repeated"
)
export const archiveChunkHits = counter("rookery_archive_chunk_hits_total", "Chunks of archived posts found in memory")
export const archiveChunkLoads = counter(
  "rookery_archive_chunk_loads_total",
  "Chunks of archived posts read from the database"
)
export const archiveLost = counter(
  "rookery_archive_lost_total",
  "Reads of archived posts whose text is lost: should be 0"
)

// Bus and dependencies
export const busMessages = counters("rookery_bus_messages_total", "Messages on the bus", ["direction"])
export const busMaybeLost = counters(
  "rookery_bus_maybe_lost_total",
  "Times that bus messages may have been lost for a subscriber",
  ["reason"]
)
export const breakersOpen = gauges("rookery_breakers_open", "Circuit breakers that are open", ["dependency"])
export const breakerOpenings = counters("rookery_breaker_openings_total", "Times that a circuit breaker opened", [
  "dependency"
])
export const breakerRefused = counters(
  "rookery_breaker_refused_total",
  "Calls that failed at once because a circuit breaker was open",
  ["dependency"]
)
export const throttled = counters(
  "rookery_throttled_total",
  "Messages that this front did not send because the runner refuses most of them",
  ["actor"]
)
export const runnersOverloaded = gauge(
  "rookery_runners_overloaded",
  "Runners at which the messages of this front wait too long"
)
export const problems = gauges("rookery_problems", "Problems that a check of this process has found", ["check"])
export const diskFree = gauges("rookery_disk_free_bytes", "Free space on the disk of a folder", ["folder"])
export const dependencyUp = gauges("rookery_dependency_up", "1 while a dependency answers, 0 while it does not", [
  "name"
])
