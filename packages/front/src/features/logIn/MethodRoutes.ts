/** Lets people add and remove their own second factors and passkeys. */
import * as TextLength from "@rookery/domain/text/TextLength"
import {
  type Method,
  type NewMethod,
  passkeysMax,
  pendingMinutes,
  type Provider
} from "@rookery/store/logIn/LogInStore"
import { Effect, Schema } from "effect"
import type { Watched } from "../../cache/WatchedTables.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, notFound, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { alsoFor, type DocOf, documented, personal, type Request, type Route, withRateClass } from "../../http/Route.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import type { Account } from "../auth/Identity.ts"
import { remainingAccount } from "../RouteSteps.ts"
import * as Codes from "./factors/Codes.ts"
import * as Passkeys from "./factors/Passkeys.ts"
import * as LogInSchemas from "./LogInSchemas.ts"
import * as MethodChanges from "./MethodChanges.ts"
import * as Confirmation from "./passwords/Confirmation.ts"
import * as Requirement from "./sso/Requirement.ts"
import * as Steps from "./Steps.ts"

const readPassword = Input.texts("password")
const readCode = Input.texts("otp")

type Needs =
  Confirmation.Needs &
  MethodChanges.Needs &
  Pick<Deps, "accounts" | "bus" | "hydration" | "settings" | "tokens"> &
  {
    readonly ssoProvider: Watched<Provider | undefined>
  }

const path = "/api/x/account/log-in"

const nameMax = 60

const decodePasskey = Input.decoder(Schema.Struct({ name: Input.Text, credential: Input.Text }))

const passwordField = { password: "The current password, if the account has one" }

const change = <A extends Answer.Answer = never, D extends Output.Answers = never>(
  pattern: string,
  doc: DocOf<A, D>,
  handle: Parameters<typeof personal<A>>[3]
): Route => documented(withRateClass("log-in", personal("POST", `${path}/${pattern}`, "write", handle)), doc)

const tokenOf = (request: Request): string => request.identity!.tokenHash

const confirm = (deps: Needs, request: Request, me: Account) =>
  Effect.tap(
    Confirmation.confirm(deps, request, me, readPassword(request.fields).password),
    () => MethodChanges.count(deps, me.id)
  )

const entityOf = (
  kind: Exclude<Method["kind"], "recovery">,
  { createdAt, handle, id, name, usedAt }: Omit<Method, "kind">
) => ({
  id: String(id),
  type: kind,
  name,
  ...(kind === "passkey" ? { needs_password: handle === null } : {}),
  created_at: new Date(createdAt).toISOString(),
  last_used_at: usedAt === null ? null : new Date(usedAt).toISOString()
})

const read = (deps: Needs): Route =>
  documented(
    personal("GET", path, "read", (request, me) =>
      Effect.gen(function*() {
        const methods = yield* deps.oauth.methods(me.id)
        const found = yield* deps.accounts.credentials((yield* remainingAccount(deps, me.id)).username)
        const provider = deps.ssoProvider.current()
        return Answer.json({
          methods: methods.flatMap(({ kind, ...rest }) => kind === "recovery" ? [] : [entityOf(kind, rest)]),
          recovery_codes_left: methods.filter(({ kind }) => kind === "recovery").length,
          second_factor_required: (yield* deps.accounts.secondFactor(me.id)).isRequired,
          has_password: typeof found?.passwordHash === "string",
          password_use: yield* Requirement.useOf(deps, me.id),
          linked: yield* deps.oauth.isLinked(me.id),
          confirmed: (yield* Steps.findForToken(deps.oauth, "confirmed", tokenOf(request))) !== undefined,
          passkey_origin: Passkeys.partyOf(deps.settings)?.origin ?? null,
          provider: provider === undefined ? null : { name: provider.name, issuer: provider.issuer }
        })
      })),
    {
      summary: "How I can log in",
      answer: LogInSchemas.LogInMethods
    }
  )

const notBegun = withCode(
  invalid(`This was not begun, or more than ${pendingMinutes} minutes ago: start again`),
  "step_expired"
)

const add = (deps: Needs, request: Request, me: Account, step: "new passkey" | "new totp", method: NewMethod) =>
  Effect.gen(function*() {
    if (!(yield* Steps.endForToken(deps.oauth, step, tokenOf(request)))) return yield* Effect.fail(notBegun)
    const { codes, hashes } = Codes.newRecoveryCodes()
    const result = yield* deps.oauth.addMethod(me.id, method, { recoveryHashes: hashes, keep: tokenOf(request) })
    if (result === "Taken") {
      return yield* Effect.fail(withCode(invalid("Another account has this passkey"), "duplicate"))
    }
    if (result === "TooMany") {
      return yield* Effect.fail(
        withCode(invalid(`An account can have at most ${passkeysMax} passkeys`), "limit_reached", passkeysMax)
      )
    }
    yield* AccountChanges.access(deps, me)
    yield* MethodChanges.announce(deps, request, me.id, `added ${method.kind}`)
    return Answer.json({ recovery_codes: result === "First" ? codes : null })
  })

