/** `rookery accounts …` */
import { load } from "@rookery/config/Load"
import * as Roles from "@rookery/domain/accounts/Roles"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import { Console, Effect, Option, Redacted, Stream } from "effect"
import { Argument, Command, Flag } from "effect/cli"
import * as Accounts from "../admin/Accounts.ts"
import { AdminError } from "../admin/AdminError.ts"
import * as AdminInvalidations from "../admin/AdminInvalidations.ts"
import * as AdminLayer from "../admin/AdminLayer.ts"
import * as Database from "../admin/Database.ts"
import * as OtherDatacenters from "../admin/datacenters/OtherDatacenters.ts"

const name = Argument.String("name").pipe(Argument.withDescription("the account's name, without @"))

export const reason = Flag.String("reason").pipe(
  Flag.withDefault(""),
  Flag.withDescription("why; stored in the moderation log")
)

const newPassword = Flag.Redacted("password").pipe(Flag.withDescription("8 to 128 characters"))

const warnOfSignOn = Effect.fnUntraced(function*({ id }: AccountRow) {
  const use = yield* Accounts.passwordUse(id)
  if (use === "everything") return
  const effect = use === "linking" ? "only leads to linking the account" : "does not log in"
  yield* Console.error(
    `warning: single sign-on is required, so the password ${effect}; "rookery accounts allow-passwords" ends that`
  )
})

const create = Command.make("create", {
  name,
  email: Flag.String("email").pipe(Flag.withDescription("address of the person; can be used to log in")),
  password: newPassword,
  admin: Flag.Boolean("admin").pipe(Flag.withDefault(false), Flag.withDescription("may administer the server"))
}, ({ admin, email, name, password }) => {
  const person = { username: name, email, password: Redacted.value(password), admin }
  return Effect.flatMap(OtherDatacenters.registry, (registry) => Accounts.create(person, registry)).pipe(
    Effect.scoped,
    Effect.tap(() =>
      Accounts.hasCommonPassword(person) ? Console.error(`warning: ${Accounts.easyToGuess}`) : Effect.void
    ),
    Effect.tap((account) => Console.log(`created ${account.username} (id ${account.id}), who can log in now`)),
    Effect.tap(warnOfSignOn),
    AdminLayer.withIds
  )
}).pipe(Command.withDescription("Create an account that can log in at once"))

const roleNames: Readonly<Record<Roles.Role, string>> = {
  owner: "an owner",
  admin: "an admin",
  moderator: "a moderator",
  none: "an ordinary member"
}

const setRole = Effect.fnUntraced(function*(name: string, role: Roles.Role) {
  const { account, before, hasOwner } = yield* Accounts.setRole(name, role)
  yield* notifyServers(account)
  yield* Console.log(`${account.username} is ${before === role ? "already" : "now"} ${roleNames[role]}`)
  if (before === "owner" && !hasOwner) {
    yield* Console.error("warning: no owner is left; name one, or restart the server for a set-up link")
  }
})

const role = Command.make("role", {
  name,
  role: Argument.Literals("role", Roles.all.toReversed()).pipe(
    Argument.withDescription("owner, admin, moderator or none")
  )
}, (input) => AdminLayer.withStores(setRole(input.name, input.role))).pipe(
  Command.withDescription(
    "Change a role. Moderators handle reports, admins also see the server's figures, owners also change its settings"
  )
)

const rename = Command.make(
  "rename",
  {
    old: Argument.String("old").pipe(Argument.withDescription("the account's name, without @")),
    username: Argument.String("new").pipe(Argument.withDescription("its new name; the rules for sign-up apply")),
    redirects: Flag.Boolean("redirect").pipe(
      Flag.withDefault(true),
      Flag.withDescription("the default: former names lead to the account; with --no-redirect, none of them does")
    ),
    reason
  },
  Effect.fnUntraced(function*({ old, reason, redirects, username }) {
    const needs = { registry: yield* OtherDatacenters.registry, settings: yield* load }
    const account = yield* Accounts.rename(old, { username, redirects, audit: { by: null, reason } }, needs)
    yield* notifyServers(account)
    yield* Console.log(`${old} is now ${username}, and logs in with the new name`)
  }, (effect) => AdminLayer.withStores(Effect.scoped(effect)))
).pipe(Command.withDescription("Change a person's username; the old name stays taken"))

