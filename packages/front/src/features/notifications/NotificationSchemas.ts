/** Describes notifications, their groups, and the policy that filters them. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { kinds, policyActions } from "@rookery/domain/notifications/Notification"
import {
  about,
  Anything,
  Count,
  Digits,
  each,
  entity,
  Flag,
  Id,
  list,
  map,
  object,
  oneOf,
  optional,
  orNull,
  Text,
  Time,
  type TypeOf,
  Url
} from "../../http/Output.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as CommunitySchemas from "../community/CommunitySchemas.ts"
import * as ModerationSchemas from "../moderation/ModerationSchemas.ts"
import * as ReportSchemas from "../moderation/reports/ReportSchemas.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"

export const AppMessage = entity("AppMessage", "What an app has told one of its accounts", () => ({
  id: Id,
  app_name: Text,
  text: about(Text, "Plain text"),
  url: orNull(Url),
  custom: about(orNull(map(Anything)), "Custom fields, as the app sent them")
}))

const shared = () => ({
  type: oneOf(kinds),
  group_key: Text,
  ...CommunitySchemas.emojiOfLike(),
  report: optional(ReportSchemas.Report),
  moderation_warning: about(
    optional(ModerationSchemas.AccountWarning),
    "Also for the types `admin.appeal`, `appeal.rejection` and `sanction.lift`"
  ),
  deleted_group: about(optional(object({ username: Text })), "For the type `owned_group.deletion`"),
  backup: about(optional(object({ created_at: Time })), "For the type `account.return`"),
  username_change: about(optional(object({ username: Text })), "For the type `account.rename`"),
  role_change: about(optional(object({ role: oneOf(Roles.all) })), "For the type `role.change`"),
  group: about(optional(AccountSchemas.Account), "For the types that begin with `group.`"),
  important: about(optional(Flag), "True if the post of a `status`, `mention` or `quote` is important in its group"),
  app_message: about(optional(AppMessage), "For the type `app.message`, whose account is the caller's own"),
  scheduled_status: about(optional(object({ id: Id })), "For the types `scheduled_status.failure` and `review.…`"),
  fallback: about(
    optional(object({ title: Text, summary: orNull(Text), details: orNull(Text) })),
    "What to show for a type that is not among `supported_types`"
  )
})

export const Notification = entity("Notification", "Something that somebody did, and that concerns the caller", () => ({
  id: Id,
  ...shared(),
  created_at: Time,
  account: AccountSchemas.Account,
  status: orNull(PostSchemas.Status)
}))

export type Notification = TypeOf<typeof Notification>

const NotificationGroup = entity("NotificationGroup", "Notifications of one kind about the same thing", () => ({
  ...shared(),
  notifications_count: Count,
  most_recent_notification_id: about(Count, "A number, as in Mastodon"),
  page_min_id: optional(Id),
  page_max_id: optional(Id),
  latest_page_notification_at: optional(Time),
  sample_account_ids: list(Id),
  status_id: orNull(Id),
  in_reply_to_id: about(
    optional(Id),
    "For a group of replies: the post that they answer. `status_id` is the newest reply"
  )
}))

export const GroupedNotifications = entity(
  "GroupedNotifications",
  "Groups, with each of their accounts and posts once",
  () => ({
    notification_groups: list(NotificationGroup),
    accounts: list(AccountSchemas.Account),
    partial_accounts: optional(
      list(object({ id: Id, acct: Text, url: Url, avatar: Url, avatar_static: Url, bot: Flag, locked: Flag }))
    ),
    statuses: list(PostSchemas.Status)
  })
)

export const NotificationPolicy = entity("NotificationPolicy", "Whose notifications the caller accepts", () => ({
  ...each(
    ["for_not_following", "for_not_followers", "for_new_accounts", "for_private_mentions", "for_limited_accounts"],
    oneOf(policyActions)
  ),
  summary: object({ pending_requests_count: Count, pending_notifications_count: Count })
}))

export const NotificationRequest = entity("NotificationRequest", "The filtered notifications from one account", () => ({
  id: Id,
  created_at: Time,
  updated_at: Time,
  notifications_count: Digits,
  account: AccountSchemas.Account,
  last_status: orNull(PostSchemas.Status)
}))
