/** Makes, finds, changes and deletes groups. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { Change } from "@rookery/domain/groups/Commands"
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { forbidden, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import {
  documented,
  extra,
  optional,
  personal,
  type Request,
  type Route,
  route,
  withFiles,
  withRateClass
} from "../../http/Route.ts"
import { optionsOf } from "../../Settings.ts"
import * as CropInput from "../accounts/CropInput.ts"
import type { Account, Identity } from "../auth/Identity.ts"
import type { MediaUpload } from "../media/MediaUpload.ts"
import { moderating } from "../moderation/AdminAccess.ts"
import * as RelationChanges from "../relations/RelationChanges.ts"
import { anyAccount, viewerOf } from "../RouteSteps.ts"
import * as GroupAccess from "./GroupAccess.ts"
import * as GroupJson from "./GroupJson.ts"
import * as GroupSchemas from "./GroupSchemas.ts"
import * as GroupSettings from "./GroupSettings.ts"

interface Needs extends GroupJson.Needs, GroupSettings.Needs, Pick<Deps, "blocksAndMutes" | "calls" | "hydration"> {
  readonly mediaUpload: MediaUpload
}

export const path = "/api/x/groups"

const pictures = ["avatar", "header"] as const

const { fields, parameters: settings } = GroupSettings

const decodeNew = Input.decoder(
  Schema.Struct({ username: Input.orDigits(Input.Text), visibility: Schema.Literals(Groups.visibilities), ...settings })
)
const decodeChange = Input.decoder(
  Schema.Struct({ ...settings, ...CropInput.fields, visibility: Input.maybe(Schema.Literals(Groups.visibilities)) })
)
const decodeSearch = Input.decoder(Schema.Struct({ q: Input.maybe(Input.shortText(100)), ...Input.Offsets }))

/** The app's server acts for the app, and so needs no switch. */
const isAllowedByApp = ({ key }: Identity): boolean =>
  key !== undefined && (key.kind === "server" || key.app.switches.includes("user_groups"))

/** Returns why the person cannot make a group; undefined if they can. */
const refusalFor = Effect.fnUntraced(function*(deps: Needs, { identity }: Request, me: Account) {
  const row = yield* anyAccount(deps, me.id)
  const role = Roles.of(row)
  const lowest = optionsOf(deps.settings).groups_by
  if (!Groups.mayCreate(role, lowest)) {
    return withCode(forbidden(`Creating a group needs at least the role ${lowest}`), "role_required")
  }
  if (deps.settings.isBackendOnly === true && role === "none" && !isAllowedByApp(identity!)) {
    return withCode(forbidden("Users can create groups only if their app has the switch user_groups"), "role_required")
  }
  if (row.following + (row.privateGroups ?? 0) >= Limits.followeesMax) {
    return withCode(
      forbidden(`You follow the maximum number of accounts and groups (${Limits.followeesMax})`),
      "too_many_follows"
    )
  }
  return role === "none" && (yield* deps.groups.store.ownedCount(me.id)) >= Groups.ownedMax
    ? withCode(forbidden(`You own ${Groups.ownedMax} groups already`), "too_many_groups", Groups.ownedMax)
    : undefined
})

/**
 * Makes this front and the owner's home timeline know a new group at once. The group is whole without that, and the
 * outbox and the watch of tables do the same a moment later.
 */
const announce = (deps: Needs, me: Account, id: AccountId) =>
  Effect.andThen(deps.groups.created, deps.calls.setFollow(me.id, id, true)).pipe(
    Effect.catch((error) => Effect.logWarning("a new group could not be announced; the outbox will do it", error)),
    Effect.map(() => RelationChanges.between(deps, me, id))
  )

const create = (deps: Needs) =>
  personal("POST", path, "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const refusal = yield* refusalFor(deps, request, me)
      if (refusal !== undefined) return yield* Effect.fail(refusal)
      const { username, visibility, ...input } = yield* decodeNew(request.fields)
      const change = yield* GroupSettings.changeOf(input)
      const group = yield* GroupSettings.create(deps, { username, visibility, change, owner: me.id })
      if (group === undefined) return yield* GroupSettings.nameTaken
      yield* announce(deps, me, group.id)
      return yield* GroupJson.answer(deps, me, group)
    }))

/** Another datacenter's copy of the group is a moment behind, so the answer gets the change from here. */
const apply = Effect.fnUntraced(function*(deps: Needs, me: Account, group: GroupAccess.Found, change: Change) {
  yield* deps.groups.run(group.id, { _tag: "Change", change })
  const { joining = group.joining, posting = group.posting ?? "members", rules = group.rules, ...profile } = change
  const row = { ...group.row, ...profile, locked: joining !== "open" }
  const accounts = { ...deps.accounts, byIds: () => Effect.succeed([row]) }
  return yield* GroupJson.answer({ ...deps, accounts }, me, { ...group, joining, posting, rules })
})