const token = Command.make(
  "token",
  { name },
  ({ name }) =>
    Effect.flatMap(OtherDatacenters.secretPrefix, (prefix) => Accounts.token(name, prefix)).pipe(
      Effect.tap((secret) => Console.log(secret)),
      AdminLayer.withStores
    )
).pipe(
  Command.withDescription("Print a new access token for an account")
)

const setPassword = Effect.fnUntraced(function*(name: string, password: string, endsOtherWays: boolean) {
  const { account, otherWays } = yield* Accounts.setPassword(name, password, endsOtherWays)
  yield* notifyServers(account)
  yield* Console.log(`${account.username} has a new password, and is logged out everywhere`)
  for (const way of otherWays) {
    const what = `${way.kind === "sso" ? "an identity at" : "the passkey"} ${TerminalText.quoted(way.name)}`
    yield* endsOtherWays
      ? Console.log(`${what} no longer logs in without the password`)
      : Console.error(`warning: ${what} still logs in without the password`)
  }
  yield* warnOfSignOn(account)
})

const endOtherWays = Flag.Boolean("end-other-ways").pipe(
  Flag.withDescription(
    "with --password, and the default: end login by passkey and single sign-on; --no-end-other-ways keeps them"
  ),
  Flag.optional
)

const printResetLink = Effect.fnUntraced(function*(name: string) {
  const configuration = yield* load
  const link = yield* Accounts.resetLink(name, {
    publicUrl: yield* Database.findPublicUrl(configuration),
    secretPrefix: yield* OtherDatacenters.secretPrefix
  })
  yield* Console.log(`${link}\n\nGive this link to ${name}, and to nobody else. It works once, within an hour.`)
})

const password = Command.make(
  "password",
  { name, password: Flag.optional(newPassword), endOtherWays },
  Effect.fnUntraced(function*(input) {
    if (Option.isSome(input.password)) {
      return yield* setPassword(
        input.name,
        Redacted.value(input.password.value),
        Option.getOrElse(input.endOtherWays, () => true)
      )
    }
    if (Option.isSome(input.endOtherWays)) {
      return yield* new AdminError({ message: "--end-other-ways needs --password; the link's page offers the same" })
    }
    yield* printResetLink(input.name)
  }, (effect) => AdminLayer.withStores(effect))
).pipe(
  Command.withDescription(
    "Print a link with which a person can choose a new password; or, with --password, set it and end all log-ins"
  )
)

const allowPasswords = Command.make(
  "allow-passwords",
  { reason },
  (input) =>
    Accounts.allowPasswords(input.reason).pipe(
      Effect.tap((changed) =>
        Console.log(
          (changed
            ? "single sign-on is no longer required. Passwords work within a few seconds. "
            : "single sign-on is not required, so passwords work. ") +
            'For an account without one, run "rookery accounts password NAME"'
        )
      ),
      AdminLayer.withStores
    )
).pipe(Command.withDescription("Stop requiring single sign-on, so that people can log in with their passwords again"))

const resetSecondFactors = Command.make(
  "reset-second-factors",
  { name, reason },
  (input) =>
    Accounts.resetSecondFactors(input.name, input.reason).pipe(
      Effect.tap(({ account }) => notifyServers(account)),
      Effect.tap(({ account: { username }, changed }) =>
        Console.log(
          changed
            ? `${username} needs no second factor now, and is logged out everywhere`
            : `${username} has no second factor`
        )
      ),
      AdminLayer.withStores
    )
).pipe(
  Command.withDescription("Remove an account's authenticator app, passkeys and recovery codes, and end its log-ins")
)

