/** The numbers that a `functions.sql` may name, such as `:notification.mention`. The database gets only the number. */
import { kinds, policyActions } from "@rookery/domain/notifications/Notification"
import { taskKinds } from "@rookery/store/outbox/OutboxTask"

type Numbers = Readonly<Record<string, number>>

const positionsIn = (names: ReadonlyArray<string>): Numbers => Object.fromEntries(names.map((name, at) => [name, at]))

export const constants: Readonly<Record<string, Numbers>> = {
  notification: positionsIn(kinds),
  policy: positionsIn(policyActions),
  outbox: taskKinds
}
