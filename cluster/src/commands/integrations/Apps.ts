/** `rookery apps …` */
import { load } from "@rookery/config/Load"
import * as Apps from "@rookery/domain/apps/Apps"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import * as AppJson from "@rookery/front/features/apps/AppJson"
import * as Management from "@rookery/front/features/apps/Management"
import { ApiError } from "@rookery/front/http/Errors"
import { type AppKey, AppStore } from "@rookery/store/apps/AppStore"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Console, Effect, Option, Record } from "effect"
import { Argument, Command, Flag } from "effect/cli"
import { AdminError } from "../../admin/AdminError.ts"
import * as AdminInvalidations from "../../admin/AdminInvalidations.ts"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import * as Database from "../../admin/Database.ts"
import { reason } from "../Accounts.ts"

type Store = AppStore["Service"]

/** Prints the text that `act` returns. */
const run = <E, R>(act: (store: Store) => Effect.Effect<string, E, R>) =>
  Effect.flatMap(AppStore, act).pipe(
    Effect.mapError((error) => error instanceof ApiError ? new AdminError({ message: error.error }) : error),
    Effect.flatMap(Console.log),
    AdminLayer.withStores
  )

const named = Effect.fnUntraced(function*(store: Store, name: string) {
  const message = `there is no app ${TerminalText.quoted(name)}; "rookery apps add" makes one`
  return (yield* store.find(name)) ?? (yield* new AdminError({ message }))
})

const describe = ({ expiresAt, id, kind, requestsPerMinute, scopes }: AppKey): string =>
  `${kind} key ${id}: ${scopes}` + (requestsPerMinute === null ? "" : `, ${requestsPerMinute} requests a minute`) +
  (expiresAt === null ? "" : `, until ${expiresAt.toISOString()}`)

const app = Argument.String("app").pipe(Argument.withDescription("the app's name"))

const list = Command.make(
  "list",
  {},
  () =>
    run((store) =>
      Effect.map(Effect.all([store.all, store.keys]), ([apps, keys]) =>
        apps.flatMap(({ id, name, spreads }) => [
          `${id}  ${TerminalText.quoted(name)}${spreads === true ? ", spreads its accounts" : ""}`,
          ...keys.filter((key) => key.app === id).map((key) => `  ${describe(key)}`)
        ]).join("\n") || "no apps")
    )
).pipe(Command.withDescription("List the apps and their keys"))

const spreads = Flag.Boolean("spread-accounts").pipe(
  Flag.withDefault(false),
  Flag.withDescription("spread its accounts over the cells of this site")
)

const add = Command.make("add", { app, reason, spreads }, (input) =>
  run(Effect.fnUntraced(function*(apps) {
    const { id, name } = yield* Management.addAppWith(apps, input.app, input.spreads, {
      by: null,
      reason: input.reason
    })
    return `added the app ${TerminalText.quoted(name)} with the id ${id}`
  }))).pipe(Command.withDescription("Add an app. Unless it spreads its accounts, this datacenter will own them"))

const off = Flag.Boolean("off").pipe(
  Flag.withDefault(false),
  Flag.withDescription("keep new ones in the app's cell again")
)

const spread = Command.make("spread", { app, off, reason }, (input) =>
  run(Effect.fnUntraced(function*(apps) {
    yield* apps.setSpreads(yield* named(apps, input.app), !input.off, { by: null, reason: input.reason })
    return `new accounts of ${TerminalText.quoted(input.app)} ${
      input.off ? "stay in its cell" : "are spread over the cells"
    }`
  }))).pipe(Command.withDescription("Spread an app's new accounts over the cells of its site"))

const switchFlags = Record.map(
  Apps.switches,
  (effect, name) =>
    Flag.Literals(name.replace("_", "-"), ["true", "false"]).pipe(
      Flag.optional,
      Flag.withDescription(`whether ${effect}`)
    )
)

const set = Command.make(
  "set",
  { app, reason, ...switchFlags },
  ({ app: name, reason, ...given }) =>
    run(Effect.fnUntraced(function*(apps) {
      const wanted = Record.map(Record.getSomes(given), (value) => value === "true")
      const [levels, before] = [yield* FeatureLevelStore, yield* named(apps, name)]
      const { switches } = yield* Management.setSwitches(apps, levels, before, wanted, { by: null, reason })
      return Apps.switchNames.map((one) => `${one}: ${switches.includes(one)}`).join("\n")
    }))
).pipe(Command.withDescription("Turn an app's switches on or off, and show them"))

const remove = Command.make("remove", { app, reason }, (input) =>
  run(Effect.fnUntraced(function*(store) {
    yield* Management.removeApp(store, yield* named(store, input.app), { by: null, reason: input.reason })
    return `removed the app ${TerminalText.quoted(input.app)}`
  }))).pipe(Command.withDescription("Remove an app that has no keys, accounts or groups"))

const terms = {
  kind: Flag.Literals("kind", Apps.keyKinds).pipe(
    Flag.withDefault("server"),
    Flag.withDescription("a server key acts for the app's accounts; a signing key signs tokens for them")
  ),
  scopes: Flag.String("scopes").pipe(
    Flag.withDefault(Apps.defaultScopes),
    Flag.withDescription(
      `separated by spaces; add "${Apps.moderateScope}" for suspensions and reports; default: "${Apps.defaultScopes}"`
    )
  ),
  days: Flag.Int("days").pipe(Flag.optional, Flag.withDescription("days until it expires; default: never")),
  perMinute: Flag.Int("requests-per-minute").pipe(
    Flag.optional,
    Flag.withDescription(`its rate limit; default: ${Apps.serverRequestsPerMinute} for a server key, else none`)
  ),
  json: Flag.Boolean("json").pipe(Flag.withDefault(false), Flag.withDescription("print the key as one line of JSON"))
}

const create = Command.make("create", { app, reason, ...terms }, (input) =>
  run(Effect.fnUntraced(function*(store) {
    const { key, secret } = yield* Management.createKey(
      store,
      yield* named(store, input.app),
      {
        kind: input.kind,
        scopes: input.scopes,
        days: Option.getOrUndefined(input.days),
        requestsPerMinute: Option.getOrUndefined(input.perMinute)
      },
      { by: null, reason: input.reason }
    )
    return input.json
      ? JSON.stringify({ ...AppJson.key(key), secret })
      : `${describe(key)}\nIts secret is shown only now:\n${secret.trim()}`
  }))).pipe(Command.withDescription("Create a key, and print its secret"))

const key = Argument.String("key").pipe(Argument.withDescription("the key's id"))

const revoke = Command.make("revoke", { key, reason }, (input) =>
  run(Effect.fnUntraced(function*(store) {
    if (!(yield* store.revokeKey(input.key, { by: null, reason: input.reason }))) {
      return yield* new AdminError({ message: `no key has this id; "rookery apps list" shows all` })
    }
    yield* AdminInvalidations.announce(
      { _tag: "TokenRevoked", tokenHash: input.key },
      yield* Database.findNats(yield* load)
    )
    return `revoked the key ${input.key}`
  }))).pipe(Command.withDescription("Revoke a key, with its signed tokens and open streams"))

const keys = Command.make("keys").pipe(
  Command.withDescription("Create and revoke the keys of apps"),
  Command.withSubcommands([create, revoke])
)

export const command = Command.make("apps").pipe(
  Command.withDescription("Manage apps that have accounts of their own, and their keys"),
  Command.withSubcommands([list, add, set, spread, remove, keys])
)
