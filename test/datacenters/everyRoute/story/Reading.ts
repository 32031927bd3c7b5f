/** Timelines, notifications, and the means to sort them. */
import type { Json } from "../Answers.ts"
import { paging, refused } from "../Stage.ts"
import { type Cast, idOf, post, upload } from "./Cast.ts"

export const timelines = async ({ ann, bob, cat, dan, eve, fay, members, settle, visitors }: Cast) => {
  await members("GET v1/timelines/home")
  await ann.pages("v1/timelines/home?limit=5")
  await cat.pages("v1/timelines/public?limit=5")
  for (const query of ["local=true", "remote=true", "only_media=true"]) {
    await members(`GET v1/timelines/public?${query}`)
  }
  await visitors("GET v1/timelines/tag/elm?any[]=news&none[]=oak")

  const { id } = await post(fay, "Buds on the #ash")
  await fay("GET v1/timelines/tag/ash")
  await fay("GET v1/timelines/public?limit=2")
  await members(`GET x/timelines/home/explain?status_id=${id}`)
  await dan("POST v1/tags/ash/follow")
  await dan("GET v1/followed_tags")
  await post(fay, "Leaves on the #ash")
  await dan("GET v1/timelines/home?limit=3")
  await dan("POST v1/tags/ash/unfollow")
  await ann(`POST v1/accounts/${idOf(fay)}/follow`)
  await ann("GET v1/timelines/home?limit=3")
  await settle()
  await ann("GET v1/timelines/home?limit=3")
  await ann(`POST v1/accounts/${idOf(fay)}/unfollow`)
  await ann("GET v1/timelines/home?limit=3")

  await bob("GET v1/featured_tags/suggestions")
  const featured = await bob("POST v1/featured_tags", { name: "elm" })
  await bob("POST v1/tags/oak/feature")
  await bob("GET v1/featured_tags")
  await members(`GET v1/accounts/${idOf(bob)}/featured_tags`)
  await members(`GET v1/accounts/${idOf(bob)}/statuses?tagged=elm`)
  await bob("POST v1/tags/oak/unfeature")
  await bob(`DELETE v1/featured_tags/${featured.id}`)

  await eve("POST v1/markers", { home: { last_read_id: id } })
  await eve("GET v1/markers?timeline[]=home")
}

export const lists = async ({ ann, bob, cat, settle }: Cast) => {
  const path = `v1/lists/${(await ann("POST v1/lists", { title: "Near" })).id}`
  const timeline = path.replace("lists", "timelines/list")
  await ann(`POST ${path}/accounts`, { account_ids: [idOf(bob), idOf(cat)] })
  await ann(`PUT ${path}`, { title: "Far", replies_policy: "followed" })
  for (const read of ["v1/lists", path, `${path}/accounts`, `v1/accounts/${idOf(bob)}/lists`, timeline]) {
    await ann(`GET ${read}`)
  }
  await bob(`GET ${path}`, undefined, refused)
  await ann(`DELETE ${path}/accounts?account_ids[]=${idOf(bob)}`)
  await settle()
  await ann(`GET ${timeline}`)
  await ann(`DELETE ${path}`)
}

export const filters = async ({ ann }: Cast) => {
  const [newest] = await ann("GET v1/timelines/home?limit=1")
  const path = `v2/filters/${(await ann("POST v2/filters", { title: "Trees", context: ["home"] })).id}`
  const keyword = `v2/filters/keywords/${(await ann(`POST ${path}/keywords`, { keyword: "tea" })).id}`
  const status = `v2/filters/statuses/${(await ann(`POST ${path}/statuses`, { status_id: newest.id })).id}`
  await ann(`PUT ${keyword}`, { keyword: "elm" })
  await ann(`PUT ${path}`, { title: "Elms" })
  const simple = `v1/filters/${(await ann("POST v1/filters", { phrase: "oak", context: ["home"] })).id}`
  await ann(`PUT ${simple}`, { phrase: "tea", context: ["home"] })
  for (const read of ["v1/filters", "v2/filters", `${path}/keywords`, `${path}/statuses`, "v1/timelines/home"]) {
    await ann(`GET ${read}`)
  }
  for (const made of [simple, status, keyword, path]) {
    await ann(`GET ${made}`)
    await ann(`DELETE ${made}`)
  }
}

