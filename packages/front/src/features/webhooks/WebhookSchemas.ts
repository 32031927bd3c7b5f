/** Describes webhooks and their deliveries. */
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import {
  about,
  Count,
  either,
  entity,
  Flag,
  Id,
  list,
  named,
  object,
  oneOf,
  optional,
  orNull,
  type Shape,
  Text,
  Time,
  type TypeOf,
  Url
} from "../../http/Output.ts"
import { Account, appIds } from "../accounts/AccountSchemas.ts"
import * as CommunitySchemas from "../community/CommunitySchemas.ts"
import { Group } from "../groups/GroupSchemas.ts"
import { AdminAccount } from "../moderation/ModerationSchemas.ts"
import { AdminReport } from "../moderation/reports/ReportSchemas.ts"
import { Notification } from "../notifications/NotificationSchemas.ts"
import { Status } from "../posts/PostSchemas.ts"

export const Webhook = entity("Webhook", "An address to which the server sends events", () => ({
  id: Id,
  url: Url,
  description: Text,
  events: list(oneOf(Webhooks.events)),
  private: about(Flag, "Whether it also gets what visitors cannot see"),
  enabled: Flag,
  shut_off_at: about(orNull(Time), "When the server turned it off, because its receiver answered 410"),
  created_at: Time,
  pending_count: about(Count, "Deliveries that wait in this datacenter"),
  failed_count: about(Count, "Deliveries that this datacenter has given up")
}))

export const WebhookWithSecret = entity("WebhookWithSecret", "A webhook that has just got a secret", () => ({
  ...Webhook.fields(),
  secret: about(Text, "Verifies deliveries. No other answer has it")
}))

export const WebhookDelivery = entity("WebhookDelivery", "One event for one webhook", () => ({
  id: about(Id, "The header `webhook-id` is `msg_` and this id"),
  event: oneOf([...Webhooks.events, "ping"]),
  state: oneOf(Webhooks.states),
  account_id: about(orNull(Id), "Who acted, or whom the event is about"),
  object_id: about(orNull(Id), "The post, the report, the group, the notification, or the followed account"),
  created_at: Time,
  attempts: Count,
  attempted_at: orNull(Time),
  next_attempt_at: orNull(Time),
  status: about(orNull(Count), "The HTTP status of the last answer"),
  reason: about(orNull(Text), "Why the last attempt has no status")
}))

const eventOf = <const Type extends Webhooks.EventOrPing, A>(types: ReadonlyArray<Type>, data: Shape<A>) =>
  object({ type: oneOf(types), timestamp: Time, data })

/** The body of a delivery. Payloads.ts renders it. */
export const WebhookEvent = named("WebhookEvent", "What a webhook receives. `type` says what `data` is", () =>
  either(
    eventOf(["ping"], object({ webhook_id: Id })),
    eventOf(
      ["account.created", "account.approved", "account.updated"],
      either(AdminAccount, object({ id: Id, username: Text, created_at: Time, account: Account }))
    ),
    eventOf(["account.deleted", "group.deleted"], object({ id: Id, ...appIds() })),
    eventOf(["status.created", "status.updated"], Status),
    eventOf(
      ["status.deleted"],
      object({
        id: Id,
        account_id: Id,
        external_id: about(optional(Text), "The app's own id for the post"),
        account_external_id: appIds().external_id,
        app_id: appIds().app_id
      })
    ),
    eventOf(["follow.created", "follow.deleted"], object({ account: Account, target_account: Account })),
    eventOf(
      ["favourite.created", "favourite.updated", "favourite.deleted"],
      object({ account: Account, status: Status, ...CommunitySchemas.emojiOfLike() })
    ),
    eventOf(["group.created", "group.updated"], Group),
    eventOf(["group.joined", "group.left"], object({ account: Account, group: Group })),
    eventOf(["report.created", "report.updated"], AdminReport),
    eventOf(["notification.created"], object({ account: Account, notification: Notification }))
  ))

/** The `data` of one type of event. */
export type DataOf<Type, Event = TypeOf<typeof WebhookEvent>> = Event extends { type: infer Types; data: infer Data }
  ? Type extends Types ? Data : never
  : never
