/** All stores that use Postgres, from one connection pool. */
import { Layer } from "effect"
import { AccountStore } from "../accounts/AccountStore.ts"
import * as AccountStorePostgres from "../accounts/AccountStorePostgres.ts"
import { OAuthStore } from "../auth/OAuthStore.ts"
import * as OAuthStorePostgres from "../auth/OAuthStorePostgres.ts"
import { AuthorStore } from "../author/AuthorStore.ts"
import * as AuthorStorePostgres from "../author/AuthorStorePostgres.ts"
import { AnnouncementStore } from "../community/AnnouncementStore.ts"
import * as AnnouncementStorePostgres from "../community/AnnouncementStorePostgres.ts"
import { ArtworkStore } from "../community/ArtworkStore.ts"
import * as ArtworkStorePostgres from "../community/ArtworkStorePostgres.ts"
import { DocumentStore } from "../community/DocumentStore.ts"
import * as DocumentStorePostgres from "../community/DocumentStorePostgres.ts"
import { RuleStore } from "../community/RuleStore.ts"
import * as RuleStorePostgres from "../community/RuleStorePostgres.ts"
import { ConversationStore } from "../conversations/ConversationStore.ts"
import * as ConversationStorePostgres from "../conversations/ConversationStorePostgres.ts"
import { FilterStore } from "../filters/FilterStore.ts"
import * as FilterStorePostgres from "../filters/FilterStorePostgres.ts"
import { EngagementStore } from "../forYou/EngagementStore.ts"
import * as EngagementStorePostgres from "../forYou/EngagementStorePostgres.ts"
import { ForYouStore } from "../forYou/ForYouStore.ts"
import * as ForYouStorePostgres from "../forYou/ForYouStorePostgres.ts"
import { GraphRunStore } from "../graph/GraphRunStore.ts"
import * as GraphRunStorePostgres from "../graph/GraphRunStorePostgres.ts"
import { GraphStore } from "../graph/GraphStore.ts"
import * as GraphStorePostgres from "../graph/GraphStorePostgres.ts"
import { FeaturedTagStore } from "../hashtags/FeaturedTagStore.ts"
import * as FeaturedTagStorePostgres from "../hashtags/FeaturedTagStorePostgres.ts"
import { FollowedTagStore } from "../hashtags/FollowedTagStore.ts"
import * as FollowedTagStorePostgres from "../hashtags/FollowedTagStorePostgres.ts"
import { LeaseStore } from "../ids/LeaseStore.ts"
import * as LeaseStorePostgres from "../ids/LeaseStorePostgres.ts"
import { InsightStore } from "../insights/InsightStore.ts"
import * as InsightStorePostgres from "../insights/InsightStorePostgres.ts"
import { InstanceStore } from "../instance/InstanceStore.ts"
import * as InstanceStorePostgres from "../instance/InstanceStorePostgres.ts"
import { LinkStore } from "../links/LinkStore.ts"
import * as LinkStorePostgres from "../links/LinkStorePostgres.ts"
import { LinkTrendStore } from "../links/LinkTrendStore.ts"
import * as LinkTrendStorePostgres from "../links/LinkTrendStorePostgres.ts"
import { ListStore } from "../lists/ListStore.ts"
import * as ListStorePostgres from "../lists/ListStorePostgres.ts"
import { MailStore } from "../mail/MailStore.ts"
import * as MailStorePostgres from "../mail/MailStorePostgres.ts"
import { AttachmentStore } from "../media/AttachmentStore.ts"
import * as AttachmentStorePostgres from "../media/AttachmentStorePostgres.ts"
import { ModerationStore } from "../moderation/ModerationStore.ts"
import * as ModerationStorePostgres from "../moderation/ModerationStorePostgres.ts"
import { NotificationPolicyStore } from "../notifications/NotificationPolicyStore.ts"
import * as NotificationPolicyStorePostgres from "../notifications/NotificationPolicyStorePostgres.ts"
import { NotificationStore } from "../notifications/NotificationStore.ts"
import * as NotificationStorePostgres from "../notifications/NotificationStorePostgres.ts"
import { OutboxStore } from "../outbox/OutboxStore.ts"
import * as OutboxStorePostgres from "../outbox/OutboxStorePostgres.ts"
import { PollStore } from "../polls/PollStore.ts"
import * as PollStorePostgres from "../polls/PollStorePostgres.ts"
import { PostStore } from "../posts/PostStore.ts"
import * as PostStorePostgres from "../posts/PostStorePostgres.ts"
import { SavedPostStore } from "../posts/SavedPostStore.ts"
import * as SavedPostStorePostgres from "../posts/SavedPostStorePostgres.ts"
import { ScheduledPostStore } from "../posts/ScheduledPostStore.ts"
import * as ScheduledPostStorePostgres from "../posts/ScheduledPostStorePostgres.ts"
import { PushStore } from "../push/PushStore.ts"
import * as PushStorePostgres from "../push/PushStorePostgres.ts"
import { QuoteStore } from "../quotes/QuoteStore.ts"
import * as QuoteStorePostgres from "../quotes/QuoteStorePostgres.ts"
import { FollowStore } from "../relations/FollowStore.ts"
import * as FollowStorePostgres from "../relations/FollowStorePostgres.ts"
import { RelationStore } from "../relations/RelationStore.ts"
import * as RelationStorePostgres from "../relations/RelationStorePostgres.ts"
import { KeywordStore } from "../reports/KeywordStore.ts"
import * as KeywordStorePostgres from "../reports/KeywordStorePostgres.ts"
import { SanctionStore } from "../sanctions/SanctionStore.ts"
import * as SanctionStorePostgres from "../sanctions/SanctionStorePostgres.ts"
import { StaffStore } from "../sanctions/StaffStore.ts"
import * as StaffStorePostgres from "../sanctions/StaffStorePostgres.ts"
import { SearchStore } from "../search/SearchStore.ts"
import * as SearchStorePostgres from "../search/SearchStorePostgres.ts"
import { SignUpStore } from "../signUp/SignUpStore.ts"
import * as SignUpStorePostgres from "../signUp/SignUpStorePostgres.ts"
import { StreamEventStore } from "../streaming/StreamEventStore.ts"
import * as StreamEventStorePostgres from "../streaming/StreamEventStorePostgres.ts"
import { PublicTimelineStore } from "../timelines/PublicTimelineStore.ts"
import * as PublicTimelineStorePostgres from "../timelines/PublicTimelineStorePostgres.ts"
import { TimelineStore } from "../timelines/TimelineStore.ts"
import * as TimelineStorePostgres from "../timelines/TimelineStorePostgres.ts"
import { TrendReviewStore } from "../trends/TrendReviewStore.ts"
import * as TrendReviewStorePostgres from "../trends/TrendReviewStorePostgres.ts"
import { TrendStore } from "../trends/TrendStore.ts"
import * as TrendStorePostgres from "../trends/TrendStorePostgres.ts"
import { ConversionStore } from "../video/ConversionStore.ts"
import * as ConversionStorePostgres from "../video/ConversionStorePostgres.ts"

