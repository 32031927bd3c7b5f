/** Settings and limits of a front. */

import type { RequestLimits } from "@rookery/domain/admission/RequestLimits"
import type { Version } from "@rookery/domain/community/Documents"
import type { Rule } from "@rookery/domain/community/Rules"
import type * as Score from "@rookery/domain/forYou/Score"
import type * as InstanceSettings from "@rookery/domain/instance/InstanceSettings"
import * as Options from "@rookery/domain/instance/Options"
import * as Limits from "@rookery/domain/Limits"
import type { Threshold } from "@rookery/domain/timelines/FanoutMode"
import type * as Disk from "@rookery/observe/Disk"
import type { StoreError } from "@rookery/store/StoreError"
import type { Effect, Redacted } from "effect"
import type { Bounds } from "./admission/FairQueue.ts"
import type { MailSettings } from "./features/mail/Smtp.ts"
import type { VideoSettings } from "./features/video/VideoSettings.ts"
import type { Addresses } from "./http/Addresses.ts"
import type { OutgoingSettings } from "./outgoing/GuardedClient.ts"

/** The folders of this machine that uploads fill, besides the work folder for video. */
export interface Disks extends Disk.Settings {
  /** Undefined with a bucket. */
  readonly mediaFolder: string | undefined
  /** Only the embedded database has one. */
  readonly databaseFolder: string | undefined
}

