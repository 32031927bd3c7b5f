/** Checks the mail server without sending a mail: that of `SMTP_URL`, or else the one that the owner has set up. */
import type { Configuration } from "@rookery/config/Load"
import * as OwnersServer from "@rookery/front/features/mail/OwnersServer"
import * as Smtp from "@rookery/front/features/mail/Smtp"
import * as MailServerRows from "@rookery/store/mail/MailServerRows"
import * as Secrets from "@rookery/store/secrets/Secrets"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { whatToDo } from "../dependencies/AwaitDependency.ts"
import * as Derive from "../programs/Derive.ts"
import * as Keys from "../secrets/Keys.ts"
import { type Check, failure, type Finding, type Group, ok, skipped } from "./Check.ts"
import * as Encryption from "./Encryption.ts"
import * as PostgresChecks from "./PostgresChecks.ts"

const connection = "Mail connection"

/** Where an operator corrects the mail server and the sender. */
interface Places {
  readonly server: string
  readonly sender: string
  readonly ports: string
}

const ofEnvironment: Places = {
  server: "SMTP_URL",
  sender: "SMTP_FROM",
  ports: "use smtps: for port 465 and smtp: for others"
}
const ofOwner: Places = { server: "Administration > Email", sender: "the sender", ports: "try port 587 or 465" }

/** Microsoft's answer if an organisation has switched Basic authentication off. */
const takesNoPasswords = (answer: string): boolean => /550[ -]5\.7\.30\b/.test(answer)
const useRelay = (server: string): string =>
  `Microsoft 365 takes no passwords for this organisation: set up an SMTP relay, and name that relay in ${server}`

const adviceFor = ({ ports, server }: Places) => (reason: string): string => {
  if (takesNoPasswords(reason)) return useRelay(server)
  if (/Invalid login: 4[0-9]{2}/.test(reason)) return "wait, and try again: the mail server refuses logins for now"
  if (/Invalid login|Missing credentials/.test(reason)) return `correct the user or the password in ${server}`
  if (/no answer|Greeting never|wrong version number/.test(reason)) {
    return `${ports} in ${server}, and check that no firewall blocks the port`
  }
  if (/Invalid (greeting|[EH]{2}LO)/.test(reason)) {
    return "let the mail server accept this machine, which greets with the host of PUBLIC_URL"
  }
  if (reason.includes("no public address")) return `correct the host in ${server}, or allow its address`
  return whatToDo(reason, "the mail server", server)
}

/** `5.4.5` means congestion (RFC 3463). At the recipient, Postfix also refuses to relay with a temporary code. */
const isTemporary = ({ of, response }: NonNullable<Smtp.Rehearsal["refusal"]>): boolean =>
  response.startsWith(of === "sender" ? "4" : "421") || response.startsWith("5.4.5 ", "550 ".length)

const ifLimited = "if the answer names a limit, wait, and try again"

const relayOf = (places: Places, sender: string, { refusal }: Smtp.Rehearsal): Finding => {
  if (refusal === undefined) return ok(`takes mails from ${sender} for other domains; none was sent`)
  if (takesNoPasswords(refusal.response)) return failure(`refuses mails: ${refusal.response}`, useRelay(places.server))
  if (isTemporary(refusal)) {
    return failure(`refuses mails: ${refusal.response}`, "wait, and try again, or ask the provider for a higher limit")
  }
  const logIn = `add a user and a password to ${places.server}`
  return refusal.of === "sender"
    ? failure(
      `refuses the sender ${sender}: ${refusal.response}`,
      `${logIn}, or set ${places.sender} to an address that this user may send from; ${ifLimited}`
    )
    : failure(
      `refuses mails from ${sender} for other domains: ${refusal.response}`,
      `${logIn}, correct ${places.sender}, or let the mail server relay for this machine; ${ifLimited}`
    )
}

const checksOf = (settings: Smtp.MailSettings, places: Places): Group => {
  const advise = adviceFor(places)
  const { host, hostname } = new URL(settings.smtpUrl)
  const rehearsal = Effect.runSync(Effect.cached(Effect.mapError(Smtp.rehearse(settings), ({ reason }) => reason)))
  const later = (name: string, judge: (found: Smtp.Rehearsal) => Finding): Check => ({
    name,
    needs: [connection],
    advise,
    run: Effect.map(rehearsal, judge)
  })
  return [
    { name: connection, advise, run: Effect.as(rehearsal, ok(`${host} greets and lets Rookery in`)) },
    later(
      "Mail TLS",
      ({ isEncrypted }) => Encryption.judge([hostname], isEncrypted, "turn on STARTTLS in the mail server")
    ),
    later("Mail relay", (found) => relayOf(places, Smtp.senderAddress(settings), found))
  ]
}

const without = (reason: string): Group => [{
  name: connection,
  advise: () => "",
  run: Effect.succeed(skipped(reason))
}]

const unknown = without("SMTP_URL is not set, and a mail server that the owner has set up cannot be read now")
const none = without(
  `neither ${ofOwner.server} nor SMTP_URL names a mail server, so only you can give out links for new passwords`
)

/** Without `postgresUrl`, the embedded database is stopped. Other checks say why a database cannot be read. */
export const make = (
  configuration: Configuration,
  postgresUrl: string | undefined,
  millisMax: number
): Effect.Effect<Group> => {
  const front = Derive.front(configuration, "doctor")
  if (front.mail !== undefined) return Effect.succeed(checksOf(front.mail, ofEnvironment))
  if (postgresUrl === undefined) return Effect.succeed(unknown)
  const saved = Effect.flatMap(SqlClient.SqlClient, (sql) => {
    Secrets.attach(sql, Keys.keyringOf(configuration))
    return MailServerRows.make(sql).mailServer
  })
  return PostgresChecks.on(postgresUrl, saved).pipe(
    Effect.timeout(millisMax),
    Effect.match({
      onFailure: () => unknown,
      onSuccess: (server) => server === undefined ? none : checksOf(OwnersServer.settingsOf(front, server), ofOwner)
    })
  )
}
