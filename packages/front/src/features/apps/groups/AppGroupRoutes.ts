/** An app's server creates, changes and deletes groups by its own ids, and sets their members. */
import * as Apps from "@rookery/domain/apps/Apps"
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as CustomFields from "@rookery/domain/posts/CustomFields"
import type { App } from "@rookery/store/apps/AppStore"
import { Effect, Schema } from "effect"
import * as Waiting from "../../../datacenters/Waiting.ts"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { forbidden, withCode } from "../../../http/Errors.ts"
import { refuse } from "../../../http/input/Checks.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { type Answering, documented, type Request, type Route, route, token } from "../../../http/Route.ts"
import * as AccountChanges from "../../accounts/AccountChanges.ts"
import * as CustomInput from "../../activities/CustomInput.ts"
import * as Scopes from "../../auth/Scopes.ts"
import * as GroupAccess from "../../groups/GroupAccess.ts"
import * as GroupJson from "../../groups/GroupJson.ts"
import * as GroupSchemas from "../../groups/GroupSchemas.ts"
import * as GroupSettings from "../../groups/GroupSettings.ts"
import { found } from "../../RouteSteps.ts"
import { byServerKey, groupsPath } from "../AppAccess.ts"
import * as NewAccounts from "../NewAccounts.ts"
import * as AppMembers from "./AppMembers.ts"

interface Needs extends AppMembers.Needs, GroupJson.Needs, GroupSettings.Needs, Pick<Deps, "bus"> {
  readonly setMembers: AppMembers.SetMembers
}

const AppGroup = Output.entity("AppGroup", "A group of an app", () => ({
  external_id: Output.about(Output.Text, "The app's own id"),
  group: GroupSchemas.Group,
  skipped: Output.about(
    Output.list(Output.object({ external_id: Output.Text, reason: Output.oneOf(AppMembers.reasons) })),
    "The people in the request's `members` who have not got their membership or their role"
  )
}))

const PersonId = Input.orDigits(Schema.String)

const membersWith = <const Roles extends ReadonlyArray<string>>(roles: Roles) =>
  Input.rowsOf(Schema.Struct({ external_id: PersonId, role: Input.maybe(Schema.Literals(roles)) }), Apps.membersAtOnce)

const decodeGroup = Input.decoder(Schema.Struct({
  username: Input.maybe(Input.orDigits(Input.Text)),
  visibility: Input.maybe(Schema.Literals(Groups.visibilities)),
  ...GroupSettings.parameters,
  custom: Input.maybe(CustomInput.Custom),
  members: Input.maybe(membersWith(Groups.roles))
}))

const decodeMembers = Input.decoder(Schema.Struct({ members: membersWith([...Groups.roles, "none"]) }))

const checkId = (field: string, id: string) =>
  Apps.isExternalId(id) ? Effect.succeed(id) : refuse(`${field} ${Apps.externalIdRule}`)

const wantedBy = Effect.fnUntraced(function*(rows: Effect.Success<ReturnType<typeof decodeMembers>>["members"]) {
  const wanted = new Map<string, Groups.GroupRole | "none">()
  for (const [place, { external_id: id, role }] of Object.entries(rows)) {
    if (wanted.has(id)) return yield* refuse(`members.${place} names a person for the second time`)
    wanted.set(yield* checkId(`members.${place}.external_id`, id), role ?? "member")
  }
  return wanted
})

/** The group in the path, if it exists. AppRouting.ts has sent the request to the group's cell. */
const idIn = Effect.fnUntraced(function*(deps: Needs, { params: [externalId] }: Request, app: App) {
  const id = yield* deps.apps.groupOf(app.id, yield* checkId("External id", externalId!))
  if (id !== undefined) yield* NewAccounts.requireHere(deps, id)
  return id
})

const toChange = (deps: Needs, id: AccountId) =>
  Effect.filterOrFail(
    GroupAccess.anyGroup(deps, id),
    ({ row }) => row.disabledAt === null,
    () => withCode(forbidden("This group is suspended"), "group_closed")
  )

const answer = Effect.fnUntraced(function*(deps: Needs, request: Request, id: AccountId, skipped: AppMembers.Skipped) {
  const [group] = yield* GroupJson.entities(deps, undefined, yield* deps.groups.store.byIds([id]))
  return Answer.json({ external_id: request.params[0]!, group: yield* found(group), skipped })
})

const needsFollows = forbidden("Setting members needs the scope write:follows")

