/** Reads many posts at once for edge caches, and view counts. Both are Rookery's own additions to the API. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as EdgeCaching from "../../http/EdgeCaching.ts"
import { invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, optional, type Route, route } from "../../http/Route.ts"
import { viewerOf } from "../RouteSteps.ts"
import * as PostSchemas from "./PostSchemas.ts"
import { batch } from "./StatusRoutes.ts"
import type { Views } from "./Views.ts"

interface Needs extends Pick<Deps, "reader" | "settings"> {
  readonly savedPosts: SavedPostStore["Service"]
  readonly views: Views
}

const idsMax = 128

/** Maximum length of an id with a comma after it. */
const idLengthMax = 20

const decodeIds = Input.decoder(
  Schema.Struct({ ids: Schema.optionalKey(Input.listOf(Input.shortText(idsMax * idLengthMax), idsMax)) })
)

/** Parses `ids=1,2,3` or `ids[]=1&ids[]=2` and removes duplicates. */
const idsOf = (given: string | ReadonlyArray<string> | undefined) => {
  const texts = [
    ...new Set(Input.asList<string>(given).flatMap((text) => text.split(",")).filter((text) => text !== ""))
  ]
  const ids = texts.flatMap((text) => Snowflake.parse(text) ?? [])
  return ids.length < texts.length || ids.length > idsMax
    ? Effect.fail(invalid(`Validation failed: ids: expected at most ${idsMax} ids`))
    : Effect.succeed(ids)
}

const manyDoc = {
  summary:
    "Many posts at once, for edge caches. Without a token, shared caches may store the answer, and revalidate it with its `ETag`",
  input: decodeIds,
  fields: { ids: `At most ${idsMax} ids of posts, separated by commas` },
  answer: [
    Output.json(Output.list(PostSchemas.Status), "In the order of the ids, without deleted and hidden posts"),
    Output.notModified
  ]
}

const many = (deps: Needs) =>
  documented(
    route("GET", "/api/x/posts", optional("read:statuses"), (request) =>
      Effect.gen(function*() {
        const { ids } = yield* decodeIds(request.fields)
        return yield* batch(deps, request, yield* idsOf(ids))
      })),
    manyDoc
  )

const viewsDoc = {
  summary: "The number of views of a post",
  answer: [
    Output.object({ id: Output.Id, views: Output.about(Output.Count, "Approximate, and some seconds old") }),
    Output.notModified
  ]
}

const views = (deps: Needs) =>
  documented(
    route("GET", "/api/x/posts/:id/views", optional("read:statuses"), (request) =>
      Effect.gen(function*() {
        const id = yield* Input.postId(request.params[0]!)
        const item = yield* deps.reader.one(viewerOf(request), id)
        const { post } = (item.inner ?? item).rendered
        const answer = Answer.json({ id: String(post.id), views: yield* deps.savedPosts.views(post.id) })
        return EdgeCaching.cacheable(request, deps.settings.limits, answer)
      })),
    viewsDoc
  )

export const routes = (deps: Needs): ReadonlyArray<Route> => [many(deps), views(deps)]
