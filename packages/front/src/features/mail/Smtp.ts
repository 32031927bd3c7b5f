/** Sends mails to a mail server over SMTP. */
import * as EmailAddress from "@rookery/domain/internal/accounts/EmailAddress"
import { Effect, Predicate, Schema, type Scope } from "effect"
import { once } from "node:events"
import { connect, isIP, type LookupFunction, type Socket } from "node:net"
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
  /** Finds the addresses of the host that a connection may go to, or throws. Without it, any address is allowed. */
  readonly allowedAddresses?: (signal: AbortSignal) => Promise<ReadonlyArray<string>>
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
  /** Names the mails of this kind, such as `digest.example.org` (RFC 2919). */
  readonly listId?: string
  /** A message id without its brackets. Mail programs show the mails that refer to it as one thread. */
  readonly threadId?: string | undefined
  /** The server's name now. It replaces that of the default sender, but not that of a sender that is set as a text. */
  readonly server?: string
}

export class MailFailed extends Schema.TaggedError<MailFailed>()("MailFailed", {
  reason: Schema.String,
  /** Whether the mail server refused this mail for good, so that another attempt is useless. */
  isFinal: Schema.Boolean,
  /** Whether the mail server got the whole mail and gave no answer in time, so that it has probably taken it. */
  mayHaveArrived: Schema.optionalKey(Schema.Boolean),
  /** The mail server's own words, if it has refused something. */
  response: Schema.optionalKey(Schema.String)
}) {}

const isLoopback = (host: string): boolean =>
  host.toLowerCase() === "localhost" || host === "::1" || (isIP(host) === 4 && host.startsWith("127."))

const withoutBrackets = (host: string): string => host.replace(/^\[|\]$/g, "")

/** RFC 5321, 4.1.3. */
const greetingOf = (host: string): string => {
  const family = isIP(host)
  return family === 0 ? host : family === 4 ? `[${host}]` : `[IPv6:${host}]`
}

/**
 * How long to wait for the greeting, and for any later answer, in milliseconds. RFC 5321, 4.5.3.2, asks for at least 5
 * minutes, and for 10 after the final dot. A client that gives up there sends the mail twice.
 */
const greetingMillisMax = 300_000
const answerMillisMax = 600_000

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

const quotedMax = 1_000
/** Shorter passwords occur in ordinary words, where their replacement would reveal them. */
const hiddenMin = 4

const base64 = (text: string): string => Buffer.from(text).toString("base64")

/** What a mail server has said, for logs and people. It may repeat the password, also in the forms of `AUTH`. */
const quoted = (settings: MailSettings, text: string): string => {
  const { pass = "", user } = optionsOf(settings).auth ?? {}
  const forms = pass.length < hiddenMin ? [] : [base64(`\0${user}\0${pass}`), base64(pass), pass]
  return forms.reduce((rest, form) => rest.replaceAll(form, "***"), text).slice(0, quotedMax)
}

const failureOf = (settings: MailSettings, error: unknown, mayHaveArrived = false): MailFailed =>
  new MailFailed({
    reason: quoted(settings, String(error)),
    isFinal: isFinal(error as object),
    mayHaveArrived,
    ...Predicate.hasProperty(error, "response") ? { response: quoted(settings, String(error.response)) } : {}
  })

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
    // The library counts the greeting as a part of connecting.
    connectionTimeout: greetingMillisMax,
    greetingTimeout: greetingMillisMax,
    socketTimeout: answerMillisMax,
    disableFileAccess: true,
    disableUrlAccess: true
  }
}

/** Node tries the addresses in turn, and asks no DNS server again. */
const lookupOf = (addresses: ReadonlyArray<string>): LookupFunction => (_, __, found) =>
  found(null, addresses.map((address) => ({ address, family: isIP(address) })))

/**
 * The library's options. Where only some addresses are allowed, they have an open connection to one of them. The
 * certificate is still checked against the host's name.
 */
