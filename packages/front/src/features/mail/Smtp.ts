/** Sends mails to a mail server over SMTP. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import { Effect, Schema } from "effect"
import { createTransport } from "nodemailer"

export interface MailSettings {
  /** `smtp://user:password@host:port`, or `smtps:` for TLS from the start. */
  readonly smtpUrl: string
  /** The sender, such as `Rookery <no-reply@example.org>`. */
  readonly from: string | { readonly name: string; readonly address: string }
}

export interface Mail {
  readonly to: string
  readonly subject: string
  readonly text: string
  /** The server's name now. It replaces that of the default sender, but not that of a sender that is set as a text. */
  readonly server?: string
}

export class MailFailed extends Schema.TaggedError<MailFailed>()("MailFailed", {
  reason: Schema.String,
  /** Whether the mail server refused this mail for good, so that another attempt is useless. */
  isFinal: Schema.Boolean
}) {}

const loopback = new Set(["localhost", "127.0.0.1", "[::1]"])

/** Maximum time for each step of a delivery, in milliseconds. */
const stepMillisMax = 15_000

/** SMTP codes from 500 are final, except those that say that our settings are wrong: an operator may correct them. */
const isFinal = ({ code, responseCode }: { readonly code?: string; readonly responseCode?: number }): boolean =>
  code === "EENVELOPE" && responseCode !== undefined && responseCode >= 500

/** Splits `Name <address>`. As one text, a name such as `Birds, Inc.` would be read as a list of senders. */
const senderOf = (from: MailSettings["from"]): MailSettings["from"] => {
  if (typeof from !== "string" || !from.endsWith(">")) return from
  const start = from.lastIndexOf("<")
  const name = from.slice(0, start).trim()
  const isQuoted = name.startsWith('"') && name.endsWith('"')
  return isQuoted ? from : { name, address: from.slice(start + 1, -1) }
}

/** Earlier versions stored addresses such as `x,victim@example.org`, which mail software reads as somebody else's. */
const badAddress = new MailFailed({
  reason: "the account's e-mail address does not name exactly one mailbox",
  isFinal: true
})

/**
 * Returns a function that sends one mail. A password is only sent over TLS, unless the mail server runs on this
 * machine.
 */
export const make = ({ from, smtpUrl }: MailSettings) => {
  const { hostname, password, port, protocol, username } = new URL(smtpUrl)
  const isSecure = protocol === "smtps:"
  const transport = createTransport({
    host: hostname.replace(/^\[|\]$/g, ""),
    port: port === "" ? (isSecure ? 465 : 587) : Number(port),
    secure: isSecure,
    requireTLS: !isSecure && username !== "" && !loopback.has(hostname),
    ...(username === "" ? {} : { auth: { user: decodeURIComponent(username), pass: decodeURIComponent(password) } }),
    connectionTimeout: stepMillisMax,
    greetingTimeout: stepMillisMax,
    socketTimeout: stepMillisMax,
    disableFileAccess: true,
    disableUrlAccess: true
  })
  const headers = { "Auto-Submitted": "auto-generated" }
  const named = (server?: string) => typeof from === "string" ? from : { ...from, name: server ?? from.name }
  return ({ server, subject, text, to }: Mail): Effect.Effect<void, MailFailed> =>
    !EmailAddress.isValid(to) ? Effect.fail(badAddress) : Effect.tryPromise({
      try: () =>
        transport.sendMail({ from: senderOf(named(server)), to: { name: "", address: to }, subject, text, headers }),
      catch: (error) => new MailFailed({ reason: String(error), isFinal: isFinal(error as object) })
    })
}
