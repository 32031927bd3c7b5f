/** Bookmarks, favourites, pins and muted conversations. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import * as Audience from "@rookery/domain/posts/Audience"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { SavedPost, SavedPostQuery, SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, notFound, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Route } from "../../http/Route.ts"
import * as CursorPages from "../../read/CursorPages.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import * as HiddenPins from "../accounts/HiddenPins.ts"
import type { Account } from "../auth/Identity.ts"
import { addressOf, changedAnswer, targetOf } from "../RouteSteps.ts"
import * as PostChanges from "./PostChanges.ts"
import * as PostSchemas from "./PostSchemas.ts"
import { undoneAnswer, undoTargetOf } from "./Undoing.ts"

interface Needs extends PostChanges.Needs, Pick<Deps, "blocksAndMutes" | "bus" | "hydration" | "reader" | "settings"> {
  readonly posts: PostStore["Service"]
  readonly savedPosts: SavedPostStore["Service"]
}

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

const bookmark = (deps: Needs) =>
  personal("POST", "/api/v1/statuses/:id/bookmark", "write:bookmarks", (request, me) =>
    Effect.gen(function*() {
      const target = yield* targetOf(deps, request)
      const { id } = target.rendered
      yield* deps.savedPosts.setBookmark(me.id, id, true)
      yield* PostChanges.saved(deps, me, id)
      return yield* changedAnswer(deps, me, target)
    }))

const unbookmark = (deps: Needs) =>
  personal("POST", "/api/v1/statuses/:id/unbookmark", "write:bookmarks", (request, me) =>
    Effect.gen(function*() {
      const target = yield* undoTargetOf(deps, request, me, "bookmarked")
      yield* deps.savedPosts.setBookmark(me.id, target.id, false)
      yield* PostChanges.saved(deps, me, target.id)
      return yield* undoneAnswer(deps, me, target)
    }))

/** Pins a post. If all places are taken, a pin that nobody sees gives way. */
const pin = Effect.fnUntraced(function*(deps: Needs, me: Account, post: PostId) {
  const result = yield* deps.savedPosts.setPin(me.id, post, true)
  if (result !== "Full") return result
  const hidden = yield* HiddenPins.givingWay(deps, me, yield* deps.savedPosts.pins(me.id), post)
  if (hidden === undefined) return result
  yield* deps.savedPosts.setPin(me.id, hidden, false)
  yield* PostChanges.saved(deps, me, hidden)
  return yield* deps.savedPosts.setPin(me.id, post, true)
})

const setPin = (deps: Needs, wanted: boolean) =>
  personal(
    "POST",
    `/api/v1/statuses/:id/${wanted ? "pin" : "unpin"}`,
    "write:accounts",
    (request, me) =>
      Effect.gen(function*() {
        const before = yield* targetOf(deps, request)
        const target = before.rendered.post
        if (target.author !== me.id) {
          return yield* Effect.fail(invalid("Validation failed: Someone else's post cannot be pinned"))
        }
        if (wanted) yield* deps.reader.checkAct(me, before)
        const audience = Audience.of(target)
        if (wanted && !Audience.isOpenToFollowers(audience)) {
          const reason = Audience.isMessage(audience)
            ? "Posts that are only visible to mentioned people cannot be pinned"
            : Audience.isPrivateGroup(audience)
            ? "Posts of a private group cannot be pinned to a profile"
            : "Comments and posts that only you can see cannot be pinned"
          return yield* Effect.fail(withCode(invalid(`Validation failed: ${reason}`), "private_post"))
        }
        const result = yield* wanted ? pin(deps, me, target.id) : deps.savedPosts.setPin(me.id, target.id, false)
        if (result === "NotFound") return yield* Effect.fail(notFound())
        if (result === "Full") {
          return yield* Effect.fail(
            withCode(
              invalid(`Validation failed: You have already pinned the maximum number of posts (${Limits.pinsMax})`),
              "too_many_pins",
              Limits.pinsMax
            )
          )
        }
        yield* PostChanges.saved(deps, me, target.id)
        return yield* changedAnswer(deps, me, before)
      })
  )

