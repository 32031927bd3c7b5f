/**
 * Reads all settings when a program starts. Reports all wrong values together, so that operators can correct them at
 * once.
 */
import { Config, ConfigProvider, Effect, Option, Schema } from "effect"
import { isDeepStrictEqual } from "node:util"
import { hasScheme } from "./BackupSettings.ts"
import * as EncryptionSettings from "./EncryptionSettings.ts"
import * as LinkCredentials from "./LinkCredentials.ts"
import { roleKindOf } from "./MediaSettings.ts"
import { type Setting, withoutPassword } from "./Setting.ts"
import { type Settings, settings } from "./Settings.ts"
import * as TlsFiles from "./TlsFiles.ts"
import * as Topology from "./Topology.ts"

/** A value that is not allowed. `value` contains no password. */
export const Problem = Schema.Struct({ name: Schema.String, value: Schema.String, allowed: Schema.String })
export type Problem = typeof Problem.Type

export class ConfigurationError extends Schema.TaggedError<ConfigurationError>()("ConfigurationError", {
  problems: Schema.Array(Problem)
}) {
  override get message(): string {
    const lines = this.problems.map(({ allowed, name, value }) =>
      `  ${name} is ${JSON.stringify(value)}; allowed is ${allowed}`
    )
    return ["wrong configuration:", ...lines].join("\n")
  }
}

/** All settings, and the data of this datacenter from the topology. */
export interface Configuration extends Settings {
  readonly machines: Topology.Datacenter["machines"] & { readonly isShared?: boolean }
  readonly datacenters: ReadonlyArray<Topology.Datacenter>
  /** Undefined when there is only one datacenter. */
  readonly links: Links | undefined
  /** The settings that the environment sets, even if to their default. */
  readonly given: ReadonlySet<keyof Settings>
}

/** The own NATS server, and the credentials for the links to other datacenters. */
export interface Links {
  readonly natsUrl: string
  readonly credentials: LinkCredentials.LinkCredentials
}

const shownMax = 200

const problem = (name: string, value: string, allowed: string): Problem => ({
  name,
  value: withoutPassword(value).slice(0, shownMax),
  allowed
})

const entries = Object.entries(settings) as ReadonlyArray<[keyof Settings, Setting<unknown>]>

const variable = (name: string) => Effect.map(Config.option(Config.String(name)), Option.getOrUndefined)

/** Reads one setting. If its value is not allowed, adds a problem and returns undefined. */
const readOne = (setting: Setting<unknown>, problems: Array<Problem>) =>
  Effect.map(variable(setting.name), (given) => {
    if (given === undefined) return setting.fallback
    const value = setting.read(given.trim())
    if (value === undefined) {
      const reason = setting.explain?.(given.trim())
      const allowed = reason === undefined ? setting.allowed : `${setting.allowed} (${reason})`
      problems.push(problem(setting.name, setting.isSecret === true ? "…" : given, allowed))
    }
    return value
  })

const readAll = Effect.gen(function*() {
  const problems: Array<Problem> = []
  const values: Partial<Record<keyof Settings, unknown>> = {}
  for (const [key, setting] of entries) values[key] = yield* readOne(setting, problems)
  if (problems.length > 0) return yield* new ConfigurationError({ problems })
  return values as Settings
})

/** Finds the wrong values among the settings of another process. It reads none of the files that they name. */
export const checkEach = (env: Readonly<Record<string, string | undefined>>): Promise<ReadonlyArray<Problem>> =>
  readAll.pipe(
    Effect.as([]),
    Effect.catchTag("ConfigurationError", ({ problems }) => Effect.succeed(problems)),
    Effect.provideService(ConfigProvider.ConfigProvider, ConfigProvider.fromEnvRecord(env)),
    Effect.runPromise
  )

/** Reads one setting, for a part that also runs in programs without a whole configuration. */
export const loadOne = Effect.fnUntraced(function*<Key extends keyof Settings>(key: Key) {
  const problems: Array<Problem> = []
  const value = yield* readOne(settings[key] as Setting<unknown>, problems)
  return problems.length > 0 ? yield* new ConfigurationError({ problems }) : value as Settings[Key]
})

/** Finds settings that are valid alone but not together. */
const crossProblems = (values: Settings): Array<Problem> => [
  ...lockProblems(values),
  ...mediaProblems(values),
  ...hasScheme(values.backupTo ?? "") ? backupKeyProblems(values) : []
]

/** Puts the settings of the bucket for backups in the place of those for media. Both have the same roles. */
export const asBackupBucket = <Values extends Settings>(values: Values): Values => ({
  ...values,
  s3Endpoint: values.backupS3Endpoint,
  s3Region: values.backupS3Region,
  s3AccessKeyId: values.backupS3AccessKeyId,
  s3SecretAccessKey: values.backupS3SecretAccessKey,
  s3SessionToken: undefined,
  s3PathStyle: values.backupS3PathStyle
})

/** A bucket for backups needs a whole access key, or a role. */
export const backupKeyProblems = (values: Settings): Array<Problem> =>
  roleKindOf(asBackupBucket(values)) !== undefined ? [] : (["backupS3AccessKeyId", "backupS3SecretAccessKey"] as const)
    .filter((key) => (values[key] ?? "") === "")
    .map((key) => problem(settings[key].name, "", `${settings[key].allowed}, since the backups are in a bucket`))

