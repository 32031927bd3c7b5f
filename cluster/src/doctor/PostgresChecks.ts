/** Checks Postgres and its replicas. Each check has connections of its own, and writes nothing. */
import * as CertificateChecks from "@rookery/config/CertificateChecks"
import type { Configuration } from "@rookery/config/Load"
import * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Client from "@rookery/store/db/Client"
import * as Hosts from "@rookery/store/db/connections/Hosts"
import {
  refuseNewerSchema,
  requireSchema,
  SchemaMismatch,
  schemaOf,
  shardCountSetting
} from "@rookery/store/db/Migrate"
import * as ServerChecks from "@rookery/store/db/ServerChecks"
import { requireVersion } from "@rookery/store/db/ServerVersion"
import * as Replicas from "@rookery/store/replicas/Replicas"
import { Effect, Redacted, Result, type Scope } from "effect"
import { SqlClient } from "effect/sql"
import { addressOf, whatToDo } from "../dependencies/AwaitDependency.ts"
import * as DatabaseLock from "../dependencies/DatabaseLock.ts"
import * as Derive from "../programs/Derive.ts"
import { type Check, clientName, failure, type Finding, type Group, ok, warning } from "./Check.ts"
import * as ConnectionLimits from "./ConnectionLimits.ts"
import * as Encryption from "./Encryption.ts"
import * as MachineChecks from "./MachineChecks.ts"
import * as UpgradeChecks from "./UpgradeChecks.ts"

export type Query<A = Finding> = Effect.Effect<A, unknown, SqlClient.SqlClient | Scope.Scope>

export const on = <A>(url: string, query: Query<A>): Effect.Effect<A, unknown> =>
  Effect.provide(Effect.scoped(query), Client.operatorLayer({ url: Redacted.make(url), applicationName: clientName }))

/** Whether a single process or a member of a cluster runs on the database. */
export const isServed = Effect.zipWith(
  DatabaseLock.singleProcessSession,
  DatabaseLock.memberSessions,
  (single, members) => single !== undefined || members.size > 0
)

const connectionName = "Postgres connection"
const versionName = "Postgres version"
export const poolerName = "Postgres pooler"

const advise = (reason: string): string =>
  /too many (clients|connections)|connection slots/.test(reason)
    ? ConnectionLimits.advice
    : whatToDo(reason, "Postgres", "DATABASE_URL")

const setting = (name: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql<{ value: string }>`SELECT current_setting(${name}) AS value`).pipe(
    Effect.map(([row]) => row!.value)
  )

/** Runs a check that programs also run at their start. */
const shared = (check: typeof ServerChecks.requireUtf8, otherwise: Query, bad = failure): Query =>
  check.pipe(
    Effect.as(undefined),
    Effect.catchTag("ServerUnsuitable", ({ advice, problem }) => Effect.succeed(bad(problem, advice))),
    Effect.flatMap((found) => found === undefined ? otherwise : Effect.succeed(found))
  )

const fine = (message: string): Query => Effect.succeed(ok(message))

/** The messages of these errors are a problem, a colon, and what to do. */
const fromMessage = ({ message }: Error, bad = failure): Effect.Effect<Finding> => {
  const colon = message.indexOf(": ")
  return Effect.succeed(bad(message.slice(0, colon), message.slice(colon + 2)))
}

const version: Query = Effect.andThen(requireVersion, Effect.map(setting("server_version"), ok)).pipe(
  Effect.catchTag("ServerTooOld", (error) => fromMessage(error))
)

/** It goes by the URL: behind a pooler, the server knows only the pooler's connection. */
const tlsOf = (url: PostgresUrl.PostgresUrl, where: string): Finding => {
  const gap = CertificateChecks.gapOf(url)
  if (gap !== undefined) return warning(gap.problem, `in ${where}, ${gap.fix}`)
  const { mode, rootCert } = url.tls
  if (mode.startsWith("verify") || (mode === "require" && rootCert !== undefined)) {
    return ok("encrypted, and the certificate is checked")
  }
  if (CertificateChecks.isOnThisMachine(url)) return Encryption.local
  return warning(
    `sslmode=${mode} allows connections without TLS`,
    `add sslmode=verify-full and sslrootcert to ${where}, unless nobody else can read this network`
  )
}

/** A host that refuses Rookery would otherwise show only in a failover. */
const everyHost = Effect.fnUntraced(function*(url: PostgresUrl.PostgresUrl) {
  const problemsOf = (host: PostgresUrl.Host) =>
    Effect.match(Hosts.open({ url: { ...url, hosts: [host] }, applicationName: clientName, settings: {} }, "any"), {
      onSuccess: () => [],
      onFailure: (error) => [`${PostgresUrl.describeHost(host)}: ${reasonOf(error)}`]
    })
  const problems = (yield* Effect.forEach(url.hosts, problemsOf, { concurrency: "unbounded" })).flat()
  return problems.length === 0
    ? ok(`all ${url.hosts.length} let Rookery in`)
    : warning(problems.join("; "), `Rookery could not follow a failover there: ${advise(problems[0]!)}`)
})

/** The pool of a server also sets its limits, which an operator's pool does not. */
const sessions = (url: string): Query =>
  ConnectionLimits.hasPooler.pipe(
    Effect.provide(Client.layer({ url: Redacted.make(url), maxConnections: 1, applicationName: clientName })),
    Effect.map((hasPooler) => ok(hasPooler ? "in session mode" : "none"))
  )

