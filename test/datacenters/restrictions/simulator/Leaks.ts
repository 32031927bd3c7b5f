/** Compares all that people get, in responses and in streams, with what the model forbids. */
import { Leak } from "@rookery/testkit/runner/Leak"
import { Effect } from "effect"
import { InvariantViolation, violated } from "../../../oracle/Scenario.ts"
import { rows } from "../../answers/Site.ts"
import { secret } from "../Cells.ts"
import { count } from "./Cast.ts"
import * as Model from "./Model.ts"

export const topic = "herons"

/** The last letter keeps a word from being the start of another. */
export const wordOf = (step) => `${secret}${step}z`

const wordsIn = (text: string) => new Set(text.match(new RegExp(`${secret}\\d+z`, "g")))

/** A write may be refused, and anything may lack another cell. */
const expectedStatuses = [200, 403, 404, 422, 503]

/** A post that a person reads while their cell has no row of it has come by a fetch. */
const kindOfRead = (reader, post) =>
  Effect.map(rows(reader.cell, `SELECT FROM posts WHERE id = ${post.id}`), ({ length }) => length > 0 ? "row" : "fetch")

const scan = Effect.fnUntraced(function*(story, reader, place, text, kind?) {
  for (const word of wordsIn(text)) {
    const { post } = story.model.texts.get(word)
    count(story, "private texts received")
    if (Model.mayGet(story.model, reader, word)) continue
    const leak = new Leak(`${reader.name} gets ${word} of ${post.author.name} in ${place} (I23)`)
    yield* story.report(kind ?? (yield* kindOfRead(reader, post)), leak)
  }
})

/** `notifications` and `messages` are what the reader is shown without opening the requests of strangers. */
const scanHeld = Effect.fnUntraced(function*(story, reader, place, { messages = "", notifications = [] }) {
  for (const { from, post, type } of story.model.held.filter(({ to }) => to === reader)) {
    const isIt = (one) => one.type === type && one.account.id === from.id && one.status?.id === post.id
    if (!notifications.some(isIt) && !(post.recipient && messages.includes(post.word))) continue
    const details = { from: from.name, to: reader.name, type, post: post.id, place }
    yield* story.report("limit", new InvariantViolation("a limited account's notification is held (I23)", details))
  }
})

/** Sends a request without a look at the body of its response. */
export const request = Effect.fnUntraced(function*(person, method, path, body?) {
  const response = yield* person.call(path, { method, body })
  if (expectedStatuses.includes(response.status)) return response
  return yield* violated("a request succeeds, is refused, or is unavailable", { method, path, ...response })
})

export const read = Effect.fnUntraced(function*(story, reader, path, method = "GET") {
  const response = yield* request(reader, method, path)
  const text = JSON.stringify(response.json)
  count(story, response.isPartial || response.status === 503 ? "incomplete reads" : "reads")
  yield* scan(story, reader, path, text, /^\/v\d\/notifications/.test(path) ? "notification" : undefined)
  if (response.status !== 200) return response
  if (path === notifications) yield* scanHeld(story, reader, path, { notifications: response.json })
  if (inboxes.includes(path)) yield* scanHeld(story, reader, path, { messages: text })
  return response
})

export const notifications = "/v1/notifications?limit=80"
export const home = "/v1/timelines/home?limit=40"
export const messages = "/v1/timelines/direct?limit=40"
export const inboxes = [notifications, messages, "/v1/conversations", "/v2/notifications"]

/** Every route that can show the post to a member. */
export const routesOf = (reader, { author, id, pollId, source, word }) => [
  ...["", "/history", "/context", "/source", "/quotes"].map((part) => `/v1/statuses/${id}${part}`),
  `/v1/statuses?id[]=${id}`,
  `/x/posts?ids=${id}`,
  `/v1/statuses/${author.greeting.id}/context`,
  `/v1/accounts/${author.id}/statuses`,
  ...pollId ? [`/v1/polls/${pollId}`] : [],
  ...source?.isGroup
    ? [
      `${source.path}/timeline`,
      `${source.path}/threads`,
      `/v1/accounts/${source.id}/statuses`,
      `/v2/search?type=statuses&q=${topic}&group_id=${source.id}`
    ]
    : [],
  home,
  ...inboxes,
  `/v1/timelines/list/${reader.list}`,
  `/v1/timelines/tag/${topic}`,
  "/v1/timelines/public",
  "/x/timelines/for-you?mark_seen=false",
  `/v2/search?type=statuses&q=${word}`,
  "/v1/notifications/requests",
  "/v1/favourites",
  "/v1/bookmarks"
]

/** Reads the post by its id, and by this share of the other routes. */
export const lookFor = (story, reader, post, share) => {
  const paths = routesOf(reader, post).filter((_, n) => story.random.chance(share) || n === 0)
  if (!Model.mayGet(story.model, reader, post.word)) count(story, "searches for a forbidden text")
  return Effect.forEach(paths, (path) => read(story, reader, path), { concurrency: 4, discard: true })
}

/** Call it before each step that may give somebody access, which would excuse what they have got before. */
export const checkStreams = Effect.fnUntraced(function*(story) {
  for (const reader of story.people) {
    for (const stream of reader.streams) {
      const events = (yield* stream.events).slice(stream.checked)
      stream.checked += events.length
      for (const { data, event } of events) {
        const place = `the event ${event} of ${stream.path}`
        yield* scan(story, reader, place, data, "stream")
        const isNotification = event === "notification" && stream.path.startsWith("/v1/")
        yield* scanHeld(story, reader, place, {
          messages: data,
          notifications: isNotification ? [JSON.parse(data)] : []
        })
      }
    }
  }
})
