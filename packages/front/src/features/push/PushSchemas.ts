/** Describes Web Push subscriptions. */
import { kinds } from "@rookery/domain/notifications/Notification"
import { policies } from "@rookery/domain/push/WebPush"
import { about, Count, each, either, entity, Flag, Id, object, oneOf, Text } from "../../http/Output.ts"

export const PushSubscription = entity("PushSubscription", "Where the notifications of a token are pushed to", () => ({
  id: about(either(Id, Count), "A number only for the app Ice Cubes"),
  endpoint: Text,
  standard: about(Flag, "Whether messages are encrypted as in RFC 8291, instead of its draft"),
  alerts: object(each(kinds, Flag)),
  policy: about(oneOf(policies), "Whose notifications are pushed"),
  server_key: Text
}))