/** Mutes or unmutes a conversation; a muted one causes no notifications. */
const setMuted = (deps: Needs, me: Account, id: PostId, wanted: boolean) =>
  Effect.gen(function*() {
    if (!(yield* deps.savedPosts.setConversationMuted(me.id, id, wanted))) return yield* Effect.fail(notFound())
    yield* PostChanges.conversationMuted(deps, me)
  })

const mute = (deps: Needs) =>
  personal("POST", "/api/v1/statuses/:id/mute", "write:mutes", (request, me) =>
    Effect.gen(function*() {
      const target = yield* targetOf(deps, request)
      yield* setMuted(deps, me, target.rendered.id, true)
      return yield* changedAnswer(deps, me, target)
    }))

const unmute = (deps: Needs) =>
  personal("POST", "/api/v1/statuses/:id/unmute", "write:mutes", (request, me) =>
    Effect.gen(function*() {
      const target = yield* undoTargetOf(deps, request, me, "muted")
      yield* setMuted(deps, me, target.id, false)
      return yield* undoneAnswer(deps, me, target)
    }))

type Read = (account: AccountId, query: SavedPostQuery) => Effect.Effect<ReadonlyArray<SavedPost>, StoreError>

interface Saved {
  readonly item: Hydrated
  readonly cursor: bigint
}

/** Returns the posts that the viewer may see, each with its cursor. */
const show = (
  deps: Needs,
  me: Account,
  rows: ReadonlyArray<SavedPost>
): Effect.Effect<ReadonlyArray<Saved>, StoreError> => {
  const cursors = new Map<bigint, bigint>(rows.map((row) => [row.postId, row.cursor]))
  return Effect.map(
    deps.reader.visible(me, [...cursors.keys()], "named"),
    (items) => items.map((item) => ({ item, cursor: cursors.get(item.rendered.id)! }))
  )
}

const list = (deps: Needs, name: "bookmarks" | "favourites", read: Read) =>
  personal("GET", `/api/v1/${name}`, `read:${name}`, (request, me) =>
    Effect.gen(function*() {
      const query = Input.cursorQuery(yield* decodePage(request.fields))
      const page = yield* CursorPages.page(
        {
          read: (bounds) => read(me.id, bounds),
          cursorOf: (row) => row.cursor,
          show: (rows) => show(deps, me, rows)
        },
        me,
        query
      )
      const bytes = yield* deps.reader.present(me, page.map(({ item }) => item))
      return Answer.bytes(
        bytes,
        LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, LinkHeader.cursorsOf(page))
      )
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(bookmark(deps), { summary: "Bookmark a post", answer: PostSchemas.Status }),
  documented(unbookmark(deps), { summary: "Remove a bookmark", answer: PostSchemas.Status }),
  documented(setPin(deps, true), {
    summary: "Pin one of my posts to my profile",
    answer: PostSchemas.Status,
    errors: { 422: "It is direct or somebody else's, or I have pinned too many" }
  }),
  documented(setPin(deps, false), { summary: "Unpin a post", answer: PostSchemas.Status }),
  documented(mute(deps), { summary: "Get no notifications from a post's thread", answer: PostSchemas.Status }),
  documented(unmute(deps), { summary: "Get notifications from a post's thread again", answer: PostSchemas.Status }),
  documented(list(deps, "bookmarks", deps.savedPosts.bookmarks), {
    summary: "My bookmarks",
    input: decodePage,
    answer: Output.paged(PostSchemas.Status)
  }),
  documented(list(deps, "favourites", deps.savedPosts.favourites), {
    summary: "The posts that I like",
    input: decodePage,
    answer: Output.paged(PostSchemas.Status)
  })
]
