/** The API for confirming and changing one's e-mail address. */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import { Effect, Schema } from "effect"
import * as Answer from "../../http/Answer.ts"
import { forbidden } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { alsoFor, documented, personal, type Route, withRateClass } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import { confirm } from "../logIn/passwords/Confirmation.ts"
import { found } from "../RouteSteps.ts"
import * as AddressChanges from "./AddressChanges.ts"
import * as SignUpSchemas from "./SignUpSchemas.ts"

type Needs = AddressChanges.Needs & Parameters<typeof confirm>[0]

const decode = Input.decoder(Schema.Struct({
  email: Input.maybe(Input.Text),
  password: Schema.optionalKey(Schema.String)
}))

const stateOf = ({ joining }: Needs, me: Account) => Effect.flatMap(joining.store.addresses.state(me.id), found)

const resend = (deps: Needs, change: AddressChanges.ChangeAddress) =>
  personal("POST", "/api/v1/emails/confirmations", "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const { email } = yield* decode(request.fields)
      const state = yield* stateOf(deps, me)
      // A member needs the password to choose another address.
      const isOther = email && !EmailSpellings.isSame(email, state.unconfirmed)
      if (state.unconfirmed === null || (state.waitsFor === null && isOther)) {
        return yield* Effect.fail(forbidden("This method is only available while the e-mail is awaiting confirmation"))
      }
      yield* change(request, state, email || state.unconfirmed)
      return Answer.json({})
    }))

const check = (deps: Needs) =>
  documented(
    personal(
      "GET",
      "/api/v1/emails/check_confirmation",
      "read:accounts",
      (_, me) => Effect.map(stateOf(deps, me), ({ waitsFor }) => Answer.json(waitsFor !== "confirmation"))
    ),
    { summary: "Whether my new account's address is confirmed. Mastodon has this route too", answer: Output.Flag }
  )

const path = "/api/x/account/email"

const shown = (deps: Needs, me: Account) =>
  Effect.map(stateOf(deps, me), ({ email, unconfirmed }) => Answer.json({ email, unconfirmed_email: unconfirmed }))

const update = (deps: Needs, change: AddressChanges.ChangeAddress) =>
  documented(
    personal("POST", path, "write", (request, me) =>
      Effect.gen(function*() {
        const { email, password } = yield* decode(request.fields)
        yield* confirm(deps, request, me, password)
        yield* change(request, yield* stateOf(deps, me), email ?? "")
        return yield* shown(deps, me)
      })),
    {
      summary: `Change my e-mail address. The old one is told. ${AddressChanges.changesPerHour} times an hour`,
      input: decode,
      fields: { email: "The new address", password: "The current password" },
      required: ["email"],
      answer: SignUpSchemas.OwnAddress,
      errors: { 422: "`details.email` or `details.password` names what is wrong" }
    }
  )

export const routes = (deps: Needs, change: AddressChanges.ChangeAddress): ReadonlyArray<Route> => [
  documented(alsoFor("pending")(resend(deps, change)), {
    summary: "Send the mail that confirms my address again",
    input: decode,
    fields: { email: "Another address, while my account is new" },
    ignored: ["password"],
    answer: Output.empty
  }),
  alsoFor("pending")(check(deps)),
  documented(personal("GET", path, "read", (_, me) => shown(deps, me)), {
    summary: "My e-mail address",
    answer: SignUpSchemas.OwnAddress
  }),
  withRateClass("log-in", update(deps, change)),
  documented(
    personal(
      "DELETE",
      path,
      "write",
      (_, me) => Effect.andThen(deps.joining.store.addresses.cancelChange(me.id), shown(deps, me))
    ),
    { summary: "Cancel the change of my e-mail address", answer: SignUpSchemas.OwnAddress }
  )
]