const list = Command.make(
  "list",
  {},
  () =>
    Console.log(columns("id", "name", "state", "posts", "followers", "following")).pipe(
      Effect.andThen(Stream.runForEach(Accounts.list, (account) => Console.log(describe(account)))),
      AdminLayer.withStores
    )
).pipe(Command.withDescription("List all accounts"))

const suspend = Command.make("suspend", { name, reason }, (input) => setSuspended(input, true)).pipe(
  Command.withDescription("Lock an account out and hide its content, including reposts by others; nothing is deleted"),
  Command.withAlias("disable")
)

const unsuspend = Command.make("unsuspend", { name, reason }, (input) => setSuspended(input, false)).pipe(
  Command.withDescription("End a suspension; the account's content is visible again"),
  Command.withAlias("enable")
)

const byOwner = Flag.Boolean("by-owner").pipe(
  Flag.withDefault(false),
  Flag.withDescription("log it as the member's own deletion, which bring-back undoes only by name")
)

const remove = Command.make("delete", { name, byOwner }, ({ byOwner, name }) =>
  lockOut(name, byOwner).pipe(
    Effect.andThen(Accounts.remove(name)),
    Effect.tap(notifyServers),
    Effect.tap((account) => Console.log(`deleted ${account.username}, posts: ${account.statuses}`)),
    AdminLayer.withStores
  )).pipe(Command.withDescription("Delete an account and all its content for ever; its name stays taken"))

const freeName = Command.make("free-name", { name }, ({ name }) =>
  Accounts.freeName(name).pipe(
    Effect.tap(() => Console.log(`${name} can be chosen again`)),
    AdminLayer.withStores
  )).pipe(Command.withDescription("Free the name of a deleted account, so that somebody else can choose it"))

const setSuspended = ({ name, reason }: { readonly name: string; readonly reason: string }, suspended: boolean) =>
  Accounts.setSuspended(name, suspended, reason).pipe(
    Effect.tap(({ account }) => notifyServers(account)),
    Effect.tap(({ account: { username }, changed }) =>
      Console.log(`${username} is ${changed ? "" : "already "}${suspended ? "suspended" : "not suspended"}`)
    ),
    AdminLayer.withStores
  )

/** Deleting a large account takes long. Suspending it first hides it meanwhile. */
const lockOut = (name: string, byOwner: boolean) => Effect.flatMap(Accounts.lockOut(name, byOwner), notifyServers)

/** Ends the account's tokens and streams on running servers at once. */
const notifyServers = Effect.fnUntraced(function*(account: AccountRow) {
  const natsUrl = yield* Database.findNats(yield* load)
  yield* AdminInvalidations.announce({ _tag: "AccountChanged", accountIds: [`${account.id}`] }, natsUrl)
})

const columns = (...[id, name, state, posts, followers, following]: ReadonlyArray<string>): string =>
  `${id!.padEnd(20)} ${name!.padEnd(30)} ${state!.padEnd(9)} ${posts!.padStart(8)} ${followers!.padStart(10)} ${
    following!.padStart(10)
  }`

const stateOf = (account: AccountRow): string => {
  if (account.disabledAt !== null) return "suspended"
  return Roles.of(account) === "none" ? "" : Roles.of(account)
}

const describe = (account: AccountRow): string =>
  columns(
    `${account.id}`,
    account.username,
    stateOf(account),
    `${account.statuses}`,
    `${account.followers}`,
    `${account.following}`
  )

export const command = Command.make("accounts").pipe(
  Command.withDescription("Create, list, rename, suspend and delete accounts, and change their roles"),
  Command.withSubcommands([
    create,
    rename,
    role,
    password,
    allowPasswords,
    resetSecondFactors,
    token,
    list,
    suspend,
    unsuspend,
    remove,
    freeName
  ])
)