const put = (deps: Needs) =>
  Effect.fnUntraced(function*(request: Request, app: App) {
    const { custom: given, members, username, visibility, ...input } = yield* decodeGroup(request.fields)
    const wanted = members ? yield* wantedBy(members) : undefined
    if (wanted && !Scopes.covers(request.identity!.scopes, "write:follows")) return yield* Effect.fail(needsFollows)
    const text = given ? yield* CustomInput.textOf(given) : undefined
    const custom = CustomFields.hasAny(text) ? text : undefined
    const change = yield* GroupSettings.changeOf(input)
    const externalId = request.params[0]!

    const create = Effect.gen(function*() {
      yield* deps.apps.freeGroupId(app.id, externalId)
      const made = yield* GroupSettings.create(deps, {
        username: username || NewAccounts.withRandomEnd("group"),
        visibility: visibility ?? "private",
        change: { joining: "invitation", ...change },
        custom,
        owner: { app: app.id, externalId }
      })
      if (made !== undefined) return yield* Effect.as(deps.groups.created, made.id)
      // A concurrent request for this id may hold the name.
      yield* Waiting.until(Effect.map(deps.apps.groupOf(app.id, externalId), (id) => id !== undefined))
      return (yield* idIn(deps, request, app)) ?? (yield* GroupSettings.nameTaken)
    })

    const group = yield* toChange(deps, (yield* idIn(deps, request, app)) ?? (yield* create))
    if (visibility && visibility !== group.visibility) return yield* GroupSettings.visibilityIsFixed
    const skipped = wanted ? yield* deps.setMembers(app, group.id, wanted, true) : []
    if (given !== undefined && custom !== (group.row.custom ?? undefined)) {
      yield* deps.apps.setCustom(group.id, custom ?? null)
      yield* AccountChanges.profile(deps, group.row)
    }
    const present: Readonly<Record<string, unknown>> = { ...group.row, ...group }
    if (Object.entries(change).some(([key, value]) => present[key] !== value)) {
      yield* deps.groups.run(group.id, { _tag: "Change", change })
    }
    return yield* answer(deps, request, group.id, skipped)
  })

const forServer = <A extends Answer.Answer>(
  method: Route["method"],
  path: string,
  scope: string,
  handle: (request: Request, app: App) => Answering<A>
) => route(method, `${groupsPath}/:external_id${path}`, token(scope), byServerKey(handle))

const idField = { external_id: `The app's own id for the group. It ${Apps.externalIdRule}` }
const errors = { 403: "The group is suspended" }

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const existing = (request: Request, app: App) => Effect.flatMap(idIn(deps, request, app), found)
  return [
    documented(forServer("PUT", "", "write:accounts", put(deps)), {
      summary: "Create or change a group under the app's own id. Fields that are left out stay as they are",
      input: decodeGroup,
      fields: {
        ...idField,
        ...GroupSettings.fields,
        username: "Only used for a new group. Default: `group_` and random characters",
        visibility: "Who can read it. It never changes. Default: `private`",
        joining: "Default: `invitation`",
        custom: `A JSON object of at most ${CustomFields.bytesMax} bytes, which replaces the old one. Null removes it`,
        members: "All of the app's accounts in the group, by the app's ids. Its other accounts are removed"
      },
      answer: AppGroup,
      errors
    }),
    documented(
      forServer(
        "PATCH",
        "/members",
        "write:follows",
        Effect.fnUntraced(function*(request, app) {
          const wanted = yield* wantedBy((yield* decodeMembers(request.fields)).members)
          const { id } = yield* toChange(deps, yield* existing(request, app))
          return yield* answer(deps, request, id, yield* deps.setMembers(app, id, wanted, false))
        })
      ),
      {
        summary: "Add, remove or give roles to some members of a group of the app",
        input: decodeMembers,
        fields: { ...idField, members: "By the app's ids. The default `role` is `member`, and `none` removes them" },
        answer: AppGroup,
        errors
      }
    ),
    documented(
      forServer(
        "GET",
        "",
        "read:accounts",
        (request, app) => Effect.flatMap(existing(request, app), (id) => answer(deps, request, id, []))
      ),
      { summary: "Find a group by the app's own id", fields: idField, answer: AppGroup }
    ),
    documented(
      forServer(
        "DELETE",
        "",
        "write:accounts",
        Effect.fnUntraced(function*(request, app) {
          const { id } = yield* toChange(deps, yield* existing(request, app))
          yield* deps.groups.run(id, { _tag: "Delete" })
          return Answer.json({})
        })
      ),
      { summary: "Delete a group of the app with all its posts", fields: idField, answer: Output.empty, errors }
    )
  ]
}
