/** Lists of accounts: making, changing and deleting them, and their members. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Lists from "@rookery/domain/lists/Lists"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { List, ListSettings, ListStore, ListWritten, MemberRefusal } from "@rookery/store/lists/ListStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { type ApiError, invalid, notFound, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Request, type Route } from "../../http/Route.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as ActivityFilter from "../activities/ActivityFilter.ts"
import type { Account } from "../auth/Identity.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { accountList, addressOf, anyAccount, found } from "../RouteSteps.ts"
import type { ListCache } from "./ListCache.ts"
import * as ListChanges from "./ListChanges.ts"
import * as ListSchemas from "./ListSchemas.ts"
import * as ListTimeline from "./ListTimeline.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "bus" | "calls" | "reader" | "settings"> {
  readonly listCache: ListCache
  readonly lists: ListStore["Service"]
}

const pageDefault = 40
const pageMost = 80

const decodeSettings = Input.decoder(Schema.Struct({
  title: Input.maybe(Input.Text),
  replies_policy: Input.maybe(Input.orBlank(Schema.Literals(Lists.repliesPolicies))),
  exclusive: Input.maybe(Input.Flag)
}))
const decodeMembers = Input.decoder(
  Schema.Struct({ account_ids: Schema.optionalKey(Input.listOf(Input.orBlank(Input.Id), Lists.membersMax)) })
)
const decodeTimeline = Input.decoder(Schema.Struct(ActivityFilter.Paging))
const decodePage = Input.decoder(Schema.Struct(Input.Paging))

const entity = ({ exclusive, id, repliesPolicy, title }: List) => ({
  id: String(id),
  title,
  replies_policy: repliesPolicy,
  exclusive
})

const blankTitle = withCode(invalid("Validation failed: Title can't be blank"), "blank")
const longTitle = withCode(
  invalid(`Validation failed: Title is too long (maximum is ${Lists.titleMax} characters)`),
  "too_long",
  Lists.titleMax
)
const tooManyLists = withCode(
  invalid(`Validation failed: You have reached the maximum number of lists (${Lists.listsMax})`),
  "too_many_lists",
  Lists.listsMax
)

const refusals: Readonly<Record<MemberRefusal, ApiError>> = {
  NotFound: notFound(),
  Present: withCode(invalid("Validation failed: Account has already been taken"), "duplicate"),
  Full: withCode(
    invalid(`Validation failed: A list can have at most ${Lists.membersMax} accounts`),
    "list_full",
    Lists.membersMax
  )
}

/** Parses the id of a list in the path; 404 if it is not an id. */
const listId = (request: Request): Effect.Effect<bigint, ApiError> => Input.postId(request.params[0]!)

const ownList = (deps: Needs, request: Request, me: Account) =>
  Effect.flatMap(listId(request), (id) => Effect.flatMap(deps.lists.byId(me.id, id), found))

/** Returns the settings that the client sent. The others stay unchanged. */
const settingsOf = (request: Request): Effect.Effect<Partial<ListSettings>, ApiError> =>
  Effect.gen(function*() {
    const { exclusive, replies_policy: repliesPolicy, title: given } = yield* decodeSettings(request.fields)
    const title = given?.trim()
    if (title === "") return yield* Effect.fail(blankTitle)
    if (title !== undefined && !TextLength.fits(title, Lists.titleMax)) return yield* Effect.fail(longTitle)
    return {
      ...(title === undefined ? {} : { title }),
      ...(repliesPolicy ? { repliesPolicy } : {}),
      ...(typeof exclusive === "boolean" ? { exclusive } : {})
    }
  })

/**
 * Finishes a change of lists. Fronts load the owner's lists again, and the home timeline too if the change concerns it.
 * The change is committed, so it does not fail if this takes too long; the outbox repeats it then.
 */
const afterChange = (deps: Needs, me: Account, list: bigint, { outboxId }: ListWritten) =>
  Effect.gen(function*() {
    yield* ListChanges.changed(deps, me, list)
    if (outboxId !== undefined) yield* Effect.ignore(deps.calls.resumeRelation(me.id, outboxId))
  })

const all = (deps: Needs) =>
  personal(
    "GET",
    "/api/v1/lists",
    "read:lists",
    (_, me) => Effect.map(deps.lists.ofOwner(me.id), (lists) => Answer.json(lists.map(entity)))
  )

const one = (deps: Needs) =>
  personal(
    "GET",
    "/api/v1/lists/:id",
    "read:lists",
    (request, me) => Effect.map(ownList(deps, request, me), (list) => Answer.json(entity(list)))
  )

const create = (deps: Needs) =>
  personal("POST", "/api/v1/lists", "write:lists", (request, me) =>
    Effect.gen(function*() {
      const { exclusive = false, repliesPolicy = "list", title } = yield* settingsOf(request)
      if (title === undefined) return yield* Effect.fail(blankTitle)
      const list = yield* deps.lists.create(me.id, { title, repliesPolicy, exclusive })
      return list === undefined ? yield* Effect.fail(tooManyLists) : Answer.json(entity(list))
    }))

