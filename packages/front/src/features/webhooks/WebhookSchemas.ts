/** Describes webhooks and their deliveries. */
import * as Webhooks from "@rookery/domain/webhooks/Webhooks"
import { about, Count, entity, Flag, Id, list, oneOf, orNull, Text, Time, Url } from "../../http/Output.ts"

export const Webhook = entity("Webhook", "An address to which the server sends events", () => ({
  id: Id,
  url: Url,
  description: Text,
  events: list(oneOf(Webhooks.events)),
  private: about(Flag, "Whether it also gets what visitors cannot see"),
  enabled: Flag,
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
  object_id: about(orNull(Id), "The post, the report, the group, or the followed account"),
  created_at: Time,
  attempts: Count,
  attempted_at: orNull(Time),
  next_attempt_at: orNull(Time),
  status: about(orNull(Count), "The HTTP status of the last answer"),
  reason: about(orNull(Text), "Why the last attempt has no status")
}))
