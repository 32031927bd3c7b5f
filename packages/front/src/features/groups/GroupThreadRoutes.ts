/** The threads of a group: first posts, each with a summary of its replies. */
import { Effect, Schema } from "effect"
import * as Answer from "../../http/Answer.ts"
import * as EdgeCaching from "../../http/EdgeCaching.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, optional, type Route, route } from "../../http/Route.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { addressOf, viewerOf } from "../RouteSteps.ts"
import * as AccountTimelineRoutes from "../timelines/AccountTimelineRoutes.ts"
import * as GroupAccess from "./GroupAccess.ts"
import { path } from "./GroupRoutes.ts"
import * as ThreadSummaries from "./ThreadSummaries.ts"

type Needs = AccountTimelineRoutes.Needs & ThreadSummaries.Needs

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

const GroupThread = Output.entity("GroupThread", "A first post in a group, and the replies below it", () => ({
  id: Output.about(Output.Id, "The id of the first post"),
  status: PostSchemas.Status,
  replies_count: Output.about(Output.Count, "The replies that the caller sees, at any depth, without hidden ones"),
  reply_ids: Output.about(Output.list(Output.Id), "Their ids, oldest first, to match live events with the thread"),
  latest_replies: Output.about(Output.list(PostSchemas.Status), `The last ${ThreadSummaries.latestMax} of them`),
  truncated: Output.about(Output.Flag, `There may be more. At most ${ThreadSummaries.repliesMax} replies are read`)
}))

/** `statuses` has the JSON of each post. */
const entityOf = (
  { first, ids, isCut, latest }: ThreadSummaries.Summary,
  statuses: ReadonlyMap<bigint, JsonText.Bytes<PostSchemas.Status>>
) => {
  const [status, ...replies] = [first, ...latest].map(({ rendered }) => statuses.get(rendered.id)!)
  return JsonText.object(
    { id: String(first.rendered.id), replies_count: ids.length, reply_ids: ids.map(String), truncated: isCut },
    { status: status!, latest_replies: JsonText.list(replies) }
  )
}

const list = (deps: Needs) =>
  route("GET", `${path}/:id/threads`, optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const viewer = viewerOf(request)
      const { id } = yield* GroupAccess.toRead(deps, request)
      const page = yield* AccountTimelineRoutes.firstPosts(deps, id, viewer, yield* decodePage(request.fields))
      const { isPartial, summaries } = yield* ThreadSummaries.of(deps, id, viewer, page.items)
      const items = summaries.flatMap(({ first, latest }) => [first, ...latest])
      const json = yield* deps.reader.presentEach(viewer, items)
      const statuses = new Map(items.map(({ rendered }, i) => [rendered.id, json[i]!]))
      const body = JsonText.bytesOf(JsonText.list(summaries.map((one) => entityOf(one, statuses))))
      const link = LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, page.cursors)
      return Answer.partial(
        EdgeCaching.cacheable(request, deps.settings.limits, Answer.bytes(body, link)),
        isPartial || page.isPartial
      )
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(list(deps), {
    summary: "The threads of a group, the newest first post first",
    input: decodePage,
    answer: [Output.partial(Output.paged(GroupThread)), Output.notModified],
    errors: { 403: "The group is private" }
  })
]
