/** Reads accounts by id or name. */
import { AccountId } from "@rookery/domain/ids/Ids"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import { hostOf } from "../../http/Addresses.ts"
import * as Answer from "../../http/Answer.ts"
import * as EdgeCaching from "../../http/EdgeCaching.ts"
import { notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, optional, type Route, route } from "../../http/Route.ts"
import type * as NewMembers from "../posts/mentions/NewMembers.ts"
import { anyAccount, viewerOf } from "../RouteSteps.ts"
import * as AccountJson from "./AccountJson.ts"
import * as AccountSchemas from "./AccountSchemas.ts"

type Needs = NewMembers.Needs & Pick<Deps, "accounts" | "settings">

const idsMax = 40

const decodeIds = Input.decoder(Schema.Struct({ id: Schema.optionalKey(Input.listOf(Input.orBlank(Input.Id), 1_000)) }))
const decodeLookup = Input.decoder(Schema.Struct({ acct: Schema.optionalKey(Input.Text) }))

/** Maximum length of a name with its host and surrounding white space. */
const acctLengthMax = 512

/** Returns the username in `name`, `@name` or `name@host`. Undefined if `host` is not this server. */
export const localName = (acct: string, host: string): string | undefined => {
  if (acct.length > acctLengthMax) return undefined
  const [name = "", domain, ...more] = acct.trim().replace(/^@/, "").split("@")
  if (name === "" || name.length > 64 || more.length > 0) return undefined
  return domain === undefined || domain.toLowerCase() === host ? name : undefined
}

/** The name may be so new that only its own datacenter knows it. */
const named = Effect.fnUntraced(function*(deps: Needs, name: string) {
  const row = yield* deps.accounts.byUsername(name)
  if (row !== undefined) return row
  yield* deps.awaitMentioned([name.toLowerCase()], "public")
  return yield* deps.accounts.byUsername(name)
})

const lookup = (deps: Needs) => {
  const host = hostOf(deps.settings.publicUrl)
  return route("GET", "/api/v1/accounts/lookup", optional("read:accounts"), (request) =>
    Effect.gen(function*() {
      const { acct = "" } = yield* decodeLookup(request.fields)
      const name = localName(acct, host)
      const row = name === undefined ? undefined : yield* named(deps, name)
      if (row === undefined || row.pending === true) return yield* Effect.fail(notFound())
      return Answer.json(AccountJson.entityFor(viewerOf(request)?.id, row, deps.settings))
    }))
}

const many = (deps: Needs) =>
  route("GET", "/api/v1/accounts", optional("read:accounts"), (request) =>
    Effect.gen(function*() {
      const { id } = yield* decodeIds(request.fields)
      const ids = Input.nonBlank<bigint>(id).slice(0, idsMax).map((one) => AccountId.make(one))
      const byId = new Map((yield* deps.accounts.byIds(ids)).map((row) => [row.id, row]))
      return Answer.json(ids.flatMap((one) => {
        const row = byId.get(one)
        return row === undefined || row.pending === true
          ? []
          : [AccountJson.entityFor(viewerOf(request)?.id, row, deps.settings)]
      }))
    }))

const one = (deps: Needs) =>
  route("GET", "/api/v1/accounts/:id", optional("read:accounts"), (request) =>
    Effect.gen(function*() {
      const id = yield* Input.accountId(request.params[0]!)
      const row = yield* anyAccount(deps, id)
      if (row.pending === true) return yield* Effect.fail(notFound())
      const answer = Answer.json(AccountJson.entityFor(viewerOf(request)?.id, row, deps.settings))
      return EdgeCaching.cacheable(request, deps.settings.limits, answer)
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(lookup(deps), {
    summary: "Find an account by its name, or by a former name that leads to it",
    input: decodeLookup,
    fields: { acct: "The username, with or without `@` and this server's host" },
    required: ["acct"],
    answer: AccountSchemas.Account,
    errors: { 404: "Nobody has this name" }
  }),
  documented(many(deps), {
    summary: "Several accounts. Unknown ids are left out",
    input: decodeIds,
    fields: { id: `Only the first ${idsMax} count` },
    answer: Output.list(AccountSchemas.Account)
  }),
  documented(one(deps), { summary: "One account", answer: [AccountSchemas.Account, Output.notModified] })
]