export interface FrontSettings extends Addresses {
  /** Address to listen on; port 0 takes a free one. */
  readonly host: string
  readonly port: number
  /** Identifies this process to the runners. Unique among all fronts that run at the same time. */
  readonly frontId: string
  /**
   * Prefix of tokens, codes and client ids, such as `2.`. It tells other datacenters where to check them. Empty by
   * default.
   */
  readonly secretPrefix?: string
  readonly version: string
  /** Frees an upload's memory with its response. Only for a media store that keeps no reference to what it is given. */
  readonly freesUploads?: boolean
  /** Settings of the runners and of the cluster's members, which the page for the cluster explains. */
  readonly fanoutThreshold?: Threshold
  readonly heartbeatMillis?: number
  /**
   * This and the next two are replaced by what the owner has saved. Read them for each request
   * (features/instance/Instance.ts).
   */
  readonly title: string
  readonly description: string
  /** If empty, clients see the postmaster of this host. */
  readonly contactEmail: string
  /** Those of the three that the owner cannot change, each with the environment variable that sets it. */
  readonly fixedBy?: Readonly<Partial<Record<InstanceSettings.Name, string>>>
  /** Returns the owner's options as they are now. Read them with `optionsOf`. */
  readonly options?: () => Options.Options
  /** Returns the rules as they are now, including deleted ones. Read them with features/community/Rules.ts. */
  readonly rules?: () => ReadonlyArray<Rule>
  /** Returns all versions of the about page, the privacy policy and the terms. */
  readonly documents?: () => ReadonlyArray<Version>
  /** Returns the addresses of their pages. Null for a document that the server does not have. */
  readonly documentUrls?: () => { readonly privacy: string | null; readonly terms: string | null }
  /** Returns what names the logo in URLs, or undefined if there is none. */
  readonly logoKey?: () => string | undefined
  readonly registrationsOpen: boolean
  /**
   * `BACKEND_ONLY`. It fixes the options `members_only` and `sign_up`, and lets only the staff log in. Read it for each
   * use, since another front or datacenter can turn it on.
   */
  readonly isBackendOnly?: boolean | undefined
  /** Whether only private webhooks get events. The owner's `members_only` has this effect, but `isBackendOnly` has not. */
  readonly withholdsFromHooks?: () => boolean
  /** Whether people may sign up before the server has had an owner. */
  readonly admitsBeforeOwner?: boolean
  /** Whether sign-up waits for the first owner. It asks the database, since a command may just have appointed one. */
  readonly isBeforeOwner?: Effect.Effect<boolean, StoreError>
  /** Usernames that nobody may choose, in any form. The default list is in domain/accounts/Usernames.ts. */
  readonly reservedUsernames?: ReadonlyArray<string>
  /** Whether apps may log people in with `grant_type=password`. */
  readonly passwordGrant: boolean
  /**
   * The server for outgoing mails. Without it, people cannot recover their password by themselves. If it is not set,
   * the owner's takes its place: read it for each use.
   */
  readonly mail?: MailSettings | undefined
  /** A copy of another server sends no mail and no push messages, since its members are those of the original. */
  readonly isCopy?: boolean
  /**
   * Addresses and networks of trusted proxies, which report the client's address in `X-Forwarded-For`. None unless set.
   */
  readonly trustedProxies?: ReadonlyArray<string>
  /** Which requests get a line in the log. `errors` have status 400 or higher. Default: `off`. */
  readonly accessLog?: "off" | "errors" | "all"
  /** The time from which a request is logged as slow. A second by default. */
  readonly slowRequestMillis?: number
  /** Whether answers of the API are compressed for clients that accept it. They are unless it is false. */
  readonly compressesApi?: boolean
  /** Limits the time between two counts of the instance's totals, which otherwise grows with the server. */
  readonly totalsSecondsMax?: number | undefined
  /** Addresses and networks without limits. */
  readonly exemptAddresses?: ReadonlyArray<string>
  /** Usernames and ids of accounts without rate limits. */
  readonly exemptAccounts?: ReadonlyArray<string>
  /** How often clients may call the API. The defaults apply unless set. */
  readonly rateLimits?: RequestLimits
  /** Maximum number of characters in a post, content warning included. */
  readonly postCharactersMax: number
  /** Whether the environment sets it. Otherwise the owner can. */
  readonly isPostLengthFixed?: boolean
  /** Read it with `VideoSettings.of`, which has the defaults. */
  readonly video?: Partial<VideoSettings>
  /** Without it, no reserve is kept. */
  readonly disks?: Disks
  /** The weights of the "For you" timeline. The defaults apply unless set. */
  readonly forYou?: Score.Settings
  /** How to reach URLs that users choose. */
  readonly outgoing?: OutgoingSettings
  /** Private addresses and networks that webhooks and the owner's mail server may have. None unless set. */
  readonly webhookNetworks?: ReadonlyArray<string>
  /** Only the demo has these. Its login page offers them to everybody. */
  readonly demoLogins?: Readonly<Record<"member" | "owner", { readonly username: string; readonly password: string }>>
  /** Only the demo in one process has it: the command that starts the demo on a cluster. */
  readonly demoTour?: string
  /** What the owner types before a subcommand on the server's machine. `rookery` unless set. */
  readonly command?: string
  /** Whether this front makes previews of links. It does not unless set. */
  readonly linkPreviews?: boolean
  /** Returns the secret that encrypts the tokens of push subscriptions. It runs once, when it is first needed. */
  readonly pushTokenSecret?: Effect.Effect<Redacted.Redacted | undefined> | undefined
  /** Returns the public key for new push subscriptions. */
  readonly vapidKey?: () => string
  readonly limits: FrontLimits
}

