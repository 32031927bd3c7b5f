/**
 * The parts of a front. Front.ts makes them when the front starts. Only that file and features/AllRoutes.ts get all of
 * them. Other modules name the parts that they use: `type Needs = Pick<Deps, "accounts" | "settings">`.
 */
import type { Bus } from "@rookery/bus/Bus"
import type { State } from "@rookery/observe/Dependencies"
import type { ShardDirectory } from "@rookery/protocol/ShardDirectory"
import type { AccountStore } from "@rookery/store/accounts/AccountStore"
import type { RateLimits } from "@rookery/store/admission/RateLimits"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { ConversationStore } from "@rookery/store/conversations/ConversationStore"
import type { FilterStore } from "@rookery/store/filters/FilterStore"
import type { GraphStore } from "@rookery/store/graph/GraphStore"
import type { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import type { FollowedTagStore } from "@rookery/store/hashtags/FollowedTagStore"
import type { IdSource } from "@rookery/store/ids/IdSource"
import type { ListStore } from "@rookery/store/lists/ListStore"
import type { MailStore } from "@rookery/store/mail/MailStore"
import type { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import type { MediaStore } from "@rookery/store/media/MediaStore"
import type { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import type { NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import type { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import type { PollStore } from "@rookery/store/polls/PollStore"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import type { ScheduledPostStore } from "@rookery/store/posts/ScheduledPostStore"
import type { FollowStore } from "@rookery/store/relations/FollowStore"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import type { SearchStore } from "@rookery/store/search/SearchStore"
import type { StreamEventStore } from "@rookery/store/streaming/StreamEventStore"
import type { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import type { SnapshotStore } from "@rookery/store/timelines/SnapshotStore"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import type { Effect } from "effect"
import type { ActorCalls } from "./ActorCalls.ts"
import type { FairQueue } from "./admission/FairQueue.ts"
import type { Overload } from "./admission/Overload.ts"
import type { RemoteProfiles } from "./features/accounts/FeaturedProfiles.ts"
import type { LoginThrottle } from "./features/auth/passwords/LoginThrottle.ts"
import type { Registry } from "./features/auth/Registry.ts"
import type { Tokens } from "./features/auth/Tokens.ts"
import type { Instance } from "./features/instance/Instance.ts"
import type { Activity, Totals } from "./features/instance/Totals.ts"
import type { ListFeeds } from "./features/lists/ListFeeds.ts"
import type { MailSender } from "./features/mail/MailSender.ts"
import type { MediaAccess } from "./features/media/MediaAccess.ts"
import type { MediaUpload } from "./features/media/MediaUpload.ts"
import type { Views } from "./features/posts/Views.ts"
import type { PostSearch } from "./features/search/PostSearch.ts"
import type { SearchAndTrends } from "./features/search/SearchAndTrends.ts"
import type { AuthorPages } from "./features/timelines/AuthorPages.ts"
import type { HomeCheck } from "./features/timelines/HomeCheck.ts"
import type { PublicTimelineReads } from "./features/timelines/PublicTimelineReads.ts"
import type { Hydration } from "./read/Hydration.ts"
import type { Reader } from "./read/Reader.ts"
import type { RemotePosts } from "./read/RemotePosts.ts"
import type { Skeleton } from "./read/Skeleton.ts"
import type { ViewerContext } from "./read/ViewerContext.ts"
import type { FrontSettings } from "./Settings.ts"

export interface Deps {
  readonly settings: FrontSettings
  readonly instance: Instance
  readonly overload: Overload
  readonly accounts: AccountStore["Service"]
  readonly oauth: OAuthStore["Service"]
  readonly registry: Registry
  readonly posts: PostStore["Service"]
  readonly polls: PollStore["Service"]
  readonly featuredTags: FeaturedTagStore["Service"]
  readonly follows: FollowStore["Service"]
  readonly followedTags: FollowedTagStore["Service"]
  readonly graph: GraphStore["Service"]
  readonly relations: RelationStore["Service"]
  readonly filters: FilterStore["Service"]
  readonly blocksAndMutes: ViewerContext
  readonly authorPages: AuthorPages
  /** Reads home timelines from the database, for pages that skip many hidden posts. */
  readonly homePage: TimelineStore["Service"]["homePage"]
  readonly homeCheck: HomeCheck
  readonly savedPosts: SavedPostStore["Service"]
  readonly scheduledPosts: ScheduledPostStore["Service"]
  readonly publicTimelines: PublicTimelineStore["Service"]
  readonly conversations: ConversationStore["Service"]
  readonly lists: ListStore["Service"]
  readonly listFeeds: ListFeeds
  readonly publicTimelineReads: PublicTimelineReads
  readonly notifications: NotificationStore["Service"]
  readonly notificationPolicies: NotificationPolicyStore["Service"]
  readonly streamEvents: StreamEventStore["Service"]
  readonly mails: MailStore["Service"]
  /** Undefined if this server sends no mails. */
  readonly mailSender: MailSender | undefined
  readonly moderation: ModerationStore["Service"]
  readonly searchAndTrends: SearchAndTrends
  readonly postSearch: PostSearch
  readonly search: SearchStore["Service"]
  readonly attachments: AttachmentStore["Service"]
  readonly objects: MediaStore["Service"]
  readonly mediaUpload: MediaUpload
  readonly mediaAccess: MediaAccess
  readonly views: Views
  readonly totals: Totals
  readonly activity: Activity
  readonly snapshots: SnapshotStore["Service"]
  readonly ids: IdSource["Service"]
  readonly bus: Bus["Service"]
  readonly directory: ShardDirectory
  readonly calls: ActorCalls
  readonly hydration: Hydration
  readonly skeleton: Skeleton
  readonly reader: Reader
  readonly remotePosts: RemotePosts
  readonly remoteProfiles: RemoteProfiles
  readonly tokens: Tokens
  readonly rateLimits: RateLimits["Service"]
  /** Queues for password hashes: one for log-ins, one for sign-ups. */
  readonly loginHashes: FairQueue
  readonly signUpHashes: FairQueue
  /** Queue for searches of posts, by account. Each occupies a connection and a core of Postgres for up to seconds. */
  readonly searches: FairQueue
  readonly loginThrottle: LoginThrottle
  /** The state that `/ready` shows. It is cheap, because it reads memory only. */
  readonly readiness: Effect.Effect<State>
  /** Whether the front is stopping and accepts no new clients. */
  readonly isDraining: () => boolean
}
