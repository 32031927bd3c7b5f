/** Waits for a server that may still be starting. It logs each attempt and gives up after the last. */
import * as NatsUrl from "@rookery/domain/servers/NatsUrl"
import * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import * as SentinelUrl from "@rookery/domain/servers/SentinelUrl"
import * as UrlParts from "@rookery/domain/servers/UrlParts"
import * as Disk from "@rookery/observe/Disk"
import * as Logs from "@rookery/observe/Logs"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { ServerUnsuitable } from "@rookery/store/db/ServerChecks"
import { Data, Effect, Exit, Result, Schedule, Scope } from "effect"

/** A server did not answer in time, or answered with an error. The reason says which. */
export class DependencyError extends Data.TaggedError("DependencyError")<{
  readonly name: string
  readonly setting: string
  readonly address: string
  readonly attempts: number
  readonly reason: string
  /** From the probe's error, if it has some. */
  readonly advice?: string | undefined
}> {
  override get message(): string {
    const { address, attempts, name, reason, setting } = this
    const advice = this.advice ?? whatToDo(reason, name, setting)
    return `${name} at ${address} could not be used in ${attempts} attempts: ${reason}; ${advice}`
  }
}

export const adviceIfSlow = (name: string, setting: string): string =>
  `${name} answers too slowly or not at all: check its load, the network, and the address in ${setting}`

/** Advice for an operator, chosen by the error text of the server or its client library. */
export const whatToDo = (reason: string, name: string, setting: string): string => {
  if (Disk.isCauseOf(reason)) return Disk.advice
  if (/database "[^"]*" does not exist/i.test(reason)) return `create the database, or name another in ${setting}`
  if (/NoSuchBucket/.test(reason)) return `create the bucket, or correct ${setting}`
  if (/No such master/.test(reason)) return `correct the name of the primary in ${setting}`
  if (name === "Postgres") {
    if (/no encryption/.test(reason)) {
      return `allow TLS with sslmode=verify-full in ${setting}, or add a line for this machine to pg_hba.conf`
    }
    if (/client certificate|certificate authentication|sslkey/.test(reason)) {
      return `correct sslcert, sslkey and sslpassword in ${setting}`
    }
    if (/certificate/.test(reason)) {
      return `name the server's CA with sslrootcert in ${setting}, and use the host name that its certificate has`
    }
  }
  // NATS says "Authentication Timeout", and Postgres "canceling authentication due to timeout", for a right password too.
  if (/timeout|timed out|no answer within/i.test(reason)) return adviceIfSlow(name, setting)
  if (/password|authenti|authoriz|noauth|noperm|wrongpass|role "|sasl|pg_hba/i.test(reason)) {
    return `correct the user or the password in ${setting}`
  }
  if (/ENOTFOUND|EAI_AGAIN/.test(reason)) return `correct the host in ${setting}`
  if (/certificate|ssl|tls/i.test(reason)) {
    return `check that the server and ${setting} agree on TLS, and that this machine trusts the certificate`
  }
  return `start ${name}, or correct ${setting}`
}

export interface Dependency {
  /** "Postgres" */
  readonly name: string
  /** Name of the setting with its address. */
  readonly setting: string
  /** May contain a password, so only host and port are ever shown. */
  readonly url: string
  readonly retryPolicy: RetryPolicy
}

export interface RetryPolicy {
  readonly attemptsMax: number
  readonly pauseMillis: number
}

const ATTEMPT_LIMIT_MS = 3000

/** Succeeds with the first answer. Fails with `DependencyError` after the last attempt. */
const withAttempts = <A, E, R>(
  dependency: Dependency,
  once: Effect.Effect<A, E, R>
): Effect.Effect<A, DependencyError, R> => {
  const { name, retryPolicy, setting } = dependency
  const address = addressOf(dependency.url)
  let attempt = 0
  const say = (cause: unknown) =>
    Effect.logWarning(Logs.names.dependencyRetry).pipe(Effect.annotateLogs({
      dependency: name,
      address,
      attempt: `${++attempt} of ${retryPolicy.attemptsMax}`,
      reason: reasonOf(cause)
    }))
  return once.pipe(
    Effect.tapError(say),
    Effect.retry({ times: retryPolicy.attemptsMax - 1, schedule: Schedule.spaced(retryPolicy.pauseMillis) }),
    Effect.mapError((cause) => {
      const found = cause instanceof ServerUnsuitable
        ? { reason: cause.problem, advice: cause.advice }
        : { reason: reasonOf(cause) }
      return new DependencyError({ name, setting, address, attempts: retryPolicy.attemptsMax, ...found })
    })
  )
}

/** Repeats a probe, which is one short request and fails while the server does not answer. */
export const awaitDependency = <E, R>(
  dependency: Dependency & { readonly probe: Effect.Effect<unknown, E, R> }
): Effect.Effect<void, DependencyError, R> =>
  Effect.asVoid(withAttempts(dependency, Effect.timeout(dependency.probe, ATTEMPT_LIMIT_MS)))

/**
 * Repeats `open`, and keeps what it has opened until the scope closes. Each of its steps needs a time limit. The whole
 * has none, since a busy machine might exceed it in every attempt.
 */
export const openDependency = <A, E>(
  dependency: Dependency,
  open: Effect.Effect<A, E, Scope.Scope>
): Effect.Effect<A, DependencyError, Scope.Scope> =>
  withAttempts(
    dependency,
    Effect.flatMap(
      Effect.flatMap(Effect.scope, Scope.fork),
      (scope) => Effect.onError(Scope.provide(open, scope), (cause) => Scope.close(scope, Exit.failCause(cause)))
    )
  )

/** Host and port of a server's URL, or of all servers that it names. */
export const addressOf = (url: string): string => {
  const postgres = Result.getOrUndefined(PostgresUrl.parse(url))
  if (postgres !== undefined) return postgres.hosts.map(PostgresUrl.describeHost).join(",")
  const several = /^(nats|tls):/i.test(url) ? NatsUrl.parse(url)?.addresses : SentinelUrl.parse(url)?.sentinels
  return several?.map(UrlParts.format).join(",") ?? URL.parse(url)?.host ?? "an invalid URL"
}
