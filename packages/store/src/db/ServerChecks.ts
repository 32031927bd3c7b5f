/**
 * Checks that a Postgres server has what Rookery needs. Each fails with `ServerUnsuitable`, and changes no data. Run
 * them on an `operatorLayer`. `ServerVersion` checks the version.
 */
import { Effect, Schema } from "effect"
import { SqlClient, type SqlConnection, type SqlError } from "effect/sql"
import { isOurs } from "../backup/Layout.ts"
import * as Durability from "./connections/Durability.ts"
import * as Hosts from "./connections/Hosts.ts"
import { sessionOf } from "./connections/PooledClient.ts"
import * as Session from "./connections/Session.ts"

export class ServerUnsuitable extends Schema.TaggedError<ServerUnsuitable>()("ServerUnsuitable", {
  problem: Schema.String,
  /** What to change. */
  advice: Schema.String
}) {
  override get message(): string {
    return `${this.problem}: ${this.advice}`
  }
}

type Check = Effect.Effect<void, ServerUnsuitable | SqlError.SqlError, SqlClient.SqlClient>

const unsuitable = (problem: string, advice: string) => Effect.fail(new ServerUnsuitable({ problem, advice }))

/** The collation of names exists only for UTF-8. */
export const requireUtf8: Check = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ encoding: string }>`SELECT current_setting('server_encoding') AS encoding`
  if (row!.encoding === "UTF8") return
  return yield* unsuitable(
    `the database has the encoding ${row!.encoding}, and Rookery needs UTF8`,
    "create one with CREATE DATABASE rookery ENCODING 'UTF8' LOCALE 'C' TEMPLATE template0"
  )
})

/** Migrations and new partitions create and change tables. */
export const requireRights: Check = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<
    { role: string; database: string; schema: string; mayCreate: boolean; owner: string | null }
  >`
    SELECT quote_ident(current_user) AS role, quote_ident(current_database()) AS database,
      quote_ident(coalesce(current_schema(), 'public')) AS schema,
      coalesce(has_schema_privilege(current_schema(), 'CREATE'), false) AS "mayCreate",
      (SELECT relowner::regrole::text FROM pg_class
       WHERE oid = to_regclass('rookery_migrations') AND NOT pg_has_role(relowner, 'USAGE')) AS owner`
  const { database, mayCreate, owner, role, schema } = row!
  if (!mayCreate) {
    return yield* unsuitable(
      `the role ${role} may not create tables in the schema ${schema}`,
      `run ALTER DATABASE ${database} OWNER TO ${role}, or in that database GRANT ALL ON SCHEMA ${schema} TO ${role}`
    )
  }
  if (owner === null) return
  return yield* unsuitable(
    `Rookery's tables belong to ${owner}, so the role ${role} cannot change them`,
    `name ${owner} in DATABASE_URL, or run GRANT ${owner} TO ${role}`
  )
})

/** Shorter than an attempt to reach a server at the start. */
const confirmMillisMax = 2_000

/** The server is a primary, and its synchronous standbys, if any, have all commits so far. */
export const requireWrites: Check = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const session = sessionOf(yield* sql.reserve)
  const state = yield* Session.stateOf(session)
  const reason = Hosts.objection("read-write", state)
  if (reason !== undefined) return yield* unsuitable(reason, "name the primary in DATABASE_URL, or all servers")
  if (!state.isSynchronous) return
  yield* Effect.timeoutOrElse(Durability.awaitStandbys(session), {
    duration: confirmMillisMax,
    orElse: () => unsuitable(Durability.unconfirmed, "start them, or change synchronous_standby_names")
  })
}).pipe(Effect.scoped)

const backendOf = (connection: SqlConnection.Connection) =>
  Effect.map(connection.executeValuesUnprepared("SELECT pg_backend_pid()", []), ([row]) => row![0])

const sharedSessions = unsuitable(
  "a pooler in transaction or statement mode is in front of Postgres, and Rookery's locks and limits need whole sessions",
  "set pool_mode = session, or connect to Postgres directly"
)

