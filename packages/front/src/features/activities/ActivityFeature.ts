/** Changes the custom fields of a post without an edit. */
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import { documented, personal, withRateClass } from "../../http/Route.ts"
import type { Feature } from "../Feature.ts"
import * as PostChanges from "../posts/PostChanges.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { statusAnswer } from "../RouteSteps.ts"
import * as CustomInput from "./CustomInput.ts"
import * as ServerFields from "./ServerFields.ts"

type Needs = Pick<Deps, "accounts" | "calls" | "hydration" | "reader">

const merge = (deps: Needs) =>
  personal("PATCH", "/api/x/statuses/:id/custom", "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const id = yield* Input.postId(request.params[0]!)
      const mergeCustom = yield* CustomInput.textOf((yield* CustomInput.decodeMerge(request.fields)).custom)
      yield* ServerFields.checkProtected(deps, request.identity!, "custom")
      const item = yield* deps.reader.one(me, id)
      if (item.rendered.authorNo !== me.no) return yield* Effect.fail(notFound())
      yield* deps.reader.checkAct(me, item)
      const post = yield* deps.calls.setParts(id, { by: me.id, parts: {}, mergeCustom })
      PostChanges.edited(deps, id)
      return yield* statusAnswer(deps, me, yield* deps.hydration.fromPost(post))
    }))

export const make = (deps: Needs): Effect.Effect<Feature> =>
  Effect.succeed({
    // A merge reaches all followers and cells, like an edit.
    routes: [documented(withRateClass("post", merge(deps)), {
      summary: "Merge into the custom fields of my post. It is no edit and notifies nobody, but reaches open streams",
      input: CustomInput.decodeMerge,
      fields: { custom: CustomInput.aboutMerge },
      answer: PostSchemas.Status
    })]
  })
