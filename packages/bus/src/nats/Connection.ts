/** Opens connections to NATS. They reconnect forever, and late writes to a closed socket do not crash the process. */
import { AuthorizationError, connect, type NatsConnection } from "@nats-io/transport-node"
import * as NatsUrl from "@rookery/domain/servers/NatsUrl"
import * as UrlParts from "@rookery/domain/servers/UrlParts"
import * as Logs from "@rookery/observe/Logs"
import { Effect, type Scope } from "effect"
import { isIP } from "node:net"
import { checkServerIdentity, type PeerCertificate } from "node:tls"
import * as EndedSockets from "./EndedSockets.ts"

export interface ConnectionOptions {
  /** One URL or several, as `NatsUrl` reads them. */
  readonly url: string
  /** Shown by the server. */
  readonly name: string
  /** Overrides the login in `url`. */
  readonly user?: string | undefined
  readonly password?: string | undefined
  /** Paths of PEM files. If it is set, TLS is required. */
  readonly tls?: {
    readonly ca?: string | undefined
    readonly cert?: string | undefined
    readonly key?: string | undefined
  } | undefined
  readonly inboxPrefix?: string | undefined
}

/** Milliseconds. */
const connectMillisMax = 5_000
const connectMillisMaxOfSeveral = 2_000
const closeMillisMax = 2_000
export const reconnectWaitMillis = 250
const pingMillis = 5_000

/**
 * The client gives Node no name for a server that it reaches by an IP address, and Node then expects a certificate for
 * `localhost`. So accept one for the configured addresses too.
 */
const identityCheck = ({ addresses }: NatsUrl.NatsUrl) => (name: string, certificate: PeerCertificate) => {
  const ips = name === "localhost" ? addresses.map(({ host }) => host).filter((host) => isIP(host) !== 0) : []
  const errors = [...ips, name].map((host) => checkServerIdentity(host, certificate))
  return errors.includes(undefined) ? undefined : errors[0]
}

/** Without the option `tls`, the client uses TLS if the server offers it, whatever the URL says. */
const tlsOf = (url: NatsUrl.NatsUrl, files: ConnectionOptions["tls"]) =>
  files === undefined && !url.requiresTls ? {} : {
    tls: {
      ...(files?.ca === undefined ? {} : { caFile: files.ca }),
      ...(files?.cert === undefined ? {} : { certFile: files.cert }),
      ...(files?.key === undefined ? {} : { keyFile: files.key }),
      ...{ checkServerIdentity: identityCheck(url) }
    }
  }

const logIn = (options: ConnectionOptions, url: NatsUrl.NatsUrl, login: NatsUrl.Login | undefined) =>
  connect({
    servers: url.addresses.map(UrlParts.format),
    name: options.name,
    // The client tries one server after the other, so one that is silent must not use up all the time.
    timeout: url.addresses.length === 1 ? connectMillisMax : connectMillisMaxOfSeveral,
    maxReconnectAttempts: -1,
    reconnectTimeWait: reconnectWaitMillis,
    reconnectJitter: reconnectWaitMillis,
    reconnectJitterTLS: reconnectWaitMillis,
    pingInterval: pingMillis,
    // A server that comes back may not know its users yet.
    ignoreAuthErrorAbort: true,
    // Otherwise each request captures stack traces, in case that it fails.
    noAsyncTraces: true,
    ...(login === undefined || "token" in login ? login : { user: login.user, pass: login.password }),
    ...(options.inboxPrefix === undefined ? {} : { inboxPrefix: options.inboxPrefix }),
    ...tlsOf(url, options.tls)
  }).then((connection) => keepAllServers(connection, url))

/** The client forgets a server that did not answer its first attempt, and would never reconnect to it. */
const keepAllServers = (connection: NatsConnection, { addresses }: NatsUrl.NatsUrl): NatsConnection => {
  if (addresses.length > 1) {
    const known = connection.getServers().map(({ listen }) => listen)
    connection.setServers([...new Set([...known, ...addresses.map(UrlParts.format)])])
  }
  return connection
}

const open = async (options: ConnectionOptions): Promise<NatsConnection> => {
  const url = NatsUrl.parse(options.url)
  if (url === undefined) throw new Error("the URL of NATS is not valid")
  const login = options.user === undefined ? url.login : { user: options.user, password: options.password ?? "" }
  try {
    return await logIn(options, url, login)
  } catch (cause) {
    const isRefused = cause instanceof AuthorizationError && !cause.message.toLowerCase().includes("timeout")
    if (!(isRefused && login !== undefined && "token" in login)) throw cause
    // A user without a password looks like a token in a URL.
    return await logIn(options, url, { user: login.token, password: "" })
  }
}

const close = (connection: NatsConnection) =>
  Effect.tryPromise(() => connection.close()).pipe(
    Effect.timeout(closeMillisMax),
    Effect.catchCause((cause) => Effect.logWarning(Logs.names.busLost, cause))
  )

/** Opens a connection, and closes it with the scope. Fails with the client's error if the first connection fails. */
export const make = <E>(
  options: ConnectionOptions,
  fail: (cause: unknown) => E
): Effect.Effect<NatsConnection, E, Scope.Scope> =>
  Effect.acquireRelease(Effect.tryPromise({ try: () => open(options), catch: fail }), close).pipe(
    Effect.tap((connection) =>
      EndedSockets.guard(connection)
        ? Effect.void
        : Effect.logWarning("this version of the NATS client is not supported; late writes may crash the process")
    )
  )
