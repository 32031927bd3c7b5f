/** All stores that use Postgres, from one connection pool. */
import { Layer } from "effect"
import { AccountStore } from "../accounts/AccountStore.ts"
import { AppStore } from "../apps/AppStore.ts"
import { OAuthStore } from "../auth/OAuthStore.ts"
import { AuthorStore } from "../author/AuthorStore.ts"
import { ClockStore } from "../clock/ClockStore.ts"
import { ClusterStore } from "../cluster/ClusterStore.ts"
import { AnnouncementStore } from "../community/AnnouncementStore.ts"
import { ArtworkStore } from "../community/ArtworkStore.ts"
import { DocumentStore } from "../community/DocumentStore.ts"
import { RuleStore } from "../community/RuleStore.ts"
import { ConversationStore } from "../conversations/ConversationStore.ts"
import { FilterStore } from "../filters/FilterStore.ts"
import { EngagementStore } from "../forYou/EngagementStore.ts"
import { ForYouStore } from "../forYou/ForYouStore.ts"
import { GraphRunStore } from "../graph/GraphRunStore.ts"
import { GraphStore } from "../graph/GraphStore.ts"
import { GroupStore } from "../groups/GroupStore.ts"
import { FeaturedTagStore } from "../hashtags/FeaturedTagStore.ts"
import { FollowedTagStore } from "../hashtags/FollowedTagStore.ts"
import { ProblemStore } from "../health/ProblemStore.ts"
import { LeaseStore } from "../ids/LeaseStore.ts"
import { InsightStore } from "../insights/InsightStore.ts"
import { InstanceStore } from "../instance/InstanceStore.ts"
import { LinkStore } from "../links/LinkStore.ts"
import { LinkTrendStore } from "../links/LinkTrendStore.ts"
import { ListStore } from "../lists/ListStore.ts"
import { ActivityMailStore } from "../mail/ActivityMailStore.ts"
import { MailStore } from "../mail/MailStore.ts"
import { AttachmentStore } from "../media/AttachmentStore.ts"
import { HeldPostStore } from "../moderation/held/HeldPostStore.ts"
import { ModerationStore } from "../moderation/ModerationStore.ts"
import { KeywordStore } from "../moderation/reports/KeywordStore.ts"
import { SanctionStore } from "../moderation/sanctions/SanctionStore.ts"
import { StaffStore } from "../moderation/sanctions/StaffStore.ts"
import { NotificationPolicyStore } from "../notifications/NotificationPolicyStore.ts"
import { NotificationStore } from "../notifications/NotificationStore.ts"
import { OutboxStore } from "../outbox/OutboxStore.ts"
import * as PendingWork from "../PendingWork.ts"
import { PollStore } from "../polls/PollStore.ts"
import { PastLimitStore } from "../posts/audience/PastLimitStore.ts"
import { PostStore } from "../posts/PostStore.ts"
import { SavedPostStore } from "../posts/SavedPostStore.ts"
import { ScheduledPostStore } from "../posts/ScheduledPostStore.ts"
import { PushStore } from "../push/PushStore.ts"
import { QuoteStore } from "../quotes/QuoteStore.ts"
import { FollowStore } from "../relations/FollowStore.ts"
import { RelationStore } from "../relations/RelationStore.ts"
import { FeatureLevelStore } from "../releases/FeatureLevelStore.ts"
import { ThreadStore } from "../replies/ThreadStore.ts"
import { SearchStore } from "../search/SearchStore.ts"
import { SignUpStore } from "../signUp/SignUpStore.ts"
import { StreamEventStore } from "../streaming/StreamEventStore.ts"
import { PublicTimelineStore } from "../timelines/PublicTimelineStore.ts"
import { TimelineStore } from "../timelines/TimelineStore.ts"
import { TrendReviewStore } from "../trends/TrendReviewStore.ts"
import { TrendStore } from "../trends/TrendStore.ts"
import { ConversionStore } from "../video/ConversionStore.ts"
import { WebhookStore } from "../webhooks/WebhookStore.ts"

