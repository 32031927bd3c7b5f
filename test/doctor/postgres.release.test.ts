/** The doctor on Postgres servers that are set up wrongly. */
import { assert, it } from "@effect/vitest"
import * as Migrate from "@rookery/cluster/programs/Migrate"
import { Context, Effect, Layer } from "effect"
import * as PgBouncer from "../postgres/PgBouncer.ts"
import * as PostgresGroup from "../postgres/PostgresGroup.ts"
import { examine, listen } from "./Examine.ts"

const { queryAt, withDatabase } = PostgresGroup

class Servers extends Context.Service<Servers, PostgresGroup.Group>()("Servers") {}

const group = Layer.effect(Servers, PostgresGroup.start({ standbys: ["s1"] }))

let count = 0

/** A new database that belongs to a new role without special rights. */
const create = Effect.fnUntraced(function*(databaseOptions = "", roleOptions = "") {
  const { primary } = yield* Servers
  const name = `app${++count}`
  yield* primary.query(`CREATE ROLE ${name} LOGIN PASSWORD 'hunter22' ${roleOptions}`)
  yield* primary.query(`CREATE DATABASE ${name} OWNER ${name} ${databaseOptions}`)
  const url = `postgres://${name}:hunter22@127.0.0.1:${primary.port}/${name}`
  return { name, url, asAdmin: (text: string) => queryAt(withDatabase(primary.url, name), text) }
})

const lineFor = (name: string, url: string, env = {}) =>
  Effect.map(examine({ DATABASE_URL: url, ...env }), ({ line }) => line(name))

/** With all three URLs, the doctor expects a cluster. */
const asCluster = Effect.map(
  listen((socket) => socket.destroy()),
  (port) => ({ REDIS_URL: `redis://127.0.0.1:${port}`, NATS_URL: `nats://127.0.0.1:${port}` })
)