const reach = (
  settings: MailSettings
): Effect.Effect<ReturnType<typeof optionsOf> & { readonly connection?: Socket }, MailFailed, Scope.Scope> =>
  Effect.gen(function*() {
    const [options, { allowedAddresses }] = [optionsOf(settings), settings]
    if (allowedAddresses === undefined) return options
    const attempt = <A>(run: (signal: AbortSignal) => Promise<A>) =>
      Effect.tryPromise({ try: run, catch: (error) => failureOf(settings, (error as AggregateError).errors ?? error) })
    const lookup = lookupOf(yield* attempt(allowedAddresses))
    const { host, port } = options
    const connection = yield* Effect.acquireRelease(
      Effect.sync(() => connect({ host, port, lookup, autoSelectFamily: true })),
      (socket) => Effect.sync(() => socket.destroy())
    )
    // Until the library listens, an error must not end the process. The library then finds the socket closed.
    connection.on("error", () => {})
    yield* attempt((signal) => once(connection, "connect", { signal }))
    return { ...options, connection }
  })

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

const rehearseWith = (
  settings: MailSettings,
  { auth, ...options }: Effect.Success<ReturnType<typeof reach>>
): Effect.Effect<Rehearsal, MailFailed> =>
  Effect.callback((resume, signal) => {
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
      resume(Effect.fail(failureOf(settings, error)))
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

/**
 * Greets and logs in as for a mail, and asks whether the server would relay a mail of our sender. It stops before
 * `DATA`, so nothing is sent.
 */
export const rehearse = (settings: MailSettings): Effect.Effect<Rehearsal, MailFailed> =>
  Effect.scoped(Effect.flatMap(reach(settings), (options) => rehearseWith(settings, options)))

const headersOf = ({ language, listId, threadId, unsubscribeLink }: Mail) => ({
  "Auto-Submitted": "auto-generated",
  ...(language === undefined ? {} : { "Content-Language": language }),
  ...(listId === undefined ? {} : { "List-Id": `<${listId}>` }),
  ...(threadId === undefined ? {} : { "References": `<${threadId}>`, "In-Reply-To": `<${threadId}>` }),
  ...(unsubscribeLink === undefined ? {} : {
    // Some mail programs do not understand it if it is folded.
    "List-Unsubscribe": { prepared: true, value: `<${unsubscribeLink}>` },
    "List-Unsubscribe-Post": "List-Unsubscribe=One-Click"
  })
})

/** A closed connection counts as a temporary refusal instead (RFC 5321, 3.8). */
const isTimeout = (error: unknown): boolean => Predicate.hasProperty(error, "code") && error.code === "ETIMEDOUT"

/** One attempt to send a mail. */
export interface Attempt {
  /** Gives the answer with which the mail server takes the mail. An interruption closes the connection. */
  readonly run: Effect.Effect<string, MailFailed>
  /** Whether the whole mail is written to the connection. */
  readonly isHandedOver: () => boolean
}

export const attempt = (settings: MailSettings, mail: Mail): Attempt => {
  const [{ from }, { html, server, subject, text, to }] = [settings, mail]
  let isHandedOver = false
  const run = Effect.gen(function*() {
    if (!EmailAddress.isValid(to)) return yield* Effect.fail(badAddress)
    const transport = createTransport(yield* reach(settings)).use("stream", ({ message }, done) => {
      // The library reads this stream only after the answer to `DATA`.
      message.processFunc((stream) => stream.once("end", () => isHandedOver = true))
      done()
    })
    const sender = senderOf(typeof from === "string" ? from : { ...from, name: server ?? from.name })
    const message = { from: sender, to: { name: "", address: to }, subject, text, html, headers: headersOf(mail) }
    const { response } = yield* Effect.tryPromise({
      try: (signal) => transport.sendMail({ ...message, signal }),
      catch: (error) => failureOf(settings, error, isHandedOver && isTimeout(error))
    })
    return quoted(settings, response)
  })
  return { run: Effect.scoped(run), isHandedOver: () => isHandedOver }
}

/** @public Returns a function that sends one mail. */
export const make = (settings: MailSettings) => (mail: Mail): Effect.Effect<void, MailFailed> =>
  Effect.suspend(() => Effect.asVoid(attempt(settings, mail).run))
