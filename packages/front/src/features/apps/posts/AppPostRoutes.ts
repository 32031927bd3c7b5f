/** An app's server reads, changes and deletes many of its posts at once. */
import * as Apps from "@rookery/domain/apps/Apps"
import * as References from "@rookery/domain/apps/References"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { ExternalId } from "@rookery/domain/posts/ExternalIds"
import type { App, Wanted } from "@rookery/store/apps/AppStore"
import { Effect, Predicate, Schema } from "effect"
import * as Answer from "../../../http/Answer.ts"
import { invalid } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import * as JsonText from "../../../http/json/JsonText.ts"
import * as Output from "../../../http/Output.ts"
import { documented, type Route, route, token } from "../../../http/Route.ts"
import * as CustomInput from "../../activities/CustomInput.ts"
import * as AudienceRoutes from "../../audience/AudienceRoutes.ts"
import * as FeedInput from "../../feeds/FeedInput.ts"
import { PollInput } from "../../polls/PollInput.ts"
import * as FormatInput from "../../posts/formatting/FormatInput.ts"
import * as PartsInput from "../../posts/PartsInput.ts"
import * as PostSchemas from "../../posts/PostSchemas.ts"
import * as ReplyInput from "../../replies/ReplyInput.ts"
import { byServerKey, statusesPath } from "../AppAccess.ts"
import { type Action, type AppPosts, foundMax, type Outcome, outcomeOf } from "./AppPosts.ts"

const postsMax = 100

/** Other cells answer a limited number of questions at once. */
const concurrency = 8

const Author = Schema.String.check(Schema.makeFilter((text) => Apps.isExternalId(text) || Apps.externalIdRule))

const author = Output.about(Output.Text, "The app's own id of the account")

const AppStatus = Output.entity("AppStatus", "A post of an app's account, as its author sees it", () => ({
  author,
  status: PostSchemas.Status
}))

const AppStatusChange = Output.entity("AppStatusChange", "What became of one of many changes", () => ({
  author,
  external_id: Output.Text,
  code: Output.about(Output.Count, "The HTTP status that a request for this post alone would get"),
  status: Output.optional(Output.either(PostSchemas.DeletedStatus, PostSchemas.Status)),
  error: Output.about(Output.optional(Output.Text), "In place of `status`, unless `code` is 200")
}))

const decodeRead = Input.decoder(Schema.Struct({
  external_id: Schema.optionalKey(Input.listOf(ExternalId, postsMax)),
  id: Schema.optionalKey(Input.listOf(Schema.String, postsMax))
}))

const parseId = (text: string): Wanted | undefined => {
  const id = Snowflake.parse(text)
  return id === undefined ? References.parsePost(text) : { id }
}

const badId = invalid("Validation failed: id: expected a post's id, or ext:AUTHOR:POST")
const tooManyIds = invalid(`Validation failed: expected at most ${postsMax} ids`)
const tooManyPosts = invalid(`Validation failed: more than ${foundMax} posts have had these ids; name their authors`)

/** The bodies are answers of other routes, and may come from another datacenter. */
const statusIn = (body: string) => JsonText.parse(JsonText.unchecked<PostSchemas.Status>(body))
const errorIn = (body: string) => JsonText.parse(JsonText.unchecked<Output.TypeOf<typeof Output.ErrorBody>>(body)).error

const read = (appPosts: AppPosts) =>
  route(
    "GET",
    statusesPath,
    token("read:statuses"),
    byServerKey(Effect.fnUntraced(function*(request, app) {
      const input = yield* decodeRead(request.fields)
      const wanted = [
        ...Input.asList<string>(input.external_id).map((externalId) => ({ externalId })),
        ...Input.asList<string>(input.id).map(parseId)
      ]
      if (!wanted.every(Predicate.isNotUndefined)) return yield* Effect.fail(badId)
      if (wanted.length > postsMax) return yield* Effect.fail(tooManyIds)
      const { found } = yield* appPosts.find(app, wanted)
      if (found.length > foundMax) return yield* Effect.fail(tooManyPosts)
      const inOrder = found.toSorted((a, b) => a.place - b.place || Number(a.id - b.id))
      const posts = [...new Map(inOrder.map((post) => [post.id, post])).values()]
      const outcomes = yield* Effect.forEach(posts, (post) => appPosts.act(app, post, "read"), { concurrency })
      const shown = outcomes.flatMap(({ body, status }, i) =>
        status === 200 ? [{ author: posts[i]!.author, status: statusIn(body) }] : []
      )
      return Answer.partial(Answer.json(shown), outcomes.some(({ status }) => status >= 500))
    }))
  )

