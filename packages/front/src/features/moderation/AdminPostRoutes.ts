/** Public and unlisted posts for the staff. No block, mute, filter or sanction hides them here. */
import * as Audience from "@rookery/domain/posts/Audience"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { unavailable } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import type { Route } from "../../http/Route.ts"
import { audienceOf } from "../../read/Hydration.ts"
import * as Refill from "../../read/Refill.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { addressOf, anyAccount, found, statusAnswer } from "../RouteSteps.ts"
import { moderating } from "./AdminAccess.ts"

interface Needs extends Pick<Deps, "accounts" | "hydration" | "reader" | "settings"> {
  readonly timelines: TimelineStore["Service"]
}

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

const filter = { excludeReplies: false, excludeReposts: true, includePrivate: false }

const openPosts = (deps: Needs, ids: ReadonlyArray<bigint>) =>
  Effect.map(
    deps.hydration.posts(ids),
    (items) =>
      items.filter((item) => item !== undefined).filter((item) =>
        item.inner === undefined && Audience.isOpen(audienceOf(item))
      )
  )

const list = (deps: Needs) =>
  moderating(deps, "GET", "accounts/:id/posts", "admin:read", {
    summary: "The public and unlisted posts of an account, also if it is suspended or blocks me. Without reposts",
    input: decodePage,
    answer: Output.partial(Output.paged(PostSchemas.Status))
  }, (request) =>
    Effect.gen(function*() {
      const { id: author } = yield* anyAccount(deps, yield* Input.accountId(request.params[0]!))
      const source = { _tag: "Profile", author, tag: "", filter } as const
      let isPartial = false
      const { items } = yield* Refill.untilFull({
        query: Input.pageBounds(yield* decodePage(request.fields)),
        read: (query) =>
          Effect.gen(function*() {
            const local = deps.timelines.authorPage(author, { ...query, ...filter })
            const completed = yield* deps.reader.owners.page(source, query, local)
            const ids = completed.value
            const open = yield* openPosts(deps, ids)
            isPartial ||= completed.isPartial || ids.some(deps.hydration.isUnavailable)
            return {
              items: open,
              newest: ids[0],
              oldest: ids.at(-1),
              isLast: ids.length < query.limit,
              stoppedAt: undefined
            }
          })
      })
      const cursors = LinkHeader.cursorsOf(items.map(({ rendered }) => ({ cursor: rendered.id })))
      const link = LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, cursors)
      return Answer.partial(Answer.bytes(yield* deps.reader.present(undefined, items), link), isPartial)
    }))

const read = (deps: Needs) =>
  moderating(deps, "GET", "posts/:id", "admin:read", {
    summary: "A public or unlisted post, also if its author is suspended or blocks me",
    answer: PostSchemas.Status
  }, (request) =>
    Effect.gen(function*() {
      const id = yield* Input.postId(request.params[0]!)
      const [item] = yield* openPosts(deps, [id])
      if (item === undefined && deps.hydration.isUnavailable(id)) return yield* Effect.fail(unavailable())
      return yield* statusAnswer(deps, undefined, yield* found(item))
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [list(deps), read(deps)]
