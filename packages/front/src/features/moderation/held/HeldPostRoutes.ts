/** Moderators read the held posts, and approve or reject them. */
import type { Decision } from "@rookery/store/moderation/held/HeldPostStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Route } from "../../../http/Route.ts"
import { idIn, linkOf } from "../../RouteSteps.ts"
import { decodeReason, moderating, reasonIn } from "../AdminAccess.ts"
import * as HeldPostSchemas from "./HeldPostSchemas.ts"
import type { HeldQueue } from "./HeldQueue.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly heldQueue: HeldQueue
}

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

const list = (deps: Needs): Route =>
  moderating(deps, "GET", "held_posts", "admin:read:reports", {
    summary: "The posts that wait for my decision, newest first. Without those of suspended accounts",
    input: decodePage,
    answer: Output.paged(HeldPostSchemas.HeldPost)
  }, (request, me, role) =>
    Effect.gen(function*() {
      const query = Input.cursorQuery(yield* decodePage(request.fields))
      const entries = yield* deps.heldQueue.page(query, { by: me.id, role })
      const posts = yield* Effect.forEach(entries, deps.heldQueue.read, { concurrency: 4 })
      return { ...Answer.json(posts.filter((post) => post !== undefined)), link: linkOf(deps, request, entries) }
    }))

const decide = (deps: Needs, verb: string, decision: Decision, summary: string): Route =>
  moderating(deps, "POST", `held_posts/:id/${verb}`, "admin:write:reports", {
    summary,
    input: decodeReason,
    answer: Output.empty,
    errors: {
      404: "Somebody has decided already, the author has deleted the post or is suspended, or I may not decide"
    }
  }, (request, me, role) =>
    Effect.gen(function*() {
      const [id, reason] = [yield* idIn(request), yield* reasonIn(request)]
      yield* deps.heldQueue.decide({ id, decision, by: me.id, role, reason })
      return Answer.json({})
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  list(deps),
  decide(deps, "approve", "approved", "Approve a held post. It is published within seconds, or at its scheduled time"),
  decide(deps, "reject", "rejected", "Reject a held post. Its author is notified, but does not get the reason")
]