/** S3 needs a bucket and credentials. */
const mediaProblems = (values: Settings): Array<Problem> => {
  if (values.mediaStore === "folder") return []
  const needed = roleKindOf(values) === undefined
    ? ["s3Bucket", "s3AccessKeyId", "s3SecretAccessKey"] as const
    : ["s3Bucket"] as const
  return needed.filter((key) => (values[key] ?? "") === "").map((key) => {
    const { allowed, name } = settings[key]
    const otherwise = key === "s3AccessKeyId"
      ? `. For the role of an EC2 instance, set ${settings.s3InstanceRole.name}`
      : ""
    return problem(name, "", `${allowed}, since ${settings.mediaStore.name} is s3${otherwise}`)
  })
}

const lockProblems = (values: Settings): Array<Problem> => {
  const { shardLockExpirationMillis: expiration, shardLockRefreshMillis: refresh } = values
  if (expiration >= 2 * refresh) return []
  const least = `at least twice ${settings.shardLockRefreshMillis.name}, ${2 * refresh}`
  return [problem(settings.shardLockExpirationMillis.name, String(expiration), least)]
}

/** Reads the topology. Adds a problem if it is invalid, or if it does not contain this datacenter. */
const readTopology = (values: Settings, problems: Array<Problem>) =>
  Effect.gen(function*() {
    const noteTopology = (error: Topology.TopologyError) =>
      Effect.sync(() => {
        problems.push(problem("TOPOLOGY", values.topology, `${settings.topology.allowed} (${error.reason})`))
        return { datacenters: [] }
      })
    const { datacenters } = yield* Effect.catch(Topology.load(values.topology), noteTopology)
    const own = datacenters.find(({ name }) => name === values.datacenter)
    if (own === undefined && datacenters.length > 0) {
      problems.push(
        problem("DATACENTER", values.datacenter, `one of ${datacenters.map(({ name }) => name).join(", ")}`)
      )
    }
    return { datacenters, own }
  })

/** Reads the link credentials. Returns undefined if there are no other datacenters, or after adding a problem. */
const readLinks = (
  values: Settings,
  own: Topology.Datacenter,
  others: ReadonlyArray<string>,
  problems: Array<Problem>
): Effect.Effect<Links | undefined> =>
  Effect.gen(function*() {
    if (others.length === 0 || own.nats === undefined) return undefined
    const { url: natsUrl } = own.nats
    const note = (reason: string) =>
      Effect.sync(() => {
        const { allowed, name } = settings.linkCredentials
        problems.push(problem(name, values.linkCredentials, `${allowed} (${reason})`))
        return undefined
      })
    const credentials = yield* Effect.catch(LinkCredentials.load(values.linkCredentials, others), note)
    return credentials === undefined ? undefined : { natsUrl, credentials }
  })

const readKeys = (values: Settings, problems: Array<Problem>): Effect.Effect<EncryptionSettings.Keys> =>
  Effect.catch(EncryptionSettings.withFile(values, values.encryptionKeyFile), (reason) => {
    const { allowed, name } = settings.encryptionKeyFile
    problems.push(problem(name, values.encryptionKeyFile, `${allowed} (${reason})`))
    return Effect.succeed(values)
  })

const readGiven = Effect.map(
  Effect.filter(entries, ([, setting]) => Effect.map(variable(setting.name), (given) => given !== undefined)),
  (found) => new Set(found.map(([key]) => key))
)

const withTopology = (values: Settings) =>
  Effect.gen(function*() {
    yield* TlsFiles.warnOfIgnored(values.databaseUrl)
    for (const url of values.databaseReplicaUrls) yield* TlsFiles.warnOfIgnored(url, settings.databaseReplicaUrls.name)
    const problems = crossProblems(values)
    const keys = yield* readKeys(values, problems)
    const { datacenters, own } = yield* readTopology(values, problems)
    if (own === undefined) return yield* new ConfigurationError({ problems })
    const others = datacenters.filter((datacenter) => datacenter !== own).map(({ name }) => name)
    const links = yield* readLinks(values, own, others, problems)
    if (problems.length > 0) return yield* new ConfigurationError({ problems })
    const machines = own.site === undefined ? own.machines : { ...own.machines, isShared: true }
    return { ...values, ...keys, machines, datacenters, links, given: yield* readGiven }
  })

/** Reads the configuration from the `ConfigProvider`, which is the environment by default. */
export const load: Effect.Effect<Configuration, ConfigurationError | Config.ConfigError> = Effect.flatMap(
  readAll,
  withTopology
)

/** Lists all settings for people: name, default, allowed values and purpose. */
export const settingsTable = (): Array<{ name: string; fallback: string; allowed: string; doc: string }> =>
  entries.map(([, { allowed, doc, fallback, name, show }]) => ({ name, fallback: show(fallback), allowed, doc }))

/** Lists the values in effect, without secrets. */
export const valuesTable = (values: Settings): Array<{ name: string; value: string; isDefault: boolean }> =>
  entries.map(([key, { fallback, isSecret, name, show }]) => {
    const isDefault = isDeepStrictEqual(values[key], fallback)
    return { name, value: isSecret === true && !isDefault ? "***" : show(values[key]), isDefault }
  })
