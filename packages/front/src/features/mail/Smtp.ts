/** Sends mails to a mail server over SMTP. */
import * as EmailAddress from "@rookery/domain/internal/accounts/EmailAddress"
import { Effect, Predicate, Schema } from "effect"
import { isIP } from "node:net"
import { createTransport } from "nodemailer"
import SMTPConnection from "nodemailer/lib/smtp-connection"

export interface MailSettings {
  /** `smtp://user:password@host:port`, or `smtps:` for TLS from the start. */
  readonly smtpUrl: string
  /** The sender, such as `Rookery <no-reply@example.org>`. */
  readonly from: string | { readonly name: string; readonly address: string }
  /** The host of the server's public URL, with which it greets. By default the name of this machine. */
  readonly host?: string
  /** How often a front looks for due mails about activity, in milliseconds. By default once a minute. */
  readonly pollMillis?: number
}

export interface Mail {
  readonly to: string
  readonly subject: string
  readonly text: string
  readonly html?: string
  /** A language tag. */
  readonly language?: string
  /** A POST to it ends mails of this kind (RFC 8058). */
  readonly unsubscribeLink?: string
  /** The server's name now. It replaces that of the default sender, but not that of a sender that is set as a text. */
  readonly server?: string
}

export class MailFailed extends Schema.TaggedError<MailFailed>()("MailFailed", {
  reason: Schema.String,
  /** Whether the mail server refused this mail for good, so that another attempt is useless. */
  isFinal: Schema.Boolean,
  /** Whether the connection ended without an answer, so that the mail server may have taken the mail. */
  mayHaveArrived: Schema.optionalKey(Schema.Boolean)
}) {}

const isLoopback = (host: string): boolean =>
  host.toLowerCase() === "localhost" || host === "::1" || (isIP(host) === 4 && host.startsWith("127."))

const withoutBrackets = (host: string): string => host.replace(/^\[|\]$/g, "")

/** RFC 5321, 4.1.3. */
const greetingOf = (host: string): string => {
  const family = isIP(host)
  return family === 0 ? host : family === 4 ? `[${host}]` : `[IPv6:${host}]`
}

/** Maximum time for each step of a delivery, in milliseconds. */
const stepMillisMax = 15_000

/** Enhanced status codes (RFC 3463, 7505) that say that the recipient does not exist, or takes no mail. */
const badRecipient = /^5\.(1\.(1|2|3|6|10)|2\.1)$/
/** For servers without such codes, such as Exim. */
const badRecipientText = /unknown user|user unknown|no such (user|mailbox)|unrouteable address/i

/**
 * Only a refusal of the recipient is final. Servers also answer `RCPT TO` with codes from 500 if they refuse our
 * sender, want a login or do not relay for us, and an operator may correct that.
 */
const isFinal = ({ command, response = "" }: { readonly command?: string; readonly response?: string }): boolean => {
  if (command !== "RCPT TO" || !response.startsWith("5") || /sender (address|verify)/i.test(response)) return false
  const enhanced = /^5[0-9]{2}[ -](5\.[0-9]{1,3}\.[0-9]{1,3})/.exec(response)?.[1]
  return enhanced === undefined ? badRecipientText.test(response) : badRecipient.test(enhanced)
}

const failureOf = (error: unknown, mayHaveArrived = false): MailFailed =>
  new MailFailed({ reason: String(error), isFinal: isFinal(error as object), mayHaveArrived })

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

/** A password is only sent over TLS, unless the mail server runs on this machine. */
const optionsOf = ({ host: ownHost, smtpUrl }: MailSettings) => {
  const { hostname, password, port, protocol, username } = new URL(smtpUrl)
  const host = withoutBrackets(hostname)
  const isSecure = protocol === "smtps:"
  return {
    host,
    port: port === "" ? (isSecure ? 465 : 587) : Number(port),
    secure: isSecure,
    // A server on this machine usually offers TLS with a self-signed certificate, and may want it before a login.
    ...(isLoopback(host)
      ? { opportunisticTLS: true, tls: { rejectUnauthorized: false } }
      : { requireTLS: !isSecure && username !== "" }),
    ...(ownHost === undefined ? {} : { name: greetingOf(withoutBrackets(ownHost)) }),
    ...(username === "" ? {} : { auth: { user: decodeURIComponent(username), pass: decodeURIComponent(password) } }),
    connectionTimeout: stepMillisMax,
    greetingTimeout: stepMillisMax,
    socketTimeout: stepMillisMax,
    disableFileAccess: true,
    disableUrlAccess: true
  }
}

