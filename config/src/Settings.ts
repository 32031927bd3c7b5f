/** All settings of the programs. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import { reservedByDefault } from "@rookery/domain/accounts/Usernames"
import * as RequestLimits from "@rookery/domain/admission/RequestLimits"
import type { Types } from "effect"
import { isIP } from "node:net"
import { backups } from "./BackupSettings.ts"
import { datacenters } from "./DatacenterSettings.ts"
import { encryption } from "./EncryptionSettings.ts"
import { fanout } from "./FanoutSettings.ts"
import { forYou } from "./ForYouSettings.ts"
import { graph, searchAndTrends } from "./JobSettings.ts"
import { logs } from "./LogSettings.ts"
import { media, roles } from "./MediaSettings.ts"
import { postgresUrl } from "./PostgresSetting.ts"
import { replicas } from "./ReplicaSettings.ts"
import { natsUrl, redisUrl } from "./ServerSettings.ts"
import { boolean, integer, list, optional, origin, path, prime, secret, type Setting, text, url } from "./Setting.ts"

const hostPattern = /^[A-Za-z0-9.:_-]+$/
const aHost = { allowed: "a host name or an address to listen on", pattern: hostPattern, lengthMax: 255 }

const isNetwork = (item: string): boolean => {
  const [address, bits, ...rest] = item.split("/")
  const family = isIP(address!)
  if (family === 0 || rest.length > 0) return false
  return bits === undefined || (/^[0-9]{1,3}$/.test(bits) && Number(bits) <= (family === 4 ? 32 : 128))
}

/** A host name or IP address. `URL` refuses invalid addresses such as 999.1.1.1, which the pattern allows. */
const host = (name: string, about: { readonly fallback: string; readonly doc: string }): Setting<string> => {
  const letters = text(name, { ...aHost, ...about })
  const read = (value: string) =>
    URL.canParse(`http://${isIP(value) === 6 ? `[${value}]` : value}`) ? letters.read(value) : undefined
  return { ...letters, read }
}

/** Whether an item can be a username or an account id. These contain no dots or colons, unlike addresses. */
const isAccount = (item: string): boolean => /^[A-Za-z0-9_]{1,30}$/.test(item)

const rateLimits: Setting<RequestLimits.RequestLimits> = {
  name: "RATE_LIMITS",
  doc: "How often clients may call the API, in requests/seconds. Limits that are left out keep their defaults",
  allowed: "off, or limits such as read=3000/300,write=off; the default shows all names",
  fallback: RequestLimits.defaults,
  read: RequestLimits.parse,
  show: RequestLimits.format
}

const limiting = {
  rateLimits,
  concurrencyLimits: boolean("CONCURRENCY_LIMITS", {
    fallback: true,
    doc: "Whether a client's connections and concurrent requests are limited"
  }),
  rateLimitExempt: list("RATE_LIMIT_EXEMPT", (item) => isNetwork(item) || isAccount(item), {
    countMax: 256,
    allowed: "at most 256 IP addresses, networks such as 10.0.0.0/8, usernames and account ids, separated by commas",
    doc: "Addresses and accounts without rate limits. The limits of an IP address still apply to an exempt account"
  })
}

const proxyList = list("TRUSTED_PROXIES", (item) => item === "none" || isNetwork(item), {
  fallback: ["127.0.0.1", "::1"],
  countMax: 64,
  allowed: "none, or at most 64 IP addresses or networks such as 10.0.0.0/8, separated by commas",
  doc: "Proxies that may set X-Forwarded-For. A list replaces the default"
})

/** "none" may stand beside addresses, since a cell adds those of the other cells to the operator's value. */
const trustedProxies: Setting<ReadonlyArray<string>> = {
  ...proxyList,
  read: (text) => proxyList.read(text)?.filter((item) => item !== "none"),
  show: (items) => items.join() || "none"
}

