/** What open streams do when something changes. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { Listener } from "../../cache/Invalidations.ts"
import type { StreamingServer } from "./StreamingServer.ts"

export const listener = (
  { check, lists, reactions, sendAccountChanged, sendFiltersChanged, sendNotificationsChanged, sendProfileChanged }:
    Pick<
      StreamingServer,
      | "check"
      | "lists"
      | "reactions"
      | "sendAccountChanged"
      | "sendFiltersChanged"
      | "sendNotificationsChanged"
      | "sendProfileChanged"
    >
): Listener => ({
  PostChanged: ({ event, postIds }) => {
    reactions.changed(postIds)
    if (event !== undefined) lists.changed(event.kind, BigInt(event.accountId), BigInt(postIds[0]!))
  },
  AuthorsPosted: ({ accountIds, postIds, threadPosts }) =>
    accountIds.forEach((id, i) =>
      lists.posted(BigInt(id), BigInt(postIds[i] ?? 0), Snowflake.parse(threadPosts?.[i] ?? ""))
    ),
  AccountChanged: ({ accountIds }) => accountIds.forEach((id) => check.ofAccount(BigInt(id))),
  RelationChanged: ({ listId }) => {
    if (listId !== undefined) lists.reload(BigInt(listId))
  },
  FiltersChanged: ({ accountIds }) => accountIds.forEach((id) => sendFiltersChanged(BigInt(id))),
  PeopleWrote: ({ writes }) => writes.forEach((write) => sendAccountChanged(write)),
  ProfileEdited: sendProfileChanged,
  onNotifications: sendNotificationsChanged,
  TokenRevoked: ({ tokenHash }) => check.ofToken(tokenHash),
  onOutage: () => check.all(),
  clear: () => {
    lists.reload()
    reactions.changed()
    check.all()
  }
})
