/** Lists and revokes the quotes of a status, and changes who may quote it and reply to it. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { QuoteStore } from "@rookery/store/quotes/QuoteStore"
import { Effect, Result, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { forbidden, notFound, unavailable } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Request, type Route, withRateClass } from "../../http/Route.ts"
import type { Page } from "../../read/Reader.ts"
import { visiting } from "../../read/Relationships.ts"
import type { Account } from "../auth/Identity.ts"
import * as PostChanges from "../posts/PostChanges.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { undoneAnswer, withoutContent } from "../posts/Undoing.ts"
import * as ReplyInput from "../replies/ReplyInput.ts"
import { addressOf, statusAnswer, targetOf } from "../RouteSteps.ts"
import * as QuoteChanges from "./QuoteChanges.ts"
import { Policy } from "./QuoteInput.ts"

interface Needs extends Pick<Deps, "bus" | "calls" | "hydration" | "reader" | "settings"> {
  readonly posts: PostStore["Service"]
  readonly quotes: QuoteStore["Service"]
}

const decodePage = Input.decoder(Schema.Struct(Input.Paging))
const decodePolicy = Input.decoder(
  Schema.Struct({ quote_approval_policy: Input.maybe(Policy), ...ReplyInput.parameters })
)

/**
 * The quoted author must find every quote, to revoke it. So nothing hides one from them, and one that they may not read,
 * as after a block, comes without its content.
 */
const pageForAuthor = Effect.fnUntraced(function*(deps: Needs, me: Account, quoted: PostId, query: PageQuery) {
  const ids = yield* deps.quotes.pageForAuthor(quoted, me.id, query)
  const readable = new Map((yield* deps.reader.visible(me, ids, "named", null)).map((item) => [item.rendered.id, item]))
  const parts = PartsBlob.ofJson(Result.getOrThrow(Parts.patchOf({ quote: quoted, quotePolicy: "nobody" })))
  for (const post of yield* deps.posts.byIds(ids.filter((id) => !readable.has(id)))) {
    if (post !== undefined) {
      readable.set(post.id, yield* deps.hydration.fromPost(PartsBlob.attach(withoutContent(post), parts)))
    }
  }
  return {
    items: ids.flatMap((id) => readable.get(id) ?? []),
    cursors: LinkHeader.cursorsOf(ids.map((cursor) => ({ cursor })))
  }
})

const list = (deps: Needs) =>
  personal("GET", "/api/v1/statuses/:id/quotes", "read:statuses", (request, me) =>
    Effect.gen(function*() {
      const { author, group, rendered: { id } } = yield* targetOf(deps, request)
      const bounds = Input.pageBounds(yield* decodePage(request.fields))
      const page: Page = author.row.id === me.id
        ? yield* pageForAuthor(deps, me, id, bounds)
        : yield* deps.reader.readPage({
          viewer: visiting(me, group?.row.id),
          context: "offered",
          source: { _tag: "Quotes", post: id },
          skeleton: (query) => deps.quotes.page(id, query)
        }, bounds)
      const bytes = yield* deps.reader.present(me, page.items)
      const link = LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, page.cursors)
      return Answer.partial(Answer.bytes(bytes, link), page.isPartial)
    }))

/** Returns the status in the path; 403 if it is somebody else's. */
const ownTargetOf = (deps: Needs, request: Request, me: Account) =>
  Effect.flatMap(targetOf(deps, request), (item) =>
    item.author.row.id === me.id
      ? Effect.succeed(item)
      : Effect.fail(forbidden("This action is not allowed")))

const notArrived = unavailable("The quote has not reached this datacenter yet, try again shortly", 1)

/** Works also if the author may not see the quote, as after a block. The answer then has no content. */
const revoke = (deps: Needs) =>
  personal(
    "POST",
    "/api/v1/statuses/:id/quotes/:quoting_id/revoke",
    "write:statuses",
    (request, me) =>
      Effect.gen(function*() {
        const quoted = (yield* ownTargetOf(deps, request, me)).rendered.id
        const id = yield* Input.postId(request.params[1]!)
        const isRevoked = yield* deps.quotes.revoke(quoted, id)
        if (isRevoked) yield* QuoteChanges.revoked(deps, quoted, id)
        const [item] = yield* deps.reader.visible(me, [id], "named")
        if (!isRevoked) return yield* Effect.fail(item?.rendered.quoteOf === quoted ? notArrived : notFound())
        return yield* item === undefined ? undoneAnswer(deps, me, { id, item }) : statusAnswer(deps, me, item)
      })
  )

/** Without either policy in the request, the account's default for quotes applies. Earlier quotes and replies stay. */
const setPolicy = (deps: Needs) =>
  personal("PUT", "/api/v1/statuses/:id/interaction_policy", "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const input = yield* decodePolicy(request.fields)
      const item = yield* ownTargetOf(deps, request, me)
      yield* deps.reader.checkAct(me, item)
      const { id, visibility } = item.rendered
      const [account] = yield* deps.hydration.accounts([me.no])
      const byDefault = input.reply_policy ? undefined : account?.row.defaultQuotePolicy ?? "public"
      const given = input.quote_approval_policy ?? byDefault
      const quotePolicy = given && Quotes.storedPolicy(given, visibility)
      const replying = yield* ReplyInput.ofChange(input, item.rendered.post)
      const parts = Result.getOrThrow(Parts.patchOf({ quotePolicy, ...replying }))
      const post = yield* deps.calls.setParts(id, { by: me.id, parts })
      PostChanges.edited(deps, id)
      return yield* statusAnswer(deps, me, yield* deps.hydration.fromPost(post))
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(list(deps), {
    summary: "The posts that quote a post",
    input: decodePage,
    answer: Output.partial(Output.paged(PostSchemas.Status))
  }),
  documented(revoke(deps), {
    summary: "Remove my post from a post that quotes it. The answer is the quoting post",
    answer: PostSchemas.Status
  }),
  // A new policy is delivered to all followers, like a post.
  documented(withRateClass("post", setPolicy(deps)), {
    summary: "Change who may quote my post, or reply in its thread. It is no edit",
    input: decodePolicy,
    fields: ReplyInput.fields,
    answer: PostSchemas.Status
  })
]
