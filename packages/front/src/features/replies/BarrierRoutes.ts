/**
 * Tells a person before they write that a block or a safety mode would refuse the post. No status says so, since that
 * would cost every read a statement. The response names no reason.
 */
import * as Audience from "@rookery/domain/posts/Audience"
import type { Barriers, ThreadStore } from "@rookery/store/replies/ThreadStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Route } from "../../http/Route.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import type { Account } from "../auth/Identity.ts"

interface Needs extends Pick<Deps, "follows" | "hydration" | "reader"> {
  readonly threadStore: ThreadStore["Service"]
}

const hasAny = ({ isBlocked, isKeptOut }: Barriers): boolean => isBlocked || isKeptOut

/** Looks at the author of the thread's first post, unless they wrote this post too. A group's moderators are exempt. */
const isBarredFromThread = Effect.fnUntraced(function*(deps: Needs, me: Account, item: Hydrated) {
  const [root] = yield* deps.hydration.posts([yield* deps.reader.threads.firstPostOf(item)])
  if (root === undefined || root.author.row.id === item.author.row.id) return false
  if (!hasAny(yield* deps.threadStore.barriers(me.id, root.author.row.id))) return false
  return root.group === undefined || (yield* deps.follows.moderatedAmong(me.id, [root.group.row.id])).length === 0
})

const read = (deps: Needs) =>
  personal("GET", "/api/x/statuses/:id/barriers", "read:statuses", (request, me) =>
    Effect.gen(function*() {
      const item = yield* deps.reader.one(me, yield* Input.postId(request.params[0]!))
      // An answer to a message is held instead of refused.
      if (Audience.isMessage(audienceOf(item))) return Answer.json({ reply: false, quote: false })
      const isBarred = hasAny(yield* deps.threadStore.barriers(me.id, item.author.row.id))
      return Answer.json({ reply: isBarred || (yield* isBarredFromThread(deps, me, item)), quote: isBarred })
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(read(deps), {
    summary: "Whether a block or a safety mode keeps me from replying to a post, or from quoting it",
    answer: Output.object({ reply: Output.Flag, quote: Output.Flag })
  })
]