/** Reserved for examples, so no mail server takes it for one of its own. */
const outsider = "postmaster@example.org"

/** The address of the sender, without its name. */
export const senderAddress = ({ from }: MailSettings): string =>
  typeof from === "string" ? from.slice(from.lastIndexOf("<") + 1).replace(/>$/, "") : from.address

export interface Rehearsal {
  readonly isEncrypted: boolean
  /** Undefined if the server would take the mail. */
  readonly refusal: { readonly of: "sender" | "recipient"; readonly response: string } | undefined
}

/**
 * Greets and logs in as for a mail, and asks whether the server would relay a mail of our sender. It stops before
 * `DATA`, so nothing is sent.
 */
export const rehearse = (settings: MailSettings): Effect.Effect<Rehearsal, MailFailed> =>
  Effect.callback((resume, signal) => {
    const { auth, ...options } = optionsOf(settings)
    let refusal: Rehearsal["refusal"]
    // Only the handler of a login method may send commands of its own.
    const connection = new SMTPConnection({
      ...options,
      customAuth: {
        ENVELOPE: async ({ sendCommand }) => {
          const sender = await sendCommand(`MAIL FROM:<${senderAddress(settings)}>`)
          if (!sender.response.startsWith("2")) return void (refusal = { of: "sender", response: sender.response })
          const { response } = await sendCommand(`RCPT TO:<${outsider}>`)
          const wouldRelay = response.startsWith("2") || isFinal({ command: "RCPT TO", response })
          if (!wouldRelay) refusal = { of: "recipient", response }
        }
      }
    })
    const fail = (error: unknown) => {
      resume(Effect.fail(failureOf(error)))
      connection.close()
    }
    const then = (next: () => void) => (error?: unknown) => error ? fail(error) : next()
    const end = () => {
      resume(Effect.succeed({ isEncrypted: connection.secure, refusal }))
      connection.quit()
    }
    const ask = () => connection.login({ method: "ENVELOPE" }, then(end))
    signal.addEventListener("abort", () => connection.close())
    connection.on("error", fail)
    connection.connect(
      then(() => auth !== undefined && connection.allowsAuth ? connection.login(auth, then(ask)) : ask())
    )
  })

const headersOf = ({ language, unsubscribeLink }: Mail) => ({
  "Auto-Submitted": "auto-generated",
  ...(language === undefined ? {} : { "Content-Language": language }),
  ...(unsubscribeLink === undefined ? {} : {
    // Some mail programs do not understand it if it is folded.
    "List-Unsubscribe": { prepared: true, value: `<${unsubscribeLink}>` },
    "List-Unsubscribe-Post": "List-Unsubscribe=One-Click"
  })
})

/** Returns a function that sends one mail. */
export const make = (settings: MailSettings) => {
  const { from } = settings
  const named = (server?: string) => typeof from === "string" ? from : { ...from, name: server ?? from.name }
  return (mail: Mail): Effect.Effect<void, MailFailed> =>
    Effect.suspend(() => {
      const { html, server, subject, text, to } = mail
      if (!EmailAddress.isValid(to)) return Effect.fail(badAddress)
      // The library composes the message for the wire only when it is connected and logged in.
      let wasOffered = false
      const transport = createTransport(optionsOf(settings)).use("stream", ({ message }, done) => {
        message.processFunc((stream) => {
          wasOffered = true
          return stream
        })
        done()
      })
      const parties = { from: senderOf(named(server)), to: { name: "", address: to } }
      return Effect.tryPromise({
        try: () => transport.sendMail({ ...parties, subject, text, html, headers: headersOf(mail) }),
        catch: (error) => failureOf(error, wasOffered && !Predicate.hasProperty(error, "responseCode"))
      })
    })
}
