/** Checks the mail server without sending a mail. */
import * as Smtp from "@rookery/front/internal/features/mail/Smtp"
import { Effect } from "effect"
import { whatToDo } from "../dependencies/AwaitDependency.ts"
import { type Check, failure, type Finding, type Group, ok, skipped } from "./Check.ts"
import * as Encryption from "./Encryption.ts"

const connection = "Mail connection"

const advise = (reason: string): string => {
  if (/Invalid login|Missing credentials/.test(reason)) return "correct the user or the password in SMTP_URL"
  if (/no answer|Greeting never|wrong version number/.test(reason)) {
    return "use smtps: for port 465 and smtp: for others in SMTP_URL, and check that no firewall blocks the port"
  }
  if (/Invalid (greeting|[EH]{2}LO)/.test(reason)) {
    return "let the mail server accept this machine, which greets with the host of PUBLIC_URL"
  }
  return whatToDo(reason, "the mail server", "SMTP_URL")
}

const relayOf = (sender: string, { refusal }: Smtp.Rehearsal): Finding => {
  if (refusal === undefined) return ok(`takes mails from ${sender} for other domains; none was sent`)
  return refusal.of === "sender"
    ? failure(
      `refuses the sender ${sender}: ${refusal.response}`,
      "add a user and a password to SMTP_URL, or set SMTP_FROM to an address that this user may send from"
    )
    : failure(
      `refuses mails from ${sender} for other domains: ${refusal.response}`,
      "add a user and a password to SMTP_URL, correct SMTP_FROM, or let the mail server relay for this machine"
    )
}

export const make = (settings: Smtp.MailSettings | undefined): Group => {
  if (settings === undefined) {
    const none = skipped("SMTP_URL is not set, so only you can give out links for new passwords")
    return [{ name: connection, advise, run: Effect.succeed(none) }]
  }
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
    later("Mail relay", (found) => relayOf(Smtp.senderAddress(settings), found))
  ]
}
