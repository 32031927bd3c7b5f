/** `rookery demo`. The program is loaded only when it runs. */
import * as Processor from "@rookery/front/features/media/pictures/Processor"
import { Effect, Option, Schema } from "effect"
import { Command, Flag } from "effect/cli"
import { AdminError } from "../admin/AdminError.ts"
import * as SettingFlags from "../admin/SettingFlags.ts"
import { isFree } from "../local/FreePort.ts"

/** As many as the local cluster has room for. */
const cellsMax = 8

const cells = Flag.Int("cells").pipe(
  Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum: 2, maximum: cellsMax }))),
  Flag.optional,
  Flag.withDescription(`run it on 2 to ${cellsMax} cells of separate processes, with a console. Needs Redis and NATS`)
)

/** The demo has no `--host`, since whoever reaches it can log in as its owner, and no `--data-dir`, since it keeps nothing. */
const port = SettingFlags.make("port", "the port to listen on, at 127.0.0.1 (8090, or else any free port)")

export const command = Command.make(
  "demo",
  { port, cells },
  Effect.fnUntraced(function*({ cells, port }) {
    const problem = Processor.problem()
    if (problem !== undefined) return yield* new AdminError({ message: `the demo has pictures, but ${problem}` })
    // Unlike `PORT`, the flag cannot be meant for another server, so the demo does not move to a free port.
    if (Option.isSome(port) && !(yield* Effect.promise(() => isFree(Number(port.value))))) {
      return yield* new AdminError({ message: `the demo cannot listen on port ${port.value}: choose another --port` })
    }
    if (Option.isNone(cells)) {
      const { program } = yield* Effect.promise(() => import("../demo/Program.ts"))
      yield* SettingFlags.provide({ port }, program)
    } else {
      const { program } = yield* Effect.promise(() => import("../demo/cells/Program.ts"))
      yield* SettingFlags.provide({ port }, program(cells.value))
    }
  })
).pipe(
  Command.withDescription("Run a separate server with sample data until Ctrl-C (PORT, or 8090); nothing is kept")
)
