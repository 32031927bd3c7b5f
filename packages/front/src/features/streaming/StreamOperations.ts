/** Describes the streams of the client API, which have no routes. */
import { watchedMax } from "@rookery/domain/reactions/Reactions"
import * as Output from "../../http/Output.ts"
import { type Access, open, type Operation, person, type RouteDoc } from "../../http/Route.ts"
import * as StreamNames from "./StreamNames.ts"
import { readQuery, root } from "./StreamRequest.ts"

const operation = (path: string, access: Access, doc: RouteDoc): Operation => ({
  method: "GET",
  pattern: root + path,
  rateClass: "stream",
  access,
  doc
})

const answer = Output.events(
  "Events with a name and data. `update` and `status.update` have a `Status`, `delete` the id of one, `notification` " +
    "a `Notification`, and `conversation` a `Conversation`. Ignore names that you do not know. Notifications of " +
    "groups and decided reports come only if the address or a `subscribe` message names them in `supported_types`"
)

const sentences = {
  stream: `One of ${StreamNames.all.map((name) => `\`${name}\``).join(", ")}`,
  only_media: "`true` for only those public posts that have attachments",
  list: "The id of the list",
  group: "The id of the group",
  posts:
    `At most ${watchedMax} ids, separated by commas. \`status.reactions\` has the \`status_id\`, \`favourites_count\` and \`reactions\` of one`,
  feed: "The name of a feed of the caller's app",
  tag: "The hashtag, without `#`"
}

/** Returns the parameter that a stream takes besides its name. */
const parameterOf = (name: string): keyof typeof sentences | undefined => {
  if (StreamNames.withOnlyMedia(name) !== name) return "only_media"
  if (name === "reactions") return "posts"
  if (name.startsWith("hashtag")) return "tag"
  return name === "list" || name === "group" || name === "feed" ? name : undefined
}

const ofStream = (name: string): Operation => {
  const parameter = parameterOf(name)
  return operation(`/${name.replaceAll(":", "/")}`, person(StreamNames.scopeOf(name)), {
    summary: `The stream \`${name}\`, as server-sent events`,
    input: readQuery,
    ignored: Object.keys(sentences).filter((other) => other !== parameter),
    ...(parameter &&
      {
        fields: { [parameter]: sentences[parameter] },
        required: parameter === "only_media" || parameter === "posts" ? [] : [parameter]
      }),
    answer
  })
}

export const all: ReadonlyArray<Operation> = [
  operation("", person("read:statuses"), {
    summary: "Any stream, as a WebSocket or as server-sent events. A WebSocket can start without one, and send " +
      '`{"type": "subscribe", "stream": "user"}`. `{"type": "ping"}` gets `{"event": "pong"}`. ' +
      "Browsers pass the token as `access_token` or as the subprotocol",
    input: readQuery,
    fields: sentences,
    answer: [answer, {
      status: 101,
      description:
        "A WebSocket. Each message is `{stream, event, payload}`, where `payload` is the event's data as a text"
    }]
  }),
  ...StreamNames.all.map(ofStream),
  {
    ...operation("/health", open, { summary: "Whether streams are served", answer: Output.file("text/plain", "`OK`") }),
    rateClass: "probe"
  }
]
