/**
 * Reads and changes relations between the caller and others: follows and their flags, blocks, mutes, notes,
 * endorsements.
 */
import * as Groups from "@rookery/domain/groups/Groups"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import * as TextLength from "@rookery/domain/text/TextLength"
import { languagesMax } from "@rookery/protocol/UserTimeline"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { FullRelation, RelationStore } from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import { Propagation } from "../../datacenters/Propagation.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { type ApiError, forbidden, invalid, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Request, type Route, type RouteDoc, withRateClass } from "../../http/Route.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import type { Account } from "../auth/Identity.ts"
import * as FollowGraph from "../graph/FollowGraph.ts"
import * as GroupAccess from "../groups/GroupAccess.ts"
import { anyAccount, found } from "../RouteSteps.ts"
import * as RelationChanges from "./RelationChanges.ts"
import * as RelationSchemas from "./RelationSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "calls" | "groups" | "hydration" | "settings"> {
  readonly relations: RelationStore["Service"]
}

const idsMax = 40
const familiarMax = 10

/** Maximum duration of a mute that expires, in seconds: ten years. */
const muteSecondsMax = 315_360_000

const decodeIds = Input.decoder(Schema.Struct({
  id: Schema.optionalKey(Input.listOf(Input.orBlank(Input.Id), 1_000)),
  with_suspended: Schema.optionalKey(Input.Flag)
}))
const Language = Schema.String.check(Schema.isPattern(/^[A-Za-z]{2,3}(-[A-Za-z0-9]{1,8}){0,2}$/))
const decodeFollow = Input.decoder(Schema.Struct({
  reblogs: Schema.optionalKey(Input.Flag),
  notify: Schema.optionalKey(Input.Flag),
  languages: Schema.optionalKey(
    Schema.NullOr(Schema.Union([Schema.Literal(""), Input.listOf(Input.orBlank(Language), languagesMax)]))
  )
}))
const Seconds = Schema.Union([Schema.Int, Schema.String.check(Schema.isPattern(/^[0-9]{1,10}$/)), Schema.Literal("")])
const decodeMute = Input.decoder(Schema.Struct({
  notifications: Schema.optionalKey(Input.Flag),
  duration: Schema.optionalKey(Schema.NullOr(Seconds))
}))
const decodeNote = Input.decoder(Schema.Struct({ comment: Schema.optionalKey(Schema.NullOr(Input.Text)) }))

const entity = (row: FullRelation) => ({
  id: String(row.id),
  following: row.following,
  showing_reblogs: row.following && row.reblogs,
  notifying: row.following && row.notify,
  languages: row.following && row.languages !== null && row.languages.length > 0 ? row.languages : null,
  followed_by: row.followedBy,
  blocking: row.blocking,
  blocked_by: row.blockedBy,
  muting: row.muting,
  muting_notifications: row.mutingNotifications,
  muting_expires_at: row.mutingUntil === null ? null : new Date(row.mutingUntil).toISOString(),
  requested: row.requested,
  requested_by: row.requestedBy,
  domain_blocking: false,
  endorsed: row.endorsed,
  note: row.note
})

/** Returns the entities in the order of `ids`. */
const inOrder = (ids: ReadonlyArray<AccountId>, rows: ReadonlyArray<FullRelation>) => {
  const byId = new Map(rows.map((row) => [row.id, row]))
  return ids.flatMap((id) => {
    const row = byId.get(id)
    return row === undefined ? [] : [entity(row)]
  })
}

/** Drops cached copies after a change and answers with the new relation. */
export const relationAnswer = (
  deps: Pick<Needs, "blocksAndMutes" | "hydration" | "relations">,
  me: Account,
  other: AccountId
) =>
  Effect.flatMap(Propagation.use((others) => others.relation(me.id, other)), () => {
    RelationChanges.between(deps, me, other)
    return Effect.flatMap(
      deps.relations.between(me.id, [other]),
      (rows) => Effect.map(found(inOrder([other], rows)[0]), Answer.json)
    )
  })

