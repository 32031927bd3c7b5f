/** The members of an ordinary server, and the requests of their day. */
import * as HotClient from "@rookery/testkit/hot/HotClient"
import * as HotData from "@rookery/testkit/hot/HotData"
import * as Names from "@rookery/testkit/hot/Names"
import * as Rows from "@rookery/testkit/hot/Rows"
import { Array as Arrays } from "effect"
import type { SqlClient } from "effect/sql"
import type { Json } from "../datacenters/everyRoute/Answers.ts"

export const namesAt = (now: number): Names.Names => Names.make(Names.equalSizes(0), now)

/** Each member follows a tenth of the others. */
export const addMembers = (
  sql: SqlClient.SqlClient,
  names: Names.Names,
  count: number,
  posts: ReadonlyArray<string>
) => {
  const member = (offset: number): string => names.bystanderIds.sql(`(n + ${offset}) % ${count}`)
  const follows = Arrays.makeBy(count / 10, (i) => Rows.follows(count, member(0), member(i + 1)))
  return HotData.addRows(sql, Arrays.makeBy(count, names.bystander), [...follows, ...posts])
}

/** Wraps each request, to measure it. */
export type Around = (step: string, send: () => Promise<Json>) => Promise<Json>

/** Twenty requests, of member `n` and the next member. */
export const visit = async (url: string, names: Names.Names, n: number, around: Around = (_, send) => send()) => {
  const [member, friend] = [names.bystander(n), names.bystander(n + 1)]
  const call = (step: string, request: string, body?: object, by = member) =>
    around(step, async () => (await HotClient.send(url, by, request, body)).body)
  const { id } = await call("post", "POST v1/statuses", { status: "Good morning #topic1" }, friend)
  const home = await call("home", "GET v1/timelines/home")
  await call("second page", `GET v1/timelines/home?max_id=${home.at(-1)?.id ?? id}`)
  await call("notifications", "GET v2/notifications")
  await call("unread count", "GET v2/notifications/unread_count")
  await call("local timeline", "GET v1/timelines/public?local=true")
  await call("hashtag", `GET v1/timelines/tag/topic${n % 50}`)
  await call("profile", `GET v1/accounts/${friend.id}/statuses`)
  await call("search", "GET v2/search?q=garden")
  await call("conversations", "GET v1/conversations")
  await call("like", `POST v1/statuses/${id}/favourite`)
  await call("favourites", "GET v1/favourites")
  await call("bookmark", `POST v1/statuses/${id}/bookmark`)
  await call("repost", `POST v1/statuses/${id}/reblog`)
  const reply = await call("reply", "POST v1/statuses", { status: `@${friend.username} Hello`, in_reply_to_id: id })
  await call("thread", `GET v1/statuses/${id}/context`)
  await call("edit", `PUT v1/statuses/${reply.id}`, { status: `@${friend.username} Hello again` })
  await call("undo repost", `POST v1/statuses/${id}/unreblog`)
  await call("delete", `DELETE v1/statuses/${reply.id}`)
  await call("follow", `POST v1/accounts/${member.id}/follow`, {}, friend)
}
