/** `rookery start`, and the programs of a cluster: `runner`, `front`, `migrate`. Each is loaded only when it runs. */
import { Effect, Option, Schema } from "effect"
import { Command, Flag } from "effect/cli"
import { allowNoSafetyCopy } from "../admin/SafetyCopyFlag.ts"
import * as SettingFlags from "../admin/SettingFlags.ts"
import * as SafetyCopy from "../upgrade/SafetyCopy.ts"

const fronts = Flag.Int("fronts").pipe(
  Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum: 1, maximum: 32 }))),
  Flag.optional,
  Flag.withDescription("use more cores: run 1 to 32 fronts and a runner as processes. Needs Redis and NATS installed")
)

const port = SettingFlags.make("port", "the port to listen on (8080); 0 means any free port")
const host = SettingFlags.make("host", "the address to listen on (127.0.0.1)")
const dataDir = SettingFlags.make("dataDir", "the folder for the database and uploads (.data)")

export const start = Command.make(
  "start",
  { port, host, dataDir, fronts, allowNoSafetyCopy },
  Effect.fnUntraced(function*({ dataDir, fronts, host, port }) {
    const flags = { port, host, dataDir }
    const Start = yield* Effect.promise(() => import("../programs/Start.ts"))
    if (Option.isNone(fronts)) yield* SettingFlags.provide(flags, Start.program)
    else yield* SettingFlags.provide(flags, Start.withFronts(fronts.value))
  }, SafetyCopy.withFlag)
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
  { allowNoSafetyCopy },
  (flags) =>
    Effect.flatMap(
      Effect.promise(() => import("../programs/Migrate.ts")),
      ({ program }) => SafetyCopy.withFlag(program, flags)
    )
).pipe(
  Command.withDescription("Update the database schema to this version; safe to repeat")
)
