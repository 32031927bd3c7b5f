/** A new table or column fails here until the catalogue has it, and erasure and moves do what that says (I22). */
import { assert, inject, it } from "@effect/vitest"
import * as OwnData from "@rookery/datacenters/moves/OwnData"
import * as SplitRules from "@rookery/datacenters/split/data/Rules"
import { AccountId } from "@rookery/domain/ids/Ids"
import { removeAccount } from "@rookery/store/accounts/AccountRemoval"
import * as Catalog from "@rookery/store/catalog/Catalog"
import { sweepLeftovers } from "@rookery/store/moderation/Leftovers"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { readFileSync } from "node:fs"
import { movedKeys } from "./MovedKeys.ts"
import * as SampleRows from "./SampleRows.ts"

const database = Layer.unwrap(
  Effect.map(TestCluster.database(inject("postgresUrl")), (url) => TestCluster.stores(url, "erasure test"))
)

const withoutText = ["bigint", "integer", "smallint", "boolean", "real", "date", "timestamp with time zone", "xid8"]
const namesOfPeople = ["account", "accounts", "actor", "author", "email", "follower", "ip", "owner", "username"]

const nameOf = ({ name, table }) => `${table}.${name}`
const erasureOf = (table) => Catalog.tables[table].erasure
const ownerOf = (table) => Catalog.tables[table].owner
const tableNames = Object.keys(Catalog.tables)
const personalColumns = Catalog.entries.flatMap(({ personal }) => personal)
const describedColumns = Catalog.entries.flatMap(({ name, personal, technical }) =>
  [...personal.map(({ column }) => column), ...technical].map((column) => `${name}.${column}`)
)

const person = 1
const successor = 2

/** Values that constraints or the selections of a move need. */
const special = {
  accounts: { no: 9000, role: "'moderator'", remote: "false", gone: "false" },
  account_roles: { role: "'moderator'" },
  markers: { timeline: 0 },
  scheduled_posts: { review: "'approved'" },
  write_keys: { key: "'x:1:sample'" }
}

/** Gives the person a row in each of these tables. */
const fill = Effect.fnUntraced(function*(tables) {
  const sql = yield* SqlClient.SqlClient
  const columns = yield* SampleRows.readColumns
  yield* sql.unsafe(`
    INSERT INTO accounts (id, shard, username, username_key)
    VALUES (${successor}, 1, 'successor', 'successor'), (${SampleRows.sampleId}, 1, 'other', 'other')`)
  for (const table of tables) yield* SampleRows.insert(columns, table, { ...special[table], [ownerOf(table)]: person })
  return sql
})

const hasRows = (table, column = ownerOf(table)) =>
  SqlClient.SqlClient.use((sql) =>
    Effect.map(sql.unsafe(`SELECT FROM ${table} WHERE ${column} = ${person}`), (rows) => rows.length > 0)
  )

it.live("the catalogue has every column once, and says how each table about people is erased", () =>
  Effect.gen(function*() {
    const columns = yield* SampleRows.readColumns
    assert.deepStrictEqual(describedColumns.toSorted(), columns.map(nameOf).sort(), "see packages/store/src/catalog")
    const aboutPeople = columns.filter(({ name, refersToAccounts, table }) =>
      refersToAccounts || namesOfPeople.includes(name) || Catalog.tables[table].personal.length > 0
    )
    const unerased = aboutPeople.filter(({ table }) => erasureOf(table) === undefined)
    assert.deepStrictEqual(unerased.map(nameOf).sort(), ["graph_runs.accounts", "mail_server.username"])
    const texts = columns.filter(({ type }) => !withoutText.includes(type.replace("[]", "")))
    assert.deepStrictEqual(texts.filter(({ table }) => erasureOf(table) === "onlyIds").map(nameOf), [])
    assert.includeMembers(tableNames, tableNames.flatMap((table) => erasureOf(table)?.erasedWith ?? []))
  }).pipe(Effect.provide(database)))

