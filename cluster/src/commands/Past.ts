/** `rookery past …`, the old name of `rookery archive …`. */
import { warnOnce } from "@rookery/observe/OldNames"
import { Effect } from "effect"
import { Command } from "effect/cli"
import * as Archive from "./Archive.ts"

export const command = Command.make("past").pipe(
  Command.withDescription("The old name of the command archive"),
  Command.withSubcommands(Archive.subcommands),
  Command.provideEffectDiscard(Effect.sync(() => warnOnce("rookery past"))),
  Command.unlisted
)
