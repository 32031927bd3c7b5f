/** Lists of people: followers, followed, blocked, muted and endorsed accounts, and follow requests. */
import * as Groups from "@rookery/domain/groups/Groups"
import { AccountId } from "@rookery/domain/ids/Ids"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { AccountPage, PeopleQuery } from "@rookery/store/relations/FollowStore"
import type { RelationList, RelationStore } from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import type { ApiError } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, optional, personal, type Request, type Route, route } from "../../http/Route.ts"
import * as Rules from "../../read/Rules.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as FeaturedProfiles from "../accounts/FeaturedProfiles.ts"
import * as PeoplePages from "../accounts/PeoplePages.ts"
import type { Account } from "../auth/Identity.ts"
import * as GroupAccess from "../groups/GroupAccess.ts"
import { anyAccount, viewerOf } from "../RouteSteps.ts"
import * as RelationSchemas from "./RelationSchemas.ts"
import { relationAnswer } from "./RelationshipRoutes.ts"

interface Needs extends
  Pick<
    Deps,
    "accounts" | "blocksAndMutes" | "calls" | "follows" | "groups" | "hydration" | "settings" | "remoteProfiles"
  >
{
  readonly relations: RelationStore["Service"]
}

const pageDefault = 40
const pageMost = 80

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

type Read = (account: AccountId, query: PeopleQuery) => Effect.Effect<AccountPage, ApiError | StoreError>

const pageOf = (
  deps: Needs,
  request: Request,
  account: AccountId,
  read: Read,
  readers: PeoplePages.Readers = { viewer: undefined }
) =>
  Effect.flatMap(decodePage(request.fields), (paging) =>
    PeoplePages.page(deps, request, {
      ...readers,
      query: Input.cursorQuery(paging, pageDefault, pageMost),
      read: (query) => Effect.map(read(account, query), ({ accounts }) => accounts)
    }))

/**
 * Makes a route for a list of any account. The list is empty if the owner is suspended or hides it, or if the viewer or
 * the owner blocks the other. Only the owner sees their private groups in it.
 */
const listOf = (deps: Needs, name: "endorsements" | "followers" | "following", read: Read) =>
  route("GET", `/api/v1/accounts/:id/${name}`, optional("read:accounts"), (request) =>
    Effect.gen(function*() {
      const owner = yield* anyAccount(deps, yield* Input.accountId(request.params[0]!))
      const viewer = viewerOf(request)
      const isHidden = Rules.isSuspendedFor(viewer, owner) ||
        (owner.hideCollections && name !== "endorsements" && viewer?.id !== owner.id)
      const withoutPrivateGroups = viewer?.id !== owner.id
      if (isHidden || (yield* isBlocked(deps, viewer, owner.id))) return Answer.json([])
      const isInsider = Groups.isPerson(owner)
        ? viewer?.id === owner.id
        : yield* GroupAccess.isMember(deps, viewer, owner.id)
      const { accounts, link } = yield* pageOf(
        deps,
        request,
        owner.id,
        (account, query) => read(account, { ...query, withoutPrivateGroups }),
        {
          viewer: (yield* seesAll(deps, viewer, owner)) ? undefined : viewer,
          outsider: isInsider ? undefined : { id: viewer?.id }
        }
      )
      return { ...Answer.json(accounts), link }
    }))

/**
 * Reads the people that an account features. Another datacenter sends its whole list, so positions in it are the
 * cursors.
 */
const endorsements = (deps: Needs): Read => (account, query) =>
  Effect.gen(function*() {
    const people = yield* FeaturedProfiles.remotePeopleOf(deps, account)
    if (people === undefined) return yield* deps.relations.list("endorsements", account, query)
    const listed = people.map((id, i) => ({ id, cursor: BigInt(people.length - i) }))
    const { after = 0n, before = BigInt(people.length + 1), limit, upwards } = query
    const within = listed.filter(({ cursor }) => cursor > after && cursor < before)
    return { accounts: upwards === true ? within.slice(-limit) : within.slice(0, limit) }
  })