/** Needs the `SqlClient` of a pool (Client.ts) on a migrated database. */
export const layer = Layer.mergeAll(
  Layer.effect(AccountStore, AccountStorePostgres.make),
  Layer.effect(StreamEventStore, StreamEventStorePostgres.make),
  Layer.effect(AttachmentStore, AttachmentStorePostgres.make),
  Layer.effect(NotificationPolicyStore, NotificationPolicyStorePostgres.make),
  Layer.effect(AnnouncementStore, AnnouncementStorePostgres.make),
  Layer.effect(ArtworkStore, ArtworkStorePostgres.make),
  Layer.effect(DocumentStore, DocumentStorePostgres.make),
  Layer.effect(RuleStore, RuleStorePostgres.make),
  Layer.effect(ConversionStore, ConversionStorePostgres.make),
  Layer.effect(AuthorStore, AuthorStorePostgres.make),
  Layer.effect(FilterStore, FilterStorePostgres.make),
  Layer.effect(FollowedTagStore, FollowedTagStorePostgres.make),
  Layer.effect(FeaturedTagStore, FeaturedTagStorePostgres.make),
  Layer.effect(FollowStore, FollowStorePostgres.make),
  Layer.effect(EngagementStore, EngagementStorePostgres.make),
  Layer.effect(ForYouStore, ForYouStorePostgres.make),
  Layer.effect(GraphStore, GraphStorePostgres.make),
  Layer.effect(GraphRunStore, GraphRunStorePostgres.make),
  Layer.effect(InstanceStore, InstanceStorePostgres.make),
  Layer.effect(KeywordStore, KeywordStorePostgres.make),
  Layer.effect(LeaseStore, LeaseStorePostgres.make),
  Layer.effect(ListStore, ListStorePostgres.make),
  Layer.effect(MailStore, MailStorePostgres.make),
  Layer.effect(ModerationStore, ModerationStorePostgres.make),
  Layer.effect(NotificationStore, NotificationStorePostgres.make),
  Layer.effect(OAuthStore, OAuthStorePostgres.make),
  Layer.effect(OutboxStore, OutboxStorePostgres.make),
  Layer.effect(PollStore, PollStorePostgres.make),
  Layer.effect(PostStore, PostStorePostgres.make),
  Layer.effect(PushStore, PushStorePostgres.make),
  Layer.effect(QuoteStore, QuoteStorePostgres.make),
  Layer.effect(RelationStore, RelationStorePostgres.make),
  Layer.effect(TimelineStore, TimelineStorePostgres.make),
  Layer.effect(ConversationStore, ConversationStorePostgres.make),
  Layer.effect(SanctionStore, SanctionStorePostgres.make),
  Layer.effect(StaffStore, StaffStorePostgres.make),
  Layer.effect(SavedPostStore, SavedPostStorePostgres.make),
  Layer.effect(ScheduledPostStore, ScheduledPostStorePostgres.make),
  Layer.effect(SignUpStore, SignUpStorePostgres.make),
  Layer.effect(SearchStore, SearchStorePostgres.make),
  Layer.effect(InsightStore, InsightStorePostgres.make),
  Layer.effect(LinkStore, LinkStorePostgres.make),
  Layer.effect(LinkTrendStore, LinkTrendStorePostgres.make),
  Layer.effect(TrendReviewStore, TrendReviewStorePostgres.make),
  Layer.effect(TrendStore, TrendStorePostgres.make),
  Layer.effect(PublicTimelineStore, PublicTimelineStorePostgres.make)
)
