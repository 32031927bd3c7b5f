/** How to connect to the mail server, and how to quote its answers without the password. */
import { Effect, Exit, Predicate, type Scope } from "effect"
import { once } from "node:events"
import { connect, isIP, type LookupFunction, type Socket } from "node:net"
import { isFinal, MailFailed, type SmtpError } from "./MailFailed.ts"
import type { MailSettings } from "./MailSettings.ts"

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

const quotedMax = 1_000
/** Shorter passwords occur in ordinary words, where their replacement would reveal them. */
const hiddenMin = 4

const base64 = (text: string): string => Buffer.from(text).toString("base64")

/** What a mail server has said, for logs and people. It may repeat the password, also in the forms of `AUTH`. */
export const quoted = (settings: MailSettings, text: string): string => {
  const { pass = "", user } = optionsOf(settings).auth ?? {}
  const forms = pass.length < hiddenMin ? [] : [base64(`\0${user}\0${pass}`), base64(pass), pass]
  return forms.reduce((rest, form) => rest.replaceAll(form, "***"), text).slice(0, quotedMax)
}

export const failureOf = (
  settings: MailSettings,
  error: unknown,
  more: Pick<MailFailed, "mayHaveArrived" | "step"> = { step: "session", mayHaveArrived: false }
): MailFailed =>
  new MailFailed({
    reason: quoted(settings, String(error)),
    isFinal: isFinal(error as SmtpError),
    ...more,
    ...Predicate.hasProperty(error, "response") ? { response: quoted(settings, String(error.response)) } : {}
  })

/** A password is only sent over TLS, unless the mail server runs on this machine. */
export const optionsOf = ({ host: ownHost, smtpUrl }: MailSettings) => {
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
 * The library's options. Where only some addresses are allowed, they have an open connection to one of them, which is
 * closed if the scope fails. The certificate is still checked against the host's name.
 */
export const reach = (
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
      (socket, exit) => Exit.isSuccess(exit) ? Effect.void : Effect.sync(() => socket.destroy())
    )
    // Until the library listens, an error must not end the process. The library then finds the socket closed.
    connection.on("error", () => {})
    yield* attempt((signal) => once(connection, "connect", { signal }))
    return { ...options, connection }
  })
