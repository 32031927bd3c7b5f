/** Describes what a front says about its own state. */
import {
  about,
  Count,
  Decimal,
  each,
  entity,
  Flag,
  list,
  object,
  optional,
  orNull,
  Text,
  Time
} from "../../http/Output.ts"

const away = () => about(list(Text), "The servers that do not respond")

const Histogram = entity("Histogram", "Counts of durations", () => ({
  bounds: about(list(Decimal), "In seconds"),
  buckets: about(list(Count), "Each counts the times up to its bound. The last one has the rest")
}))

export const Figures = entity(
  "Figures",
  "Counters of one process. Two answers with the same `started_at` give rates",
  () => ({
    started_at: Time,
    at: Time,
    ...each([
      "requests",
      "failed_requests",
      "refused_requests",
      "streams",
      "stream_events",
      "memory_bytes",
      "heap_bytes"
    ], Count),
    answer_seconds: Histogram,
    busy_seconds: Decimal,
    ...each(["published", "deliveries", "waiting_tasks"], about(Count, "0 unless the process is also a runner")),
    fanout_seconds: Histogram,
    oldest_task_seconds: Decimal,
    away: away()
  })
)

export const Overview = entity(
  "Overview",
  "What waits for the staff. Only admins get `problems`, `away`, `failing_jobs` and `last_backup_at`",
  () => ({
    ...each(["reports", "held_posts", "applications", "appeals"], Count),
    sign_up_hold: about(
      optional(object({
        active: Flag,
        ends_at: Time,
        networks: about(list(Text), "Empty for all networks"),
        surge_began_at: orNull(Time)
      })),
      "While open sign-ups need approval, and for some days after a surge"
    ),
    problems: about(
      optional(list(object({ ...each(["check", "kind", "subject", "text", "advice"], Text), since: Time }))),
      "What the checks of all processes have found"
    ),
    away: optional(away()),
    last_backup_at: about(optional(orNull(Time)), "When this cell's last complete backup was written, also by hand"),
    shut_off_webhooks: about(optional(Count), "Webhooks that the server has turned off. Only for the owner"),
    failing_jobs: about(
      optional(
        list(object({ name: Text, reason: about(orNull(Text), "Null for an overdue job"), succeeded_at: orNull(Time) }))
      ),
      "Of the process that answers"
    )
  })
)

export const Storage = entity("Storage", "The space that the server uses. Sizes are in bytes", () => ({
  disks: about(
    list(object({ folder: Text, ...each(["total_bytes", "free_bytes", "reserve_bytes"], Count) })),
    "Those with the media folder and the embedded database, on the machine that answers"
  ),
  ...each(["database_bytes", "media_bytes"], Count),
  unmeasured: about(Count, "Uploads whose size is not known yet"),
  accounts: list(object({ ...each(["id", "username"], Text), ...each(["bytes", "uploads"], Count) }))
}))

export const Readiness = entity("Readiness", "Whether a front can serve clients", () => ({
  ready: Flag,
  missing: about(list(Text), "What it needs and lacks"),
  degraded: about(list(Text), "What it lacks, but can do without"),
  error: optional(Text)
}))
