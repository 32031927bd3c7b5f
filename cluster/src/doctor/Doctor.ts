/** Chooses the checks that a configuration needs, and runs them. */
import { type Configuration, load, type Problem } from "@rookery/config/Load"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Effect } from "effect"
import * as Database from "../admin/Database.ts"
import * as Derive from "../programs/Derive.ts"
import * as NodeBuild from "../programs/NodeBuild.ts"
import { describeVersion } from "../programs/Version.ts"
import { type Check, failure, type Group, ok } from "./Check.ts"
import * as FolderChecks from "./FolderChecks.ts"
import * as HealthChecks from "./HealthChecks.ts"
import * as KeyChecks from "./KeyChecks.ts"
import * as LinkChecks from "./LinkChecks.ts"
import * as MailChecks from "./MailChecks.ts"
import * as MediaChecks from "./MediaChecks.ts"
import * as NatsChecks from "./NatsChecks.ts"
import * as PostgresChecks from "./PostgresChecks.ts"
import * as PublicUrlChecks from "./PublicUrlChecks.ts"
import * as RedisChecks from "./RedisChecks.ts"
import * as RunChecks from "./RunChecks.ts"
import { makeHider } from "./Secrets.ts"

export interface Options {
  /** Gets each result as soon as all before it are known. */
  readonly onResult?: (result: RunChecks.Result) => Effect.Effect<void>
  /** The usual time limit of a check. */
  readonly millisMax?: number
}

const name = "Settings"

/** It leaves the value out: nobody can tell where the password is in a URL that is not valid. */
const resultOf = (problem: Problem): RunChecks.Result => ({
  name,
  ...failure(`${problem.name} is ${problem.value === "" ? "not set" : "not valid"}`, `set it to ${problem.allowed}`)
})

const fact = (name: string, message: string): Check => ({ name, run: Effect.succeed(ok(message)), advise: () => "" })

const groupsOf = Effect.fnUntraced(function*(configuration: Configuration, millisMax: number) {
  const { databaseUrl } = configuration
  const running: Database.Database | undefined = yield* Database.findRunning(configuration)
  const postgresUrl = running?.url
  const [redisUrl, natsUrl] = [yield* Database.findRedis(configuration), yield* Database.findNats(configuration)]
  const isCluster = ![postgresUrl, redisUrl, natsUrl].includes(undefined)
  const groups: ReadonlyArray<Group> = [
    [fact("Node build", NodeBuild.description)],
    running?.build === undefined ? [] : [fact("Postgres build", running.build)],
    // Runners and fronts have no data folder.
    isCluster ? [] : FolderChecks.dataFolder(configuration.dataDir, postgresUrl === undefined),
    ...(postgresUrl === undefined ? [] : PostgresChecks.make(configuration, postgresUrl, isCluster)),
    HealthChecks.make(configuration, postgresUrl),
    KeyChecks.make(configuration, postgresUrl),
    redisUrl === undefined ? [] : RedisChecks.make(redisUrl),
    natsUrl === undefined ? [] : NatsChecks.make(natsUrl),
    ...LinkChecks.make(configuration),
    MediaChecks.storage(yield* Database.findMedia(configuration)),
    [FolderChecks.persistence(configuration)],
    [MediaChecks.processing()],
    configuration.videoMaxBytes === 0
      ? []
      : MediaChecks.video(configuration.ffmpegPath, Derive.videoWorkFolder(configuration)),
    yield* MailChecks.make(configuration, postgresUrl, millisMax / 4),
    PublicUrlChecks.make(
      yield* Database.findPublicUrl(configuration),
      configuration.publicUrl !== undefined,
      postgresUrl,
      LinkChecks.countOthers(configuration)
    )
  ]
  const purpose = isCluster
    ? "a cluster"
    : `one process${databaseUrl === undefined ? " with the embedded database" : ""}`
  return { groups, purpose }
})

const start = Effect.fnUntraced(
  function*(millisMax: number) {
    const configuration = yield* load
    const { groups, purpose } = yield* groupsOf(configuration, millisMax)
    const hide = makeHider(configuration)
    const results = yield* RunChecks.start(groups, millisMax)
    return [
      Effect.succeed({ name, ...ok(`valid for ${purpose}; Rookery ${describeVersion()}`) }),
      ...results.map(Effect.map((result) => ({ ...result, message: hide(result.message) })))
    ]
  },
  Effect.catch((error) => {
    const results = error._tag === "ConfigurationError"
      ? error.problems.map(resultOf)
      : [{ name, ...failure(reasonOf(error), "correct DATA_DIR, or set DATABASE_URL as for the server") }]
    const rest = { name: "All other checks", status: "skipped", message: `needs "${name}"` } as const
    return Effect.succeed([...results, rest].map((result) => Effect.succeed<RunChecks.Result>(result)))
  })
)

/** Checks the configuration of the `ConfigProvider`. It ends when all checks have cleaned up. */
export const run = (options: Options = {}): Effect.Effect<ReadonlyArray<RunChecks.Result>> => {
  const { millisMax = 10_000, onResult = () => Effect.void } = options
  return Effect.scoped(Effect.flatMap(
    start(millisMax),
    (results) => Effect.forEach(results, (result: Effect.Effect<RunChecks.Result>) => Effect.tap(result, onResult))
  ))
}