it.live("what the catalogue says about keys and indexes is true", () =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const indexes = yield* sql`
      SELECT indrelid::regclass::text AS "table", indisunique AND indpred IS NULL AS "isUnique", indpred IS NOT NULL AS "isPartial",
        ARRAY(SELECT pg_get_indexdef(indexrelid, n, true) FROM generate_series(1, indnkeyatts) n) AS columns FROM pg_index`
    const numbered = yield* sql`
      SELECT table_name || '.' || column_name FROM information_schema.columns
      WHERE is_identity = 'YES' OR column_default ~ 'nextval|global_id'`.values
    const withoutIndex = Catalog.entries.flatMap(({ inSteps, name }) =>
      inSteps.filter(([column, next = column, condition]) =>
        !indexes.some(({ columns, isPartial, table }) =>
          table === name && columns[0] === column && columns.slice(0, 2).includes(next) &&
          isPartial === (condition !== undefined)
        )
      ).map((index) => `${name}: ${index.join()}`)
    )
    assert.deepStrictEqual(withoutIndex, [])

    // A page ends after a value of `order`, so rows that share that value would be lost.
    const paged = Catalog.entries.filter(({ file, name }) => OwnData.tables.has(name) || (file && !file.select))
    const ambiguous = paged.filter(({ name, order, owner }) =>
      !numbered.flat().includes(`${name}.${order}`) &&
      !indexes.some(({ columns, isUnique, table }) =>
        table === name && isUnique && columns.every((column) => column === owner || column === order)
      )
    )
    // All lists travel as one row. Only one marker moves. A post has one key.
    assert.sameMembers(ambiguous.map(({ name }) => name), ["lists", "markers", "write_keys"])

    const named = Catalog.entries.flatMap(({ keptUnder = {}, name, parent }) => [
      ...Object.keys(keptUnder).map((column) => `${name}.${column}`),
      ...parent ? [`${parent[0]}.id`, `${name}.${parent[1]}`] : []
    ])
    assert.includeMembers(describedColumns, named)
  }).pipe(Effect.provide(database)))

it("a table of an account's rows says what a move does with them, unless the new account can start without", () => {
  const withoutRule = Catalog.entries.filter(({ owner, personal }) => owner && personal.length === 0)
  const fresh = `account_removals account_roles app_undos attributions authors for_you_lists for_you_rankings
    for_you_seen for_you_seen_parts group_events group_joins inviter_follows mail_progress past_limits post_mentions
    private_mentions readers sign_up_decisions`
  assert.includeMembers(Catalog.wordsOf(fresh), withoutRule.map(({ name }) => name))
})

it.live("every table has a rule for a split", () =>
  Effect.gen(function*() {
    const rules = yield* SqlClient.SqlClient.use(SplitRules.read)
    assert.deepStrictEqual(rules.filter(({ split }) => split === undefined), [], "see `split` in catalog/Table.ts")
  }).pipe(Effect.provide(database)))

it("the manual names each exception to erasure", () => {
  const manual = readFileSync(new URL("../../docs/community/deletion.md", import.meta.url), "utf8")
  const exceptions = tableNames.flatMap((table) => erasureOf(table)?.keptAs ?? [])
  assert.deepStrictEqual(exceptions.filter((words) => !manual.includes(words)), [])
})

it.live("deleting an account deletes the rows that the catalogue says", () =>
  Effect.gen(function*() {
    const tables = tableNames.filter(ownerOf)
    const sql = yield* fill(tables)
    const withRows = Effect.filter(tables, (table) => hasRows(table))
    assert.deepStrictEqual(yield* withRows, tables)
    yield* removeAccount(sql, AccountId.make(BigInt(person)))
    yield* sweepLeftovers(sql, 100)
    assert.deepStrictEqual(yield* withRows, [])
  }).pipe(Effect.provide(database)))