const change = (deps: Needs) =>
  personal("PUT", "/api/v1/lists/:id", "write:lists", (request, me) =>
    Effect.gen(function*() {
      const [id, settings] = [yield* listId(request), yield* settingsOf(request)]
      const changed = yield* found(yield* deps.lists.change(me.id, id, settings))
      yield* afterChange(deps, me, id, changed)
      return Answer.json(entity(changed.list))
    }))

const remove = (deps: Needs) =>
  personal("DELETE", "/api/v1/lists/:id", "write:lists", (request, me) =>
    Effect.gen(function*() {
      const id = yield* listId(request)
      const removed = yield* deps.lists.remove(me.id, id)
      if (removed === undefined) yield* ListChanges.changed(deps, me, id)
      yield* afterChange(deps, me, id, yield* found(removed))
      return Answer.json({})
    }))

const membersIn = (request: Request) =>
  Effect.map(
    decodeMembers(request.fields),
    ({ account_ids: ids }) => Input.nonBlank<bigint>(ids).map((id) => AccountId.make(id))
  )

const addMembers = (deps: Needs) =>
  personal("POST", "/api/v1/lists/:id/accounts", "write:lists", (request, me) =>
    Effect.gen(function*() {
      const id = yield* listId(request)
      const added = yield* found(yield* deps.lists.addMembers(me.id, id, yield* membersIn(request)))
      if (added === "Present") yield* ListChanges.changed(deps, me, id)
      if (typeof added === "string") return yield* Effect.fail(refusals[added])
      yield* afterChange(deps, me, id, added)
      return Answer.json({})
    }))

const removeMembers = (deps: Needs) =>
  personal("DELETE", "/api/v1/lists/:id/accounts", "write:lists", (request, me) =>
    Effect.gen(function*() {
      const id = yield* listId(request)
      yield* afterChange(
        deps,
        me,
        id,
        yield* found(yield* deps.lists.removeMembers(me.id, id, yield* membersIn(request)))
      )
      return Answer.json({})
    }))

const members = (deps: Needs) =>
  personal("GET", "/api/v1/lists/:id/accounts", "read:lists", (request, me) =>
    Effect.gen(function*() {
      const list = yield* ownList(deps, request, me)
      const paging = yield* decodePage(request.fields)
      const bounds = Input.cursorQuery(paging, pageDefault, pageMost)
      // Clients ask for all members with a limit of 0.
      const isWhole = String(paging.limit) === "0"
      const { accounts } = yield* deps.lists.members(
        list.id,
        isWhole ? { before: undefined, after: undefined, limit: Lists.membersMax } : bounds
      )
      const link = isWhole
        ? undefined
        : LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, LinkHeader.cursorsOf(accounts))
      return { ...Answer.json(yield* accountList(deps, accounts.map((account) => account.id))), link }
    }))

const containing = (deps: Needs) =>
  personal("GET", "/api/v1/accounts/:id/lists", "read:lists", (request, me) =>
    Effect.gen(function*() {
      const account = yield* anyAccount(deps, yield* Input.accountId(request.params[0]!))
      return Answer.json((yield* deps.lists.containing(me.id, account.id)).map(entity))
    }))

const timeline = (deps: Needs) =>
  personal("GET", "/api/v1/timelines/list/:id", "read:lists", (request, me) =>
    Effect.gen(function*() {
      const bounds = ActivityFilter.queryOf(yield* decodeTimeline(request.fields))
      const cached = yield* found(yield* deps.listCache.of(me.id, yield* listId(request)))
      const page = yield* ListTimeline.page(deps, me, cached, bounds)
      const bytes = yield* deps.reader.present(me, page.items)
      const link = LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, page.cursors)
      return Answer.partial(Answer.page(bytes, link), page.isPartial)
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(all(deps), { summary: "My lists", answer: Output.list(ListSchemas.List) }),
  documented(one(deps), { summary: "One list", answer: ListSchemas.List }),
  documented(create(deps), {
    summary: "Make a list",
    input: decodeSettings,
    required: ["title"],
    answer: ListSchemas.List
  }),
  documented(change(deps), { summary: "Change a list", input: decodeSettings, answer: ListSchemas.List }),
  documented(remove(deps), { summary: "Delete a list", answer: Output.empty }),
  documented(members(deps), {
    summary: "The accounts in a list",
    input: decodePage,
    fields: { limit: "How many to return. 0 returns all" },
    answer: Output.paged(AccountSchemas.Account)
  }),
  documented(addMembers(deps), { summary: "Add accounts to a list", input: decodeMembers, answer: Output.empty }),
  documented(removeMembers(deps), {
    summary: "Remove accounts from a list",
    input: decodeMembers,
    answer: Output.empty
  }),
  documented(containing(deps), { summary: "My lists that have this account", answer: Output.list(ListSchemas.List) }),
  documented(timeline(deps), {
    summary: "The timeline of a list",
    input: decodeTimeline,
    answer: Output.partial(Output.paged(PostSchemas.Status))
  })
]
