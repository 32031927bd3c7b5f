/** The timeline of a group, and what its moderators do with posts and with reports about them. */
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import type { PostStore } from "@rookery/store/posts/PostStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as Output from "../../http/Output.ts"
import { documented, extra, optional, personal, type Request, type Route, route } from "../../http/Route.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as HiddenPins from "../accounts/HiddenPins.ts"
import type { Account } from "../auth/Identity.ts"
import { actOf, moderating } from "../moderation/AdminAccess.ts"
import * as ReportJson from "../moderation/reports/ReportJson.ts"
import * as PostChanges from "../posts/PostChanges.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { idIn, linkOf, viewerOf } from "../RouteSteps.ts"
import * as AccountTimelineRoutes from "../timelines/AccountTimelineRoutes.ts"
import * as GroupAccess from "./GroupAccess.ts"
import { path } from "./GroupRoutes.ts"
import * as GroupSchemas from "./GroupSchemas.ts"

interface Needs extends AccountTimelineRoutes.Needs, PostChanges.Needs, Pick<Deps, "calls" | "remotePosts"> {
  readonly moderation: ModerationStore["Service"]
  readonly posts: PostStore["Service"]
}

const decodeReports = Input.decoder(Schema.Struct({ resolved: Input.maybe(Input.Flag), ...Input.Paging }))
const decodeOwn = Input.decoder(Schema.Struct(Input.Paging))
const decodeReason = Input.decoder(Schema.Struct({ reason: Input.maybe(Input.Text) }))

/** The viewer for a review of the group. Neither membership nor blocks hide its posts from them. */
const reviewing = (me: Account, group: AccountId): Account => ({ ...me, reviews: group })

const timeline = (deps: Needs) =>
  route(
    "GET",
    `${path}/:id/timeline`,
    optional("read:statuses"),
    (request) =>
      Effect.flatMap(
        GroupAccess.toRead(deps, request),
        ({ id }) => AccountTimelineRoutes.answer(deps, request, id, viewerOf(request))
      )
  )

/** A former member of a private group finds their posts nowhere else, and may want to delete them. */
const ownPosts = (deps: Needs) =>
  personal("GET", `${path}/:id/own_statuses`, "read:statuses", (request, me) =>
    Effect.gen(function*() {
      const query = Input.cursorQuery(yield* decodeOwn(request.fields))
      const group = yield* GroupAccess.inPath(deps, request)
      const ids = yield* deps.posts.ofAuthorInGroup(me.id, group.id, query)
      // As in the download of their data, only their own posts are opened to them.
      const author: Account = { ...me, isDownloading: true }
      const statuses = yield* deps.reader.present(author, yield* deps.reader.visible(author, ids, "named", null))
      return Answer.bytes(statuses, linkOf(deps, request, ids.map((id) => ({ id }))))
    }))

const review = Effect.fnUntraced(function*(deps: Needs, request: Request, me: Account) {
  const { id } = yield* GroupAccess.anyGroup(deps, yield* Input.accountId(request.params[0]!))
  yield* deps.groups.store.logReading(me.id, id)
  return yield* AccountTimelineRoutes.answer(deps, request, id, reviewing(me, id))
})

/** Returns the post in the path, for a moderator of its group. */
export const moderatedPost = Effect.fnUntraced(
  function*(deps: GroupAccess.Needs & Pick<Deps, "reader">, request: Request, me: Account, subject: string) {
    const id = yield* Input.postId(request.params[1]!)
    const { group } = yield* GroupAccess.actorIn(deps, request, "moderator", `${subject} ${id}`)
    const item = yield* deps.reader.one(reviewing(me, group.id), id)
    const { post } = item.rendered
    return Groups.of(post) === group.id ? { group, item, post } : yield* Effect.fail(notFound())
  }
)

const removePost = (deps: Needs) =>
  personal("DELETE", `${path}/:id/statuses/:status`, "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const { reason } = yield* actOf(request, me)
      const { group, post } = yield* moderatedPost(deps, request, me, "remove post")
      const logged = `@${group.row.username}: ${reason}`.trim()
      if (deps.remotePosts.isRemote(post.id)) {
        yield* deps.moderation.requestPostRemoval(post.id, { by: me.id, reason: logged })
      } else PostChanges.removed(deps, yield* deps.calls.moderate(post.id, me.id, logged))
      return Answer.json({})
    }))

