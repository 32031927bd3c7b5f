/** Finds the accounts for a batch: page by page to look at them, and all their ids to select them. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { accountsMax } from "@rookery/domain/moderation/Batches"
import { unquoted } from "@rookery/domain/search/Punctuation"
import * as IsoTime from "@rookery/domain/text/IsoTime"
import { type Filter, searchStatuses, type Standing } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect, Schema } from "effect"
import * as Answer from "../../../http/Answer.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Route } from "../../../http/Route.ts"
import { linkOf } from "../../RouteSteps.ts"
import { moderating } from "../AdminAccess.ts"
import { given, Network, Term } from "../sanctions/AccountListRoutes.ts"
import * as AdminAccountJson from "../sanctions/AdminAccountJson.ts"
import * as BatchSchemas from "./BatchSchemas.ts"

type Needs = AdminAccountJson.Needs

const Filters = Schema.Struct({
  status: Input.maybe(Schema.Literals(searchStatuses)),
  name: Term,
  email_domain: Term,
  ip: Network,
  joined_after: Input.maybe(Input.Instant),
  joined_before: Input.maybe(Input.Instant),
  posted: Term,
  batch_id: Input.MaybeId
})

const fields = {
  status: "`pending` accounts wait for approval",
  name: "A part of the username or the display name",
  email_domain: "It includes its subdomains",
  ip: "The address of the sign-up, or a network such as 192.0.2.0/24",
  posted: "A part of a recent public or unlisted post, such as a word or a link"
}

const decodeSearch = Input.decoder(Schema.Struct({ ...Filters.fields, ...Input.Paging }))
const decodeSelection = Input.decoder(Schema.Struct({ ...Filters.fields, max_id: Input.Paging.max_id }))

const filterOf = (input: typeof Filters.Type): Filter => ({
  status: input.status ?? undefined,
  name: given(input.name)?.replace(/^@/, ""),
  emailDomain: given(input.email_domain)?.split("@").at(-1),
  ip: given(input.ip),
  joinedAfter: IsoTime.instantOf(input.joined_after ?? ""),
  joinedBefore: IsoTime.instantOf(input.joined_before ?? ""),
  posted: given(unquoted(given(input.posted) ?? "")),
  batch: Input.idOf(input.batch_id)
})

const mayAct = (role: Roles.Role, target: Standing): boolean => target.isPerson && Roles.maySanction(role, target.role)

const search = (deps: Needs): Route =>
  moderating(deps, "GET", "accounts/search", "admin:read:accounts", {
    summary: "Find accounts by what they share, newest first",
    input: decodeSearch,
    fields,
    answer: Output.paged(BatchSchemas.FoundAccount)
  }, (request, me, role) =>
    Effect.gen(function*() {
      const input = yield* decodeSearch(request.fields)
      const filter = filterOf(input)
      const ids = yield* deps.staff.search.find(filter, Input.cursorQuery(input))
      const accounts = yield* AdminAccountJson.byIds(deps, ids)
      const excerpts = yield* deps.staff.search.excerpts(ids, filter.posted ?? "")
      const posts = new Map(excerpts.map(({ author, id, text }) => [author, { id: String(id), text }]))
      const standings = yield* deps.staff.search.standings(ids)
      const entities = standings.filter(({ id }) => accounts.has(id)).map((standing) => ({
        ...accounts.get(standing.id)!,
        // Nobody learns of reports about themselves.
        open_reports: standing.id === me.id ? 0 : standing.openReports,
        established: standing.isEstablished,
        admitted: standing.isAdmitted,
        owns_group: standing.ownsGroup,
        may_act: mayAct(role, standing),
        post: posts.get(standing.id) ?? null
      }))
      return { ...Answer.json(entities), link: linkOf(deps, request, standings) }
    }))

const selection = (deps: Needs): Route =>
  moderating(deps, "GET", "accounts/selection", "admin:read:accounts", {
    summary:
      "The ids of all accounts that a search finds, for a batch, without the staff. The default `status` is `active`",
    input: decodeSelection,
    fields,
    answer: Output.partial(BatchSchemas.AccountSelection)
  }, (request) =>
    Effect.gen(function*() {
      const input = yield* decodeSelection(request.fields)
      const query = { before: Input.idOf(input.max_id), after: undefined, limit: accountsMax + 1 }
      const ids = yield* deps.staff.search.find({ ...filterOf(input), status: input.status ?? "active" }, query)
      const standings = yield* deps.staff.search.standings(ids.slice(0, accountsMax))
      const allowed = standings.filter((one) => one.isPerson && one.role === "none")
      const idsOf = (isSpared: boolean): ReadonlyArray<string> =>
        allowed.filter((one) => (one.isEstablished || one.ownsGroup) === isSpared).map(({ id }) => String(id))
      return Answer.json({
        account_ids: idsOf(false),
        spared_ids: idsOf(true),
        admitted_ids: allowed.filter(({ isAdmitted }) => isAdmitted).map(({ id }) => String(id)),
        more: ids.length > accountsMax
      })
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [search(deps), selection(deps)]
