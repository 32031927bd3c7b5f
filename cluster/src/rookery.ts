/** `npm run rookery -- …`: commands for operators, and the programs of a cluster. */
import "./programs/nodeVersion.ts"
import "./programs/threads.ts"
import "effect/schema/SchemaJITCompiler/enable"
import * as NodeServices from "@effect/platform-node/NodeServices"
import { Effect } from "effect"
import { Command } from "effect/cli"
import * as commands from "./commands/all.ts"
import * as main from "./programs/main.ts"
import { describeVersion } from "./programs/version.ts"

const rookery = Command.make("rookery").pipe(
  Command.withDescription(
    "Runs and administers Rookery. Commands use the database of DATABASE_URL. Without it, they use the database of the cluster or server that runs on DATA_DIR, or else the embedded database there."
  ),
  Command.withSubcommands(await commands.loadFor(process.argv[2]))
)

main.run(Command.run(rookery, { version: describeVersion() }).pipe(Effect.provide(NodeServices.layer)))
