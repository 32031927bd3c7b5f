/** Sends mails to a mail server over SMTP. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import { Effect, Exit } from "effect"
import { Readable } from "node:stream"
import { createTransport } from "nodemailer"
import SMTPConnection from "nodemailer/lib/smtp-connection"
import { concernsAll, isFinal, MailFailed, type SmtpError } from "./MailFailed.ts"
import type { MailSettings } from "./MailSettings.ts"
import { type Connection, failureOf, open, quoted, reach } from "./SmtpConnection.ts"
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
const isTimeout = ({ code }: SmtpError): boolean => code === "ETIMEDOUT"

/** Servers end connections after some time or some mails, and some refuse the next sender instead. */
const mayBeWornOut = ({ command, response = "" }: SmtpError): boolean =>
  command === "CONN" || command === "MAIL FROM" || response.startsWith("421")

/** Writes mails without sending them. */
const composer = createTransport({
  streamTransport: true,
  buffer: true,
  disableFileAccess: true,
  disableUrlAccess: true
})

const compose = (settings: MailSettings, mail: Mail) => {
  const [{ from }, { html, server, subject, text, to }] = [settings, mail]
  const sender = senderOf(typeof from === "string" ? from : { ...from, name: server ?? from.name })
  const message = { from: sender, to: { name: "", address: to }, subject, text, html, headers: headersOf(mail) }
  return Effect.tryPromise({
    try: () => composer.sendMail(message),
    catch: (error) => failureOf(settings, error, { mayHaveArrived: false })
  })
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

/**
 * Uses an idle connection of the pool if there is one. If that fails before the mail is handed over, the server cannot
 * have taken the mail, and a new connection is tried.
 */
export const attemptWith = (pool: SmtpPool.SmtpPool, settings: MailSettings, mail: Mail): Attempt => {
  const key = keyOf(settings)
  let isHandedOver = false
  const failure = (error: SmtpError): MailFailed =>
    failureOf(settings, error, {
      mayHaveArrived: isHandedOver && isTimeout(error),
      concernsAll: concernsAll(error, mail.to),
      isGuess: error.command !== "MAIL FROM"
    })
  const run = Effect.gen(function*() {
    if (!EmailAddress.isValid(mail.to)) return yield* Effect.fail(badAddress)
    const { envelope, message } = yield* compose(settings, mail)
    const sendOver = (connection: Connection): Effect.Effect<string, SmtpError> =>
      connection.send(envelope, Readable.from([message]).once("end", () => isHandedOver = true)).pipe(
        Effect.onExit((exit) =>
          Effect.sync(() => {
            const error = Exit.findErrorOption(exit)
            // A refused recipient or mail must not cost a login.
            const isUsable = error._tag === "Some"
              ? error.value.response !== undefined && !mayBeWornOut(error.value)
              : Exit.isSuccess(exit)
            return isUsable ? pool.put(key, connection) : connection.close()
          })
        )
      )
    const overNew = Effect.flatMap(open(settings), (connection) => Effect.mapError(sendOver(connection), failure))
    const idle = pool.take(key)
    if (idle === undefined) return yield* overNew
    if (!(yield* Effect.onInterrupt(idle.reset, () => Effect.sync(idle.close)))) {
      idle.close()
      return yield* overNew
    }
    return yield* Effect.catch(
      sendOver(idle),
      (error) => !isHandedOver && mayBeWornOut(error) ? overNew : Effect.fail(failure(error))
    )
  })
  return { run: Effect.map(run, (response) => quoted(settings, response)), isHandedOver: () => isHandedOver }
}

/** Connects and logs in for this mail alone. */
export const attempt = (settings: MailSettings, mail: Mail): Attempt => attemptWith(SmtpPool.none, settings, mail)

/** @public Returns a function that sends one mail. */
export const make = (settings: MailSettings) => (mail: Mail): Effect.Effect<void, MailFailed> =>
  Effect.suspend(() => Effect.asVoid(attempt(settings, mail).run))