export interface FrontLimits {
  readonly bodyBytesMax: number
  readonly headerBytesMax: number
  /** Requests that are being answered. Those whose body is still arriving do not count. */
  readonly requestsInFlightMax: number
  /**
   * How long requests may wait before they start, in milliseconds. Above it the front sheds load, and then refuses
   * requests.
   */
  readonly requestWaitMillisMax: number
  /** How long a crowd may wait for connections to Postgres. By default it follows from `requestWaitMillisMax`. */
  readonly connectionWaitMillisMax?: number
  /** Number of requests after the start that are not refused for long waits (`WarmUp.ts`). None by default. */
  readonly warmUpRequests?: number
  readonly connectionsMax: number
  /**
   * Limits for one address: connections, new connections in `newConnectionsMillis`, active requests, and bytes of
   * unread answers.
   */
  readonly connectionsPerAddressMax: number
  readonly newConnectionsPerAddressMax: number
  readonly newConnectionsMillis: number
  readonly requestsPerAddressMax: number
  readonly unreadPerAddressBytesMax: number
  /** Requests of one connection that may wait for the previous one (HTTP pipelining). */
  readonly pipelinedMax: number
  readonly requestsPerAccountMax: number
  /** Bytes of request bodies in memory: of one address, which may send four large photos at once, and in total. */
  readonly bodiesPerAddressBytesMax: number
  readonly bodiesBytesMax: number
  /** Bytes of unread answers in total. Above it, the front closes the connections with the oldest ones. */
  readonly unreadBytesMax: number
  /** Maximum time from the headers of a request to its answer, in milliseconds. */
  readonly requestMillisMax: number
  /** The same, once Postgres has been down for a moment. */
  readonly requestMillisMaxInOutage: number
  /** The same, for uploads. One that keeps arriving gets up to twice that, and may then wait as long for memory. */
  readonly uploadMillisMax: number
  /** Maximum bytes of one uploaded file, and of all uploads in memory. */
  readonly uploadBytesMax: number
  readonly uploadsBufferedMax: number
  /** Maximum bytes of a video or audio file. 0 turns them off. */
  readonly videoBytesMax: number
  /**
   * Pictures that are encoded at the same time, and pictures that wait. Each takes a core, and memory
   * (docs/community/pictures.md).
   */
  readonly picturesAtOnce: number
  readonly picturesWaiting: number
  /** Pictures of one account that may wait. */
  readonly picturesWaitingPerAccount: number
  /** Maximum number of pixels in an uploaded picture, over all its frames. */
  readonly picturePixelsMax: number
  /** Pictures that are served at the same time. Clips have as many places again. */
  readonly pictureStreamsMax: number
  readonly keepAliveMillis: number
  /** How long a stopping front keeps serving while `/ready` answers 503, so that load balancers stop using it. */
  readonly shutdownDelayMillis: number
  /** How long a stopping front waits for requests in flight. */
  readonly drainMillis: number
  readonly readMillisMax: number
  readonly writeMillisMax: number
  /** Time between two reads of the change log. */
  readonly changeLogMillis: number
  readonly tokensCached: number
  readonly tokenMillis: number
  readonly postCacheBytes: number
  /** Size of the author feed cache, and how long its entries are valid, in milliseconds. */
  readonly authorPageBytes: number
  readonly authorPageMillis: number
  /** Size of the cache of lists and the newest posts of their members. */
  readonly listFeedBytes: number
  readonly accountCacheBytes: number
  /** Size of the cache of followees. Those of relations and interactions are twice as large, and that of markers half. */
  readonly viewerCacheBytes: number
  /** This, `tokenMillis` and `postMillis` are lifetimes since an entry's load or last renewal (cache/Renewal.ts). */
  readonly accountMillis: number
  /**
   * How long shared caches may store public answers (60 to 180), and how long they may still use them while they fetch
   * new ones; in seconds.
   */
  readonly edgeCacheSeconds: number
  readonly edgeCacheStaleSeconds: number
  /**
   * Time between two comparisons of a home timeline with the database, and the age from which posts must have arrived;
   * in milliseconds.
   */
  readonly homeCheckMillis: number
  readonly homeSettleMillis: number
  /** Time between two writes of view counts. */
  readonly viewCountFlushMillis: number
  readonly postMillis: number
  readonly missingMillis: number
  /** Maximum time for one page of search results. After it, the page shows the results so far. */
  readonly searchMillisMax: number
  /**
   * Searches of posts that run at the same time, and that wait. Keep `atOnce` above the reads of one client
   * (`readsAtOnce`), and well below the pool for Postgres.
   */
  readonly searches: Bounds
  /** How long the front caches search results for names and tags, the daily figures of tags, and trends. */
  readonly searchCacheMillis: number
  readonly tagDaysMillis: number
  readonly trendsCacheMillis: number
  readonly socketsMax: number
  /** Open streams of one account at one front. */
  readonly streamsPerAccountMax: number
  /** Unsent bytes of one slow socket after which it is closed. */
  readonly socketBufferMax: number
  readonly pingMillis: number
  /**
   * Password hashes at once; each takes a thread and 19 MiB. Sign-ups have their own queue, so that they do not delay
   * log-ins.
   */
  readonly loginHashesAtOnce: number
  readonly signUpHashesAtOnce: number
  /** Password hashes that may wait in each of the two queues: in total, and of one network. */
  readonly hashesWaiting: number
  readonly hashesWaitingPerNetwork: number
  /** Wrong passwords allowed in one window: from one network, and for one name from one network or one known device. */
  readonly loginFailuresPerAddress: number
  readonly loginFailuresPerPlace: number
  readonly loginWindowSeconds: number
  /** Wrong passwords allowed for one name, from all networks and devices that its owner never used. */
  readonly loginFailuresPerName: number
  readonly loginNameWindowSeconds: number
  /** How long a browser stays logged in on the authorize page. */
  readonly browserLoginMillis: number
  /** How long an authorization code is valid. */
  readonly codeMillis: number
  /** Shortest time until a post can be scheduled. */
  readonly scheduleLeadMillis: number
}

