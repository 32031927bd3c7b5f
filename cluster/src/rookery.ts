/** `rookery …`, in a checkout `npm run rookery -- …`: commands for operators, and the programs of a cluster. */
import "./programs/NodeVersion.ts"
import "./programs/Threads.ts"
import "effect/schema/SchemaJITCompiler/enable"
import * as NodeServices from "@effect/platform-node/NodeServices"
import { Effect } from "effect"
import { Command } from "effect/cli"
import * as All from "./commands/All.ts"
import * as Presenter from "./commands/help/Presenter.ts"
import * as Root from "./commands/help/Root.ts"
import * as CellFolder from "./local/CellFolder.ts"
import * as Main from "./programs/Main.ts"
import { describeVersion } from "./programs/Version.ts"

const run = Effect.flatMap(
  Effect.promise(() => All.loadFor(process.argv[2])),
  (subcommands) => Command.run(Root.make(subcommands), { version: describeVersion() })
)

const asService = Effect.flatMap(
  Effect.promise(() => import("./install/AsService.ts")),
  ({ program }) => program(process.argv.slice(3))
)

if (process.argv[2] === "--as-service") Main.run(asService)
else Main.run(Effect.provide(CellFolder.provide(Presenter.provide(run)), NodeServices.layer))
