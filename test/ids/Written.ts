/** Records each account, post, picture and secret that a database gets, also if it is deleted again. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Secrets from "@rookery/front/features/auth/Secrets"
import * as Catalog from "@rookery/store/catalog/Catalog"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import crypto from "node:crypto"
import { syncBuiltinESMExports } from "node:module"

/** The tables with ids that tell their owner, each with the column that names the account. */
const withIds = { accounts: "id", posts: "author", media: "account" }

/** The tables of an account that store a hash. A new one is checked as soon as it is in the catalogue. */
const withHashes = Object.fromEntries(Catalog.entries.flatMap(({ name, owner, personal, technical }) => {
  const columns = [...technical, ...personal.map(({ column }) => column)]
  return owner !== undefined && columns.some((column) => column.endsWith("_hash")) ? [[name, owner]] : []
}))

/** Until the scope closes, collects the secrets that this process hashes, by their hashes. */
export const watchSecrets = Effect.acquireRelease(
  Effect.sync(() => {
    const [{ hash }, secrets] = [crypto, new Map<string, string>()]
    crypto.hash = (algorithm, data, encoding) => {
      const digest = hash(algorithm, data, encoding)
      if (typeof data === "string" && Secrets.isSecret(data)) secrets.set(digest, data)
      return digest
    }
    syncBuiltinESMExports()
    return { hash, secrets }
  }),
  ({ hash }) =>
    Effect.sync(() => {
      crypto.hash = hash
      syncBuiltinESMExports()
    })
).pipe(Effect.map(({ secrets }) => secrets))

export const watchRows = SqlClient.SqlClient.use((sql) =>
  Effect.forEach([
    "CREATE SCHEMA test",
    "CREATE TABLE test.written (name text, row jsonb)",
    `CREATE FUNCTION test.note() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
       INSERT INTO test.written SELECT TG_ARGV[0], jsonb_object_agg(key, value) FROM jsonb_each_text(to_jsonb(NEW));
       RETURN NULL;
     END $$`,
    ...Object.keys({ ...withIds, ...withHashes }).map((name) =>
      `CREATE TRIGGER note AFTER INSERT ON ${name} FOR EACH ROW EXECUTE FUNCTION test.note('${name}')`
    )
  ], (statement) => sql.unsafe(statement))
)

const machineOf = (id: string): number => Snowflake.machineOf(BigInt(id))

/** Returns the kinds of things that this datacenter's accounts got, and those that have the wrong machine number. */
export const check = Effect.fnUntraced(function*(accountMachines: ReadonlyArray<number>, secrets: Map<string, string>) {
  const sql = yield* SqlClient.SqlClient
  const [kinds, wrong] = [new Set<string>(), new Set<string>()]
  const note = (kind: string, isRight: boolean) => {
    kinds.add(kind)
    if (!isRight) wrong.add(kind)
  }
  const owners = { ...withIds, ...withHashes }
  const rows = yield* sql`
    SELECT name, row FROM test.written, CAST(row ->> (${JSON.stringify(owners)}::text::jsonb ->> name) AS bigint) owner
    WHERE owner > 0 AND NOT is_remote(owner)`
  for (const { name, row } of rows) {
    const machine = machineOf(row[owners[name]])
    const kind = [name, row.purpose ?? row.step ?? (row.repost_of ? "repost" : [])].flat().join(" ")
    if (name in withIds) note(kind, machineOf(row.id) === machine && accountMachines.includes(machine))
    // `holder_hash` is that of the browser's cookie, which it has from before the log-in.
    for (const [column, value] of Object.entries(row)) {
      const isSecret = column.endsWith("_hash") && column !== "holder_hash" && secrets.has(value)
      if (isSecret) note(kind, Secrets.machineOf(secrets.get(value)) === machine)
    }
  }
  return { kinds: [...kinds].sort(), wrong: [...wrong].sort() }
})
