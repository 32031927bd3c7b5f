/**
 * A series with its values in good times and in the incident, in promtool's notation: `0+60x90` starts at 0 and adds 60
 * for 90 minutes.
 */
type Series = readonly [name: string, good: string, bad: string]

const gauge = (name: string, good: number, bad = good): Series => [name, `${good}+0x90`, `${bad}+0x90`]
/** The numbers are the increase in a minute. */
const counter = (name: string, good: number, bad = good): Series => [name, `0+${good}x90`, `0+${bad}x90`]

/** A counter whose labels the program learns from its first event. It has no series before, so it never shows 0. */
const lateCounter = (name: string, good: number, bad = good): Series => {
  const values = (step: number) => step === 0 ? "_x90" : `_x9 ${step}+${step}x81`
  return [name, values(good), values(bad)]
}

const role = (name: string) => `rookery_process_role{role="${name}"}`

/** A histogram whose values move from the bucket `fast` to the bucket `slow`. */
const slower = (name: string, labels: string, fast: string, slow: string): ReadonlyArray<Series> =>
  [fast, slow, "+Inf"].map((le) => lateCounter(`${name}_bucket{${labels},le="${le}"}`, 100, le === fast ? 50 : 100))

/** For each alert, what must make it fire. */
export const incidents: Readonly<Record<string, ReadonlyArray<Series>>> = {
  RookeryNoFront: [[role("front"), "1+0x90", "1 stale"], gauge(role("runner"), 1)],
  RookeryNoRunner: [[role("runner"), "1+0x90", "1 stale"], gauge(role("front"), 1)],
  RookeryProcessDown: [gauge(`up{job="rookery"}`, 1, 0), gauge(`up{job="other"}`, 0)],
  RookeryProcessRestarts: [["rookery_process_start_time_seconds", "1+0x80 2+0x10", "0+60x90"]],
  RookeryPostgresDown: [
    gauge(`rookery_dependency_up{name="postgres"}`, 1, 0),
    gauge(`rookery_dependency_up{name="bus"}`, 0)
  ],
  RookeryDependencyDown: [gauge(`rookery_dependency_up{name="bus"}`, 1, 0)],
  RookeryRequestsFail: [
    lateCounter(`rookery_http_requests_total{status="404"}`, 1_000),
    lateCounter(`rookery_http_requests_total{status="503"}`, 5, 50)
  ],
  RookeryHomeSlow: slower("rookery_http_seconds", `route="/api/v1/timelines/home"`, "0.1", "2.5"),
  RookeryOverloaded: [gauge("rookery_overload_level", 1, 2)],
  RookeryNeedsFronts: [gauge("rookery_fronts_needed", 0.9, 1.2), gauge(role("front"), 1)],
  RookeryNeedsRunners: [gauge("rookery_runners_needed", 0.9, 1.2), gauge(role("runner"), 1)],
  RookeryDeliveryLate: [gauge("rookery_outbox_oldest_seconds", 2, 60)],
  RookeryPoolFull: [counter("rookery_postgres_pool_wait_seconds_total", 5, 200)],
  RookeryReplicaUnused: [
    gauge(`rookery_postgres_replica_up{replica="1"}`, 1),
    gauge(`rookery_postgres_replica_up{replica="2"}`, 1, 0)
  ],
  RookeryHeapFull: [gauge("rookery_process_heap_bytes", 50, 90), gauge("rookery_process_heap_limit_bytes", 100)],
  RookeryBreakerOpen: [counter(`rookery_breaker_refused_total{dependency="media"}`, 0, 3)],
  RookeryRunnerSilent: [
    gauge(`rookery_breakers_open{dependency="runners"}`, 0, 1),
    gauge(`rookery_breakers_open{dependency="redis"}`, 1)
  ],
  RookeryRunnerOverloaded: [gauge("rookery_runners_overloaded", 0, 1), lateCounter("rookery_throttled_total", 0)],
  RookeryRunnerPaused: [["rookery_pauses_total", "1+0x90", "0+0x85 1+0x5"]],
  RookeryJobOverdue: [
    // Only the runner that holds a singleton reports it. This one lost it while the job was failing.
    [`rookery_job_overdue_seconds{instance="a",name="sanctions"}`, "400+0x10 stale", "400+0x10 stale"],
    [`rookery_job_interval_seconds{instance="a",name="sanctions"}`, "2+0x10 stale", "2+0x10 stale"],
    gauge(`rookery_job_overdue_seconds{instance="b",name="sanctions"}`, 1, 400),
    gauge(`rookery_job_interval_seconds{instance="b",name="sanctions"}`, 2),
    // An hourly job that has failed once.
    gauge(`rookery_job_overdue_seconds{instance="b",name="video-work-folder"}`, 3_000),
    gauge(`rookery_job_interval_seconds{instance="b",name="video-work-folder"}`, 3_600),
    // Without Postgres most jobs fail, and that has its own alert.
    gauge(`rookery_job_overdue_seconds{instance="c",name="trends"}`, 3_000),
    gauge(`rookery_job_interval_seconds{instance="c",name="trends"}`, 60),
    gauge(`rookery_dependency_up{instance="c",name="postgres"}`, 0)
  ],
  RookeryJobFails: [[`rookery_job_failures_total{name="push"}`, "0+0x70 5+0x20", "0+1x90"]],
  RookeryProblem: [
    gauge(`rookery_problems{check="disk"}`, 0, 1),
    // The cell that has the problem alerts for it.
    gauge(`rookery_problems{check="other-cells"}`, 1)
  ],
  RookeryTimelineWrong: [
    [`rookery_home_checks_total{result="different"}`, "0+0x90", "0+0x85 1+0x5"],
    counter(`rookery_home_checks_total{result="equal"}`, 6)
  ],
  RookeryCacheWrong: [
    [`rookery_cache_checks_total{cache="posts",result="different"}`, "0+0x90", "0+0x85 1+0x5"],
    counter(`rookery_cache_checks_total{cache="posts",result="equal"}`, 6)
  ],
  RookeryArchiveDamaged: [counter("rookery_archive_lost_total", 0, 1)],

  RookeryLinkDown: [gauge(`rookery_link_up{datacenter="eu"}`, 1, 0)],
  RookeryLinkFlapping: ["a", "b"].map((
    instance
  ) => [`rookery_link_up{datacenter="eu",instance="${instance}"}`, "1+0x90", "1 0 ".repeat(46).trim()]),
  RookeryLinkLag: [
    gauge(`rookery_link_pending{datacenter="eu"}`, 10, 900),
    gauge(`rookery_link_up{datacenter="eu"}`, 1)
  ],
  RookeryGossipDelay: slower("rookery_gossip_delay_seconds", `datacenter="eu"`, "0.5", "30"),
  RookeryGossipBacklog: [gauge("rookery_gossip_outbox_oldest_seconds", 1, 90)],
  RookeryGossipRefused: [lateCounter(`rookery_gossip_refused_total{datacenter="eu",reason="unknown"}`, 0, 1)],
  RookeryGossipWaiting: [gauge(`rookery_gossip_waiting_seconds{datacenter="eu",reason="sanctions"}`, 5, 300)],
  RookeryDatacenterUnsupported: [gauge(`rookery_datacenter_unsupported{datacenter="eu"}`, 0, 1)],
  RookeryGossipFailures: [lateCounter(`rookery_gossip_failures_total{datacenter="eu"}`, 1, 30)],
  RookeryDatacentersDiffer: [lateCounter(`rookery_gossip_compared_total{datacenter="eu",result="different"}`, 1, 30)],
  RookeryRemoteContentUnavailable: [counter("rookery_remote_content_unavailable_total", 5, 200)]
}