const totpRoutes = (deps: Needs): ReadonlyArray<Route> => [
  change("totp/new", {
    summary: "Begin to add an authenticator app. Nothing changes until one of its codes is sent",
    input: readPassword,
    fields: passwordField,
    answer: Output.object({
      secret: Output.about(Output.Text, "In Base32"),
      uri: Output.about(Output.Text, "For the app"),
      qr_code: Output.about(Output.Text, "The data URL of a picture of `uri`")
    })
  }, (request, me) =>
    Effect.gen(function*() {
      const { username } = yield* confirm(deps, request, me)
      const totp = yield* Codes.newTotp(deps.settings.title, username)
      yield* Steps.saveForToken(deps.oauth, "new totp", tokenOf(request), me.id, { secret: totp.secret })
      return Answer.json(totp)
    })),
  change("totp", {
    summary: "Add the authenticator app, in place of an earlier one",
    input: readCode,
    fields: { otp: "The code that it shows now" },
    required: ["otp"],
    answer: LogInSchemas.AddedFactor
  }, (request, me) =>
    Effect.gen(function*() {
      const begun = yield* Steps.findForToken(deps.oauth, "new totp", tokenOf(request))
      if (begun === undefined) return yield* Effect.fail(notBegun)
      const counter = yield* Codes.stepOf(begun.secret, readCode(request.fields).otp)
      if (counter === undefined) return yield* Effect.fail(invalid("The code is wrong", { otp: [Confirmation.wrong] }))
      const method = { kind: "totp", secret: begun.secret, name: "", counter, publicKey: null, handle: null } as const
      return yield* add(deps, request, me, "new totp", method)
    }))
]

const noPasskeys = invalid("Passkeys need a server with a host name and an https address")

const passkeyRoutes = (deps: Needs): ReadonlyArray<Route> => [
  change("passkeys/new", {
    summary: "Begin to add a passkey",
    input: readPassword,
    fields: passwordField,
    answer: Output.json(Output.map(Output.Anything), "The options for `navigator.credentials.create`")
  }, (request, me) =>
    Effect.gen(function*() {
      const party = Passkeys.partyOf(deps.settings)
      if (party === undefined) return yield* Effect.fail(noPasskeys)
      const found = yield* confirm(deps, request, me)
      const options = yield* Passkeys.creationOptions(
        party,
        deps.settings.title,
        found,
        yield* deps.oauth.methods(me.id)
      )
      yield* Steps.saveForToken(deps.oauth, "new passkey", tokenOf(request), me.id, { challenge: options.challenge })
      return Answer.json(options)
    })),
  change("passkeys", {
    summary: `Add the passkey. An account can have ${passkeysMax}`,
    input: decodePasskey,
    fields: { name: `What I call it, at most ${nameMax} characters`, credential: "The new credential, as a JSON text" },
    answer: LogInSchemas.AddedFactor
  }, (request, me) =>
    Effect.gen(function*() {
      const { credential, name } = yield* decodePasskey(request.fields)
      if (name.trim() === "" || !TextLength.fits(name, nameMax)) {
        return yield* Effect.fail(invalid(`Validation failed: Name must have 1 to ${nameMax} characters`))
      }
      const party = Passkeys.partyOf(deps.settings)
      const begun = yield* Steps.findForToken(deps.oauth, "new passkey", tokenOf(request))
      if (party === undefined || begun === undefined) return yield* Effect.fail(notBegun)
      const passkey = yield* Effect.mapError(
        Passkeys.register(party, me.id, begun.challenge, credential),
        (reason) => invalid(`The passkey is refused: ${reason}`)
      )
      return yield* add(deps, request, me, "new passkey", { ...passkey, name: name.trim() })
    }))
]

const renewCodes = (deps: Needs): Route =>
  change("recovery-codes", {
    summary: "Replace my recovery codes. Each works once, in place of a second factor",
    input: readPassword,
    fields: passwordField,
    answer: Output.object({ recovery_codes: Output.about(Output.list(Output.Text), "They are not shown again") })
  }, (request, me) =>
    Effect.gen(function*() {
      yield* confirm(deps, request, me)
      const { codes, hashes } = Codes.newRecoveryCodes()
      if (!(yield* deps.oauth.replaceRecoveryCodes(me.id, hashes))) {
        return yield* Effect.fail(withCode(invalid("Add a second factor first"), "second_factor_required"))
      }
      yield* MethodChanges.announce(deps, request, me.id, "replaced recovery codes")
      return Answer.json({ recovery_codes: codes })
    }))

const remove = (deps: Needs): Route =>
  change("methods/:id/delete", {
    summary: "Remove an authenticator app, a passkey or the link to the provider",
    input: readPassword,
    fields: passwordField,
    answer: Output.empty,
    errors: { 422: "I must keep this second factor or this link, or have no password besides the provider" }
  }, (request, me) =>
    Effect.gen(function*() {
      const method = (yield* deps.oauth.methods(me.id)).find(({ id }) => String(id) === request.params[0])
      if (method === undefined) return yield* Effect.fail(notFound())
      if (method.kind === "sso" && method.name === Requirement.providerOf(deps)?.issuer) {
        return yield* Effect.fail(withCode(invalid("This server requires single sign-on"), "sso_required"))
      }
      const { passwordHash } = yield* confirm(deps, request, me)
      if (method.kind === "sso" && passwordHash === null) {
        return yield* Effect.fail(withCode(invalid("Choose a password first"), "password_required"))
      }
      const { isRequired } = yield* deps.accounts.secondFactor(me.id)
      const result = yield* deps.oauth.removeMethod(me.id, method.id, isRequired)
      if (result === "NotFound") return yield* Effect.fail(notFound())
      if (result === "Last") {
        return yield* Effect.fail(
          withCode(
            invalid("The staff of this server must have a second factor: add another one first"),
            "second_factor_required"
          )
        )
      }
      yield* MethodChanges.announce(deps, request, me.id, `removed ${method.kind}`)
      return Answer.json({})
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  alsoFor("lockedOut")(read(deps)),
  ...totpRoutes(deps),
  ...passkeyRoutes(deps),
  renewCodes(deps),
  remove(deps)
]