/** If the group has no pin left, unpins a post that nobody sees. */
export const makeRoomForPin = Effect.fnUntraced(
  function*(deps: Pick<Deps, "groups" | "hydration" | "reader">, me: Account, group: GroupAccess.Found, post: PostId) {
    const hidden = yield* HiddenPins.givingWay(deps, reviewing(me, group.id), group.pins, post)
    if (hidden !== undefined) yield* deps.groups.run(group.id, { _tag: "Pin", post: hidden, isPinned: false })
  }
)

const pin = (deps: Needs, isPinned: boolean) =>
  documented(
    personal(
      isPinned ? "PUT" : "DELETE",
      `${path}/:id/pins/:status`,
      "write:statuses",
      (request, me) =>
        Effect.gen(function*() {
          const post = yield* Input.postId(request.params[1]!)
          const { group } = yield* isPinned
            ? moderatedPost(deps, request, me, "pin")
            : GroupAccess.actorIn(deps, request, "moderator", `unpin ${post}`)
          if (isPinned) yield* makeRoomForPin(deps, me, group, post)
          yield* deps.groups.run(group.id, { _tag: "Pin", post, isPinned })
          return Answer.json({})
        })
    ),
    { summary: `${isPinned ? "Pin" : "Unpin"} a post in its group. For the group's moderators`, answer: Output.empty }
  )

const reports = (deps: Needs) =>
  personal("GET", `${path}/:id/reports`, "read:statuses", (request, me) =>
    Effect.gen(function*() {
      const input = yield* decodeReports(request.fields)
      const { group } = yield* GroupAccess.actorIn(deps, request, "moderator")
      const rows = yield* deps.groups.store.reports(group.id, me.id, input.resolved === true, Input.cursorQuery(input))
      const people = yield* ReportJson.accountsOf(deps, rows.map(({ target }) => target))
      const viewer = reviewing(me, group.id)
      const entities = yield* Effect.forEach(
        rows,
        Effect.fnUntraced(function*({ category, comment, createdAt, id, posts, target }) {
          const statuses = yield* deps.reader.present(viewer, yield* deps.reader.visible(viewer, posts, "named", null))
          const row = people.get(target)
          return {
            id: String(id),
            category,
            comment,
            created_at: new Date(createdAt).toISOString(),
            target_account: row === undefined ? null : AccountJson.entity(row, deps.settings),
            statuses: JsonText.parse(statuses)
          }
        }),
        { concurrency: 4 }
      )
      return { ...Answer.json(entities), link: linkOf(deps, request, rows) }
    }))

const resolve = (deps: Needs) =>
  personal("POST", `${path}/:id/reports/:report/resolve`, "write:reports", (request, me) =>
    Effect.gen(function*() {
      const report = yield* idIn(request, 1)
      const { group } = yield* GroupAccess.actorIn(deps, request, "moderator", `resolve report ${report}`)
      return (yield* deps.groups.store.resolveReport(group.id, me.id, report))
        ? Answer.json({})
        : yield* Effect.fail(notFound())
    }))

const page = {
  input: AccountTimelineRoutes.decodeQuery,
  ignored: ["exclude_reblogs"],
  answer: Output.paged(PostSchemas.Status)
}

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(timeline(deps), {
    summary: "The posts of a group, newest first",
    ...page,
    errors: { 403: "The group is private" }
  }),
  documented(extra(ownPosts(deps)), {
    summary: "My posts in a group, newest first, also after I have left it",
    input: decodeOwn,
    answer: Output.paged(PostSchemas.Status)
  }),
  moderating(deps, "GET", "groups/:id/timeline", "admin:read", {
    summary: "The posts of any group. For a private one, the log gets an entry",
    ...page
  }, (request, me) => review(deps, request, me)),
  documented(removePost(deps), {
    summary: "Delete a post of a group. For the group's moderators",
    input: decodeReason,
    fields: { reason: "For the server's moderation log" },
    answer: Output.empty
  }),
  pin(deps, true),
  pin(deps, false),
  documented(reports(deps), {
    summary: "Reports about a group's posts, newest first. For its moderators",
    input: decodeReports,
    answer: Output.paged(GroupSchemas.GroupReport)
  }),
  documented(resolve(deps), {
    summary: "Resolve a report for a group. It stays open for the server's staff",
    answer: Output.empty
  })
]
