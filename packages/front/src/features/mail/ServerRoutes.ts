/** Lets the owner set up the mail server, and try it. No answer contains its password. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import type { RateLimits } from "@rookery/store/admission/RateLimits"
import { encryptedMark, type MailServerChange } from "@rookery/store/instance/InstanceStore"
import { Effect, Schema } from "effect"
import { isIP } from "node:net"
import { domainToASCII } from "node:url"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, tooMany, withCode } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import type { Route } from "../../http/Route.ts"
import type { Instance } from "../instance/Instance.ts"
import { forRole } from "../moderation/AdminAccess.ts"
import { anyAccount } from "../RouteSteps.ts"
import { needsConfirmation } from "../signUp/Joining.ts"
import { loadSmtp } from "./Delivery.ts"
import type { Outlet } from "./Outlet.ts"
import * as OwnersServer from "./OwnersServer.ts"
import type { Mail, MailSettings } from "./Smtp.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly instance: Pick<Instance, "reload" | "store">
  readonly outlet: Outlet
  readonly rateLimits: RateLimits["Service"]
}

const textMax = 1_000
const testsPerHour = 30

const decode = Input.decoder(Schema.Struct({
  host: Input.Text,
  port: Input.maybe(Input.WholeNumber),
  username: Input.maybe(Input.shortText(textMax)),
  password: Input.maybe(Input.shortText(textMax)),
  sender: Input.Text
}))

const MailServer = Output.entity("MailServer", "Where the server's emails go out", () => ({
  fixed_by: Output.about(Output.orNull(Output.Text), "The environment variable that wins over `server`"),
  server: Output.about(
    Output.orNull(Output.object({
      ...Output.each(["host", "username", "sender"], Output.Text),
      port: Output.Count,
      has_password: Output.Flag
    })),
    "What the owner has set up"
  ),
  confirms_addresses: Output.about(Output.Flag, "Whether new accounts must confirm their address")
}))

const shown = Effect.fnUntraced(function*({ instance, settings }: Needs) {
  yield* instance.reload
  const saved = yield* instance.store.mailServer
  return Answer.json({
    fixed_by: OwnersServer.isFixed(settings) ? "SMTP_URL" : null,
    server: saved === undefined ? null : {
      host: saved.host,
      port: saved.port,
      username: saved.username,
      has_password: saved.password !== "",
      sender: saved.sender
    },
    confirms_addresses: needsConfirmation(settings)
  })
})

/** One notation for each host, so that `0x7f.1` is judged as what it is. Empty if the text names none. */
const hostOf = (text: string): string => {
  const typed = text.startsWith("[") && text.endsWith("]") ? text.slice(1, -1) : text
  if (isIP(typed) === 6) return URL.parse(`http://[${typed}]`)?.hostname.slice(1, -1) ?? ""
  const name = typed.endsWith(".") ? typed.slice(0, -1) : typed
  return EmailAddress.isValid(`a@${name}`) ? domainToASCII(name) : ""
}

const problemOf = ({ settings }: Needs, change: MailServerChange): string | undefined => {
  if (OwnersServer.isFixed(settings)) return "the mail server is set by the environment variable SMTP_URL"
  if (change.host === "") return "host must be a name such as smtp.example.org, or an IP address, without a port"
  if (!EmailAddress.isValid(change.sender)) return "sender must be an email address, without a name"
  if (change.username === "" && change.password !== "") return "a password needs a username"
  if (change.password?.startsWith(encryptedMark) === true) return `password must not begin with ${encryptedMark}`
  return OwnersServer.problemOf(settings, change)
}