const names = { author: Input.orDigits(Author), external_id: Input.orDigits(ExternalId) }

type Change = Schema.Struct.Type<typeof names>

const resultOf = (change: Change, { body, status: code }: Outcome) => ({
  author: change.author,
  external_id: change.external_id,
  code,
  ...code === 200 ? { status: statusIn(body) } : { error: errorIn(body) }
})

const changeAll = Effect.fnUntraced(
  function*(appPosts: AppPosts, app: App, action: Action, changes: ReadonlyArray<Change>) {
    const wanted = changes.map((change) => ({ author: change.author, externalId: change.external_id }))
    const keys = wanted.map((one) => `${one.author} ${one.externalId}`)
    const repeat = keys.findIndex((key, place) => keys.indexOf(key) < place)
    if (repeat !== -1) {
      return yield* Effect.fail(invalid(`Validation failed: statuses.${repeat}: the post is named twice`))
    }
    const { failureOf, found } = yield* appPosts.find(app, wanted)
    const byPlace = new Map(found.map((post) => [post.place, post]))
    const outcomes = yield* Effect.forEach(changes, (change, place) => {
      const post = byPlace.get(place)
      return post === undefined
        ? Effect.succeed(outcomeOf(failureOf(wanted[place]!)))
        : appPosts.act(app, post, action, change)
    }, { concurrency })
    return Answer.json(changes.map((change, place) => resultOf(change, outcomes[place]!)))
  }
)

interface Batch {
  readonly method: Route["method"]
  readonly path: string
  readonly summary: string
  /** One change: `names`, and the fields for the route of the action. */
  readonly change: Schema.Codec<Change, unknown>
}

const batches: ReadonlyArray<Batch & { readonly action: Action }> = [{
  action: "edit",
  method: "PUT",
  path: "",
  summary: "Edit many posts of the app, each as `PUT /api/v1/statuses/:id` does",
  change: Schema.Struct({
    ...names,
    status: Input.maybe(Input.Text),
    spoiler_text: Input.maybe(Input.Text),
    sensitive: Input.maybe(Input.Flag),
    language: Input.maybe(Input.Text),
    poll: PollInput,
    ...FeedInput.parameters,
    ...FormatInput.parameters,
    ...ReplyInput.parameters,
    custom: PartsInput.parameters.custom,
    activity_type: PartsInput.parameters.activity_type,
    shown_at: PartsInput.parameters.shown_at
  })
}, {
  action: "merge",
  method: "PATCH",
  path: "/custom",
  summary: "Merge into the custom fields of many posts of the app, each as `PATCH /api/x/statuses/:id/custom` does",
  change: Schema.Struct({ ...names, custom: CustomInput.Custom })
}, {
  action: "narrow",
  method: "PUT",
  path: "/audience",
  summary: "Give many posts of the app fewer readers, each as `PUT /api/x/statuses/:id/audience` does",
  change: Schema.Struct({ ...names, ...AudienceRoutes.parameters })
}, {
  action: "delete",
  method: "POST",
  path: "/delete",
  summary: "Delete many posts of the app, each as `DELETE /api/v1/statuses/:id` does",
  change: Schema.Struct({ ...names, delete_media: Schema.optionalKey(Input.Flag) })
}]

const write = (appPosts: AppPosts, { action, change, method, path, summary }: (typeof batches)[number]): Route => {
  const decode = Input.decoder(Schema.Struct({ statuses: Input.rowsOf(change, postsMax) }))
  const handle = byServerKey((request, app) =>
    Effect.flatMap(decode(request.fields), ({ statuses }) => changeAll(appPosts, app, action, Object.values(statuses)))
  )
  return documented(route(method, statusesPath + path, token("write:statuses"), handle), {
    summary,
    input: decode,
    fields: {
      statuses:
        "The posts, by the app's own ids of the author and the post. Each succeeds or fails by itself, but a malformed or repeated one refuses all"
    },
    answer: Output.partial(Output.json(Output.list(AppStatusChange), "One result for each post, in order"))
  })
}

export const routes = (appPosts: AppPosts): ReadonlyArray<Route> => [
  documented(read(appPosts), {
    summary: `Find posts of the app's accounts by at most ${postsMax} ids. Other posts, and deleted ones, are left out`,
    input: decodeRead,
    fields: {
      external_id: "The app's own ids of posts. Each finds the posts of all authors who have used it",
      id: "Ids of posts, or `ext:AUTHOR:POST` with the app's own ids"
    },
    answer: Output.partial(Output.list(AppStatus))
  }),
  ...batches.map((batch) => write(appPosts, batch))
]