/** People see their own lists complete, whoever blocks whom, and moderators those of their group. */
const seesAll = (deps: Needs, viewer: Account | undefined, owner: AccountRow) =>
  viewer === undefined || Groups.isPerson(owner)
    ? Effect.succeed(viewer?.id === owner.id)
    : Effect.map(deps.follows.moderatedAmong(viewer.id, [owner.id]), (ids) => ids.length > 0)

const isBlocked = (deps: Needs, viewer: Account | undefined, owner: AccountId) =>
  viewer === undefined || viewer.id === owner
    ? Effect.succeed(false)
    : Effect.map(
      deps.relations.between(viewer.id, [owner]),
      ([row]) => row !== undefined && (row.blocking || row.blockedBy)
    )

type Accounts = Effect.Success<ReturnType<typeof pageOf>>["accounts"]

/** Makes a route for a list of the caller. */
const ownList = <A>(
  deps: Needs,
  list: RelationList,
  scope: string,
  show: (accounts: Accounts, me: Account) => Effect.Effect<A, StoreError>
) =>
  personal("GET", `/api/v1/${list}`, scope, (request, me) =>
    Effect.gen(function*() {
      const { accounts, link } = yield* pageOf(
        deps,
        request,
        me.id,
        (account, query) => deps.relations.list(list, account, query)
      )
      return { ...Answer.json(yield* show(accounts, me)), link }
    }))

/** Adds the time when each mute expires. */
const withExpiry = (deps: Needs, me: Account, accounts: Accounts) =>
  Effect.map(deps.relations.between(me.id, accounts.map((account) => AccountId.make(BigInt(account.id)))), (rows) => {
    const until = new Map(rows.map((row) => [String(row.id), row.mutingUntil]))
    return accounts.map((account) => {
      const millis = until.get(account.id) ?? null
      return { ...account, mute_expires_at: millis === null ? null : new Date(millis).toISOString() }
    })
  })

const answerRequest = (deps: Needs, name: "authorize" | "reject") =>
  personal("POST", `/api/v1/follow_requests/:id/${name}`, "write:follows", (request, me) =>
    Effect.gen(function*() {
      const follower = yield* Input.accountId(request.params[0]!)
      yield* deps.calls.answerFollow(me.id, follower, name === "authorize")
      return yield* relationAnswer(deps, me, follower)
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(listOf(deps, "followers", deps.follows.followers), {
    summary: "The followers of an account",
    input: decodePage,
    answer: Output.paged(AccountSchemas.Account)
  }),
  documented(listOf(deps, "following", deps.follows.following), {
    summary: "Whom an account follows",
    input: decodePage,
    answer: Output.paged(AccountSchemas.Account)
  }),
  documented(listOf(deps, "endorsements", endorsements(deps)), {
    summary: "Whom an account features on its profile",
    input: decodePage,
    answer: Output.paged(AccountSchemas.Account)
  }),
  documented(ownList(deps, "blocks", "read:blocks", Effect.succeed), {
    summary: "Whom I block",
    input: decodePage,
    answer: Output.paged(AccountSchemas.Account)
  }),
  documented(ownList(deps, "mutes", "read:mutes", (accounts, me) => withExpiry(deps, me, accounts)), {
    summary: "Whom I mute",
    input: decodePage,
    answer: Output.paged(RelationSchemas.MutedAccount)
  }),
  documented(ownList(deps, "follow_requests", "read:follows", Effect.succeed), {
    summary: "Who asks to follow me",
    input: decodePage,
    answer: Output.paged(AccountSchemas.Account)
  }),
  documented(ownList(deps, "endorsements", "read:accounts", Effect.succeed), {
    summary: "Whom I feature on my profile",
    input: decodePage,
    answer: Output.paged(AccountSchemas.Account)
  }),
  documented(answerRequest(deps, "authorize"), {
    summary: "Let an account follow me",
    answer: RelationSchemas.Relationship
  }),
  documented(answerRequest(deps, "reject"), {
    summary: "Reject an account's request to follow me",
    answer: RelationSchemas.Relationship
  })
]
