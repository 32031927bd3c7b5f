/** The settings of a group in a request, and the creation of a group with them, for people and for apps. */
import * as Usernames from "@rookery/domain/accounts/Usernames"
import type { Change } from "@rookery/domain/groups/Commands"
import * as Groups from "@rookery/domain/groups/Groups"
import type { NewGroup } from "@rookery/store/groups/GroupStore"
import type { IdSource } from "@rookery/store/ids/IdSource"
import { Effect, Schema, Struct } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Detail } from "../../http/Errors.ts"
import { optionalText, refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as ProfileInput from "../accounts/ProfileInput.ts"
import * as Cells from "../signUp/Cells.ts"
import { makeAccount, usernameMax, usernameProblem } from "../signUp/SignUpRoutes.ts"

export interface Needs extends Pick<Deps, "directory" | "registry" | "settings"> {
  readonly ids: IdSource["Service"]
}

export const parameters = {
  display_name: Input.maybe(Input.orDigits(Input.Text)),
  note: Input.maybe(Input.Text),
  rules: Input.maybe(Input.Text),
  joining: Input.maybe(Schema.Literals(Groups.joinings)),
  posting: Input.maybe(Schema.Literals(Groups.postings)),
  discoverable: Input.maybe(Input.Flag)
}

export const fields = {
  note: "The description",
  rules: `Plain text, at most ${Groups.rulesMax} characters`,
  posting: "Who may start threads. All members may reply",
  discoverable: "Whether the directory lists it"
}

export const changeOf = Effect.fnUntraced(function*(given: Schema.Struct.Type<typeof parameters>) {
  const { joining, posting, rules, ...profile } = given
  const change: Change = {
    ...Struct.pick(yield* ProfileInput.changeOf(profile), ["displayName", "note", "discoverable"]),
    ...(joining ? { joining } : {}),
    ...(posting ? { posting } : {}),
    ...(typeof rules === "string" ? { rules: yield* optionalText("Rules", rules, Groups.rulesMax) } : {})
  }
  return change
})

export const visibilityIsFixed = refuse("Visibility cannot change, since members wrote their posts for these readers")
export const nameTaken = refuse("Username has already been taken", "username_taken")

const refuseName = ({ description, error }: Detail) => {
  const text = `Username ${description}`
  if (error === "ERR_TOO_LONG") return refuse(text, "too_long", usernameMax)
  return refuse(text, error === "ERR_RESERVED" ? "username_reserved" : "invalid_name")
}

interface Wanted extends Pick<NewGroup, "owner" | "visibility"> {
  readonly username: string
  readonly change: Change
  readonly custom?: string | undefined
}

/** Returns undefined if the username, or the app's id, is taken. */
export const create = Effect.fnUntraced(
  function*(deps: Needs, { change, custom, owner, username, visibility }: Wanted) {
    const isReserved = Usernames.makeIsReserved(deps.settings.reservedUsernames ?? Usernames.reservedByDefault)
    const problem = usernameProblem(username, isReserved)
    if (problem !== undefined) return yield* refuseName(problem)
    const isPrivate = visibility === "private"
    const { displayName = "", joining = isPrivate ? "invitation" : "open", note = "", rules = "" } = change
    const { discoverable = joining !== "invitation", posting = "members" } = change
    const id = yield* Cells.ownAccountId(deps)
    const made = yield* makeAccount(deps, {
      id,
      shard: deps.directory.shardOf(String(id)),
      username,
      displayName,
      custom,
      locked: joining !== "open",
      email: null,
      passwordHash: null,
      admin: false,
      group: { owner, visibility, joining, posting, rules, note, discoverable }
    })
    return typeof made === "string" ? undefined : { id, visibility, joining, posting, rules, pins: [] }
  }
)
