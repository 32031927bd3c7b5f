/** Tells the owner whom a change of single sign-on would lock out, in all datacenters. */
import * as Issuers from "@rookery/domain/accounts/Issuers"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { lockoutNamesMax, type Lockouts } from "@rookery/store/logIn/LogInStore"
import { Effect, Schema, type Scope } from "effect"
import { ScatterGather } from "../../../datacenters/ScatterGather.ts"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import * as Input from "../../../http/input/Input.ts"
import type { Route } from "../../../http/Route.ts"
import { forRole } from "../../moderation/AdminAccess.ts"
import * as LogInSchemas from "../LogInSchemas.ts"

interface Needs extends Pick<Deps, "accounts"> {
  readonly oauth: OAuthStore["Service"]
}

const People = Schema.Struct({
  count: Schema.Int,
  staff: Schema.Array(Schema.String),
  others: Schema.Array(Schema.String)
})

const question = {
  name: "sso-lockouts",
  // Each datacenter reads all its accounts.
  millis: 5_000,
  request: Schema.Struct({ issuer: Schema.String, isRequired: Schema.Boolean }),
  answer: Schema.Struct({ lockedOut: People, mustLink: People })
}

const decode = Input.decoder(Schema.Struct({
  issuer: Input.maybe(Input.shortText(1_000)),
  required: Schema.optionalKey(Input.Flag)
}))

const sumOf = (all: ReadonlyArray<Lockouts>, kind: keyof Lockouts) => ({
  count: all.reduce((sum, one) => sum + one[kind].count, 0),
  usernames: (["staff", "others"] as const).flatMap((part) => all.flatMap((one) => one[kind][part]).toSorted()).slice(
    0,
    lockoutNamesMax
  )
})

export const make = (deps: Needs): Effect.Effect<Route, never, Scope.Scope> =>
  Effect.gen(function*() {
    const find = ({ isRequired, issuer }: typeof question.request.Type) => deps.oauth.lockouts(issuer, isRequired)
    const ask = yield* (yield* ScatterGather).share(question, find)
    return forRole("owner")(deps, "GET", "sso/lockouts", "admin:read", {
      summary: "Who could not log in with these settings of single sign-on. Changes nothing",
      input: decode,
      fields: {
        issuer: "The provider's issuer. Leave it out to ask about turning single sign-on off",
        required: "Whether single sign-on would be required"
      },
      answer: LogInSchemas.Lockouts
    }, (request) =>
      Effect.gen(function*() {
        const input = yield* decode(request.fields)
        const typed = Issuers.ofTyped(input.issuer ?? "")
        const stored = (yield* deps.oauth.providerRule)?.issuer
        // Identities have the issuer as the provider writes it.
        const issuer = stored !== undefined && Issuers.isSame(typed, stored) ? stored : typed
        const asked = { issuer, isRequired: issuer !== "" && input.required === true }
        const [own, { answers, missing }] = yield* Effect.all([find(asked), ask.all(asked)], { concurrency: 2 })
        const all = [own, ...answers.map(({ answer }) => answer)]
        return Answer.json({
          locked_out: sumOf(all, "lockedOut"),
          must_link: sumOf(all, "mustLink"),
          silent_datacenters: missing.map(({ error }) => error.datacenter)
        })
      }))
  })