it.live("the steps of a deletion find rows with negative numbers, as imported likes leave in notifications", () =>
  Effect.gen(function*() {
    const sql = yield* fill(["accounts"])
    const columns = yield* SampleRows.readColumns
    const steps = Catalog.entries.flatMap(({ inSteps, name }) => inSteps.map((index) => [name, ...index]))
    for (const [n, [table, column, next = column, condition = ""]] of steps.entries()) {
      const given = { id: n + 1, active: String(!condition.startsWith("NOT")), [next]: -n - 1, [column]: person }
      yield* SampleRows.insert(columns, table, { ...table === "follows" && { follower: 100 + n }, ...given })
    }
    const withRows = Effect.filter(steps, ([table, column]) => hasRows(table, column))
    assert.deepStrictEqual(yield* withRows, steps)
    yield* removeAccount(sql, AccountId.make(BigInt(person)))
    assert.deepStrictEqual(yield* withRows, [])
  }).pipe(Effect.provide(database)))

it.live("the sweep deletes the rows that a deleted account has in replicated tables and in notifications", () =>
  Effect.gen(function*() {
    const sql = yield* fill(["accounts"])
    const columns = yield* SampleRows.readColumns
    yield* removeAccount(sql, AccountId.make(BigInt(person)))
    const replicated = yield* sql`SELECT DISTINCT tgrelid::regclass::text FROM pg_trigger WHERE tgname = 'replicated'`
      .values
    const tables = [...replicated.flat().filter(ownerOf), "notifications"]
    for (const table of tables) {
      yield* SampleRows.insert(columns, table, { ...special[table], [ownerOf(table)]: person })
    }
    yield* SampleRows.insert(columns, "notifications", { id: -1, account: successor })
    yield* sweepLeftovers(sql, 100)
    assert.deepStrictEqual(yield* Effect.filter(tables, (table) => hasRows(table)), [])
    assert.lengthOf(yield* sql`SELECT FROM notifications`, 1)
  }).pipe(Effect.provide(database)))

it.live("a move has the tables and keys that release 0.11 sends and reads", () =>
  Effect.gen(function*() {
    const sql = yield* fill(OwnData.tables.keys())
    for (const [table, keys] of Object.entries(movedKeys)) {
      const [row] = yield* sql.unsafe(OwnData.tables.get(table).read, [BigInt(person)])
      assert.sameMembers(Object.keys(row), Catalog.wordsOf(`place ${keys}`), table)
    }
  }).pipe(Effect.provide(database)))

it.live("a move copies exactly the personal columns that the catalogue says", () =>
  Effect.gen(function*() {
    const sql = yield* fill(OwnData.tables.keys())
    const copied = []
    for (const [table, { read, write }] of OwnData.tables) {
      const owner = ownerOf(table)
      const [page] = yield* sql.unsafe(`SELECT jsonb_agg(r)::text AS json FROM (${read}) r`, [BigInt(person)])
      // Both accounts are in one database here, so unique values must leave first.
      const [before] = yield* SampleRows.withoutTriggers(
        sql.unsafe(`DELETE FROM ${table} t WHERE ${owner} = ${person} RETURNING to_jsonb(t) AS row`)
      )
      yield* Effect.replicateEffect(sql.unsafe(write, [BigInt(successor), page.json]), 2)
      const after = yield* sql.unsafe(`SELECT to_jsonb(t) AS row FROM ${table} t WHERE ${owner} = ${successor}`)
      assert.lengthOf(after, 1, table)
      const isCopied = (column) =>
        column === owner || JSON.stringify(before.row[column]) === JSON.stringify(after[0].row[column])
      copied.push(...personalColumns.filter((one) => one.table === table && isCopied(one.column)))
    }
    const namesOf = (columns) => columns.map(({ column, table }) => `${table}.${column}`).sort()
    assert.deepStrictEqual(namesOf(copied), namesOf(personalColumns.filter(({ move }) => move === "copied")))
  }).pipe(Effect.provide(database)))
