/**
 * A connection that never makes its user wait for a server that hangs. Interrupting a statement is not enough: the
 * driver then waits for the server to confirm, and a rollback cannot be interrupted at all.
 */
import { Effect, Exit, Fiber, Scope, Stream } from "effect"
import { type SqlConnection, SqlError } from "effect/sql"

/** Decides whether to give up on a statement that has had no answer for this many milliseconds. */
export type GivesUp = (waitedMillis: number) => boolean

/** Time is counted in ticks of a timer, so that a pause of this process is not blamed on the server. */
const tickMillis = 25
const rollbackMillisMax = 1_000

const failureOf = (message: string): SqlError.SqlError =>
  new SqlError.SqlError({ reason: new SqlError.ConnectionError({ message, cause: new Error(message) }) })

/**
 * Takes a connection until the scope closes. Once `givesUp` returns true, the wait for it or the running statement
 * fails, and so do all later ones. It goes back to its pool in the background.
 */
export const reserve = (
  acquire: SqlConnection.Acquirer,
  givesUp: GivesUp
): Effect.Effect<SqlConnection.Connection, SqlError.SqlError, Scope.Scope> =>
  Effect.gen(function*() {
    const held = Scope.makeUnsafe()
    const running = new Set<Fiber.Fiber<unknown, unknown>>()
    let failure: SqlError.SqlError | undefined

    const guard = <A>(statement: Effect.Effect<A, SqlError.SqlError>) =>
      Effect.callback<A, SqlError.SqlError>((resume) => {
        if (failure !== undefined) return resume(Effect.fail(failure))
        const fiber = Effect.runFork(statement)
        let waited = 0
        const timer = setInterval(() => {
          waited += tickMillis
          if (!givesUp(waited)) return
          failure = failureOf(`no answer in ${waited} ms`)
          resume(Effect.fail(failure))
          stop()
        }, tickMillis)
        const stop = (): void => {
          clearInterval(timer)
          fiber.interruptUnsafe()
        }
        running.add(fiber)
        fiber.addObserver((exit) => {
          clearInterval(timer)
          running.delete(fiber)
          // The driver interrupts statements when its pool closes. That must not interrupt the user.
          resume(Exit.hasInterrupts(exit) ? Effect.fail(failureOf("the connection was closed")) : exit)
        })
        return Effect.sync(stop)
      })

    const settled = Effect.suspend(() => Fiber.awaitAll([...running]))
    yield* Effect.addFinalizer(() => Effect.forkDetach(Effect.andThen(settled, Scope.close(held, Exit.void))))
    const connection = yield* guard(Scope.provide(acquire, held))
    // A transaction that was given up would show its old snapshot to the next user. If the rollback fails or gets no
    // answer, the driver closes the connection.
    const rollBack = Effect.suspend(() => connection.executeUnprepared("ROLLBACK", [], undefined)).pipe(
      Effect.timeout(rollbackMillisMax),
      Effect.ignore
    )
    yield* Scope.addFinalizer(held, Effect.suspend(() => failure === undefined ? Effect.void : rollBack))

    const execute: SqlConnection.Connection["execute"] = (...args) => guard(connection.execute(...args))
    return {
      execute,
      executeRaw: (...args) => guard(connection.executeRaw(...args)),
      executeValues: (...args) => guard(connection.executeValues(...args)),
      executeValuesUnprepared: (...args) => guard(connection.executeValuesUnprepared(...args)),
      executeUnprepared: (...args) => guard(connection.executeUnprepared(...args)),
      executeStream: (...args) => Stream.fromIterableEffect(execute(...args))
    }
  })
