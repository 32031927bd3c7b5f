/**
 * Makes a separate database for each test that needs one.
 *
 * The first test migrates a template database. Each test gets a copy of it, which takes about 30 ms. The copy is
 * dropped when the scope closes. The templates stay until the test server ends. Their names contain a hash of the
 * migrations, so a server can stay while the migrations change, and can serve several checkouts.
 */
import { PgClient } from "@effect/sql-pg"
import { Effect, Redacted, type Scope } from "effect"
import { Reactivity } from "effect/reactivity"
import type { SqlError } from "effect/sql"
import { createHash, randomBytes } from "node:crypto"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"

export interface Options<E> {
  /** The server's URL with a superuser, from `inject("postgresUrl")`. */
  readonly serverUrl: string
  /**
   * The template's name: at most 30 lower-case letters, digits and `_`. Always use the same `migrate` with the same
   * name.
   */
  readonly template: string
  /** Creates the schema in an empty database. Must close its connections before it ends. */
  readonly migrate: (url: string) => Effect.Effect<unknown, E>
}

const fromTemplate = <E>(serverUrl: string, template: (sql: PgClient.PgClient) => Effect.Effect<string, E>) =>
  Effect.suspend(() => {
    const database = `test_${randomBytes(8).toString("hex")}`
    const create = onServer(
      serverUrl,
      (sql) => Effect.flatMap(template(sql), (name) => sql`CREATE DATABASE ${sql(database)} TEMPLATE ${sql(name)}`)
    )
    const drop = onServer(serverUrl, (sql) => sql`DROP DATABASE IF EXISTS ${sql(database)} WITH (FORCE)`)
    return Effect.as(Effect.acquireRelease(create, () => Effect.orDie(drop)), databaseUrl(serverUrl, database))
  })

/** Makes a database and returns its URL. Needs the real clock, so use it in `it.live` and in hooks. */
export const make = <E>(options: Options<E>): Effect.Effect<string, E | SqlError.SqlError, Scope.Scope> =>
  fromTemplate(options.serverUrl, (sql) => Effect.as(prepareTemplate(sql, options), templateName(options)))

/** Copies a database that has no connections, and returns the URL of the copy. */
export const copy = (serverUrl: string, url: string) =>
  fromTemplate(serverUrl, () => Effect.succeed(new URL(url).pathname.slice(1)))

const migrations = fileURLToPath(new URL("../../migrations/src", import.meta.url))

const hashOfMigrations = (): string => {
  const hash = createHash("sha256")
  const files = readdirSync(migrations, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".ts"))
    .sort()
  for (const name of files) hash.update(name).update(readFileSync(join(migrations, name)))
  return hash.digest("hex").slice(0, 8)
}

let schema: string | undefined

const templateName = (options: { readonly template: string }): string =>
  `template_${options.template}_${schema ??= hashOfMigrations()}`

const databaseUrl = (serverUrl: string, database: string): string => {
  const url = new URL(serverUrl)
  url.pathname = `/${database}`
  return url.href
}

/**
 * Makes the template if it does not exist. Test files run in several processes, so an advisory lock ensures that only
 * one makes it. It gets its final name after the migration, so a failed migration leaves no broken template.
 */
const prepareTemplate = <E>(sql: PgClient.PgClient, options: Options<E>) => {
  const name = templateName(options)
  const draft = `${name}_draft`
  const build = Effect.gen(function*() {
    const found = yield* sql`SELECT 1 FROM pg_database WHERE datname = ${name}`
    if (found.length > 0) return
    yield* sql`DROP DATABASE IF EXISTS ${sql(draft)} WITH (FORCE)`
    yield* sql`CREATE DATABASE ${sql(draft)}`
    yield* options.migrate(databaseUrl(options.serverUrl, draft))
    yield* sql`ALTER DATABASE ${sql(draft)} RENAME TO ${sql(name)}`
  })
  return Effect.acquireUseRelease(
    sql`SELECT pg_advisory_lock(hashtext(${name}))`,
    () => build,
    () => Effect.orDie(sql`SELECT pg_advisory_unlock(hashtext(${name}))`)
  )
}

/** Runs statements on a single connection, since advisory locks belong to a connection. */
const onServer = <A, E>(url: string, use: (sql: PgClient.PgClient) => Effect.Effect<A, E>) =>
  Effect.scoped(Effect.flatMap(PgClient.make({ url: Redacted.make(url), maxConnections: 1 }), use)).pipe(
    Effect.provide(Reactivity.layer)
  )
