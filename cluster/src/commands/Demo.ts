/** `rookery demo`. The program is loaded only when it runs. */
import * as Processor from "@rookery/front/internal/features/media/pictures/Processor"
import { Effect, Option, Schema } from "effect"
import { Command, Flag } from "effect/cli"
import { AdminError } from "../admin/AdminError.ts"

/** As many as the local cluster has room for. */
const cellsMax = 8

const cells = Flag.Int("cells").pipe(
  Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum: 2, maximum: cellsMax }))),
  Flag.optional,
  Flag.withDescription(`run it on 2 to ${cellsMax} cells of separate processes, with a console. Needs Redis and NATS`)
)

export const command = Command.make(
  "demo",
  { cells },
  Effect.fnUntraced(function*({ cells }) {
    const problem = Processor.problem()
    if (problem !== undefined) return yield* new AdminError({ message: `the demo has pictures, but ${problem}` })
    if (Option.isNone(cells)) yield* (yield* Effect.promise(() => import("../demo/Program.ts"))).program
    else yield* (yield* Effect.promise(() => import("../demo/cells/Program.ts"))).program(cells.value)
  })
).pipe(
  Command.withDescription("Run a separate server with sample data until Ctrl-C (PORT, or 8090); nothing is kept")
)
