/** Runs a server in a child process. The child gets a plan over IPC, and sends back its port. */
import { Effect, type Scope } from "effect"
import { fork, type Serializable } from "node:child_process"
import { fileURLToPath } from "node:url"

export interface ChildServer {
  readonly port: number
  readonly pid: number
}

const main = fileURLToPath(new URL("../main.ts", import.meta.url))

/** Runs in the child, until the parent process ends. `main.ts` calls it for the name that `start` got. */
export const serve = (listen: (plan: never, onListening: (port: number) => void) => void): Promise<number> =>
  new Promise(() => {
    process.once("disconnect", () => process.exit(0))
    process.once("message", (plan) => listen(plan as never, (port) => process.send!(port)))
  })

/**
 * Starts the child `name`, and waits until it listens. It is killed when the scope closes. `main.ts` loads all benches,
 * so a child whose whole memory counts needs a `script` of its own.
 */
export const start = (
  name: string,
  plan: Serializable,
  env: Readonly<Record<string, string>> = {},
  script = main
): Effect.Effect<ChildServer, Error, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.sync(() =>
      fork(script, [name], { env: { ...process.env, ...env }, stdio: ["ignore", "inherit", "inherit", "ipc"] })
    ),
    (child) => Effect.sync(() => child.kill("SIGKILL"))
  ).pipe(Effect.flatMap((child) =>
    Effect.callback<ChildServer, Error>((resume) => {
      child.once("exit", (code) => resume(Effect.fail(new Error(`${name} ended with code ${code}`))))
      child.once("message", (port) => resume(Effect.succeed({ port: Number(port), pid: child.pid! })))
      child.send(plan)
    })
  ))
