/** `rookery demo`. The program is loaded only when it runs. */
import * as Processor from "@rookery/front/internal/features/media/pictures/Processor"
import { Effect } from "effect"
import { Command } from "effect/cli"
import { AdminError } from "../admin/AdminError.ts"

export const command = Command.make(
  "demo",
  {},
  Effect.fnUntraced(function*() {
    const problem = Processor.problem()
    if (problem !== undefined) return yield* new AdminError({ message: `the demo has pictures, but ${problem}` })
    return yield* (yield* Effect.promise(() => import("../demo/Program.ts"))).program
  })
).pipe(
  Command.withDescription("Run a separate server with sample data until Ctrl-C (PORT, or 8090); nothing is kept")
)