export const defaultLimits: FrontLimits = {
  bodyBytesMax: 256 * 1024,
  headerBytesMax: 16 * 1024,
  requestsInFlightMax: 4_096,
  requestWaitMillisMax: 20,
  connectionsMax: 50_000,
  connectionsPerAddressMax: 1_000,
  // Node accepts all waiting connections in a row, and answers nobody meanwhile. But an app's server opens its pool at once.
  newConnectionsPerAddressMax: 200,
  newConnectionsMillis: 1_000,
  requestsPerAddressMax: 128,
  unreadPerAddressBytesMax: 8 * 1024 * 1024,
  pipelinedMax: 4,
  requestsPerAccountMax: 32,
  bodiesPerAddressBytesMax: 112 * 1024 * 1024,
  bodiesBytesMax: 320 * 1024 * 1024,
  unreadBytesMax: 128 * 1024 * 1024,
  requestMillisMax: 15_000,
  requestMillisMaxInOutage: 4_000,
  uploadMillisMax: 120_000,
  uploadBytesMax: 40 * 1024 * 1024,
  uploadsBufferedMax: 256 * 1024 * 1024,
  videoBytesMax: 99 * 1024 * 1024,
  picturesAtOnce: 2,
  picturesWaiting: 128,
  picturesWaitingPerAccount: 5,
  picturePixelsMax: 250_000_000,
  pictureStreamsMax: 512,
  keepAliveMillis: 65_000,
  shutdownDelayMillis: 0,
  drainMillis: 5_000,
  readMillisMax: 5_000,
  writeMillisMax: 10_000,
  changeLogMillis: 1_000,
  tokensCached: 100_000,
  tokenMillis: 30_000,
  postCacheBytes: 120 * 1024 * 1024,
  authorPageBytes: 32 * 1024 * 1024,
  authorPageMillis: 120_000,
  listFeedBytes: 50 * 1024 * 1024,
  accountCacheBytes: 40 * 1024 * 1024,
  viewerCacheBytes: 28 * 1024 * 1024,
  accountMillis: 30_000,
  edgeCacheSeconds: 60,
  edgeCacheStaleSeconds: 60,
  homeCheckMillis: 10_000,
  homeSettleMillis: 15_000,
  viewCountFlushMillis: 5_000,
  postMillis: 600_000,
  missingMillis: 60_000,
  searchMillisMax: 2_000,
  searches: { atOnce: 5, waitingMax: 256, waitingPerKey: 8 },
  searchCacheMillis: 5_000,
  tagDaysMillis: 60_000,
  trendsCacheMillis: 15_000,
  socketsMax: 40_000,
  streamsPerAccountMax: 32,
  socketBufferMax: 256 * 1024,
  pingMillis: 30_000,
  loginHashesAtOnce: 2,
  signUpHashesAtOnce: 1,
  hashesWaiting: 128,
  hashesWaitingPerNetwork: 32,
  loginFailuresPerAddress: 50,
  loginFailuresPerPlace: 10,
  loginWindowSeconds: 300,
  loginFailuresPerName: 50,
  loginNameWindowSeconds: 3_600,
  browserLoginMillis: 3_600_000,
  codeMillis: 600_000,
  scheduleLeadMillis: Limits.scheduleLeadMillis
}

export const optionsOf = (settings: Pick<FrontSettings, "options">): Options.Options =>
  settings.options?.() ?? Options.defaults
