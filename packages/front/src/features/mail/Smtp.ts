/** Sends mails to a mail server over SMTP. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import { Effect, type Scope } from "effect"
import type { Socket } from "node:net"
import { createTransport, type SendMailOptions } from "nodemailer"
import SMTPConnection from "nodemailer/lib/smtp-connection"
import { blamesAddress, MailFailed, type SmtpError, stepOf } from "./MailFailed.ts"
import type { MailSettings } from "./MailSettings.ts"
import { failureOf, optionsOf, quoted, reach } from "./SmtpOptions.ts"
import * as SmtpPool from "./SmtpPool.ts"

export { MailFailed, type MailSettings }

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
  to: string,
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
          const { response } = await sendCommand(`RCPT TO:<${to}>`)
          const wouldRelay = response.startsWith("2") || blamesAddress({ command: "RCPT TO", response })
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
      connection.close()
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
export const rehearse = (settings: MailSettings, to: string = outsider): Effect.Effect<Rehearsal, MailFailed> =>
  Effect.scoped(Effect.flatMap(reach(settings), (options) => rehearseWith(settings, to, options)))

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
const isTimeout = ({ code }: SmtpError): boolean => code === "ETIMEDOUT"

/**
 * Servers end connections after some time or some mails, and some refuse the next sender instead. An error has no code if
 * another mail has closed the pool just before this one got a connection.
 */
const mayBeWornOut = ({ code, command }: SmtpError): boolean =>
  code === undefined || code === "ECONNECTION" || command === "MAIL FROM"

/** Servers should wait for five minutes (RFC 5321, 4.5.3.2.7). */
const idleMillis = 60_000
/** How long a used connection may take to ask for the message. A firewall may have dropped it without a word. */
const silenceMillisMax = 60_000

type Message = SendMailOptions & { readonly onHandedOver: () => void }

const transporterOf = (settings: MailSettings): SmtpPool.Connections["transporter"] =>
  createTransport({
    ...optionsOf(settings),
    pool: true,
    // The library must not repeat a mail that the server may have taken.
    maxRequeues: 0,
    // The queues limit the mails under way.
    maxConnections: Infinity,
    maxMessages: Infinity,
    idleTimeout: idleMillis,
    getSocket: (_: unknown, done: (error: Error | null, found?: false | { connection: Socket }) => void) =>
      void Effect.runFork(Effect.match(Effect.scoped(reach(settings)), {
        onFailure: done,
        onSuccess: ({ connection }) => done(null, connection === undefined ? false : { connection })
      }))
  }).use("stream", ({ data, message }, done) => {
    // The library reads the stream only after the answer to `DATA`.
    message.processFunc((stream) => stream.once("end", (data as Message).onHandedOver))
    done()
  })

const messageOf = ({ from }: MailSettings, mail: Mail): SendMailOptions => {
  const { html, server, subject, text, to } = mail
  const sender = senderOf(typeof from === "string" ? from : { ...from, name: server ?? from.name })
  return { from: sender, to: { name: "", address: to }, subject, text, html, headers: headersOf(mail) }
}

/** A connection serves only the settings that it was opened with, including their rule for addresses. */
const keyOf = ({ allowedAddresses, host, smtpUrl }: MailSettings): string =>
  JSON.stringify([smtpUrl, host, allowedAddresses === undefined])

/** One attempt to send a mail. */
export interface Attempt {
  /** Gives the answer with which the mail server takes the mail. An interruption closes the connection. */
  readonly run: Effect.Effect<string, MailFailed>
  /** Whether the whole mail is written to the connection. */
  readonly isHandedOver: () => boolean
}

const attemptOver = (
  openPool: Effect.Effect<SmtpPool.SmtpPool, never, Scope.Scope>,
  settings: MailSettings,
  mail: Mail
): Attempt => {
  let isHandedOver = false
  let isRetry = false
  const message: Message = { ...messageOf(settings, mail), onHandedOver: () => void (isHandedOver = true) }
  const silence = Effect.delay(
    Effect.suspend(() => isHandedOver ? Effect.never : Effect.fail<SmtpError>({ code: "ECONNECTION" })),
    silenceMillisMax
  )
  const sendOver = (pool: SmtpPool.SmtpPool): Effect.Effect<{ readonly response: string }, SmtpError> => {
    const connections = pool.of(keyOf(settings), () => transporterOf(settings))
    const { isUsed, transporter } = connections
    const sending = Effect.tryPromise({
      try: (signal) => transporter.sendMail({ ...message, signal }),
      catch: (error) => error as SmtpError
    })
    return (isUsed ? Effect.raceFirst(sending, silence) : sending).pipe(
      Effect.ensuring(Effect.sync(() => connections.isUsed = true)),
      Effect.catch((error) => {
        if (stepOf(error, isHandedOver) !== "session") return Effect.fail(error)
        pool.close(connections)
        const mayRetry = isUsed && !isRetry && mayBeWornOut(error)
        isRetry = true
        return mayRetry ? sendOver(pool) : Effect.fail(error)
      })
    )
  }
  const failure = (error: SmtpError): MailFailed =>
    error instanceof MailFailed ? error : failureOf(settings, error, {
      mayHaveArrived: isHandedOver && isTimeout(error),
      step: stepOf(error, isHandedOver)
    })
  const run = Effect.mapBoth(Effect.scoped(Effect.flatMap(openPool, sendOver)), {
    onFailure: failure,
    onSuccess: ({ response }) => quoted(settings, response)
  })
  return { run: EmailAddress.isValid(mail.to) ? run : Effect.fail(badAddress), isHandedOver: () => isHandedOver }
}

/**
 * Uses an idle connection of the pool if there is one. If that fails before the mail is handed over, the server cannot
 * have taken the mail, and a new connection is tried.
 */
export const attemptWith = (pool: SmtpPool.SmtpPool, settings: MailSettings, mail: Mail): Attempt =>
  attemptOver(Effect.succeed(pool), settings, mail)

/** Connects and logs in for this mail alone. */
export const attempt = (settings: MailSettings, mail: Mail): Attempt => attemptOver(SmtpPool.make, settings, mail)