/** The stores alone. It starts no job. */
export const stores = Layer.mergeAll(
  Layer.effect(AccountStore, AccountStore.make),
  Layer.effect(AppStore, AppStore.make),
  Layer.effect(StreamEventStore, StreamEventStore.make),
  Layer.effect(AttachmentStore, AttachmentStore.make),
  Layer.effect(NotificationPolicyStore, NotificationPolicyStore.make),
  Layer.effect(AnnouncementStore, AnnouncementStore.make),
  Layer.effect(ArtworkStore, ArtworkStore.make),
  Layer.effect(DocumentStore, DocumentStore.make),
  Layer.effect(RuleStore, RuleStore.make),
  Layer.effect(ConversionStore, ConversionStore.make),
  Layer.effect(AuthorStore, AuthorStore.make),
  Layer.effect(ClusterStore, ClusterStore.make),
  Layer.effect(FeatureLevelStore, FeatureLevelStore.make),
  Layer.effect(FilterStore, FilterStore.make),
  Layer.effect(FollowedTagStore, FollowedTagStore.make),
  Layer.effect(FeaturedTagStore, FeaturedTagStore.make),
  Layer.effect(FollowStore, FollowStore.make),
  Layer.effect(EngagementStore, EngagementStore.make),
  Layer.effect(ForYouStore, ForYouStore.make),
  Layer.effect(GraphStore, GraphStore.make),
  Layer.effect(GraphRunStore, GraphRunStore.make),
  Layer.effect(GroupStore, GroupStore.make),
  Layer.effect(InstanceStore, InstanceStore.make),
  Layer.effect(HeldPostStore, HeldPostStore.make),
  Layer.effect(KeywordStore, KeywordStore.make),
  Layer.effect(ClockStore, ClockStore.make),
  Layer.effect(LeaseStore, LeaseStore.make),
  Layer.effect(ListStore, ListStore.make),
  Layer.effect(ActivityMailStore, ActivityMailStore.make),
  Layer.effect(MailStore, MailStore.make),
  Layer.effect(ModerationStore, ModerationStore.make),
  Layer.effect(NotificationStore, NotificationStore.make),
  Layer.effect(OAuthStore, OAuthStore.make),
  Layer.effect(OutboxStore, OutboxStore.make),
  Layer.effect(PollStore, PollStore.make),
  Layer.effect(PastLimitStore, PastLimitStore.make),
  Layer.effect(PostStore, PostStore.make),
  Layer.effect(ProblemStore, ProblemStore.make),
  Layer.effect(PushStore, PushStore.make),
  Layer.effect(QuoteStore, QuoteStore.make),
  Layer.effect(RelationStore, RelationStore.make),
  Layer.effect(ThreadStore, ThreadStore.make),
  Layer.effect(TimelineStore, TimelineStore.make),
  Layer.effect(ConversationStore, ConversationStore.make),
  Layer.effect(SanctionStore, SanctionStore.make),
  Layer.effect(StaffStore, StaffStore.make),
  Layer.effect(SavedPostStore, SavedPostStore.make),
  Layer.effect(ScheduledPostStore, ScheduledPostStore.make),
  Layer.effect(SignUpStore, SignUpStore.make),
  Layer.effect(SearchStore, SearchStore.make),
  Layer.effect(InsightStore, InsightStore.make),
  Layer.effect(LinkStore, LinkStore.make),
  Layer.effect(LinkTrendStore, LinkTrendStore.make),
  Layer.effect(TrendReviewStore, TrendReviewStore.make),
  Layer.effect(WebhookStore, WebhookStore.make),
  Layer.effect(TrendStore, TrendStore.make),
  Layer.effect(PublicTimelineStore, PublicTimelineStore.make)
)

/** Needs the `SqlClient` of a pool (Client.ts) on a migrated database. */
export const layer = Layer.merge(PendingWork.layer, stores)
