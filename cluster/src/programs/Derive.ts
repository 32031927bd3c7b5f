/** Derives the settings of each part of a program from the configuration. */
import type { Configuration } from "@rookery/config/Load"
import { settings } from "@rookery/config/Settings"
import type * as Score from "@rookery/domain/forYou/Score"
import * as Entities from "@rookery/entities/Settings"
import * as PostLength from "@rookery/front/features/posts/formatting/PostLength"
import { defaultLimits, type Disks, type FrontSettings } from "@rookery/front/Settings"
import type * as GraphJob from "@rookery/graph/jobs/GraphJob"
import { Effect } from "effect"
import { existsSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import * as CommandPrefix from "../admin/CommandPrefix.ts"
import type { RetryPolicy } from "../dependencies/AwaitDependency.ts"
import * as CacheSizes from "../dependencies/CacheSizes.ts"
import type { MediaPlace } from "../dependencies/MediaStorage.ts"
import type * as Storage from "../dependencies/Storage.ts"
import * as Keys from "../secrets/Keys.ts"
import type { Knobs, Member } from "../sharding/ShardingSettings.ts"
import { bucket } from "./DeriveBucket.ts"
import { instanceSettings } from "./InstanceSettings.ts"
import { version } from "./Version.ts"

/**
 * Actors close after this time without a message. Effect checks every 5 s at most. Each actor holds 12 to 19 kB in many
 * small objects, which the garbage collector must visit. Data worth keeping is cached outside of them.
 */
const ENTITY_IDLE_MS = 3_000

/** The configuration after `FreePort.ts` has chosen the port for operators. */
export type WithPorts = Configuration & { readonly opsPort: number }

export { version }

export const knobs = (configuration: Configuration): Knobs => ({
  shardsPerGroup: configuration.shardsPerGroup,
  residentEntitiesMax: configuration.residentEntitiesMax,
  entityIdleMillis: ENTITY_IDLE_MS,
  lockExpirationMillis: configuration.shardLockExpirationMillis,
  lockRefreshMillis: configuration.shardLockRefreshMillis,
  assignmentsMillis: configuration.assignmentsRefreshMillis,
  healthCheckMillis: configuration.runnerHealthCheckMillis,
  pollMillis: configuration.entityPollMillis
})

export const member = (configuration: Configuration, holdsShards: boolean): Member => ({
  host: configuration.runnerHost,
  listenHost: configuration.runnerListenHost,
  port: configuration.runnerPort,
  holdsShards,
  handoverMillis: holdsShards ? configuration.handoverMillis : undefined
})

export const retryPolicy = (configuration: Configuration): RetryPolicy => ({
  attemptsMax: configuration.connectAttemptsMax,
  pauseMillis: configuration.connectPauseMillis
})

const withoutSlash = (address: string): string => address.replace(/\/$/, "")

export const mediaPlace = (configuration: Configuration): MediaPlace => {
  const { dataDir, mediaFolder, mediaStore } = configuration
  if (mediaStore === "folder") {
    return { kind: "folder", folder: resolve(mediaFolder === "" ? join(dataDir, "media") : mediaFolder) }
  }
  return { kind: "s3", settings: bucket(configuration) }
}

/** `rookery start --fronts` passes its embedded database to its processes as a URL. */
const hasEmbeddedDatabase = ({ dataDir, databaseUrl }: Configuration): boolean =>
  databaseUrl === undefined || existsSync(join(dataDir, "postgres", "data", "postmaster.pid"))

export const disks = (configuration: Configuration): Disks => {
  const media = mediaPlace(configuration)
  return {
    diskReserveMegabytes: configuration.diskReserveMegabytes,
    mediaFolder: media.kind === "folder" ? media.folder : undefined,
    databaseFolder: hasEmbeddedDatabase(configuration) ? resolve(configuration.dataDir) : undefined
  }
}

/** Settings that must be equal in all members of a cluster, by name. They decide when a member counts as gone. */
export const clusterWideSettings = (configuration: Configuration): Readonly<Record<string, number>> => ({
  [settings.shardLockRefreshMillis.name]: configuration.shardLockRefreshMillis,
  [settings.shardLockExpirationMillis.name]: configuration.shardLockExpirationMillis
})

/** Storage options from the configuration. The program chooses which servers it uses. */
export const storage = (
  configuration: Configuration,
  processName: string
): Omit<Storage.Options, "postgresUrl" | "redisUrl" | "natsUrl"> => ({
  processName,
  connectionsMax: configuration.databasePoolMax,
  replicaUrls: configuration.databaseReplicaUrls,
  keyring: Keys.keyringOf(configuration),
  machineBlock: configuration.machines,
  shardsPerGroup: configuration.shardsPerGroup,
  retryPolicy: retryPolicy(configuration),
  media: mediaPlace(configuration)
})

/**
 * Longest pause of this process after which it still trusts its shard locks. The last renewal may be one refresh
 * interval older than the pause, and locks expire after `shardLockExpirationMillis`. So the pause must be well below
 * the difference.
 */
const pauseMax = (configuration: Configuration): number =>
  Math.min(
    Entities.defaults.pauseMaxMillis,
    0.6 * (configuration.shardLockExpirationMillis - configuration.shardLockRefreshMillis)
  )

export const forYou = (configuration: Configuration): Score.Settings => ({
  weights: {
    followed_account: configuration.forYouFollowedAccount,
    followed_hashtag: configuration.forYouFollowedHashtag,
    followees_engaged: configuration.forYouFolloweesEngaged,
    similar_likes: configuration.forYouSimilarLikes,
    community: configuration.forYouCommunity,
    popular: configuration.forYouPopular,
    small_account: configuration.forYouSmallAccount,
    recent: configuration.forYouRecent,
    related_posts: configuration.forYouRelatedPosts
  },
  automatic: ([
    ["fade", "forYouFadeMinutes"],
    ["similar_likes", "forYouSimilarLikes"],
    ["related_posts", "forYouRelatedPosts"],
    ["popular", "forYouPopular"]
  ] as const).flatMap(([what, setting]) => configuration.given.has(setting) ? [] : [what]),
  fadeMillis: configuration.forYouFadeMinutes * 60_000,
  newAccountMillis: configuration.forYouNewAccountHours * 3_600_000
})

const thresholdOf = (configuration: Configuration): Entities.Settings["threshold"] => ({
  promoteAt: configuration.fanoutPushThreshold,
  demoteShare: configuration.fanoutDemoteShare
})

export const entities = (configuration: Configuration): Entities.Settings => ({
  ...Entities.defaults,
  threshold: thresholdOf(configuration),
  residentTimelinesMax: configuration.residentTimelinesMax,
  feedCacheBytesMax: configuration.feedCacheMegabytesMax * 1_048_576,
  recentIdsBytesMax: configuration.recentIdsMegabytesMax * 1_048_576,
  lingerMillis: configuration.deliveryLingerMillis,
  graphBytesMax: configuration.graphMegabytesMax * 1_048_576,
  forYou: forYou(configuration),
  engagementBytesMax: configuration.forYouMegabytesMax * 1_048_576,
  pauseMaxMillis: pauseMax(configuration),
  confirmMillis: 2 * configuration.shardLockRefreshMillis
})

export const graphJob = ({ graphFollowsMax, graphRunAt }: Configuration): GraphJob.Settings => ({
  runAt: graphRunAt,
  followsMax: graphFollowsMax
})

export const urlOf = (host: string, port: number): string => `http://${host.includes(":") ? `[${host}]` : host}:${port}`

const anyAddress = new Set(["0.0.0.0", "::"])

/** The address at which other processes, such as `rookery status`, read the metrics. */
export const opsUrl = ({ opsHost, opsPort, runnerHost }: WithPorts): string =>
  urlOf(anyAddress.has(opsHost) ? runnerHost : opsHost, opsPort)

const cacheLimits = (
  { edgeCacheSeconds, edgeCacheStaleSeconds, homeCheckMillis, viewCountFlushMillis }: Configuration
) => ({ edgeCacheSeconds, edgeCacheStaleSeconds, homeCheckMillis, viewCountFlushMillis })

const waitLimit = ({ requestWaitMillisMax }: Configuration) => ({
  requestWaitMillisMax: requestWaitMillisMax === 0 ? Infinity : requestWaitMillisMax,
  // Thirty people who log in and load the web app with its files.
  warmUpRequests: 2_000
})

/** True if an item is an IP address or network. Usernames and account ids contain no dots or colons. */
const isAddress = (item: string): boolean => /[.:]/.test(item)

/** The URL under which clients reach the server. */
export const publicUrlOf = ({ host, port, publicUrl }: Pick<Configuration, "host" | "port" | "publicUrl">): string =>
  withoutSlash(publicUrl ?? urlOf(host, port))

const bodyLimit = ({ bodyBytesMax, postTextMax }: Configuration): number =>
  PostLength.bodyBytesMax(bodyBytesMax, postTextMax)

export const postLength = ({ given, postTextMax }: Configuration) => ({
  postCharactersMax: postTextMax,
  isPostLengthFixed: given.has("postTextMax")
})

const mailOf = (configuration: Configuration): FrontSettings["mail"] => {
  const { instanceTitle, smtpFrom: from, smtpUrl } = configuration
  if (smtpUrl === undefined) return undefined
  const host = new URL(publicUrlOf(configuration)).hostname
  return { smtpUrl, host, from: from === "" ? { name: instanceTitle, address: `no-reply@${host}` } : from }
}

export const videoWorkFolder = (configuration: Configuration): string =>
  resolve(configuration.videoWorkFolder || tmpdir())

/** Without these, the limits of the whole front, and those of bytes, still bound its memory. */
const clientLimits = ({ concurrencyLimits }: Configuration) =>
  concurrencyLimits ? {} : {
    connectionsPerAddressMax: Infinity,
    newConnectionsPerAddressMax: Infinity,
    requestsPerAddressMax: Infinity,
    requestsPerAccountMax: Infinity
  }

export const front = (configuration: Configuration, frontId: string): FrontSettings => ({
  host: configuration.host,
  port: configuration.port,
  publicUrl: publicUrlOf(configuration),
  ...(configuration.mediaBaseUrl === undefined ? {} : { mediaUrl: withoutSlash(configuration.mediaBaseUrl) }),
  frontId,
  version,
  command: CommandPrefix.inNewTerminal(configuration, hasEmbeddedDatabase(configuration)),
  fanoutThreshold: thresholdOf(configuration),
  heartbeatMillis: configuration.shardLockRefreshMillis,
  ...instanceSettings(configuration),
  registrationsOpen: configuration.registrationsOpen ?? true,
  isBackendOnly: configuration.backendOnly,
  admitsBeforeOwner: configuration.registrationsOpen === true,
  reservedUsernames: configuration.reservedUsernames,
  passwordGrant: configuration.passwordGrant ?? false,
  mail: mailOf(configuration),
  accessLog: configuration.accessLog,
  slowRequestMillis: configuration.slowRequestMillis,
  compressesApi: configuration.apiCompression,
  totalsSecondsMax: configuration.totalsSecondsMax,
  trustedProxies: configuration.trustedProxies,
  exemptAddresses: configuration.rateLimitExempt.filter(isAddress),
  exemptAccounts: configuration.rateLimitExempt.filter((item) => !isAddress(item)),
  rateLimits: configuration.rateLimits,
  forYou: forYou(configuration),
  outgoing: { proxy: configuration.outgoingProxy, allowedNetworks: configuration.outgoingAllowedNetworks },
  webhookNetworks: configuration.webhookAllowedNetworks,
  linkPreviews: configuration.linkPreviews,
  pushTokenSecret: configuration.pushTokenSecret && Effect.succeed(configuration.pushTokenSecret),
  ...postLength(configuration),
  disks: disks(configuration),
  video: {
    ffmpegPath: configuration.ffmpegPath,
    atOnce: configuration.videoConversions,
    secondsMax: configuration.videoSecondsMax,
    megabytesMax: configuration.videoMegabytesMax,
    niceness: configuration.videoNiceness,
    folder: videoWorkFolder(configuration)
  },
  limits: {
    ...defaultLimits,
    ...cacheLimits(configuration),
    ...configuration.cacheMegabytesMax !== undefined && CacheSizes.of(configuration.cacheMegabytesMax),
    ...waitLimit(configuration),
    ...clientLimits(configuration),
    shutdownDelayMillis: configuration.shutdownDelayMillis,
    bodyBytesMax: bodyLimit(configuration),
    searchMillisMax: configuration.searchMillisMax,
    uploadBytesMax: configuration.mediaMaxBytes,
    videoBytesMax: configuration.videoMaxBytes
  }
})
