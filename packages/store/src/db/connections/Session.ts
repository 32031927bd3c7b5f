/** One connection to one address of a Postgres server. */
import { PgConnection } from "@effect/sql-pg"
import type { PostgresUrl } from "@rookery/domain/servers/PostgresUrl"
import { Deferred, Effect, Fiber, Predicate, Redacted, type Scope } from "effect"
import { SqlError } from "effect/sql"
import { userInfo } from "node:os"
import type { Duplex } from "node:stream"
import { TLSSocket } from "node:tls"
import { makeScanner } from "./CancelledWaits.ts"
import * as CancelRequest from "./CancelRequest.ts"
import { passwordFor } from "./Credentials.ts"
import * as Sockets from "./Socket.ts"

export interface Options {
  readonly url: PostgresUrl
  readonly applicationName: string
  /** They are set after connecting, since poolers refuse or drop them in the startup message. */
  readonly settings: Readonly<Record<string, string>>
}

export interface ServerState {
  /** The time of its start. It tells servers apart, also behind one address. */
  readonly id: string
  readonly isStandby: boolean
  readonly isReadOnly: boolean
  /** Whether commits wait for standbys. */
  readonly isSynchronous: boolean
}

export interface Session {
  readonly driver: PgConnection.PgConnection
  readonly endpoint: Sockets.Endpoint
  /** As it was when the session began. */
  readonly server: ServerState
  /** False once the session is closed, and after a cancel request that the server has not confirmed. */
  readonly isUsable: () => boolean
  /** Whether one of its commits stopped waiting for standbys. */
  readonly wasCutShort: () => boolean
  /** When the server last sent something, by `performance.now()`. */
  readonly heardAt: () => number
  /** Succeeds when it is no longer usable. */
  readonly ended: Effect.Effect<void>
  /** Calls `listener` at each event that ends it, before its statement returns. */
  readonly onEnd: (listener: () => void) => void
  /** Closes it at once, without cancelling its statement. The statement fails with this reason. */
  readonly drop: (reason: string) => void
}

export const connectionError = (cause: unknown, operation = "connect"): SqlError.SqlError =>
  new SqlError.SqlError({
    reason: new SqlError.ConnectionError({
      cause: typeof cause === "string" ? new Error(cause) : cause,
      message: "the connection to Postgres failed",
      operation
    })
  })

const stateColumns = `extract(epoch FROM pg_postmaster_start_time())::text AS id, pg_is_in_recovery() AS "isStandby",
  current_setting('transaction_read_only')::boolean AS "isReadOnly",
  current_setting('synchronous_standby_names') <> '' AND NOT pg_is_in_recovery()
    AND current_setting('synchronous_commit') NOT IN ('off', 'local') AS "isSynchronous"`

const firstState = ({ rows }: PgConnection.Result): ServerState => rows[0] as unknown as ServerState

/** Asks the server for its current state. */
export const stateOf = (session: Session): Effect.Effect<ServerState, SqlError.SqlError> =>
  Effect.map(withoutCancel(session, session.driver.query(`SELECT ${stateColumns}`)), firstState)

const setUp = (driver: PgConnection.PgConnection, settings: Options["settings"]) => {
  const calls = Object.keys(settings).map((_, i) => `, set_config($${2 * i + 1}, $${2 * i + 2}, false)`)
  const text = `SELECT ${stateColumns}${calls.join("")}`
  return Effect.map(driver.query(text, Object.entries(settings).flat(), false), firstState)
}

