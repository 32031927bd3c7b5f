/** Chooses among the hosts of a URL, and among the addresses of each host. */
import { describeHost, type Host, type Target } from "@rookery/domain/servers/PostgresUrl"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Deferred, Effect, Exit, Random, Scope } from "effect"
import type { SqlError } from "effect/sql"
import { lookup } from "node:dns/promises"
import * as Session from "./Session.ts"
import type { Endpoint } from "./Socket.ts"

type Attempt = Effect.Effect<Session.Session, SqlError.SqlError, Scope.Scope>

/** libpq's default depends on its build: the first is that of Debian and Red Hat. */
const socketFolders = ["/var/run/postgresql", "/tmp"]
const defaultConnectSeconds = 5
/**
 * How long an address has before the next one is tried too. libpq waits for all of `connect_timeout`, which would delay
 * each connection while a machine is down.
 */
const headStartMillis = 250

const timedOut = "Connection timed out"

/** Whether a host has exceeded `connect_timeout`. */
export const hasTimedOut = (error: SqlError.SqlError): boolean => reasonOf(error).includes(timedOut)

/** Why a server is not what `target` asks for. Undefined if it is. */
export const objection = (target: Target, { isReadOnly, isStandby }: Session.ServerState): string | undefined => {
  if (isStandby && (target === "primary" || target === "read-write")) return "the server is a read-only standby"
  if (isReadOnly && target === "read-write") return "the server is read-only (default_transaction_read_only)"
  if (!isReadOnly && target === "read-only") return "the server is not read-only"
  return !isStandby && (target === "standby" || target === "prefer-standby") ? "the server is no standby" : undefined
}

/** Runs an attempt in a scope of its own, which closes at once unless it succeeds. */
export const closedOnFailure = <A, E>(attempt: Effect.Effect<A, E, Scope.Scope>): Effect.Effect<A, E, Scope.Scope> =>
  Effect.acquireUseRelease(
    Effect.flatMap(Effect.scope, (parent) => Scope.fork(parent)),
    (scope) => Scope.provide(attempt, scope),
    (scope, exit) => Exit.isSuccess(exit) ? Effect.void : Scope.close(scope, exit)
  )

/** Starts each attempt when the one before has failed or had its head start. The first success is the only one. */
const firstOf = <A>(choices: ReadonlyArray<A>, nameOf: (choice: A) => string, attempt: (choice: A) => Attempt) =>
  choices.length === 1 ? closedOnFailure(attempt(choices[0]!)) : Effect.suspend((): Attempt => {
    const failed = choices.map(() => Deferred.makeUnsafe<void>())
    const started = choices.map(() => Deferred.makeUnsafe<void>())
    const reasons: Array<string> = []
    let isWon = false
    const run = Effect.fnUntraced(function*(choice: A, i: number) {
      if (i > 0) {
        yield* Deferred.await(started[i - 1]!)
        yield* Effect.timeoutOption(Deferred.await(failed[i - 1]!), headStartMillis)
      }
      yield* Deferred.succeed(started[i]!, undefined)
      const session = yield* Effect.tapError(attempt(choice), (error) => {
        reasons[i] = `${nameOf(choice)}: ${reasonOf(error)}`
        return Deferred.succeed(failed[i]!, undefined)
      })
      if (isWon) return yield* Effect.never
      isWon = true
      return session
    }, closedOnFailure)
    return Effect.mapError(Effect.raceAll(choices.map(run)), () => Session.connectionError(reasons.join("; ")))
  })

const endpointsOf = (host: Host): Effect.Effect<ReadonlyArray<Endpoint>, SqlError.SqlError> => {
  const { address, name, port } = host
  if (address !== undefined) return Effect.succeed([{ host, address }])
  if (name === "" || name.startsWith("/")) {
    const folders = name === "" ? socketFolders : [name]
    return Effect.succeed(folders.map((folder) => ({ host, address: `${folder}/.s.PGSQL.${port}` })))
  }
  return Effect.tryPromise({
    try: async () => (await lookup(name, { all: true })).map((found) => ({ host, address: found.address })),
    catch: (cause) => Session.connectionError(cause)
  })
}

export interface Search {
  /** Tried before the other hosts. */
  readonly first?: Host | undefined
  /** Called for each server that answers, but is not what the target asks for. */
  readonly onObjection?: (server: Session.ServerState, reason: string) => void
}

const openHost = (options: Session.Options, target: Target, host: Host, { onObjection }: Search): Attempt => {
  const seconds = options.url.connectSeconds ?? defaultConnectSeconds
  const open = (endpoint: Endpoint) =>
    Effect.tap(Session.open(options, endpoint), ({ server }) => {
      const reason = objection(target, server)
      if (reason === undefined) return Effect.void
      onObjection?.(server, reason)
      return Effect.fail(Session.connectionError(reason))
    })
  return endpointsOf(host).pipe(
    Effect.flatMap((endpoints) => firstOf(endpoints, ({ address }) => address, open)),
    Effect.timeoutOrElse({
      duration: seconds > 0 ? seconds * 1_000 : Infinity,
      orElse: () => Effect.fail(Session.connectionError(timedOut))
    })
  )
}

/** Connects to a server that is what `target` asks for. */
export const open = (options: Session.Options, target: Target, search: Search = {}): Attempt =>
  Effect.gen(function*() {
    const { hosts, shufflesHosts } = options.url
    const ordered = (shufflesHosts ? yield* Random.shuffle(hosts) : hosts)
      .toSorted((one, other) => Number(other === search.first) - Number(one === search.first))
    const find = (wanted: Target) => firstOf(ordered, describeHost, (host) => openHost(options, wanted, host, search))
    return yield* target === "prefer-standby" ? Effect.catch(find(target), () => find("any")) : find(target)
  })