const durability: Query = Effect.gen(function*() {
  for (const name of ["fsync", "synchronous_commit"]) {
    if ((yield* setting(name)) !== "off") continue
    return warning(`${name} is off, so a crash can lose acknowledged writes`, `set ${name} = on`)
  }
  const standbys = yield* setting("synchronous_standby_names")
  const commit = yield* setting("synchronous_commit")
  if (standbys === "") return ok("commits wait for the disk; there is no synchronous standby")
  return commit === "local"
    ? warning("synchronous_commit is local, so a failover can lose acknowledged writes", "set synchronous_commit = on")
    : ok(`commits wait for the standbys ${standbys}`)
})

/** Compares the settings with those that the first start has stored. */
const storedSettings = Effect.fnUntraced(function*(configuration: Configuration, isCluster: boolean) {
  const sql = yield* SqlClient.SqlClient
  const given = {
    [shardCountSetting]: configuration.shardsPerGroup,
    ...isCluster && Derive.clusterWideSettings(configuration)
  }
  const rows = yield* sql<{ name: string; value: string }>`SELECT name, value FROM cluster_settings`
  for (const [key, value] of Object.entries(given)) {
    const stored = rows.find(({ name }) => name === key)?.value
    if (stored === undefined || stored === String(value)) continue
    const name = key === shardCountSetting ? "SHARDS_PER_GROUP" : key
    return failure(`${name} is ${value}, but the database has ${stored}`, `set ${name}=${stored}`)
  }
  return undefined
})

const schema = (configuration: Configuration, isCluster: boolean): Query =>
  Effect.gen(function*() {
    const found = yield* schemaOf
    const conflict = found === undefined ? undefined : yield* storedSettings(configuration, isCluster)
    if (conflict !== undefined) return conflict
    yield* refuseNewerSchema
    // The single process migrates by itself.
    if (isCluster) yield* requireSchema
    if (found === undefined) return ok("the database is empty; the first start creates the tables")
    return yield* shared(ServerChecks.requireNumbersLeft, fine(found), warning)
  }).pipe(
    Effect.catchIf(
      (error) => error instanceof SchemaMismatch,
      (error) => fromMessage(error, isCluster ? warning : failure)
    )
  )

const replicaChecks = (primaryUrl: string, url: string, index: number): Group => {
  const name = `Replica ${index + 1}`
  const where = "DATABASE_REPLICA_URLS"
  const judge = ({ kind, reason }: Effect.Success<ReturnType<typeof Replicas.check>>): Finding => {
    const message = `${addressOf(url)}: ${reason}`
    if (kind === "ready") return ok(message)
    if (kind === "lagging") {
      return warning(message, "it gets no reads until it has caught up: check its load and its replay")
    }
    return failure(
      message,
      kind === "unreachable"
        ? whatToDo(reason, "Postgres", where)
        : `name only streaming standbys of DATABASE_URL in ${where}`
    )
  }
  const tls = tlsOf(Result.getOrThrow(PostgresUrl.parse(url)), where)
  return [
    { name, needs: [versionName], advise, run: on(primaryUrl, Effect.map(Replicas.check(Redacted.make(url)), judge)) },
    { name: `${name} TLS`, needs: [name], advise, run: Effect.succeed(tls) }
  ]
}

export const make = (configuration: Configuration, url: string, isCluster: boolean): ReadonlyArray<Group> => {
  const parsed = Result.getOrThrow(PostgresUrl.parse(url))
  const check = (name: string, query: Query, need = versionName): Check => ({
    name,
    needs: [need],
    advise,
    run: on(url, query)
  })
  const login = Effect.flatMap(
    SqlClient.SqlClient,
    (sql) => sql<{ role: string; name: string }>`SELECT current_user::text AS role, current_database()::text AS name`
  ).pipe(Effect.map(([row]) => ok(`database ${row!.name} at ${addressOf(url)}, as ${row!.role}`)))
  const limits = Effect.flatMap(
    isServed,
    (served) =>
      ConnectionLimits.check({
        url,
        poolMax: configuration.databasePoolMax,
        isCluster,
        isServed: served,
        isCell: configuration.links !== undefined
      })
  )
  const primary = [
    { name: connectionName, advise, run: on(url, login) },
    ...(parsed.hosts.length > 1 ? [check("Postgres hosts", everyHost(parsed), connectionName)] : []),
    check("Postgres TLS", Effect.succeed(tlsOf(parsed, "DATABASE_URL")), connectionName),
    check(versionName, version, connectionName),
    check(poolerName, shared(ServerChecks.requireSessions, sessions(url))),
    check("Postgres encoding", shared(ServerChecks.requireUtf8, fine("UTF8"))),
    check("Postgres permissions", shared(ServerChecks.requireRights, fine("may create and change tables"))),
    check("Postgres grants", shared(ServerChecks.requirePrivateTables, fine("none to other roles"), warning)),
    check("Postgres writes", shared(ServerChecks.requireWrites, fine("it is a primary that takes writes"))),
    check("Postgres durability", durability),
    check("Postgres limits", limits, poolerName),
    check("Postgres schema", schema(configuration, isCluster), "Postgres permissions"),
    ...configuration.links === undefined ? [] : [check("Topology", UpgradeChecks.staleProcesses, "Postgres schema")],
    check("Feature level", UpgradeChecks.featureLevel, "Postgres schema"),
    check("Machine numbers", MachineChecks.check(configuration), "Postgres schema")
  ]
  return [primary, ...configuration.databaseReplicaUrls.map((replica, i) => replicaChecks(url, replica, i))]
}
