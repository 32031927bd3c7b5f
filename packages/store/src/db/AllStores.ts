/** All stores that use Postgres, from one connection pool. */
import { Layer } from "effect"
import { AccountStore } from "../accounts/AccountStore.ts"
import * as Accounts from "../accounts/AccountStorePostgres.ts"
import { OAuthStore } from "../auth/OAuthStore.ts"
import * as OAuth from "../auth/OAuthStorePostgres.ts"
import { AuthorStore } from "../author/AuthorStore.ts"
import * as Authors from "../author/AuthorStorePostgres.ts"
import { ConversationStore } from "../conversations/ConversationStore.ts"
import * as Conversations from "../conversations/ConversationStorePostgres.ts"
import { FilterStore } from "../filters/FilterStore.ts"
import * as Filters from "../filters/FilterStorePostgres.ts"
import { GraphRunStore } from "../graph/GraphRunStore.ts"
import * as GraphRuns from "../graph/GraphRunStorePostgres.ts"
import { GraphStore } from "../graph/GraphStore.ts"
import * as Graph from "../graph/GraphStorePostgres.ts"
import { FeaturedTagStore } from "../hashtags/FeaturedTagStore.ts"
import * as FeaturedTags from "../hashtags/FeaturedTagStorePostgres.ts"
import { FollowedTagStore } from "../hashtags/FollowedTagStore.ts"
import * as FollowedTags from "../hashtags/FollowedTagStorePostgres.ts"
import { LeaseStore } from "../ids/LeaseStore.ts"
import * as Leases from "../ids/LeaseStorePostgres.ts"
import { InstanceStore } from "../instance/InstanceStore.ts"
import * as Instance from "../instance/InstanceStorePostgres.ts"
import { ListStore } from "../lists/ListStore.ts"
import * as Lists from "../lists/ListStorePostgres.ts"
import { MailStore } from "../mail/MailStore.ts"
import * as Mails from "../mail/MailStorePostgres.ts"
import { AttachmentStore } from "../media/AttachmentStore.ts"
import * as Attachments from "../media/AttachmentStorePostgres.ts"
import { ModerationStore } from "../moderation/ModerationStore.ts"
import * as Moderation from "../moderation/ModerationStorePostgres.ts"
import { NotificationPolicyStore } from "../notifications/NotificationPolicyStore.ts"
import * as NotificationPolicies from "../notifications/NotificationPolicyStorePostgres.ts"
import { NotificationStore } from "../notifications/NotificationStore.ts"
import * as Notifications from "../notifications/NotificationStorePostgres.ts"
import { OutboxStore } from "../outbox/OutboxStore.ts"
import * as Outbox from "../outbox/OutboxStorePostgres.ts"
import { PollStore } from "../polls/PollStore.ts"
import * as Polls from "../polls/PollStorePostgres.ts"
import { PostStore } from "../posts/PostStore.ts"
import * as Posts from "../posts/PostStorePostgres.ts"
import { SavedPostStore } from "../posts/SavedPostStore.ts"
import * as SavedPosts from "../posts/SavedPostStorePostgres.ts"
import { ScheduledPostStore } from "../posts/ScheduledPostStore.ts"
import * as ScheduledPosts from "../posts/ScheduledPostStorePostgres.ts"
import { FollowStore } from "../relations/FollowStore.ts"
import * as Follows from "../relations/FollowStorePostgres.ts"
import { RelationStore } from "../relations/RelationStore.ts"
import * as Relations from "../relations/RelationStorePostgres.ts"
import { SearchStore } from "../search/SearchStore.ts"
import * as Search from "../search/SearchStorePostgres.ts"
import { StreamEventStore } from "../streaming/StreamEventStore.ts"
import * as StreamEvents from "../streaming/StreamEventStorePostgres.ts"
import { PublicTimelineStore } from "../timelines/PublicTimelineStore.ts"
import * as PublicTimelines from "../timelines/PublicTimelineStorePostgres.ts"
import { TimelineStore } from "../timelines/TimelineStore.ts"
import * as Timelines from "../timelines/TimelineStorePostgres.ts"
import { TrendStore } from "../trends/TrendStore.ts"
import * as Trends from "../trends/TrendStorePostgres.ts"

/** Needs the `SqlClient` of a pool (Client.ts) on a migrated database. */
export const layer = Layer.mergeAll(
  Layer.effect(AccountStore, Accounts.make),
  Layer.effect(StreamEventStore, StreamEvents.make),
  Layer.effect(AttachmentStore, Attachments.make),
  Layer.effect(NotificationPolicyStore, NotificationPolicies.make),
  Layer.effect(AuthorStore, Authors.make),
  Layer.effect(FilterStore, Filters.make),
  Layer.effect(FollowedTagStore, FollowedTags.make),
  Layer.effect(FeaturedTagStore, FeaturedTags.make),
  Layer.effect(FollowStore, Follows.make),
  Layer.effect(GraphStore, Graph.make),
  Layer.effect(GraphRunStore, GraphRuns.make),
  Layer.effect(InstanceStore, Instance.make),
  Layer.effect(LeaseStore, Leases.make),
  Layer.effect(ListStore, Lists.make),
  Layer.effect(MailStore, Mails.make),
  Layer.effect(ModerationStore, Moderation.make),
  Layer.effect(NotificationStore, Notifications.make),
  Layer.effect(OAuthStore, OAuth.make),
  Layer.effect(OutboxStore, Outbox.make),
  Layer.effect(PollStore, Polls.make),
  Layer.effect(PostStore, Posts.make),
  Layer.effect(RelationStore, Relations.make),
  Layer.effect(TimelineStore, Timelines.make),
  Layer.effect(ConversationStore, Conversations.make),
  Layer.effect(SavedPostStore, SavedPosts.make),
  Layer.effect(ScheduledPostStore, ScheduledPosts.make),
  Layer.effect(SearchStore, Search.make),
  Layer.effect(TrendStore, Trends.make),
  Layer.effect(PublicTimelineStore, PublicTimelines.make)
)
