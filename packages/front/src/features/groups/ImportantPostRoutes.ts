/** Important posts: moderators mark them, members acknowledge them, and moderators see who has not. */
import { membersMax, perDayMax } from "@rookery/domain/groups/ImportantPosts"
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect, Schema, type Scope } from "effect"
import * as ScatterGather from "../../datacenters/ScatterGather.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Request, type Route } from "../../http/Route.ts"
import { visiting } from "../../read/Relationships.ts"
import type { Account } from "../auth/Identity.ts"
import { accountList, addressOf, found } from "../RouteSteps.ts"
import * as GroupAccess from "./GroupAccess.ts"
import { makeRoomForPin, moderatedPost } from "./GroupPostRoutes.ts"
import { path } from "./GroupRoutes.ts"
import * as GroupSchemas from "./GroupSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "groups" | "hydration" | "reader" | "settings"> {
}

const postPath = `${path}/:id/important/:status`

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

/** A sparse datacenter may have dropped the row of an old post, and shows no notification without it. */
const keepQuestion = {
  name: "keep-post",
  isWrite: true,
  request: Schema.toCodecJson(PostId),
  answer: Schema.Struct({})
}

/** It brings the marking along, which may not have been replicated yet. */
const waitingQuestion = {
  name: "acknowledgements",
  request: Schema.toCodecJson(Schema.Struct({
    group: AccountId,
    marking: Schema.Struct({ id: Schema.BigInt, author: AccountId, by: AccountId }),
    before: Schema.NullOr(Schema.BigInt),
    after: Schema.NullOr(Schema.BigInt),
    upwards: Schema.Boolean,
    limit: Schema.Int
  })),
  answer: Schema.toCodecJson(Schema.Struct({ asked: Schema.Int, waiting: Schema.Int, ids: Schema.Array(AccountId) }))
}

/** The marking of the post in the path; 404 if it is not important. */
const markingIn = Effect.fnUntraced(function*(deps: Needs, request: Request, group: AccountId, me: Account) {
  const post = yield* Input.postId(request.params[1]!)
  return yield* found((yield* deps.groups.store.markings(group, me.id)).find((one) => one.post === post))
})

const ownGroup = Effect.fnUntraced(function*(deps: Needs, request: Request, me: Account) {
  const { id } = yield* GroupAccess.inPath(deps, request)
  const { state } = yield* GroupAccess.membershipOf(deps, me, id)
  return state === "member" ? id : yield* Effect.fail(GroupAccess.membersOnly)
})

const list = (deps: Needs) =>
  personal("GET", `${path}/:id/important`, "read:statuses", (request, me) =>
    Effect.gen(function*() {
      const group = yield* ownGroup(deps, request, me)
      const markings = yield* deps.groups.store.markings(group, me.id)
      const posts = markings.map(({ post }) => post)
      const items = posts.length === 0 ? [] : yield* deps.reader.visible(visiting(me, group), posts, "profile")
      const important = markings.filter(({ post }) => items.some(({ rendered }) => rendered.id === post)).map((
        { isAcknowledged, markedAt, post }
      ) => ({ status_id: String(post), marked_at: markedAt.toISOString(), acknowledged: isAcknowledged }))
      return Answer.bytes(JsonText.object({ important }, { statuses: yield* deps.reader.present(me, items) }))
    }))

const mark = Effect.fnUntraced(function*(deps: Needs) {
  const keep = yield* ScatterGather.everywhere(keepQuestion, (post) => Effect.as(deps.reader.owners.keep(post), {}))
  return personal("PUT", postPath, "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const { group, post } = yield* moderatedPost(deps, request, me, "mark as important")
      // The rows of a private group's posts stay wherever it has members, and belong nowhere else.
      if (group.visibility === "public") yield* keep(post.id)
      yield* makeRoomForPin(deps, me, group, post.id)
      yield* deps.groups.run(group.id, { _tag: "MarkImportant", post: post.id, author: post.author, by: me.id })
      return Answer.json({})
    }))
})

const unmark = (deps: Needs) =>
  personal("DELETE", postPath, "write:statuses", (request) =>
    Effect.gen(function*() {
      const post = yield* Input.postId(request.params[1]!)
      const { group } = yield* GroupAccess.actorIn(deps, request, "moderator", `unmark as important ${post}`)
      yield* deps.groups.run(group.id, { _tag: "UnmarkImportant", post })
      return Answer.json({})
    }))

const acknowledge = (deps: Needs) =>
  personal("POST", `${postPath}/acknowledge`, "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const { id } = yield* markingIn(deps, request, yield* ownGroup(deps, request, me), me)
      yield* deps.groups.store.acknowledge(me.id, id)
      return Answer.json({})
    }))

const waiting = Effect.fnUntraced(function*(deps: Needs) {
  const ask = yield* ScatterGather.everywhere(
    waitingQuestion,
    ({ after, before, group, marking, ...page }) =>
      deps.groups.store.acknowledgements(group, marking, {
        ...page,
        after: after ?? undefined,
        before: before ?? undefined
      })
  )
  return personal("GET", `${postPath}/waiting`, "read:follows", (request, me) =>
    Effect.gen(function*() {
      const query = Input.cursorQuery(yield* decodePage(request.fields), 40, 80)
      const { after = null, before = null, limit, upwards = false } = query
      const { group } = yield* GroupAccess.actorIn(deps, request, "moderator")
      const { author, by, id } = yield* markingIn(deps, request, group.id, me)
      const answers = yield* ask({ group: group.id, marking: { id, author, by }, after, before, limit, upwards })
      const merged = answers.flatMap((one) => one.ids).toSorted((a, b) => a < b ? 1 : -1)
      const ids = upwards ? merged.slice(-limit) : merged.slice(0, limit)
      const body = {
        asked_count: answers.reduce((sum, one) => sum + one.asked, 0),
        waiting_count: answers.reduce((sum, one) => sum + one.waiting, 0),
        accounts: yield* accountList(deps, ids)
      }
      const cursors = LinkHeader.cursorsOf(ids.map((cursor) => ({ cursor })))
      return { ...Answer.json(body), link: LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, cursors) }
    }))
})

export const routes = (deps: Needs): Effect.Effect<ReadonlyArray<Route>, never, Scope.Scope> =>
  Effect.gen(function*() {
    return [
      documented(list(deps), {
        summary: "The important posts of a group. For its members",
        answer: GroupSchemas.ImportantPosts
      }),
      documented(yield* mark(deps), {
        summary: "Mark a post as important, which pins it and notifies all members. For the group's moderators",
        answer: Output.empty,
        errors: {
          422: `The group has over ${membersMax} members, has marked ${perDayMax} posts in 24 hours, or has no pin left`
        }
      }),
      documented(unmark(deps), {
        summary: "Make an important post an ordinary pinned one. For the group's moderators",
        answer: Output.empty
      }),
      documented(acknowledge(deps), {
        summary: "Acknowledge an important post. The group's moderators see who has not",
        answer: Output.empty
      }),
      documented(yield* waiting(deps), {
        summary: "The members who have not acknowledged an important post. For the group's moderators",
        input: decodePage,
        answer: Output.partial(Output.linked(GroupSchemas.WaitingMembers))
      })
    ]
  })
