/** Gives one published post, or all past posts of an account, fewer readers. */
import * as Narrowing from "@rookery/domain/posts/Narrowing"
import type { PastLimitStore, Progress } from "@rookery/store/posts/audience/PastLimitStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Route, withRateClass } from "../../http/Route.ts"
import * as PostChanges from "../posts/PostChanges.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { statusAnswer } from "../RouteSteps.ts"
import * as AudienceInput from "./AudienceInput.ts"

interface Needs extends AudienceInput.Needs, Pick<Deps, "calls" | "reader">, PostChanges.Needs {
  readonly pastLimits: PastLimitStore["Service"]
}

export const parameters = { visibility: Schema.Literals(Narrowing.targets) }

const decode = Input.decoder(Schema.Struct(parameters))

const narrow = (deps: Needs) =>
  personal("PUT", "/api/x/statuses/:id/audience", "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const { visibility } = yield* decode(request.fields)
      const { rendered } = yield* deps.reader.one(me, yield* Input.postId(request.params[0]!))
      if (rendered.post.author !== me.id) return yield* Effect.fail(notFound())
      yield* AudienceInput.checkUpgraded(deps)
      const post = yield* deps.calls.narrow(rendered.id, me.id, visibility)
      // The same counters change as after a deletion.
      PostChanges.removed(deps, post)
      return yield* statusAnswer(deps, me, yield* deps.hydration.fromPost(post))
    }))

const PastLimit = Output.entity("PastLimit", "The progress of my latest request to limit my past posts", () => ({
  state: Output.oneOf(["none", "running", "done"]),
  visibility: Output.orNull(Output.oneOf(Narrowing.targets)),
  changed: Output.about(Output.Count, "The posts that it has narrowed so far"),
  total: Output.about(Output.Count, "The posts that were too wide when the work began. 0 until then")
}))

const progressAnswer = (progress: Progress | undefined) =>
  Answer.json({
    state: progress === undefined ? "none" as const : progress.isRunning ? "running" as const : "done" as const,
    visibility: progress?.target ?? null,
    changed: progress?.changed ?? 0,
    total: progress?.total ?? 0
  })

const pastPath = "/api/x/audience/past"

const limitPast = (deps: Needs) =>
  personal("POST", pastPath, "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const { visibility } = yield* decode(request.fields)
      yield* AudienceInput.checkUpgraded(deps)
      return progressAnswer(yield* deps.pastLimits.start(me.id, visibility))
    }))

const readPast = (deps: Needs) =>
  personal("GET", pastPath, "read:statuses", (_, me) => Effect.map(deps.pastLimits.progress(me.id), progressAnswer))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  // The change is delivered to all followers, like a post.
  documented(withRateClass("post", narrow(deps)), {
    summary: "Give my post fewer readers. It is no edit, and cannot be undone",
    input: decode,
    answer: PostSchemas.Status
  }),
  documented(withRateClass("post", limitPast(deps)), {
    summary: "Narrow all my past posts in the background. It cannot be undone",
    input: decode,
    answer: PastLimit
  }),
  documented(readPast(deps), { summary: "How far the limiting of my past posts is", answer: PastLimit })
]
