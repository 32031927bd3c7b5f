/**
 * What each background job does, by where it runs. `rookery status` shows it, the manual lists the names, and
 * test/jobs compares it with running servers. Capitals after a colon stand for what a job works on.
 */
export const groups: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "Every process": {
    "database-lock": "keeps a single process and a cluster from sharing a database",
    "checks": "looks for problems to tell the owner",
    "work-check": "wakes the jobs that have work",
    "machine-lease": "renews the lease of the machine id",
    "postgres-primary": "detects a failover",
    "dependency:NAME": "probes Postgres, Redis, NATS or the bucket"
  },
  "Fronts": {
    "mail": "sends mails about accounts",
    "problem-mails": "queues the owner's mails about problems",
    "push": "sends Web Push messages",
    "webhooks": "delivers webhooks",
    "link-previews": "fetches link previews",
    "video": "converts video and audio",
    "group-joins": "adds new members to their invitation's groups",
    "inviter-follows": "makes new members follow their inviter",
    "activity-mail": "sends digests and notification mails",
    "activity-mail-search": "finds their recipients",
    "video-work-folder": "deletes leftovers of conversions",
    "watched-tables": "reloads options, rules and network blocks",
    "settings-reload": "reloads the server's name and description",
    "settings-exchange": "asks other datacenters for newer ones",
    "announcements": "streams announcements",
    "reactions": "streams reactions",
    "keyword-flags": "reports posts with flagged keywords",
    "report-evidence": "preserves reported content",
    "token-uses": "saves the day on which a login was last used",
    "view-counts": "saves view counts",
    "home-check": "verifies a home timeline",
    "cache-audit": "verifies cached entries",
    "change-log": "reads the change log, and renews cached entries",
    "signed-url-expiry": "drops cached entries with old signed URLs",
    "uncertain-votes": "asks other datacenters whether failed votes counted",
    "uncertain-writes": "invalidates posts after failed likes, bookmarks and votes",
    "invalidations": "invalidates caches",
    "public-streams": "streams public and hashtag timelines",
    "stream-sessions": "connects streams to runners",
    "stream-catch-up": "sends missed live events",
    "stream-retries": "sends live events that could not be loaded at first",
    "changed-notifications": "tells streams that notifications have changed",
    "announce-writes": "tells all fronts who has written, for `other-devices`",
    "other-devices": "tells web apps of writes on other devices",
    "edited-profiles": "tells web apps that the profile on their screen has changed",
    "stream-gaps": "closes streams that have missed events",
    "stream-handovers": "takes over streams of stopping fronts",
    "stream-handover-sweep": "announces resumed streams",
    "stream-pings": "pings streams",
    "stream-closing": "ends half-closed streams",
    "request-deadlines": "times out requests",
    "overload-level": "reads the level of `rookery degrade`",
    "fronts-needed": "computes the autoscaling metric"
  },
  "Runners": {
    "outbox-sweep": "resumes abandoned deliveries",
    "outbox-takeover": "frees deliveries of acquired shards",
    "idle-authors": "stops idle `Author` actors",
    "outbox-claims": "renews the claims of long deliveries",
    "outbox-backlog": "measures the outbox",
    "notifications": "delivers notifications",
    "scheduled-posts": "publishes posts that are due",
    "author-modes": "loads whose posts are pulled",
    "recent-ids": "fills the index of recent post ids while many rare readers come",
    "bulk-imports": "drops caches after an import",
    "followed-hashtags": "receives posts of followed hashtags",
    "outdated-windows": "reloads outdated home timelines",
    "away-windows": "drops inactive timelines under overload",
    "snapshots": "saves changed home timelines",
    "graph-updates": "invalidates cached follows",
    "graph-without-bus": "drops them while NATS is unavailable",
    "recent-engagement": 'loads engagement for "For you"',
    "search-index": "updates the search index",
    "trends": "computes trends",
    "schema-changes": "builds indexes and fills tables after an upgrade",
    "clock-watch": "notices a clock that jumps or is set back",
    "archive": "compresses old months",
    "housekeeping": "deletes expired rows, and erases deleted posts",
    "media-housekeeping": "deletes unused media, and measures the rest",
    "runners-needed": "computes the autoscaling metric"
  },
  "One runner at a time": {
    "notification-fanouts": "notifies large audiences of a post or an edit",
    "poll-endings": "notifies of ended polls",
    "account-batches": "carries out the staff's batches",
    "newcomer-reviews": "holds the posts of a surge, and releases posts after vouching",
    "account-removals": "deletes accounts on request",
    "sanctions": "ends sanctions, withholds and restores reactions, and deletes posts for other datacenters' staff",
    "graph-job": "computes influence and communities",
    "for-you-tuning": 'learns the weights of "For you"'
  },
  "The single process": {
    "cli-changes": "receives changes made by commands"
  },
  "Members of a cluster": {
    "bus-status": "recovers from NATS disconnections",
    "bus-probe": "checks that NATS has the invalidations",
    "bus-loss-report": "reports lost invalidations in Postgres",
    "bus-loss-check": "reads these reports",
    "cache-expiry": "drops caches while invalidations are lost",
    "cluster-reports": "answers the page for the cluster",
    "silent-runners": "chooses runners to ping",
    "runner-ping:ADDRESS": "logs a runner that hangs"
  },
  "Runners of a cluster": {
    "ended-runners": "frees the shards of ended runners"
  },
  "Fronts of a cluster": {
    "member-exits": "revalidates caches after a process ends; with several datacenters also on runners"
  },
  "Runners, with an encryption key": {
    "secrets": "encrypts secrets with the current key"
  },
  "One runner at a time, with nightly backups": {
    "backups": "makes the nightly backup"
  },
  "With read replicas": {
    "postgres-replica:NUMBER": "measures a replica's lag",
    "postgres-position": "reads the primary's WAL position"
  },
  "Every process, with several datacenters": {
    "link-probe:DATACENTER": "checks the link",
    "datacenter-probes": "probes other datacenters' runners and fronts",
    "owner-probe:DATACENTER": "begins and ends an outage of its runners",
    "front-probe:DATACENTER": "begins and ends an outage of its fronts",
    "link-stream": "maintains the NATS stream",
    "topology": "loads added datacenters",
    "topology-report": "records the known topology"
  },
  "Fronts, with several datacenters": {
    "change-feed-receive": "learns which remote posts have changed",
    "split-notices": "stops a cell that was restored from before its split"
  },
  "Runners, with several datacenters": {
    "owner-invalidations": "drops changed posts from the cache that answers other datacenters",
    "gossip-wake-ups": "wakes the sender and the backfill after a write",
    "stamp-renew": "notices changes that other datacenters must copy",
    "stamps-receive": "starts a poll when another datacenter has such changes",
    "stamps-expire": "resumes regular polls of a datacenter that is silent",
    "owner-requests": "fetches missing accounts and old posts",
    "remote-posts": "delivers remote posts to public timelines",
    "remote-prefetch": "prefetches popular remote posts",
    "repair-placement": "checks whether one runner can repair from all datacenters"
  },
  "One runner at a time, with several datacenters": {
    "change-feed-send": "tells other datacenters which posts have changed",
    "gossip-send": "sends changes",
    "gossip-counters": "sends counters",
    "gossip-backlog": "measures unsent changes",
    "gossip-tombstones": "deletes expired tombstones",
    "remote-expiry": "deletes expired remote posts",
    "split-sweep": "sheds the other half's data after a split",
    "remote-backfill": "fetches posts after a new follow",
    "remote-markings": "notifies of an important post once the post has arrived",
    "remote-account-ranks": "copies counters of remote accounts",
    "link-pull:DATACENTER/CONSUMER": "pulls messages from NATS",
    "gossip-receive:DATACENTER": "receives changes",
    "gossip-apply:DATACENTER": "applies them",
    "gossip-waiting:DATACENTER": "applies those that have waited for restrictions",
    "repair-recent:DATACENTER": "compares recent records",
    "repair-hourly:DATACENTER": "compares relations and counters",
    "repair-older:DATACENTER": "gradually compares older records",
    "repair-all:DATACENTER": "compares all records after a sign of a loss",
    "replicated-tables:DATACENTER": "copies tables without an owner",
    "remote-search-text:DATACENTER": "fetches texts for the search index"
  },
  "In a cell": {
    "deputy:DATACENTER": "copies another cell's usernames and apps",
    "cell-joining": "opens an added cell once it has caught up"
  }
}

/** A job's name without what it works on. */
export const kindOf = (name: string): string => name.split(":")[0]!

/** Undefined for a job of another version. */
export const purposeOf = (name: string): string | undefined =>
  Object.values(groups).flatMap((jobs) => Object.entries(jobs)).find(([one]) => kindOf(one) === kindOf(name))?.[1]