const save = (deps: Needs): Route =>
  forRole("owner")(deps, "PUT", "mail", "admin:write", {
    summary: "Set up the mail server, or change it. All fronts use it within seconds",
    input: decode,
    fields: {
      host: "Its name or IP address. It must be public, or in `WEBHOOK_ALLOWED_NETWORKS`",
      port: "25, 465, 587 (the default), or from 1024. 465 and 2465 have TLS from the start, the others STARTTLS",
      username: "Leave it out if the mail server wants no login",
      password: "If it is left out, the stored one stays. A new `host` clears it",
      sender: "The address that emails come from"
    },
    answer: MailServer
  }, (request, me) =>
    Effect.gen(function*() {
      const input = yield* decode(request.fields)
      const username = input.username?.trim() ?? ""
      const change = {
        host: hostOf(input.host.trim()),
        port: Number(input.port ?? 587),
        username,
        password: input.password || (username === "" ? "" : undefined),
        sender: input.sender.trim()
      }
      const problem = problemOf(deps, change)
      if (problem !== undefined) return yield* Effect.fail(invalid(`Validation failed: ${problem}`))
      yield* deps.instance.store.saveMailServer(change, { by: me.id, reason: "" })
      return yield* shown(deps)
    }))

const results = ["accepted", "refused", "failed", "unanswered"] as const

interface Outcome {
  readonly result: (typeof results)[number]
  readonly answer: string
}

const outcomeOf = Effect.fnUntraced(function*(server: MailSettings, mail: Mail, millisMax: number) {
  const { isHandedOver, run } = (yield* loadSmtp).attempt(server, mail)
  const silence = (answer: string, mayHaveArrived: boolean = isHandedOver()): Outcome => ({
    result: mayHaveArrived ? "unanswered" : "failed",
    answer
  })
  return yield* run.pipe(
    Effect.match({
      onSuccess: (answer): Outcome => ({ result: "accepted", answer }),
      onFailure: ({ mayHaveArrived = false, reason, response }): Outcome =>
        response === undefined ? silence(reason, mayHaveArrived) : { result: "refused", answer: response }
    }),
    Effect.timeoutOrElse({
      duration: millisMax,
      orElse: () => Effect.succeed(silence(`No answer within ${Math.round(millisMax / 1_000)} s`))
    })
  )
})

const test = (deps: Needs): Route => {
  const { accounts, settings } = deps
  const tests = deps.rateLimits.limiter({ name: "test mails", limit: testsPerHour, windowSeconds: 3_600 })
  return forRole("owner")(deps, "POST", "mail/test", "admin:write", {
    summary: `Send an email to your own address, and wait for the mail server's answer. ${testsPerHour} times an hour`,
    answer: Output.object({
      to: Output.Text,
      result: Output.about(
        Output.oneOf(results),
        "`failed`: the email did not get to the mail server. `unanswered`: it did, and may still arrive"
      ),
      answer: Output.about(Output.Text, "The mail server's own words. If it said nothing, what went wrong")
    })
  }, (request, me) =>
    Effect.gen(function*() {
      const { mail: server, title } = settings
      if (server === undefined) return yield* Effect.fail(invalid("Set up a mail server first"))
      const to = (yield* accounts.credentials((yield* anyAccount(deps, me.id)).username))?.email
      if (!to) {
        return yield* Effect.fail(withCode(invalid("Add an email address to your account first"), "email_required"))
      }
      const usage = yield* tests.take(String(me.id))
      if (!usage.isAllowed) return yield* Effect.fail(tooMany(usage.limit, usage.resetAt))
      const { body, subject } = wordsFor(request).testMail
      const mail = { to, server: title, subject: subject(title), text: `${body(title)}\n` }
      // The answer must be ready before the request's own time is over.
      const outcome = yield* outcomeOf(server, mail, settings.limits.requestMillisMax * 0.8)
      if (outcome.result === "accepted") yield* deps.outlet.resume(server)
      return Answer.json({ to, ...outcome })
    }))
}

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  forRole("owner")(
    deps,
    "GET",
    "mail",
    "admin:read",
    { summary: "The mail server", answer: MailServer },
    () => shown(deps)
  ),
  save(deps),
  forRole("owner")(deps, "DELETE", "mail", "admin:write", {
    summary: "Remove the mail server that the owner has set up, with its password",
    answer: MailServer
  }, (_, me) => Effect.andThen(deps.instance.store.removeMailServer({ by: me.id, reason: "" }), shown(deps))),
  test(deps)
]
