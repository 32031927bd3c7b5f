/** `rookery doctor` */
import * as Logs from "@rookery/observe/Logs"
import { Console, Effect } from "effect"
import { Command } from "effect/cli"
import { isatty } from "node:tty"
import { AdminError } from "../admin/AdminError.ts"
import { exitAsInterrupted } from "../programs/Main.ts"

const run = Effect.gen(function*() {
  // It loads the clients of all servers, which the help does not need.
  const [Doctor, Report] = yield* Effect.promise(() =>
    Promise.all([import("../doctor/Doctor.ts"), import("../doctor/Report.ts")])
  )
  const results = yield* Doctor.run({ onResult: (result) => Console.log(Report.linesOf(result)) })
  yield* Console.log(`\n${Report.summaryOf(results)}`)
  const failed = new Set(results.filter(({ status }) => status === "failure").map(({ name }) => name))
  if (failed.size > 0) return yield* new AdminError({ message: `these checks failed: ${[...failed].join(", ")}` })
}).pipe(
  Effect.onInterrupt(() => exitAsInterrupted),
  Effect.provide(Logs.layer({ format: "pretty", level: "Warn", isTerminal: isatty(2) }))
)

export const command = Command.make("doctor", {}, () => run).pipe(
  Command.withDescription("Check the settings against the real servers and the proxy, and say what to change")
)
