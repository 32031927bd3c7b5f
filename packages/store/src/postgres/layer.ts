/** All stores that use Postgres, from one connection pool. */
import { Layer } from "effect"
import { AccountStore } from "../AccountStore.ts"
import { StreamEventStore } from "../StreamEventStore.ts"
import { AttachmentStore } from "../AttachmentStore.ts"
import { NotificationPolicyStore } from "../NotificationPolicyStore.ts"
import { AuthorStore } from "../AuthorStore.ts"
import { FilterStore } from "../FilterStore.ts"
import { FollowedTagStore } from "../FollowedTagStore.ts"
import { FeaturedTagStore } from "../FeaturedTagStore.ts"
import { FollowStore } from "../FollowStore.ts"
import { GraphStore } from "../GraphStore.ts"
import { GraphRunStore } from "../GraphRunStore.ts"
import { InstanceStore } from "../InstanceStore.ts"
import { LeaseStore } from "../LeaseStore.ts"
import { ListStore } from "../ListStore.ts"
import { MailStore } from "../MailStore.ts"
import { ModerationStore } from "../ModerationStore.ts"
import { NotificationStore } from "../NotificationStore.ts"
import { OAuthStore } from "../OAuthStore.ts"
import { OutboxStore } from "../OutboxStore.ts"
import { PollStore } from "../PollStore.ts"
import { PostStore } from "../PostStore.ts"
import { RelationStore } from "../RelationStore.ts"
import { ScheduledPostStore } from "../ScheduledPostStore.ts"
import { SearchStore } from "../SearchStore.ts"
import { TimelineStore } from "../TimelineStore.ts"
import { TrendStore } from "../TrendStore.ts"
import { ConversationStore } from "../ConversationStore.ts"
import { SavedPostStore } from "../SavedPostStore.ts"
import { PublicTimelineStore } from "../PublicTimelineStore.ts"
import * as Accounts from "./AccountStorePostgres.ts"
import * as StreamEvents from "./StreamEventStorePostgres.ts"
import * as Attachments from "./AttachmentStorePostgres.ts"
import * as NotificationPolicies from "./NotificationPolicyStorePostgres.ts"
import * as Authors from "./AuthorStorePostgres.ts"
import * as Filters from "./FilterStorePostgres.ts"
import * as FollowedTags from "./FollowedTagStorePostgres.ts"
import * as FeaturedTags from "./FeaturedTagStorePostgres.ts"
import * as Follows from "./FollowStorePostgres.ts"
import * as Graph from "./GraphStorePostgres.ts"
import * as GraphRuns from "./GraphRunStorePostgres.ts"
import * as Instance from "./InstanceStorePostgres.ts"
import * as Leases from "./LeaseStorePostgres.ts"
import * as Lists from "./ListStorePostgres.ts"
import * as Mails from "./MailStorePostgres.ts"
import * as Moderation from "./ModerationStorePostgres.ts"
import * as Notifications from "./NotificationStorePostgres.ts"
import * as OAuth from "./OAuthStorePostgres.ts"
import * as Outbox from "./OutboxStorePostgres.ts"
import * as Polls from "./PollStorePostgres.ts"
import * as Posts from "./PostStorePostgres.ts"
import * as Relations from "./RelationStorePostgres.ts"
import * as ScheduledPosts from "./ScheduledPostStorePostgres.ts"
import * as Search from "./SearchStorePostgres.ts"
import * as Timelines from "./TimelineStorePostgres.ts"
import * as Trends from "./TrendStorePostgres.ts"
import * as Conversations from "./ConversationStorePostgres.ts"
import * as SavedPosts from "./SavedPostStorePostgres.ts"
import * as PublicTimelines from "./PublicTimelineStorePostgres.ts"

/** Needs the `SqlClient` of a pool (client.ts) on a migrated database. */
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
