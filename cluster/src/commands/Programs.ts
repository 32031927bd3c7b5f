/** `rookery start`, and the programs of a cluster: `runner`, `front`, `migrate`. Each is loaded only when it runs. */
import { Effect, Option, Schema } from "effect"
import { Command, Flag } from "effect/cli"

const fronts = Flag.Int("fronts").pipe(
  Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum: 1, maximum: 32 }))),
  Flag.optional,
  Flag.withDescription("use more cores: run 1 to 32 fronts and a runner as processes. Needs Redis and NATS installed")
)

export const start = Command.make(
  "start",
  { fronts },
  Effect.fnUntraced(function*({ fronts }) {
    const Start = yield* Effect.promise(() => import("../programs/Start.ts"))
    if (Option.isNone(fronts)) yield* Start.program
    else yield* Start.withFronts(fronts.value)
  })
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