it.layer(group, { excludeTestServices: true })("the doctor on Postgres", (test) => {
  test.effect("passes an empty database, and leaves it empty", () =>
    Effect.gen(function*() {
      const { asAdmin, url } = yield* create()
      const { failures, line } = yield* examine({ DATABASE_URL: url })
      assert.isEmpty(failures)
      assert.match(line("Postgres schema"), /^ok .*empty/)
      assert.match(line("Postgres durability"), /^warning .*fsync is off.*→ set fsync = on/)
      assert.match(line("Encryption of secrets"), /^warning .*no key.*→ set ENCRYPTION_KEY/)
      assert.match(line("Round trip"), /^warning .*no server runs yet/)
      assert.isEmpty(yield* asAdmin("SELECT FROM pg_class WHERE relnamespace = 'public'::regnamespace"))
      const { primary } = yield* Servers
      yield* PostgresGroup.until(
        primary.holds("NOT EXISTS (SELECT FROM pg_stat_activity WHERE application_name = 'rookery doctor')")
      )
    }))

  test.effect("names a wrong password or database, and skips the rest", () =>
    Effect.gen(function*() {
      const { url } = yield* create()
      const { failures, line } = yield* examine({ DATABASE_URL: url.replace("hunter22", "hunter33") })
      assert.lengthOf(failures, 1)
      assert.match(failures[0]!, /Postgres connection .*→ correct the user or the password in DATABASE_URL/)
      assert.strictEqual(line("Postgres limits"), 'skipped Postgres limits needs "Postgres connection"')
      assert.match(line("WebSockets"), /^skipped .*"Postgres connection"/)
      assert.match(yield* lineFor("Postgres connection", `${url}x`), /^failure .*→ create the database/)
    }))

  test.effect("judges TLS", () =>
    Effect.gen(function*() {
      const { url } = yield* create()
      assert.match(yield* lineFor("Postgres connection", `${url}?sslmode=require`), /^failure .*no TLS.*agree on TLS/)
      const named = `${url.replace("127.0.0.1", "db.invalid")}?hostaddr=127.0.0.1`
      assert.match(yield* lineFor("Postgres TLS", named), /^warning .*sslmode=prefer.*→ add sslmode=verify-full/)
      assert.match(
        yield* lineFor("Postgres TLS", `${named}&sslmode=allow`),
        /^warning .*sslmode=allow.*→ in DATABASE_URL, write sslmode=verify-full instead/
      )
    }))

  test.effect("refuses an old version, another encoding and missing rights", () =>
    Effect.gen(function*() {
      const { asAdmin, name, url } = yield* create(
        "ENCODING 'LATIN1' LOCALE 'C' LOCALE_PROVIDER libc TEMPLATE template0"
      )
      yield* asAdmin(`ALTER DATABASE ${name} OWNER TO rookery`)
      const { line } = yield* examine({ DATABASE_URL: url })
      assert.match(line("Postgres encoding"), /^failure .*LATIN1.*→ create one with CREATE DATABASE/)
      assert.include(line("Postgres permissions"), `→ run ALTER DATABASE ${name} OWNER TO ${name}`)
      // There is no older server here, so this one claims to be one.
      yield* asAdmin(`CREATE FUNCTION public.current_setting(name text) RETURNS text RETURN CASE name
        WHEN 'server_version_num' THEN '160004' WHEN 'server_version' THEN '16.4' ELSE pg_catalog.current_setting(name) END`)
      yield* asAdmin(`ALTER DATABASE ${name} SET search_path = public, pg_catalog`)
      assert.match(yield* lineFor("Postgres version", url), /^failure .*version 16.4.*→ upgrade it/)
    }))

  test.effect("counts the connections that the role may have", () =>
    Effect.gen(function*() {
      const { url } = yield* create("", "CONNECTION LIMIT 30")
      assert.match(yield* lineFor("Postgres limits", url), /^ok .*30 connections are available; the process needs 12/)
      assert.match(
        yield* lineFor("Postgres limits", url, { DATABASE_POOL_MAX: "29" }),
        /^failure .*needs 31 → raise max_connections/
      )
      assert.match(yield* lineFor("Postgres limits", url, yield* asCluster), /^warning .*for 2 processes.*need 60/)
    }))

  test.effect("finds a pooler's mode and its limit", () =>
    Effect.gen(function*() {
      const { url } = yield* create()
      const small = { DATABASE_URL: yield* PgBouncer.start(url, ["default_pool_size = 6"]) }
      const { line } = yield* examine(small)
      assert.strictEqual(line("Postgres pooler"), "ok Postgres pooler in session mode")
      assert.match(line("Postgres limits"), /^failure .*the pooler gives 6 connections.*default_pool_size/)
      assert.isEmpty((yield* examine({ ...small, DATABASE_POOL_MAX: "4" })).failures)
      const shared = yield* PgBouncer.start(url, ["pool_mode = transaction"])
      assert.match(yield* lineFor("Postgres pooler", shared), /^failure .*→ set pool_mode = session/)
    }))

  test.effect("compares the schema and the shards", () =>
    Effect.gen(function*() {
      const { asAdmin, url } = yield* create()
      assert.match(yield* lineFor("Postgres schema", url, yield* asCluster), /^warning .*empty → run .* migrate/)
      yield* Migrate.on(url, { attemptsMax: 1, pauseMillis: 0 }, 131)
      assert.match(yield* lineFor("Postgres schema", url), /^failure .*→ set SHARDS_PER_GROUP=131/)
      const shards = { SHARDS_PER_GROUP: "131" }
      assert.match(yield* lineFor("Postgres schema", url, shards), /^ok Postgres schema \d{4}_/)
      yield* asAdmin("INSERT INTO rookery_migrations (migration_id, name) VALUES (9999, 'later')")
      assert.match(yield* lineFor("Postgres schema", url, shards), /^failure .*→ start the newer version/)
    }))

  test.effect("tells primaries, standbys and replicas apart", () =>
    Effect.gen(function*() {
      const { primary, standbys: [standby] } = yield* Servers
      assert.match(yield* lineFor("Postgres writes", standby!.url), /^failure .*standby → name the primary/)
      const closed = yield* listen((socket) => socket.destroy())
      const away = primary.url.replace(`:${primary.port}`, `:${closed}`)
      const { line } = yield* examine({
        DATABASE_URL: PostgresGroup.urlOfAll([standby!, primary, { ...primary, port: closed }]),
        DATABASE_REPLICA_URLS: [standby!.url, primary.url, away].join(" ")
      })
      assert.match(line("Postgres writes"), /^ok/)
      assert.include(line("Postgres hosts"), `warning Postgres hosts 127.0.0.1:${closed}: `)
      assert.match(line("Replica 1"), /^ok .*up to date/)
      assert.match(line("Replica 2"), /^failure .*not a standby → name only streaming standbys/)
      assert.match(line("Replica 3"), /^failure .*→ start Postgres, or correct DATABASE_REPLICA_URLS/)
    }))

  test.effect("fails while a synchronous standby is missing", () =>
    Effect.gen(function*() {
      const { primary } = yield* Servers
      yield* primary.set({ synchronous_standby_names: "gone" })
      assert.match(
        yield* lineFor("Postgres writes", primary.url),
        /^failure .*→ start them, or change synchronous_standby/
      )
    }))
})