const requestedIds = (request: Request) =>
  Effect.map(decodeIds(request.fields), ({ id, with_suspended: withSuspended = false }) => ({
    ids: [...new Set(Input.nonBlank<bigint>(id))].slice(0, idsMax).map((one) => AccountId.make(one)),
    withSuspended
  }))

const relationships = (deps: Needs) =>
  personal("GET", "/api/v1/accounts/relationships", "read:follows", (request, me) =>
    Effect.gen(function*() {
      const requested = yield* requestedIds(request)
      const found = requested.ids.length === 0 ? [] : yield* deps.relations.between(me.id, requested.ids)
      return Answer.json(
        inOrder(requested.ids, requested.withSuspended ? found : found.filter((row) => !row.suspended))
      )
    }))

const familiar = (deps: Needs) =>
  personal("GET", "/api/v1/accounts/familiar_followers", "read:follows", (request, me) =>
    Effect.gen(function*() {
      const { ids: requested } = yield* requestedIds(request)
      const found = yield* FollowGraph.familiarFollowers(deps, me, requested, familiarMax)
      const entries = requested.map((id, i) => ({
        id: String(id),
        accounts: found[i]!.people.map((row) => AccountJson.entity(row, deps.settings))
      }))
      return Answer.json(entries)
    }))

type Change = (
  me: Account,
  other: AccountId,
  request: Request,
  row: AccountRow
) => Effect.Effect<unknown, ApiError | StoreError>

/**
 * Makes a route that changes the relation to the account in the path, and answers with it. Changes towards oneself are
 * refused.
 */
const change = (deps: Needs, name: string, scope: string, doc: Omit<RouteDoc, "answer">, make: Change) =>
  documented(
    personal("POST", `/api/v1/accounts/:id/${name}`, scope, (request, me) =>
      Effect.gen(function*() {
        const other = yield* Input.accountId(request.params[0]!)
        if (other === me.id) return yield* Effect.fail(forbidden("This action is not allowed"))
        yield* make(me, other, request, yield* anyAccount(deps, other))
        return yield* relationAnswer(deps, me, other)
      })),
    { ...doc, answer: RelationSchemas.Relationship }
  )

/** Shortens codes such as `de-AT` to `de` and removes duplicates. Posts and the contract use only the short form. */
const languagesOf = (codes: string | ReadonlyArray<string>): ReadonlyArray<string> => [
  ...new Set(Input.asList<string>(codes).map((code) => code.split("-", 1)[0]!.toLowerCase()))
]

/** Returns the flags that the client sent. The others stay unchanged. */
const flagsOf = (request: Request) =>
  Effect.map(decodeFollow(request.fields), ({ languages, notify, reblogs }) => ({
    ...(reblogs === undefined ? {} : { reblogs }),
    ...(notify === undefined ? {} : { notify }),
    ...(languages === undefined
      ? {}
      : { languages: languages === null || languages === "" ? null : languagesOf(Input.nonBlank<string>(languages)) })
  }))

const follow = (deps: Needs): Change => (me, other, request, row) =>
  Effect.gen(function*() {
    const flags = yield* flagsOf(request)
    const [relation] = yield* deps.relations.between(me.id, [other])
    if (relation !== undefined && (relation.blocking || relation.blockedBy)) {
      return yield* Effect.fail(withCode(forbidden("This action is not allowed"), "cannot_follow"))
    }
    if (!Groups.isPerson(row)) yield* GroupAccess.checkJoining(deps, me, other)
    yield* deps.calls.setFollow(me.id, other, true, Object.keys(flags).length === 0 ? undefined : flags)
  })

/** For changes that end a follow. */
const leaving = (deps: Needs, make: Change): Change => (me, other, request, row) =>
  Effect.andThen(
    Groups.isPerson(row) ? Effect.void : GroupAccess.beforeLeaving(deps, me, other),
    make(me, other, request, row)
  )

