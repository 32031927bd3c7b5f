/** `rookery demo`. The program is loaded only when it runs. */
import { Effect } from "effect"
import { Command } from "effect/cli"

export const command = Command.make(
  "demo",
  {},
  () => Effect.flatMap(Effect.promise(() => import("../demo/Program.ts")), ({ program }) => program)
).pipe(
  Command.withDescription("Run a separate server with sample data until Ctrl-C (PORT, or 8090); nothing is kept")
)