export const notifications = async ({ ann, bob, cat, dan, eve, fay, members }: Cast) => {
  await members("GET v1/notifications")
  await members("GET v2/notifications")
  await members("GET v1/notifications/unread_count")
  await members("GET v2/notifications/unread_count")
  const [newest] = await bob.pages("v1/notifications?limit=8")
  await bob(`GET v1/notifications/${newest.id}`)
  const { notification_groups: [{ group_key: key }] } = await bob("GET v2/notifications?types[]=favourite")
  await bob(`GET v2/notifications/${key}`)
  await bob(`GET v2/notifications/${key}/accounts`)
  await bob(`POST v2/notifications/${key}/dismiss`)
  await bob(`POST v1/notifications/${newest.id}/dismiss`)
  await bob("GET v1/notifications?limit=3")

  await fay("POST v1/notifications/clear")
  await fay("PUT v1/notifications/policy", { filter_not_following: true })
  await fay("GET v1/notifications/policy")
  await fay("PATCH v1/notifications/policy", { filter_not_following: true })
  await fay("PUT v2/notifications/policy", { for_not_following: "filter" })
  for (const stranger of [ann, cat, dan, eve]) await post(stranger, `@fay it is me, ${stranger.self.username}`)
  for (const stranger of [dan, eve]) await post(stranger, "@fay a word?", { visibility: "direct" })
  await fay("GET v2/notifications/policy")
  await fay.vary("v1/notifications/requests", paging)
  await fay.vary("x/conversations/requests", paging)
  for (const version of ["v1", "v2"]) {
    for (const part of ["", "/unread_count"]) await fay.vary(`${version}/notifications${part}`, "include_filtered=true")
  }
  const [a, b, c, d] = (await fay("GET v1/notifications/requests")).map(({ id }: Json) => id)
  await fay(`GET v1/notifications/requests/${a}`)
  await fay(`POST v1/notifications/requests/${a}/accept`)
  await fay(`POST v1/notifications/requests/${b}/dismiss`)
  await fay("POST v1/notifications/requests/accept", { id: [c] })
  await fay("POST v1/notifications/requests/dismiss", { id: [d] })
  await fay("GET v1/notifications/requests/merged")
  await fay("GET v1/notifications")
  await fay("PATCH v2/notifications/policy", { for_not_following: "accept" })
  await fay("POST x/notifications/requests/block", { id: [a] })
  await fay("POST v1/notifications/clear")
  await fay("PUT x/safety_mode", { duration: "day", hold_recent: true }, { steady: Object.keys })
  await fay("GET x/safety_mode")
  await fay("DELETE x/safety_mode")
  await fay("GET x/safety_mode")
}

export const conversations = async ({ ann, bob, cat, members }: Cast) => {
  const { id } = await post(ann, "@bob @cat Shall we meet?", { visibility: "direct" })
  await ann("GET v1/timelines/direct")
  await post(cat, "@ann @bob At the elm", { visibility: "direct", in_reply_to_id: id })
  await members("GET v1/conversations")
  await members("GET v1/timelines/direct")
  await bob(`GET x/conversations/statuses?account_ids[]=${idOf(ann)}&account_ids[]=${idOf(cat)}`)
  const [conversation] = await bob("GET v1/conversations")
  await bob(`POST v1/conversations/${conversation.id}/read`)
  await bob(`POST v1/conversations/${conversation.id}/unread`)
  await bob(`POST x/conversations/${conversation.id}/leave`)
  await post(ann, "@bob @cat Without bob", { visibility: "direct", in_reply_to_id: id })
  await members("GET v1/conversations")
  await bob(`GET x/conversations/statuses?conversation_id=${conversation.id}`)
  await bob("GET v1/notifications?types[]=mention")
  await post(bob, "@ann @cat Back again", { visibility: "direct", in_reply_to_id: id })
  await bob(`DELETE v1/conversations/${conversation.id}`)
  await bob("GET v1/conversations")
}