const mute = (deps: Needs): Change => (me, other, request) =>
  Effect.gen(function*() {
    const { duration, notifications = true } = yield* decodeMute(request.fields)
    const seconds = Math.min(muteSecondsMax, Math.max(0, Number(duration ?? 0)))
    yield* deps.calls.setMute(me.id, {
      other,
      muted: true,
      notifications,
      millis: seconds === 0 ? null : seconds * 1_000
    })
  })

const note = (deps: Needs): Change => (me, other, request) =>
  Effect.gen(function*() {
    const { comment } = yield* decodeNote(request.fields)
    if (!TextLength.fits(comment ?? "", Limits.privateNoteMax)) {
      return yield* Effect.fail(
        withCode(
          invalid(`Validation failed: Comment is too long (maximum is ${Limits.privateNoteMax} characters)`),
          "too_long",
          Limits.privateNoteMax
        )
      )
    }
    yield* deps.relations.setNote(me.id, other, comment ?? "")
  })

const endorse = (deps: Needs, endorsed: boolean): Change => (me, other) =>
  Effect.flatMap(
    deps.relations.setEndorsed(me.id, other, endorsed),
    (done) =>
      done
        ? Effect.void
        : Effect.fail(
          withCode(
            invalid("Validation failed: You must be already following the person you want to endorse"),
            "follow_required"
          )
        )
  )

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(relationships(deps), {
    summary: "How I am related to some accounts",
    input: decodeIds,
    fields: { id: `Only the first ${idsMax} count` },
    answer: Output.list(RelationSchemas.Relationship)
  }),
  documented(familiar(deps), {
    summary: "Which of the people whom I follow also follow some accounts",
    input: decodeIds,
    ignored: ["with_suspended"],
    answer: Output.partial(Output.list(Output.object({ id: Output.Id, accounts: Output.list(AccountSchemas.Account) })))
  }),
  withRateClass(
    "follow",
    change(deps, "follow", "write:follows", {
      summary: "Follow an account, or change how. A locked one gets a request",
      input: decodeFollow,
      fields: {
        reblogs: "Whether I see its reposts",
        notify: "Whether its posts notify me",
        languages: "Only posts in these languages"
      }
    }, follow(deps))
  ),
  change(
    deps,
    "unfollow",
    "write:follows",
    { summary: "Unfollow an account, or take back my request" },
    leaving(deps, (me, other) => deps.calls.setFollow(me.id, other, false))
  ),
  change(
    deps,
    "remove_from_followers",
    "write:follows",
    { summary: "Remove a follower" },
    (me, other) => deps.calls.removeFollower(me.id, other)
  ),
  change(
    deps,
    "block",
    "write:blocks",
    { summary: "Block an account" },
    leaving(deps, (me, other) => deps.calls.setBlock(me.id, other, true))
  ),
  change(
    deps,
    "unblock",
    "write:blocks",
    { summary: "Unblock an account" },
    (me, other) => deps.calls.setBlock(me.id, other, false)
  ),
  change(deps, "mute", "write:mutes", {
    summary: "Mute an account",
    input: decodeMute,
    fields: {
      notifications: "Whether its notifications are muted too. Default: true",
      duration: "Seconds. Default: for ever"
    }
  }, mute(deps)),
  change(
    deps,
    "unmute",
    "write:mutes",
    { summary: "Unmute an account" },
    (me, other) => deps.calls.setMute(me.id, { other, muted: false, notifications: false, millis: null })
  ),
  change(
    deps,
    "note",
    "write:accounts",
    { summary: "Keep a private note about an account", input: decodeNote },
    note(deps)
  ),
  change(
    deps,
    "endorse",
    "write:accounts",
    { summary: "Feature an account that I follow on my profile" },
    endorse(deps, true)
  ),
  change(deps, "pin", "write:accounts", { summary: "The older name of `endorse`" }, endorse(deps, true)),
  change(deps, "unendorse", "write:accounts", { summary: "Stop featuring an account" }, endorse(deps, false)),
  change(deps, "unpin", "write:accounts", { summary: "The older name of `unendorse`" }, endorse(deps, false))
]