const serving = {
  host: host("HOST", { fallback: "127.0.0.1", doc: "Address on which the HTTP server listens" }),
  extraHost: optional(
    host("EXTRA_HOST", {
      fallback: "127.0.1.1",
      doc:
        "A second address at which a front listens on PORT, so that a proxy can tell it from other fronts. Linux only"
    }),
    "none; with `--fronts`, 127.0.1.N for front N"
  ),
  port: integer("PORT", 0, 65_535, { fallback: 8_080, doc: "Port of the HTTP server; 0 means any free port" }),
  opsHost: host("OPS_HOST", {
    fallback: "127.0.0.1",
    doc:
      "Address on which each program serves /metrics, /health and /ready for operators. By default, only this machine can reach it"
  }),
  opsPort: optional(
    integer("OPS_PORT", 0, 65_535, {
      fallback: 0,
      doc: "Port for /metrics, /health and /ready; 0 means any free port"
    }),
    "1,000 above PORT"
  ),
  publicUrl: origin(url("PUBLIC_URL", ["http:", "https:"], {
    example: "https://example.org",
    doc: "The URL under which clients reach the server. Default: http://HOST:PORT"
  })),
  trustedProxies,
  shutdownDelayMillis: integer("SHUTDOWN_DELAY_MILLIS", 0, 10_000, {
    fallback: 5_000,
    doc:
      "How long a front continues to serve after SIGTERM, in milliseconds. Meanwhile /ready answers 503, so load balancers stop using it"
  }),
  bodyBytesMax: integer("BODY_BYTES_MAX", 1_024, 16_777_216, {
    fallback: 262_144,
    doc: "Maximum size of a request body, in bytes. The default grows if POST_TEXT_MAX needs more"
  }),
  apiCompression: boolean("API_COMPRESSION", { fallback: true, doc: "Whether fronts compress API responses" }),
  totalsSecondsMax: optional(
    integer("TOTALS_SECONDS_MAX", 30, 86_400, {
      fallback: 30,
      doc: "Longest time for which the instance's totals and weekly activity are cached, in seconds"
    }),
    "30, or 0.6 for each 1,000 accounts if that is more"
  ),
  requestWaitMillisMax: integer("REQUEST_WAIT_MILLIS_MAX", 0, 10_000, {
    fallback: 20,
    doc:
      "Queueing delay above which a front sheds load, in milliseconds. It first degrades responses, then refuses the least important requests. 0 turns load shedding off"
  })
}

const caching = {
  cacheMegabytesMax: optional(
    integer("CACHE_MEGABYTES_MAX", 1, 64_000, {
      fallback: 512,
      doc:
        "Memory of one front for cached posts, accounts, tokens, relations and lists. Remote posts take up to half as much again. Keep the sum below half of Node's heap limit"
    }),
    "an eighth of the machine's or container's memory; at most a quarter of the heap limit, but at least about 470. With `--fronts`, [less for each front](capacity.md#many-fronts)"
  ),
  edgeCacheSeconds: integer("EDGE_CACHE_SECONDS", 60, 180, {
    fallback: 60,
    doc: "How long a CDN may cache public posts and profiles, in seconds (max-age)"
  }),
  edgeCacheStaleSeconds: integer("EDGE_CACHE_STALE_SECONDS", 0, 86_400, {
    fallback: 60,
    doc:
      "How long a CDN may then still serve the old copy while it fetches a new one, in seconds (stale-while-revalidate)"
  }),
  viewCountFlushMillis: integer("VIEW_COUNT_FLUSH_MILLIS", 100, 600_000, {
    fallback: 5_000,
    doc:
      "How often a front saves the view counts of posts, in milliseconds. A crash loses the views since the last save"
  })
}

const instanceContactEmail: Setting<string> = {
  name: "INSTANCE_CONTACT_EMAIL",
  doc: "The public address of the people who run the server. If set, the owner cannot change it in the web app",
  allowed: "an e-mail address",
  fallback: "",
  read: (value) => EmailAddress.isValid(value) ? value : undefined,
  show: (value) => value === "" ? "postmaster@ and the host of PUBLIC_URL" : value
}