/** `/api/x/stream` begins with the oldest open transaction of the Postgres server, and so perhaps with earlier posts. */
const isLive = (event: Json) => JSON.stringify(event).includes("On air")

/** Kinds of events overtake each other, and the counters in them are those of any moment. */
export const steady = (events: Array<Json>): Json =>
  JSON.parse(
    JSON.stringify(events.filter(isLive).toSorted((a, b) => a.type.localeCompare(b.type))),
    (key, value) => key.endsWith("_count") || key === "last_status_at" ? undefined : value
  )

export const streams = async ({ ann, bob, cat, members, settle, visitors }: Cast) => {
  await visitors("GET v1/streaming/health")
  const list = await ann("POST v1/lists", { title: "Live" })
  await ann(`POST v1/lists/${list.id}/accounts`, { account_ids: [idOf(cat)] })
  const group = await cat("POST x/groups", { username: "live", visibility: "public" })
  await ann(`POST x/groups/${group.id}/join`, { home: false })
  for (const person of [ann, bob, cat]) await person("PUT x/presence", { visible: true })
  await settle()
  const eventCounts = {
    "v1/streaming?stream=user": 2,
    "v1/streaming/user": 2,
    "v1/streaming/user/notification": 1,
    "v1/streaming/direct": 1,
    [`v1/streaming/list?list=${list.id}`]: 1,
    [`v1/streaming/group?group=${group.id}`]: 1,
    "v1/streaming/hashtag?tag=live": 1,
    "v1/streaming/hashtag/local?tag=live": 1,
    "v1/streaming/public": 1,
    "v1/streaming/public/media": 1,
    "v1/streaming/public/local": 1,
    "v1/streaming/public/local/media": 1,
    "v1/streaming/public/remote": 0,
    "v1/streaming/public/remote/media": 0,
    "x/stream": 2
  }
  const open = []
  for (const [path, count] of Object.entries(eventCounts)) open.push({ close: await ann.listen(path), count })
  open.push({ close: await cat.listen("v1/streaming/user/notification"), count: 0 })
  await bob("GET x/presence", undefined, { until: ({ online }) => online.length === 2 })
  await members("GET x/presence")

  const { id } = await cat("POST v2/media", upload(["file"]))
  await post(cat, "On air: #live", { media_ids: [id] })
  await settle()
  await post(cat, "On air in the group", { group_id: group.id })
  await settle()
  await post(cat, "@ann On air for you", { visibility: "direct" })
  await settle()
  const cursors = []
  for (const { close, count } of open) cursors.push(await close(count, steady))

  const named = ["public&only_media=true", `list&list=${list.id}`, `group&group=${group.id}`, "hashtag&tag=live"]
  const again = []
  for (const stream of named) again.push(await ann.listen(`v1/streaming?stream=${stream}`))
  for (const part of ["", "/local"]) again.push(await ann.listen(`v1/streaming/public${part}?only_media=true`))
  const remote = await ann.listen("v1/streaming/public/remote?only_media=true")
  await post(cat, "On air again: #live", { media_ids: [(await cat("POST v2/media", upload(["file"]))).id] })
  await settle()
  await post(cat, "On air once more in the group", { group_id: group.id })
  await settle()
  for (const close of again) await close(1, steady)
  await remote(0, steady)
  const cursor = cursors[Object.keys(eventCounts).indexOf("x/stream")]
  // A watched stream has no cursor, so it repeats nothing.
  const resumed = await ann.listen(`x/stream?cursor=${cursor}&watch=group:${group.id}`)
  await resumed(1, (events) => steady(events.filter((event) => JSON.stringify(event).includes("On air again"))))
}
