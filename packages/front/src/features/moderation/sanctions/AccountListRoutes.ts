/** Mastodon's admin API for reading accounts. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { AccountId } from "@rookery/domain/ids/Ids"
import { type AccountFilter, statuses } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect, Schema } from "effect"
import { isIP } from "node:net"
import * as Answer from "../../../http/Answer.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { type Answering, documented, type Request, type Route } from "../../../http/Route.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"
import { linkOf } from "../../RouteSteps.ts"
import { staffRoute } from "../AdminAccess.ts"
import * as ModerationSchemas from "../ModerationSchemas.ts"
import * as AdminAccountJson from "./AdminAccountJson.ts"

type Needs = AdminAccountJson.Needs

const pageDefault = 100
const pageMax = 200

const isNetwork = (text: string): boolean => {
  const [address = "", bits = "0", ...more] = text.split("/")
  const family = address.includes("%") ? 0 : isIP(address)
  return family !== 0 && more.length === 0 && /^[0-9]{1,3}$/.test(bits) && Number(bits) <= (family === 4 ? 32 : 128)
}

export const Network = Input.maybe(
  Input.shortText(64).check(
    Schema.makeFilter((text) => text === "" || isNetwork(text) || "expected an IP address or a network")
  )
)
export const Term = Input.maybe(Input.shortText(320))
const Flag = Input.maybe(Input.Flag)
const oneOf = <const L extends ReadonlyArray<string>>(values: L) => Input.maybe(Schema.Literals(["", ...values]))

const Shared = Schema.Struct({
  ...Input.Paging,
  username: Term,
  display_name: Term,
  email: Term,
  by_domain: Term,
  ip: Network
})

const decodeFirst = Input.decoder(Schema.Struct({
  ...Shared.fields,
  remote: Flag,
  staff: Flag,
  active: Flag,
  pending: Flag,
  disabled: Flag,
  silenced: Flag,
  suspended: Flag,
  sensitized: Flag
}))

const decodeSecond = Input.decoder(Schema.Struct({
  ...Shared.fields,
  origin: oneOf(["local", "remote"]),
  status: oneOf(statuses),
  permissions: oneOf(["staff"]),
  role_ids: Schema.optionalKey(Input.listOf(Schema.Union([Input.shortText(20), Schema.Int]), 20)),
  invited_by: Input.MaybeId
}))

const staff = Roles.all.filter((role) => role !== "none")

/** Forms send an empty text for a filter that is not set. */
export const given = (text: string | null | undefined): string | undefined => text?.trim() || undefined

/** `isRemote` asks for accounts of other servers. There are none, since Rookery does not federate. */
const page = (deps: Needs, request: Request, input: typeof Shared.Type, filter: AccountFilter, isRemote: boolean) =>
  Effect.gen(function*() {
    const texts = {
      username: given(input.username?.replace(/^@/, "")),
      displayName: given(input.display_name),
      email: given(input.email),
      ip: given(input.ip)
    }
    const ids = isRemote || given(input.by_domain) !== undefined
      ? []
      : yield* deps.staff.find({ ...filter, ...texts }, Input.cursorQuery(input, pageDefault, pageMax))
    const entities = yield* AdminAccountJson.byIds(deps, ids)
    const link = linkOf(deps, request, ids.map((id) => ({ id })))
    return { ...Answer.json(ids.flatMap((id) => entities.get(id) ?? [])), link }
  })

/** Without a status, the first version lists active accounts, as Mastodon does. */
const first = (deps: Needs, request: Request) =>
  Effect.flatMap(decodeFirst(request.fields), (input) => {
    const wanted = statuses.filter((status) => input[status] === true)
    return page(deps, request, input, {
      statuses: wanted.length > 0 ? wanted : ["active"],
      roles: input.staff === true ? staff : undefined
    }, input.remote === true)
  })

const second = (deps: Needs, request: Request) =>
  Effect.flatMap(decodeSecond(request.fields), (input) => {
    const ids = Input.asList<string | number>(input.role_ids).map(String).filter((id) => id !== "")
    const allowed: ReadonlyArray<Roles.Role> = input.permissions === "staff" ? staff : Roles.all
    const roles = allowed.filter((role) => ids.length === 0 || ids.includes(AccountJson.roleIdOf(role)))
    const inviter = Input.idOf(input.invited_by)
    return page(deps, request, input, {
      statuses: statuses.filter((status) => status === input.status),
      roles: roles.length < Roles.all.length ? roles : undefined,
      invitedBy: inviter === undefined ? undefined : AccountId.make(inviter)
    }, input.origin === "remote")
  })

const one = (deps: Needs, request: Request) =>
  Input.accountId(request.params[0]!).pipe(
    Effect.flatMap((id) => AdminAccountJson.one(deps, id)),
    Effect.map((entity) => Answer.json(entity))
  )

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const get = <A extends Answer.Answer>(path: string, read: (deps: Needs, request: Request) => Answering<A>) =>
    staffRoute(deps, "moderator", "GET", path, "admin:read:accounts", (request) => read(deps, request))
  const fields = { ip: "An address, or a network such as 192.0.2.0/24" }
  const answer = Output.paged(ModerationSchemas.AdminAccount)
  return [
    documented(get("/api/v1/admin/accounts", first), {
      summary: "Find accounts, for older clients. Without a status, it lists active ones",
      input: decodeFirst,
      fields,
      answer
    }),
    documented(get("/api/v2/admin/accounts", second), {
      summary: "Find accounts",
      input: decodeSecond,
      fields,
      answer
    }),
    documented(get("/api/v1/admin/accounts/:id", one), {
      summary: "One account",
      answer: ModerationSchemas.AdminAccount
    })
  ]
}
