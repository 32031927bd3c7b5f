/** `rookery …`, in a checkout `npm run rookery -- …`: commands for operators, and the programs of a cluster. */
import "./programs/NodeVersion.ts"
import "./programs/Threads.ts"
import "effect/schema/SchemaJITCompiler/enable"
import * as NodeServices from "@effect/platform-node/NodeServices"
import { Effect } from "effect"
import { Command } from "effect/cli"
import * as All from "./commands/All.ts"
import * as CellFolder from "./local/CellFolder.ts"
import * as Main from "./programs/Main.ts"
import { describeVersion } from "./programs/Version.ts"

const description =
  "Runs and administers Rookery. Commands use the database of DATABASE_URL. Without it, they use the database of the " +
  "cluster or server that runs on DATA_DIR, or else the embedded database there."

const program = Effect.flatMap(
  Effect.promise(() => All.loadFor(process.argv[2])),
  (subcommands) =>
    Command.make("rookery").pipe(
      Command.withDescription(description),
      Command.withSubcommands(subcommands),
      Command.run({ version: describeVersion() })
    )
)

const asService = Effect.flatMap(
  Effect.promise(() => import("./install/AsService.ts")),
  ({ program }) => program(process.argv.slice(3))
)

if (process.argv[2] === "--as-service") Main.run(asService)
else Main.run(Effect.provide(CellFolder.provide(program), NodeServices.layer))
