/** `rookery start`, and the programs of a cluster: `runner`, `front`, `migrate`. Each is loaded only when it runs. */
import { Effect } from "effect"
import { Command } from "effect/cli"

export const start = Command.make(
  "start",
  {},
  () => Effect.flatMap(Effect.promise(() => import("../programs/Start.ts")), ({ program }) => program)
).pipe(
  Command.withDescription(
    'Run everything in one process, until Ctrl-C (settings such as PORT and DATA_DIR; see "config")'
  )
)

export const runner = Command.make(
  "runner",
  {},
  () => Effect.flatMap(Effect.promise(() => import("../programs/Runner.ts")), ({ program }) => program)
).pipe(
  Command.withDescription(
    "Start a runner of a cluster (DATABASE_URL, REDIS_URL, NATS_URL, RUNNER_HOST, RUNNER_PORT; metrics at HOST and PORT)"
  )
)

export const front = Command.make(
  "front",
  {},
  () => Effect.flatMap(Effect.promise(() => import("../programs/Front.ts")), ({ program }) => program)
).pipe(
  Command.withDescription("Start a front of a cluster (same settings as a runner; serves clients at HOST and PORT)")
)

export const migrate = Command.make(
  "migrate",
  {},
  () => Effect.flatMap(Effect.promise(() => import("../programs/Migrate.ts")), ({ program }) => program)
).pipe(
  Command.withDescription("Update the database schema to this version; safe to repeat")
)
