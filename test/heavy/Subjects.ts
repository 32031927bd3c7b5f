/** The values of the names in braces in `Reads.ts` and `Writes.ts`, for one viewer. */
import type { Names, Viewer } from "@rookery/testkit/heavy/Names"
import { plainPostsOf } from "@rookery/testkit/heavy/Story"
import * as HotClient from "@rookery/testkit/hot/HotClient"
import type { Person } from "@rookery/testkit/hot/Names"
import type { Json } from "../datacenters/everyRoute/Answers.ts"
import type { Meter } from "./Meter.ts"

/** The friend and both viewers follow each other, have a chat, and are in the private group. */
export const friendOf = (names: Names): Person => names.person(2)

/** Also gives the viewer what is easier to make with a request than with SQL. */
export const make = async ({ query, url }: Meter, names: Names, viewer: Viewer): Promise<Record<string, string>> => {
  const call = async (request: string, body?: object): Promise<Json> =>
    (await HotClient.send(url, viewer, request, body)).body
  const [ownPost, friend] = [plainPostsOf(names, viewer).at(2), friendOf(names).id]
  await call("POST v2/filters", { title: "Tea", context: ["home"], keywords_attributes: [{ keyword: "tea" }] })
  await call("POST v1/featured_tags", { name: "topic1" })
  await call(`POST v1/statuses/${ownPost}/pin`)
  await call(`POST v1/accounts/${friend}/endorse`)
  const { poll } = await call("POST v1/statuses", {
    status: "Tea?",
    poll: { options: ["Yes", "No"], expires_in: 86_400 }
  })
  const [like]: Json = await query(`SELECT id::text, group_key FROM notifications
    WHERE account = ${viewer.id} AND object = ${ownPost} AND group_key LIKE 'favourite%' LIMIT 1`)
  const [chat] = await call("GET v1/conversations")
  return {
    me: viewer.id,
    username: viewer.username,
    otherViewer: (viewer === names.heavy ? names.light : names.heavy).id,
    friend,
    stranger: names.stranger.id,
    list: String(viewer.list),
    privateGroup: names.group(0).id,
    group: names.group(1).id,
    ownPost,
    poll: poll.id,
    chat: chat.id,
    question: names.answerIds.at(0),
    answer: names.answerIds.at(1),
    yesterday: names.daysAgo(1),
    monthAgo: names.daysAgo(30),
    notification: like.id,
    groupKey: like.group_key
  }
}
