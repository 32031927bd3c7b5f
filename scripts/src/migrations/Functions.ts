/**
 * Finds the statements that give a database other functions and triggers. Both versions are read from Postgres'
 * catalog, so only the layout inside a function's body counts as a change.
 */
import { allTables, isOurs } from "@rookery/store/backup/Layout"
import { Data, Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { Definition } from "./FunctionSources.ts"

interface Installed {
  readonly kind: "FUNCTION" | "TRIGGER"
  /** As `DROP` names it. */
  readonly name: string
  /** What `CREATE OR REPLACE` cannot change. A trigger is never replaced, so this is its whole text. */
  readonly signature: string
  readonly text: string
}

/** Leaves out the triggers of replicated tables, which `replicate_table` makes with each table. */
export const installed = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  sql.unsafe<Installed>(`
    SELECT * FROM (
      SELECT 'FUNCTION' AS kind, p.oid::regprocedure::text AS name,
        pg_get_function_arguments(p.oid) || ' ' || pg_get_function_result(p.oid) AS signature,
        rtrim(replace(pg_get_functiondef(p.oid), 'REPLACE FUNCTION public.', 'REPLACE FUNCTION '), E'\\n') AS text
      FROM pg_proc p WHERE ${isOurs("p.oid", "pronamespace")} AND prokind = 'f'
      UNION ALL
      SELECT 'TRIGGER', format('%I ON %I', tgname, relname), text, text
      FROM pg_trigger g JOIN (${allTables}) t ON t.oid = tgrelid, pg_get_triggerdef(g.oid, true) text
      WHERE NOT tgisinternal AND tgfoid NOT IN (SELECT oid FROM pg_proc WHERE proname = 'replicated_changed')
    ) s ORDER BY kind, name COLLATE "C"`))

class InvalidDefinition extends Data.TaggedError("InvalidDefinition")<{ readonly message: string }> {}

/** Functions call each other in any order, so Postgres can check their bodies only when all exist. */
const uncheckedBodies = "SET LOCAL check_function_bodies = off"

/** `gossip_enable` writes each server's machine numbers into these functions, and a migration would lose them. */
const writtenAtRunTime: ReadonlySet<string> = new Set(["home_of(bigint)", "is_remote(bigint)"])

/** What the database would have with only these definitions. It changes nothing. */
const installedFrom = Effect.fnUntraced(
  function*(definitions: ReadonlyArray<Definition>, present: ReadonlyArray<Installed>) {
    const sql = yield* SqlClient.SqlClient
    const create = ({ location, text }: Definition) =>
      Effect.mapError(
        sql.unsafe(text),
        ({ reason }) => new InvalidDefinition({ message: `${location}: ${String(reason.cause)}` })
      )
    const functions = definitions.filter(({ text }) => text.startsWith("CREATE FUNCTION"))
    yield* sql`SAVEPOINT present`
    // Indexes and defaults depend on some functions, so those cannot be dropped.
    yield* sql`CREATE SCHEMA replaced`
    for (const { kind, name } of present) {
      yield* sql.unsafe(kind === "TRIGGER" ? `DROP TRIGGER ${name}` : `ALTER FUNCTION ${name} SET SCHEMA replaced`)
    }
    yield* sql.unsafe(uncheckedBodies)
    yield* Effect.forEach(functions, create)
    yield* Effect.forEach(definitions.filter((one) => !functions.includes(one)), create)
    yield* sql`RESET check_function_bodies`
    for (const { location, text } of functions) {
      yield* create({ location, text: text.replace("CREATE", "CREATE OR REPLACE") })
    }
    const wanted = yield* installed
    yield* sql`ROLLBACK TO present`
    return wanted
  }
)

/** Such a function has no trigger in an empty database. Postgres refuses to drop it where it has one. */
const servesRunTimeTriggers = ({ kind, name, signature }: Installed, all: ReadonlyArray<Installed>): boolean =>
  kind === "FUNCTION" && signature === " trigger" &&
  !all.some(({ kind, text }) => kind === "TRIGGER" && text.includes(`EXECUTE FUNCTION ${name.slice(0, -1)}`))

const lacks = (all: ReadonlyArray<Installed>, key: "signature" | "text") => (one: Installed): boolean =>
  !all.some((other) => other.name === one.name && other[key] === one[key])

/** The statements can run twice, since a developer's database may have an earlier version of the migration. */
export const changesTo = Effect.fnUntraced(function*(definitions: ReadonlyArray<Definition>) {
  const sql = yield* SqlClient.SqlClient
  const present = yield* installed
  const wanted = yield* sql.withTransaction(installedFrom(definitions, present))
  const created = wanted.filter(lacks(present, "text"))
  const dropped = [...present.filter(lacks(wanted, "signature")), ...created.filter(({ kind }) => kind === "TRIGGER")]
  const fixed = [...created, ...dropped].find(({ name }) => writtenAtRunTime.has(name))
  if (fixed !== undefined) {
    return yield* new InvalidDefinition({ message: `${fixed.name} must not change, since gossip_enable replaces it` })
  }
  const inUse = dropped.find((one) => servesRunTimeTriggers(one, present))
  if (inUse !== undefined) {
    const message = `servers may have made triggers for ${inUse.name}: drop it with CASCADE in a migration of its own`
    return yield* new InvalidDefinition({ message })
  }
  const drops = new Set(dropped.toReversed().map(({ kind, name }) => `DROP ${kind} IF EXISTS ${name}`))
  return drops.size + created.length === 0 ? [] : [uncheckedBodies, ...drops, ...created.map(({ text }) => text)]
})
