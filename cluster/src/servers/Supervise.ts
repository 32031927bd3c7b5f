/**
 * Restarts a child server after a crash, for example when it was killed or its disk is full. The server keeps its port,
 * so clients reconnect by themselves. A server that was stopped on purpose is not restarted.
 */
import * as Logs from "@rookery/observe/Logs"
import { Cause, Deferred, Effect, type Scope } from "effect"
import { ServerError } from "./ServerProcess.ts"

export interface Child {
  /** Succeeds with a description ("signal SIGKILL") once it has ended. */
  readonly ended: Effect.Effect<string>
  /** The last part of its output. */
  readonly output: () => string
  /** Whether this program stopped it. Then it is not restarted. */
  readonly wasStopped?: () => boolean
}

export interface Supervision {
  /** Failed restarts in a row before we give up. The count starts again after the server has run for a minute. */
  readonly attemptsMax: number
  /**
   * Pause before the second restart, in milliseconds. It doubles with each further restart, up to 10 s. The first
   * restart has no pause.
   */
  readonly pauseMillis: number
  /** Runs once, when we give up. The error contains the number of attempts and the last failure. */
  readonly onGivenUp: (error: ServerError) => Effect.Effect<void>
}

const pauseMillisMax = 10_000
const stableMillis = 60_000

const pauseOf = (attempt: number, { pauseMillis }: Supervision): number =>
  attempt === 1 ? 0 : Math.min(pauseMillisMax, pauseMillis * 2 ** (attempt - 2))

/**
 * Starts a server, and restarts it until the scope closes. Fails if the first start fails. `start` gets the previous
 * run, so that it can use the same port and data; undefined at the first start.
 */
export const supervise = <A extends { readonly process: Child }>(
  name: string,
  start: (previous: A | undefined) => Effect.Effect<A, ServerError, Scope.Scope>,
  supervision: Supervision
): Effect.Effect<A, ServerError, Scope.Scope> =>
  Effect.gen(function*() {
    const first = yield* Deferred.make<A, ServerError>()
    let latest: A | undefined
    let readyAt = 0

    /** Starts it and waits for its end. Succeeds when it was stopped, fails when it ended by itself. */
    const runOnce = Effect.scoped(Effect.gen(function*() {
      const again = latest !== undefined
      const server = yield* start(latest)
      latest = server
      readyAt = performance.now()
      if (again) yield* Effect.annotateLogs(Effect.logInfo(Logs.names.serverRestarted), { server: name })
      yield* Deferred.succeed(first, server)
      const how = yield* server.process.ended
      if (server.process.wasStopped?.() === true) return
      return yield* new ServerError({
        server: name,
        reason: `ended by itself (${how})`,
        output: server.process.output()
      })
    })).pipe(
      Effect.catchDefect((defect) =>
        Effect.fail(new ServerError({ server: name, reason: Cause.pretty(Cause.die(defect)) }))
      )
    )

    const keepRunning = Effect.gen(function*() {
      let attempt = 0
      while (true) {
        const wasReadyAt = readyAt
        const error = yield* Effect.match(runOnce, { onSuccess: () => undefined, onFailure: (failure) => failure })
        if (error === undefined) return
        if (latest === undefined) return yield* Deferred.fail(first, error)
        const wasStable = readyAt !== wasReadyAt && performance.now() - readyAt >= stableMillis
        attempt = wasStable ? 1 : attempt + 1
        if (attempt > supervision.attemptsMax) return yield* supervision.onGivenUp(givenUp(error, supervision))
        yield* Effect.annotateLogs(Effect.logError(Logs.names.serverEnded), {
          server: name,
          reason: error.reason,
          said: lastLines(error.output),
          attempt: `${attempt} of ${supervision.attemptsMax}`
        })
        yield* Effect.sleep(pauseOf(attempt, supervision))
      }
    })
    yield* Effect.forkScoped(keepRunning)
    return yield* Deferred.await(first)
  })

const linesMax = 8

const lastLines = (output = ""): string => output.trim().split("\n").slice(-linesMax).join("\n")

const givenUp = (last: ServerError, { attemptsMax }: Supervision): ServerError =>
  new ServerError({
    server: last.server,
    reason: `could not be restarted in ${attemptsMax} attempts; the last error: ${last.reason}${adviceOn(last)}`,
    ...(last.output === undefined ? {} : { output: last.output })
  })

const adviceOn = ({ message }: ServerError): string =>
  /no space left on device/i.test(message) ? ". Its disk is full: free some space, then start again" : ""