/**
 * Each connection has a server process of its own. A pooler that shares them either gives two connections the same one,
 * or gives one connection another while the first is busy.
 */
export const requireSessions: Check = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const one = yield* sql.reserve
  const first = yield* backendOf(one)
  // A pooler tells its clients process ids of its own.
  if (first === sessionOf(one).driver.processId) return
  const other = yield* sql.reserve
  const seen = new Set([first, yield* backendOf(other)])
  for (const [busy, free] of [[one, other], [other, one]] as const) {
    if (seen.size !== 2) break
    const before = yield* backendOf(free)
    yield* Effect.catchIf(
      busy.executeUnprepared("BEGIN", [], undefined),
      () => !sessionOf(busy).isUsable(),
      () => sharedSessions
    )
    const held = yield* backendOf(busy)
    if (held === before || (yield* backendOf(free)) !== before) return yield* sharedSessions
    seen.add(held).add(before)
    yield* busy.executeUnprepared("ROLLBACK", [], undefined)
  }
  if (seen.size !== 2 || (yield* backendOf(one)) !== first) return yield* sharedSessions
}).pipe(Effect.scoped)

/** No 32-bit sequence has used nine tenths of its numbers. One of them numbers the accounts. */
export const requireNumbersLeft: Check = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ name: string; left: bigint }>`
    SELECT sequencename::text AS name, max_value - last_value AS left FROM pg_sequences
    WHERE schemaname = current_schema() AND data_type = 'integer'::regtype AND last_value > max_value * 0.9`
  if (row === undefined) return
  return yield* unsuitable(
    `the sequence ${row.name} has only ${row.left} numbers left`,
    "when they are used up, its table takes no new rows; see Limits in docs/operations/postgres.md"
  )
})

/**
 * No other role has a grant on the tables, or gets one on new tables. Supabase grants all to `anon`, the role of its
 * public API.
 */
export const requirePrivateTables: Check = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const rows = yield* sql<{ role: string; owner: string; schema: string; inAllSchemas: boolean }>`
    WITH own AS (SELECT oid FROM pg_namespace WHERE nspname = current_schema()), lists AS (
      SELECT relacl AS acl, relowner AS owner, false AS global FROM pg_class
      WHERE ${
        sql.literal(isOurs("oid", "relnamespace"))
      } AND relkind IN ('r', 'p', 'v', 'm') AND pg_has_role(relowner, 'USAGE')
      UNION ALL
      SELECT defaclacl, defaclrole, defaclnamespace = 0 FROM pg_default_acl
      WHERE defaclobjtype = 'r' AND pg_get_userbyid(defaclrole) = current_user AND defaclnamespace IN (0, (TABLE own))
    )
    SELECT coalesce(quote_ident(rolname), 'PUBLIC') AS role, quote_ident(current_user) AS owner,
      quote_ident(current_schema()) AS schema, bool_or(global) AS "inAllSchemas"
    FROM lists CROSS JOIN aclexplode(acl) LEFT JOIN pg_roles r ON r.oid = grantee
    WHERE grantee <> owner AND (grantee = 0 OR NOT rolsuper AND rolname <> current_user)
    GROUP BY 1 ORDER BY 1`
  if (rows.length === 0) return
  const { owner, schema } = rows[0]!
  const roles = rows.map(({ role }) => role).join(", ")
  const scopes = [` IN SCHEMA ${schema}`, ...rows.some(({ inAllSchemas }) => inAllSchemas) ? [""] : []]
  const statements = [
    `REVOKE ALL ON ALL TABLES IN SCHEMA ${schema} FROM ${roles};`,
    ...scopes.map((scope) => `ALTER DEFAULT PRIVILEGES FOR ROLE ${owner}${scope} REVOKE ALL ON TABLES FROM ${roles};`)
  ]
  return yield* unsuitable(
    `other roles (${roles}) have access to Rookery's tables, which hold private posts and password hashes`,
    `unless these roles need tables of this schema, run ${statements.join(" ")}`
  )
})