const update = (deps: Needs) =>
  personal("PATCH", `${path}/:id`, "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const { avatar_crop, header_crop, visibility, ...input } = yield* decodeChange(request.fields)
      const parts = yield* CropInput.partsOf(request, { avatar_crop, header_crop })
      const change = { ...yield* GroupSettings.changeOf(input) }
      const { group } = yield* GroupAccess.actorIn(deps, request, "moderator", "settings")
      if (visibility && visibility !== group.visibility) return yield* GroupSettings.visibilityIsFixed
      for (const which of pictures) {
        const file = request.files.get(which)
        if (file === undefined || file.length === 0) continue
        const { id, key } = yield* deps.mediaUpload.storePicture(group.id, which, file, parts[which])
        yield* deps.groups.store.keepPicture(id)
        change[which] = key
      }
      return yield* apply(deps, me, group, change)
    }))

const removePicture = (deps: Needs, which: (typeof pictures)[number]) =>
  documented(
    personal(
      "DELETE",
      `${path}/:id/${which}`,
      "write:accounts",
      (request, me) =>
        Effect.flatMap(
          GroupAccess.actorIn(deps, request, "moderator", "settings"),
          ({ group }) => apply(deps, me, group, { [which]: null })
        )
    ),
    { summary: `Remove a group's ${which}. For its moderators`, answer: GroupSchemas.Group }
  )

const remove = (deps: Needs) =>
  personal("DELETE", `${path}/:id`, "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const { group, isStandIn } = yield* GroupAccess.actorIn(deps, request, "owner", "delete")
      if (isStandIn) return yield* Effect.fail(GroupAccess.notAsStandIn)
      yield* deps.groups.run(group.id, { _tag: "Delete", by: me.id })
      return Answer.json({})
    }))

const directory = Effect.fnUntraced(function*(deps: Needs, request: Request, withHidden: boolean) {
  const input = yield* decodeSearch(request.fields)
  const text = (input.q ?? "").trim().replace(/^@/, "")
  const groups = yield* deps.groups.store.directory({ text, withHidden, ...Input.offsetBounds(input, 40, 80) })
  return Answer.json(yield* GroupJson.entities(deps, viewerOf(request), groups))
})

const newestOf = ({ membership }: { readonly membership: { readonly last_status_id: string | null } | null }): bigint =>
  BigInt(membership?.last_status_id ?? 0)

const mine = (deps: Needs) =>
  personal("GET", `${path}/mine`, "read:follows", (_, me) =>
    Effect.gen(function*() {
      const groups = yield* GroupJson.entities(deps, me, yield* deps.groups.store.ofPerson(me.id))
      return Answer.json(
        groups.toSorted((a, b) => Number(newestOf(b) - newestOf(a)) || a.username.localeCompare(b.username))
      )
    }))

const search = {
  input: decodeSearch,
  fields: { q: "A part of the name or the description" },
  answer: Output.list(GroupSchemas.Group)
}

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(withRateClass("follow", create(deps)), {
    summary: "Create a group. The caller becomes its owner",
    input: decodeNew,
    fields: {
      ...fields,
      visibility: "Who can read it. It never changes",
      joining: "Default: `open` for a public group, `invitation` for a private one"
    },
    answer: GroupSchemas.Group
  }),
  documented(
    extra(
      withRateClass(
        "search",
        route("GET", path, optional("read:accounts"), (request) => directory(deps, request, false))
      )
    ),
    { summary: "The directory of groups, the largest first", ...search }
  ),
  moderating(deps, "GET", "groups", "admin:read:accounts", {
    summary: "All groups, also hidden and suspended ones",
    ...search
  }, (request) => directory(deps, request, true)),
  documented(mine(deps), {
    summary: "My groups, with those that I asked to join or am invited to. The one with the newest post comes first",
    answer: Output.list(GroupSchemas.Group)
  }),
  documented(
    personal(
      "GET",
      `${path}/permission`,
      "read:accounts",
      (request, me) =>
        Effect.map(refusalFor(deps, request, me), (refusal) => Answer.json({ allowed: refusal === undefined }))
    ),
    { summary: "Whether I may create a group", answer: Output.object({ allowed: Output.Flag }) }
  ),
  documented(
    route(
      "GET",
      `${path}/:id`,
      optional("read:accounts"),
      (request) =>
        Effect.flatMap(GroupAccess.inPath(deps, request), (group) => GroupJson.answer(deps, viewerOf(request), group))
    ),
    { summary: "A group", answer: GroupSchemas.Group }
  ),
  documented(withRateClass("upload", withFiles(pictures, update(deps))), {
    summary: "Change a group. For its moderators",
    input: decodeChange,
    fields: { ...fields, ...CropInput.descriptions, visibility: "Only the present value is accepted" },
    answer: GroupSchemas.Group
  }),
  ...pictures.map((which) => removePicture(deps, which)),
  documented(remove(deps), { summary: "Delete a group with all its posts. For its owners", answer: Output.empty })
]
