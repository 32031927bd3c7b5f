/** Admin routes for accounts and posts. They are Rookery's own addition to the API. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { Post } from "@rookery/domain/posts/Post"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { ModeratedAccount, ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as Output from "../../http/Output.ts"
import type { Route } from "../../http/Route.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as PostChanges from "../posts/PostChanges.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { anyAccount, found, linkOf } from "../RouteSteps.ts"
import { actOf, decodeReason, moderating, notAllowed, requireRank } from "./AdminAccess.ts"
import * as ModerationSchemas from "./ModerationSchemas.ts"

interface Needs
  extends
    PostChanges.Needs,
    Pick<Deps, "accounts" | "bus" | "calls" | "groups" | "hydration" | "reader" | "settings" | "tokens">
{
  readonly moderation: ModerationStore["Service"]
}

const decodeFilter = Input.decoder(Schema.Struct({
  suspended: Schema.optionalKey(Input.Flag),
  unconfirmed: Schema.optionalKey(Input.Flag),
  username: Schema.optionalKey(Input.Text),
  ...Input.Paging
}))

const entity = (deps: Needs, { email, isUnconfirmed, openReports }: ModeratedAccount, row: AccountRow) => {
  const account = AccountJson.whole(row, deps.settings)
  return {
    id: account.id,
    username: account.username,
    email,
    confirmed: isUnconfirmed !== true,
    created_at: account.created_at,
    admin: row.admin,
    role: AccountJson.roleOf(row),
    suspended_at: row.disabledAt === null || row.pending === true ? null : new Date(row.disabledAt).toISOString(),
    open_reports: openReports,
    account
  }
}

/** The reader does not learn of reports about themselves. */
const entities = (deps: Needs, reader: ModeratedAccount["id"], found: ReadonlyArray<ModeratedAccount>) =>
  found.length === 0 ? Effect.succeed([]) : Effect.map(deps.accounts.byIds(found.map(({ id }) => id)), (rows) => {
    const byId = new Map(rows.map((row) => [row.id, row]))
    return found.flatMap((one) => {
      const row = byId.get(one.id)
      return row === undefined ? [] : [entity(deps, one.id === reader ? { ...one, openReports: 0 } : one, row)]
    })
  })

/** Answers with the current state of the account. */
const shown = (
  deps: Needs,
  reader: ModeratedAccount["id"],
  id: ModeratedAccount["id"]
) =>
  Effect.flatMap(
    deps.moderation.account(id),
    (found) =>
      Effect.flatMap(
        entities(deps, reader, found === undefined ? [] : [found]),
        ([one]) => one === undefined ? Effect.fail(notFound()) : Effect.succeed(Answer.json(one))
      )
  )

const list = (deps: Needs) =>
  moderating(deps, "GET", "accounts", "admin:read:accounts", {
    summary: "Accounts, newest first",
    input: decodeFilter,
    fields: {
      suspended: "`true` for suspended accounts only, `false` for the others only",
      unconfirmed: "`true` for new accounts whose address is not confirmed yet",
      username: "Only the account with this username"
    },
    answer: Output.paged(ModerationSchemas.ModeratedAccount)
  }, (request, me) =>
    Effect.gen(function*() {
      const { suspended, unconfirmed, username, ...paging } = yield* decodeFilter(request.fields)
      const named = username === undefined ? undefined : yield* deps.accounts.byUsername(username.replace(/^@/, ""))
      const found = username !== undefined && named === undefined
        ? []
        : yield* deps.moderation.accounts(suspended, Input.cursorQuery(paging), unconfirmed, named?.id)
      return { ...Answer.json(yield* entities(deps, me.id, found)), link: linkOf(deps, request, found) }
    }))

const read = (deps: Needs) =>
  moderating(
    deps,
    "GET",
    "accounts/:id",
    "admin:read:accounts",
    { summary: "One account", answer: ModerationSchemas.ModeratedAccount },
    (request, me) => Effect.flatMap(Input.accountId(request.params[0]!), (id) => shown(deps, me.id, id))
  )

const setSuspended = (deps: Needs, suspended: boolean) =>
  moderating(deps, "POST", `accounts/:id/${suspended ? "suspend" : "unsuspend"}`, "admin:write:accounts", {
    summary: suspended
      ? "Suspend an account of a lower role for good. It cannot be used, and its profile, its posts and their reposts are hidden"
      : "End a suspension. Everything is visible again",
    input: decodeReason,
    answer: ModerationSchemas.ModeratedAccount
  }, (request, me, role) =>
    Effect.gen(function*() {
      const row = yield* anyAccount(deps, yield* Input.accountId(request.params[0]!))
      const may = suspended ? Roles.maySanction : Roles.mayLift
      if (row.id === me.id || row.pending === true || !may(role, Roles.of(row))) return yield* Effect.fail(notAllowed)
      yield* deps.moderation.setSuspension(row.id, suspended, yield* actOf(request, me))
      yield* AccountChanges.access(deps, row)
      return yield* shown(deps, me.id, row.id)
    }))

const withText = (deps: Needs, post: Post) =>
  Effect.gen(function*() {
    const bytes = yield* deps.reader.presentOne(undefined, yield* deps.hydration.fromPost(post))
    return Answer.json({ ...JsonText.parse(bytes), text: post.text })
  })

const removePost = (deps: Needs) =>
  moderating(deps, "DELETE", "posts/:id", "admin:write", {
    summary: "Delete a post, with its reposts, unless its author has a higher role. The author is told, and can appeal",
    input: decodeReason,
    answer: PostSchemas.DeletedStatus
  }, (request, me, role) =>
    Effect.gen(function*() {
      const { by, reason } = yield* actOf(request, me)
      const id = yield* Input.postId(request.params[0]!)
      const [item] = yield* deps.hydration.posts([id])
      const { author, group, rendered } = yield* found(item)
      yield* requireRank(deps, role, author.row.id)
      if (group !== undefined) yield* deps.groups.store.logReading(me.id, group.row.id, id)
      if (author.row.remote) {
        yield* deps.moderation.requestPostRemoval(id, { by, reason })
        return yield* withText(deps, rendered.post)
      }
      const post = yield* deps.calls.moderate(id, by!, reason)
      PostChanges.removed(deps, post)
      return yield* withText(deps, post)
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  list(deps),
  read(deps),
  setSuspended(deps, true),
  setSuspended(deps, false),
  removePost(deps)
]