const openWith = Effect.fnUntraced(function*(
  { applicationName, settings, url }: Options,
  endpoint: Sockets.Endpoint,
  encryption: Sockets.Encryption,
  onEncrypted: () => void
) {
  const attempt = <A>(run: (signal: AbortSignal) => Promise<A>) =>
    Effect.tryPromise({ try: run, catch: (cause) => connectionError(cause) })
  const username = url.user ?? (yield* attempt(async () => userInfo().username))
  const password = yield* attempt(() => passwordFor(url, endpoint.host, username))
  const socket = yield* Effect.acquireRelease(
    attempt((signal) => Sockets.open(endpoint, url.tls, encryption, signal)),
    // After the driver's goodbye. A silent server would never close its side.
    (opened) => Effect.sync(() => opened.destroySoon()),
    { interruptible: true }
  )
  const isEncrypted = socket instanceof TLSSocket
  if (isEncrypted) onEncrypted()
  const ended = Deferred.makeUnsafe<void>()
  const listeners: Array<() => void> = []
  const end = () => {
    for (const listener of listeners) listener()
    Deferred.doneUnsafe(ended, Effect.void)
  }
  let wasCutShort = false
  let heardAt = 0
  let isStarted = false
  const scan = makeScanner(() => {
    wasCutShort = true
    end()
  })
  const stream = (): Duplex => {
    if (!isStarted) {
      isStarted = true
      return socket.once("error", end).once("close", end).on("data", (chunk: Buffer) => {
        heardAt = performance.now()
        scan(chunk)
      })
    }
    // The driver asks for further streams only to cancel a statement.
    const openSocket = (signal: AbortSignal) =>
      Sockets.open(endpoint, url.tls, isEncrypted ? "required" : "none", signal)
    const cancel = CancelRequest.makeStream(openSocket, end)
    const stopWaiting = () => void cancel.destroy()
    socket.once("close", stopWaiting)
    return cancel.once("close", () => socket.off("close", stopWaiting))
  }
  const driver = yield* PgConnection.make({
    stream,
    username,
    password: password === undefined ? undefined : Redacted.make(password),
    database: url.database,
    // Our name comes first, since `rookery status` finds processes by it.
    applicationName: url.applicationName === undefined ? applicationName : `${applicationName} ${url.applicationName}`,
    startupOptions: url.options,
    connectTimeout: Infinity
  })
  const drop = (reason: string) => void socket.destroy(new Error(reason))
  const server = yield* withoutCancel({ drop }, setUp(driver, settings))
  return {
    driver,
    endpoint,
    server,
    isUsable: () => !socket.destroyed && !Deferred.isDoneUnsafe(ended),
    wasCutShort: () => wasCutShort,
    heardAt: () => heardAt,
    ended: Deferred.await(ended),
    onEnd: (listener) => void listeners.push(listener),
    drop
  } satisfies Session
})

/** Whether the other choice of encryption may work: the handshake failed, or no line of `pg_hba.conf` allows this. */
const mayDependOnTls = ({ reason: { cause } }: SqlError.SqlError): boolean =>
  cause instanceof Sockets.HandshakeFailed || Predicate.hasProperty(cause, "code") && cause.code === "28000"

/** Connects as `sslmode` says. If both ways fail, the error is that of the encrypted one. */
export const open = (
  options: Options,
  endpoint: Sockets.Endpoint
): Effect.Effect<Session, SqlError.SqlError, Scope.Scope> =>
  Effect.suspend(() => {
    let hasTls = false
    const by = (encryption: Sockets.Encryption) => openWith(options, endpoint, encryption, () => void (hasTls = true))
    const reachedTls = (error: SqlError.SqlError) => hasTls || error.reason.cause instanceof Sockets.HandshakeFailed
    switch (Sockets.isUnixSocket(endpoint) ? "disable" : options.url.tls.mode) {
      case "disable":
        return by("none")
      case "allow":
        return Effect.catchIf(by("none"), mayDependOnTls, () => by("offered"))
      case "prefer":
        return Effect.catchIf(
          by("offered"),
          (error) => reachedTls(error) && mayDependOnTls(error),
          (error) => Effect.mapError(by("none"), (second) => mayDependOnTls(second) ? error : second)
        )
      case "require":
      case "verify-ca":
      case "verify-full":
        return by("required")
    }
  })

/**
 * Runs a statement that an interruption does not cancel: it closes the connection instead. This also ends at once if
 * the server is silent, where the driver would wait for seconds.
 */
export const withoutCancel = <A, E>(
  session: Pick<Session, "drop">,
  statement: Effect.Effect<A, E>
): Effect.Effect<A, E> =>
  Effect.flatMap(
    Effect.forkDetach(statement, { startImmediately: true }),
    (fiber) => Effect.onInterrupt(Fiber.join(fiber), () => Effect.sync(() => session.drop("the wait was given up")))
  )
