/**
 * Runs a task in a child process. The child gets a plan over IPC, sends back a result, and ends. Both are plain data.
 */
import { Effect, type Scope } from "effect"
import { type ChildProcess, fork } from "node:child_process"
import { fileURLToPath } from "node:url"

const main = fileURLToPath(new URL("../main.ts", import.meta.url))
const started = "started"

/**
 * Runs in the child: receives the plan and sends the result of `execute`. `main.ts` calls it for the name that `start`
 * got.
 */
export const serve = async (execute: (plan: never) => Promise<unknown>): Promise<number> => {
  const plan = await new Promise<never>((resolve) => process.once("message", (message) => resolve(message as never)))
  process.send!(started)
  const result = await execute(plan)
  await new Promise<void>((resolve) => process.send!(result, undefined, undefined, () => resolve()))
  process.disconnect()
  return 0
}

const untilStarted = (child: ChildProcess, name: string): Effect.Effect<void, Error> =>
  Effect.callback((resume) => {
    child.once("message", () => resume(Effect.void))
    child.once("exit", (code) => resume(Effect.fail(new Error(`${name} ended with code ${code} before it started`))))
  })

/**
 * Starts the child `name` and waits until it has the plan. The returned effect waits for the result, and fails if the
 * child ends without one. The child is killed when the scope closes.
 */
export const start = <Result>(
  name: string,
  plan: unknown
): Effect.Effect<Effect.Effect<Result, Error>, Error, Scope.Scope> =>
  Effect.gen(function*() {
    const child = yield* Effect.acquireRelease(
      Effect.sync(() => fork(main, [name], { stdio: ["ignore", "inherit", "inherit", "ipc"] })),
      (running) => Effect.sync(() => running.kill("SIGKILL"))
    )
    child.send(plan as object)
    yield* untilStarted(child, name)
    const ended = new Promise<Effect.Effect<Result, Error>>((resolve) => {
      child.once("message", (message) => resolve(Effect.succeed(message as Result)))
      child.once("exit", (code) => resolve(Effect.fail(new Error(`${name} ended with code ${code} and no result`))))
    })
    return Effect.flatten(Effect.promise(() => ended))
  })