/** The alerts for which one event is enough: the counter, and for how many minutes the alert fires. */
export const singleEvents = {
  RookeryRunnerPaused: { metric: "rookery_pauses_total", labels: [], minutes: 15 },
  RookeryTimelineWrong: { metric: "rookery_home_checks_total", labels: [`result="different"`], minutes: 30 },
  RookeryCacheWrong: { metric: "rookery_cache_checks_total", labels: [`result="different"`], minutes: 30 },
  RookeryArchiveDamaged: { metric: "rookery_archive_lost_total", labels: [], minutes: 60 },
  RookeryGossipRefused: {
    metric: "rookery_gossip_refused_total",
    labels: [`datacenter="eu"`, `reason="unknown"`],
    minutes: 15,
    isLate: true
  }
}

export const eventMinute = 100

/**
 * Histories of a process and of such a counter, for 200 minutes. `none` is the counter before its first event: 0, or
 * `_` if it has no series yet. `started` is `rookery_process_start_time_seconds`.
 */
export const historiesOf = (none: "0" | "_") => {
  const times = (value: string | number, count: number) => Array(count).fill(value).join(" ")
  const startAt = (minute: number) => times(minute * 60 - 10, 200 - minute)
  const longAgo = -86_400
  const gap = none === "_" ? "stale" : "0"
  return [
    { name: "the first event", fires: true, started: times(longAgo, 200), count: `${times(none, 100)} 1x99` },
    { name: "a later event", fires: true, started: times(longAgo, 200), count: `${times(1, 100)} 2x99` },
    {
      name: "an event before the first scrape",
      fires: true,
      started: `${times("_", 100)} ${startAt(100)}`,
      count: `${times("_", 100)} 1x99`
    },
    {
      name: "the same count directly after a restart",
      fires: true,
      started: `${times(longAgo, 100)} ${startAt(100)}`,
      count: times(1, 200)
    },
    ...[95, 80].map((minute) => ({
      name: `the same count ${100 - minute} minutes after a restart`,
      fires: true,
      started: `${times(longAgo, minute)} ${startAt(minute)}`,
      count: `${times(1, minute)} ${gap} ${times(none, 99 - minute)} 1x99`
    })),
    {
      name: "a start without events",
      fires: false,
      started: `${times("_", 100)} ${startAt(100)}`,
      count: `${times("_", 100)} ${times(none, 100)}`
    },
    {
      name: "an old count, after failed scrapes",
      fires: false,
      started: `${times(longAgo, 20)} stale ${times("_", 79)} ${times(longAgo, 100)}`,
      count: `${times(1, 20)} stale ${times("_", 79)} 1x99`
    }
  ]
}
