/**
 * What people can do with their own account: change the password, end log-ins, delete everything. These are Rookery's
 * own additions to the API.
 */
import type { RateLimits } from "@rookery/store/admission/RateLimits"
import type { Login, OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { MailStore } from "@rookery/store/mail/MailStore"
import { Effect, Schema } from "effect"
import type { FairQueue } from "../../admission/FairQueue.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { notFound, tooMany } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { alsoFor, documented, personal, type Request, type Route, withRateClass } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import { confirm } from "../logIn/passwords/Confirmation.ts"
import { rememberNetwork } from "../logIn/passwords/LogIn.ts"
import type { LoginThrottle } from "../logIn/passwords/LoginThrottle.ts"
import { hashFor } from "../logIn/passwords/NewPassword.ts"
import type * as Requirement from "../logIn/sso/Requirement.ts"
import type { MailSender } from "../mail/MailSender.ts"
import { activeAccount } from "../RouteSteps.ts"
import * as AccountChanges from "./AccountChanges.ts"
import * as AccountSchemas from "./AccountSchemas.ts"
import * as OwnRemoval from "./OwnRemoval.ts"

interface Needs
  extends
    Pick<Deps, "accounts" | "bus" | "hydration" | "settings" | "tokens">,
    OwnRemoval.Needs,
    Pick<Requirement.Needs, "ssoProvider">
{
  readonly loginHashes: FairQueue
  readonly loginThrottle: LoginThrottle
  readonly mails: MailStore["Service"]
  readonly mailSender: MailSender | undefined
  readonly oauth: OAuthStore["Service"]
  readonly rateLimits: RateLimits["Service"]
  readonly signUpHashes: FairQueue
}

const path = "/api/x/account"

const decodePasswords = Input.decoder(Schema.Struct({
  password: Schema.optionalKey(Schema.String),
  new_password: Schema.optionalKey(Schema.String)
}))

/** Each change sends a mail. Addresses are not confirmed, so somebody could flood a stranger with these mails. */
export const changesPerHour = 5

const changePassword = (deps: Needs) => {
  const changes = deps.rateLimits.limiter({
    name: "new passwords of an account",
    limit: changesPerHour,
    windowSeconds: 3_600
  })
  return documented(
    withRateClass(
      "log-in",
      personal("POST", `${path}/password`, "write", (request, me) =>
        Effect.gen(function*() {
          const { new_password: next = "", password } = yield* decodePasswords(request.fields)
          const found = yield* confirm(deps, request, me, password)
          const hash = yield* hashFor(deps, request, found, next, "new_password")
          const usage = yield* changes.take(String(me.id))
          if (!usage.isAllowed) return yield* Effect.fail(tooMany(usage.limit, usage.resetAt))
          yield* deps.oauth.setPassword(me.id, hash, request.identity!.tokenHash)
          yield* rememberNetwork(deps, me.id, request.address())
          yield* AccountChanges.access(deps, me)
          if (deps.settings.mail !== undefined) {
            yield* deps.mails.add({
              kind: "password-changed",
              login: found.username,
              language: wordsFor(request).language.code
            })
            deps.mailSender?.wake()
          }
          return Answer.json({})
        }))
    ),
    {
      summary: "Change the password. Ends all other log-ins, but not the one that sends this. Five times an hour",
      input: decodePasswords,
      fields: { password: "The current password", new_password: "The new one: 8 to 128 characters" },
      required: ["new_password"],
      answer: Output.empty,
      errors: { 422: "`details.password` or `details.new_password` names what is wrong" }
    }
  )
}

/** Number of digits that name a log-in. They are the start of the token's hash, which gives no access. */
const idLength = 32

const dayOf = (millis: number): string => new Date(millis).toISOString().slice(0, 10)

const entityOf = ({ app, createdAt, device, tokenHash, usedAt, website }: Login, current: string) => ({
  id: tokenHash.slice(0, idLength),
  app: { name: app, website },
  device,
  created_at: new Date(createdAt).toISOString(),
  last_used_on: dayOf(tokenHash === current ? Date.now() : usedAt ?? createdAt),
  current: tokenHash === current
})

const readLogins = (deps: Needs) =>
  documented(
    personal(
      "GET",
      `${path}/logins`,
      "read",
      (request, me) =>
        Effect.map(
          deps.oauth.logins(me.id),
          (logins) => Answer.json(logins.map((login) => entityOf(login, request.identity!.tokenHash)))
        )
    ),
    {
      summary: "Apps and browsers that are logged in to my account, the last used first; at most 200",
      answer: Output.list(AccountSchemas.Login)
    }
  )

const endLogins = (
  deps: Needs,
  request: Request,
  me: Account,
  only?: string
) =>
  Effect.gen(function*() {
    const ended = yield* deps.oauth.endLogins(me.id, {
      except: request.identity!.tokenHash,
      ...(only === undefined ? {} : { only })
    })
    if (only !== undefined && ended === 0) return yield* Effect.fail(notFound())
    yield* AccountChanges.access(deps, me)
    return Answer.json({})
  })

const endOthers = (deps: Needs) =>
  documented(personal("DELETE", `${path}/logins`, "write", (request, me) => endLogins(deps, request, me)), {
    summary: "End all other log-ins of my account",
    answer: Output.empty
  })

const endOne = (deps: Needs) =>
  documented(
    personal("DELETE", `${path}/logins/:id`, "write", (request, me) => {
      const id = request.params[0]!
      return /^[0-9a-f]{32}$/.test(id) ? endLogins(deps, request, me, id) : Effect.fail(notFound())
    }),
    { summary: "End another log-in of my account. To end your own, revoke its token", answer: Output.empty }
  )

const remove = (deps: Needs) =>
  documented(
    withRateClass(
      "log-in",
      personal("POST", `${path}/delete`, "write", (request, me) =>
        Effect.gen(function*() {
          const { password } = yield* decodePasswords(request.fields)
          yield* OwnRemoval.remove(deps, yield* confirm(deps, request, me, password, "deletion"))
          return Answer.json({})
        }))
    ),
    {
      summary:
        "Delete my account for ever. It disappears for others at once, and its data within minutes. Nobody else can have the name. It also works while I am suspended or frozen; then my address cannot sign up again",
      input: decodePasswords,
      fields: { password: "The current password" },
      ignored: ["new_password"],
      answer: Output.empty,
      errors: { 422: "The password is wrong" }
    }
  )

const read = (deps: Needs) =>
  documented(
    personal("GET", path, "read", (_, me) =>
      Effect.gen(function*() {
        const { username } = yield* activeAccount(deps, me.id)
        const found = yield* deps.accounts.credentials(username)
        return Answer.json({ email: found?.email ?? null, sends_mail: deps.settings.mail !== undefined })
      })),
    {
      summary: "Private facts about my account",
      answer: Output.object({
        email: Output.orNull(Output.Text),
        sends_mail: Output.about(Output.Flag, "Whether this server can send a link there if I forget my password")
      })
    }
  )

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  read(deps),
  changePassword(deps),
  readLogins(deps),
  endOthers(deps),
  endOne(deps),
  alsoFor("lockedOut")(remove(deps))
]
