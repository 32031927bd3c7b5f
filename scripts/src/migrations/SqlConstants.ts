/** The numbers that a `functions.sql` may name, such as `:notification.mention`. The database gets only the number. */
import * as ReplicatedChange from "@rookery/datacenters/messages/ReplicatedChange"
import { followChanges, marks } from "@rookery/datacenters/postgres/Settings"
import * as Score from "@rookery/domain/forYou/Score"
import { markerTimelines, policyActions } from "@rookery/domain/notifications/Notification"
import { textLocations } from "@rookery/store/archive/Reader"
import * as MediaRows from "@rookery/store/media/MediaRows"
import { notificationKind } from "@rookery/store/notifications/NotificationWrites"
import { taskKinds } from "@rookery/store/outbox/OutboxTask"
import { changeKinds } from "@rookery/store/posts/PostChanges"

type Numbers = Readonly<Record<string, number>>

const positionsIn = (names: ReadonlyArray<string>): Numbers => Object.fromEntries(names.map((name, at) => [name, at]))

export const constants: Readonly<Record<string, Numbers>> = {
  engagement: Score.kinds,
  followChange: followChanges,
  followVerdict: ReplicatedChange.verdicts,
  gossip: ReplicatedChange.kinds,
  gossipMark: marks,
  marker: positionsIn(markerTimelines),
  mediaState: MediaRows.states,
  notification: notificationKind,
  outbox: taskKinds,
  policy: positionsIn(policyActions),
  postChange: changeKinds,
  textLocation: textLocations
}