const product = {
  instanceTitle: text("INSTANCE_TITLE", {
    fallback: "Rookery",
    allowed: "1 to 100 characters in one line",
    pattern: /^\P{Cc}+$/u,
    lengthMax: 100,
    doc: "The server's name. If set, the owner cannot change it in the web app"
  }),
  instanceDescription: text("INSTANCE_DESCRIPTION", {
    fallback: "A calm place to read and write",
    allowed: "1 to 500 characters in one line",
    pattern: /^\P{Cc}+$/u,
    lengthMax: 500,
    doc: "What the server is for, in one or two sentences. If set, the owner cannot change it in the web app"
  }),
  instanceContactEmail,
  postTextMax: integer("POST_TEXT_MAX", 1, 10_000, {
    fallback: 500,
    doc: "Maximum length of a post, in characters. Unless it is set, the owner can change it"
  }),
  registrationsOpen: optional(
    boolean("REGISTRATIONS_OPEN", {
      fallback: true,
      doc:
        "Whether strangers may sign up. If true, also before the server has an owner. If false, the owner can only invite people"
    }),
    "true once the server has an owner"
  ),
  backendOnly: optional(
    boolean("BACKEND_ONLY", {
      fallback: false,
      doc:
        "Whether the server is only an app's back end: nothing can be read without a token, nobody signs up, and only the staff logs in. If true in one cell or datacenter, it holds in all"
    }),
    "as it was last set, at first false"
  ),
  webApp: boolean("WEB_APP", {
    fallback: true,
    doc: "Whether browsers get the web app. Otherwise they see a page that recommends a client"
  }),
  reservedUsernames: list("RESERVED_USERNAMES", (item) => /^[A-Za-z0-9_]{1,30}$/.test(item), {
    countMax: 1_000,
    fallback: reservedByDefault,
    allowed: "at most 1,000 usernames, separated by commas",
    doc:
      "Usernames that nobody may choose at sign-up, because the account would look official. Each name also reserves its plural, and combinations with digits, underscores and other names of the list. Replaces the default list"
  }),
  passwordGrant: optional(
    boolean("PASSWORD_GRANT", {
      fallback: false,
      doc: "Whether apps may ask people for their password and log in with it (OAuth's password grant)"
    }),
    "true in the one-process program, false in a cluster"
  ),
  notificationDays: integer("NOTIFICATION_DAYS", 14, 3_650, {
    fallback: 90,
    doc: "Days after which notifications are deleted, read or not"
  }),
  deletedContentHours: integer("DELETED_CONTENT_HOURS", 1, 876_000, {
    fallback: 23,
    doc:
      "Hours after which the text and the earlier versions of a deleted post are erased. Nobody can read them meanwhile"
  }),
  archiveAfterDays: integer("ARCHIVE_AFTER_DAYS", 0, 36_500, {
    fallback: 180,
    doc: "Days after which a month's posts are archived. They stay readable, but take less space. 0 means never"
  })
}

const mail = {
  smtpUrl: url("SMTP_URL", ["smtp:", "smtps:"], {
    example: "smtp://user:password@mail.example.org:587",
    doc:
      "The mail server through which people get links to recover their password. With smtps: it uses TLS from the start. Without it, the owner can set one up in the administration area"
  }),
  smtpFrom: text("SMTP_FROM", {
    fallback: "",
    allowed: "an e-mail address, such as Rookery <no-reply@example.org>",
    pattern: /^[^<>\p{Cc}]{0,100}(?:<[^\s<>@]{1,64}@[^\s<>@]{1,255}>|[^\s<>@]{1,64}@[^\s<>@]{1,255})$/u,
    lengthMax: 420,
    doc: "The sender of mails. Default: no-reply@ and the host of PUBLIC_URL"
  })
}

const dependencies = {
  dataDir: path("DATA_DIR", {
    fallback: ".data",
    allowed: "a path of at most 4096 characters",
    pattern: /^[^\0]+$/,
    lengthMax: 4_096,
    doc: "The folder for the embedded database and other local state"
  }),
  postgresPrograms: path("POSTGRES_PROGRAMS", {
    fallback: "",
    allowed: "npm, or a path of at most 4096 characters",
    pattern: /^[^\0]+$/,
    lengthMax: 4_096,
    doc: "The folder with `postgres` and `initdb` for the embedded database, or `npm` for npm's copy. " +
      "Default: the build that last ran the data; for new data an installed one, if there is one"
  }),
  allowTemporaryStorage: boolean("ALLOW_TEMPORARY_STORAGE", {
    fallback: true,
    doc: "Lets a server start in a container without a volume, where the next deploy loses its data. " +
      "Rookery's image sets it to false"
  }),
  allowNoSafetyCopy: boolean("ALLOW_NO_SAFETY_COPY", {
    fallback: false,
    doc: "Lets an upgrade or a restore go on if it cannot first save a copy of the database"
  }),
  databaseUrl: postgresUrl("DATABASE_URL", {
    example: "postgres://user:password@host:5432/rookery",
    doc: "URL of the Postgres server. Default: an embedded server"
  }),
  redisUrl,
  natsUrl,
  ...replicas,
  databasePoolMax: integer("DATABASE_POOL_MAX", 2, 500, {
    fallback: 10,
    doc: "Size of each process's Postgres connection pool"
  }),
  connectAttemptsMax: integer("CONNECT_ATTEMPTS_MAX", 1, 1_000, {
    fallback: 30,
    doc:
      "How many times a program tries to reach a server when it starts, or to restart the embedded database, before it gives up"
  }),
  connectPauseMillis: integer("CONNECT_PAUSE_MILLIS", 10, 60_000, {
    fallback: 1_000,
    doc: "Pause between these attempts, in milliseconds. For restarts of the database it doubles each time, up to 10 s"
  })
}

const cluster = {
  shardsPerGroup: prime("SHARDS_PER_GROUP", 2, 9_973, {
    fallback: 127,
    doc: "Number of shards of the cluster. For an existing database, `rookery shards COUNT` changes it"
  }),
  runnerHost: text("RUNNER_HOST", {
    ...aHost,
    fallback: "127.0.0.1",
    doc: "Address on which other members reach this one"
  }),
  runnerListenHost: optional(
    host("RUNNER_LISTEN_HOST", {
      fallback: "127.0.0.1",
      doc: "Local address on which to listen for other members, for example behind NAT"
    }),
    "as RUNNER_HOST"
  ),
  runnerPort: integer("RUNNER_PORT", 1, 65_535, { fallback: 4_431, doc: "Port for other members" }),
  shardLockRefreshMillis: integer("SHARD_LOCK_REFRESH_MILLIS", 100, 60_000, {
    fallback: 2_000,
    doc: "How often a runner renews its shard locks, in milliseconds"
  }),
  shardLockExpirationMillis: integer("SHARD_LOCK_EXPIRATION_MILLIS", 500, 300_000, {
    fallback: 6_000,
    doc:
      "Time without renewal after which a runner loses its shards, in milliseconds. Also the longest pause of a process. Crashes are noticed sooner"
  }),
  handoverMillis: integer("HANDOVER_MILLIS", 0, 10_000, {
    fallback: 8_000,
    doc:
      "How long a runner takes to get its shards when it starts, and to give them away when it stops, in milliseconds. 0 moves all at once"
  }),
  assignmentsRefreshMillis: integer("ASSIGNMENTS_REFRESH_MILLIS", 100, 60_000, {
    fallback: 500,
    doc: "How often members read which runner has which shard, in milliseconds"
  }),
  runnerHealthCheckMillis: integer("RUNNER_HEALTH_CHECK_MILLIS", 100, 300_000, {
    fallback: 1_000,
    doc: "How often members check that runners respond, in milliseconds"
  }),
  entityPollMillis: integer("ENTITY_POLL_MILLIS", 50, 10_000, {
    fallback: 1_000,
    doc:
      "Longest pause of the loop that manages shards, in milliseconds. It limits the downtime after a restart of Postgres"
  })
}

const outgoing = {
  linkPreviews: boolean("LINK_PREVIEWS", {
    fallback: true,
    doc: "Whether the server fetches the pages that posts link to, and shows their title and picture"
  }),
  outgoingProxy: url("OUTGOING_PROXY", ["http:", "https:"], {
    example: "http://proxy.example.org:3128",
    doc:
      "An HTTP proxy for link previews, Web Push and webhooks. It must allow CONNECT to IP addresses, on ports 80 and 443"
  }),
  outgoingAllowedNetworks: list("OUTGOING_ALLOWED_NETWORKS", isNetwork, {
    countMax: 64,
    allowed: "at most 64 IP addresses or networks such as 10.1.2.0/24, separated by commas",
    doc: "Private addresses that link previews and Web Push may reach. Every member can then send requests to them"
  }),
  webhookAllowedNetworks: list("WEBHOOK_ALLOWED_NETWORKS", isNetwork, {
    countMax: 64,
    allowed: "at most 64 IP addresses or networks such as 10.1.2.0/24, separated by commas",
    doc:
      "Private addresses that webhooks and the owner's mail server may have, such as 127.0.0.1. Only the owner chooses these"
  }),
  pushTokenSecret: secret(
    "PUSH_TOKEN_SECRET",
    "A long random text, the same on all fronts. It encrypts the access tokens that apps expect in Web Push messages. A single process makes one in DATA_DIR when it first needs it"
  )
}

/** The settings by topic. The keys are the headings of docs/operations/settings.md. */
export const settingGroups = {
  "HTTP server": serving,
  "Rate limits": limiting,
  Caching: caching,
  Instance: product,
  Mail: mail,
  "Encryption of secrets": encryption,
  "Requests to other sites": outgoing,
  "Postgres, Redis and NATS": dependencies,
  "Fan-out and memory": fanout,
  Datacenters: datacenters,
  Cluster: cluster,
  "Search and trends": searchAndTrends,
  "For you": forYou,
  "Graph job": graph,
  Media: media,
  Backups: backups,
  "Roles for S3": roles,
  "Logs and traces": logs
}

type Groups = typeof settingGroups

export const settings = Object.fromEntries(
  Object.values(settingGroups).flatMap((group) => Object.entries(group))
) as Types.UnionToIntersection<Groups[keyof Groups]>

/** The values of all settings. */
export type Settings = {
  readonly [K in keyof typeof settings]: (typeof settings)[K] extends Setting<infer A> ? A : never
}
