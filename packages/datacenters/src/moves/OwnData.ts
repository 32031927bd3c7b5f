/**
 * Copies a person's profile, settings and private data to the successor. Rows travel as JSON that Postgres writes and
 * reads.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type * as Catalog from "@rookery/store/catalog/Catalog"
import * as Secrets from "@rookery/store/secrets/Secrets"
import { Effect } from "effect"
import * as MoveRequests from "../messages/requests/MoveRequests.ts"
import * as ApplyAccounts from "../postgres/ApplyAccounts.ts"
import * as Columns from "./Columns.ts"
import * as Step from "./Step.ts"

interface Table {
  /**
   * Selects the rows of the account `$1`. `place` is a positive number that orders them. A field `target` names another
   * account.
   */
  readonly read: string
  /** Writes the rows in the JSON text `$2` for the account `$1`. Must be safe to repeat. */
  readonly write: string
}

const rowsOf = (table: string): string => `jsonb_populate_recordset(NULL::${table}, $2::text::jsonb) WITH ORDINALITY r`

const plain = (table: Catalog.Entry): Table => {
  const { moved, name, order = "1", owner } = table
  const target = Columns.isAboutOthers(table) ? "JOIN accounts t ON t.id = r.target" : ""
  return {
    read: `SELECT ${[`${order} AS place`, ...Columns.copied(table)].join()} FROM ${name}
      WHERE ${owner} = $1 AND (${moved?.where ?? "true"})`,
    write: `${Columns.insert(table)} FROM ${rowsOf(name)} ${target} JOIN accounts a ON a.id = $1
      ORDER BY r.ordinality ON CONFLICT DO NOTHING`
  }
}

const profile = (table: Catalog.Entry): Table => {
  const columns = Columns.copied(table).join()
  return {
    ...plain(table),
    write: `UPDATE accounts SET (${columns}) = (SELECT ${columns} FROM ${rowsOf("accounts")}) WHERE id = $1`
  }
}

/** A bookmark may arrive before its post does. Fronts look up no viewer state for a post that they know as untouched. */
const bookmarks = (table: Catalog.Entry): Table => ({
  ...plain(table),
  write: `
    WITH made AS (${plain(table).write} RETURNING post_id)
    INSERT INTO post_counts AS c (post_id, bookmarks) SELECT post_id, 1 FROM made ORDER BY post_id
    ON CONFLICT (post_id) DO UPDATE SET bookmarks = c.bookmarks + 1
    RETURNING log_cache_change('post', c.post_id::text)::text`
})

/** All lists are one row, since they get new ids and replace those of an earlier run. */
const lists = (): Table => ({
  read: `
    SELECT 1 AS place, ARRAY(
      SELECT to_jsonb(l) || jsonb_build_object('members', ARRAY(SELECT jsonb_build_object('target', account) FROM list_members m WHERE list = l.id ORDER BY m.id))
      FROM lists l WHERE owner = $1 ORDER BY id) AS lists`,
  write: `
    WITH earlier AS (DELETE FROM lists WHERE owner = $1), given AS MATERIALIZED (
      SELECT nextval(pg_get_serial_sequence('lists', 'id')) AS id, *
      FROM jsonb_to_recordset($2::text::jsonb->0->'lists') AS l (title text, replies smallint, exclusive boolean, members jsonb)
    ), made AS (
      INSERT INTO lists (id, owner, title, replies, exclusive) OVERRIDING SYSTEM VALUE SELECT id, $1, title, replies, exclusive FROM given
    )
    INSERT INTO list_members (list, account, account_no, owner, exclusive)
    SELECT l.id, t.id, t.no, $1, l.exclusive FROM given l, jsonb_to_recordset(l.members) AS m (target bigint) JOIN accounts t ON t.id = m.target`
})

/** In a datacenter of 0.11, a row in `presence_hidden` overrides this one, and is sent first. */
const presence = (table: Catalog.Entry): Table => ({
  ...plain(table),
  write: `INSERT INTO presence_shown SELECT $1 FROM ${rowsOf(table.name)}
    WHERE NOT EXISTS (SELECT FROM presence_hidden WHERE account = $1) ON CONFLICT DO NOTHING`
})

const special: Readonly<Record<string, typeof plain>> = {
  accounts: profile,
  bookmarks,
  lists,
  presence_shown: presence
}

/** What moves, by the name of its table. */
export const tables: ReadonlyMap<string, Table> = new Map(
  Columns.tables.map((table) => [table.name, (special[table.name] ?? plain)(table)])
)

/** A part fits into a request as Base64. The largest page has about 1 MB: all lists, each of them full. */
const partBytesMax = 45_000
const pageBytesMax = 8 * 1024 * 1024

const write = Effect.fnUntraced(function*(context: Step.StepContext, successor: AccountId, name: string, json: string) {
  const { invalidations, sql } = context
  const table = tables.get(name)
  if (table === undefined) return yield* Effect.fail(`its version cannot store ${name}`)
  const rows = yield* sql<
    { id: AccountId }
  >`SELECT DISTINCT id::bigint FROM jsonb_path_query(${json}::text::jsonb, '$.**.target') id`
  const targets = rows.map(({ id }) => id)
  yield* ApplyAccounts.ensure(sql, context, targets)
  yield* sql.unsafe(table.write, [successor, yield* Secrets.sealRows(sql, name, json)])
  if (name !== "blocks") return
  for (const target of targets) yield* sql`SELECT gossip_tell_window(${target}, ${successor}, true)`
  invalidations.push(Step.relationsChanged(targets))
})

/** Collects the parts of a page, and writes it with the last one. */
export const receive = Step.make(
  MoveRequests.data,
  Effect.fnUntraced(function*(context, part) {
    const { sql } = context
    if ((yield* Step.lockArrival(sql, part)).isOpen) return yield* Effect.fail("the new account is in use already")
    if (part.offset > pageBytesMax) return yield* Effect.fail(`a page of ${part.table} is too large`)
    const [page] = yield* sql<{ json: string | null }>`
    UPDATE account_moves SET received = substr(received, 1, ${part.offset}::int) || ${part.bytes}::bytea WHERE former = ${part.former}
    RETURNING CASE WHEN ${part.isLast} THEN convert_from(received, 'UTF8') END AS json`
    if (page!.json !== null) yield* write(context, part.successor, part.table, page!.json)
    // Secrets must not stay here in plain text. Their pages have a single part, so a repeated request does not need
    // `received`.
    if (part.isLast && part.offset === 0) {
      yield* sql`UPDATE account_moves SET received = '' WHERE former = ${part.former}`
    }
    return {}
  })
)

/** Sends all tables to the datacenter `to`. */
export const copy = Effect.fnUntraced(function*(context: Step.MoveContext, move: Step.Move, to: number) {
  for (const [table, { read }] of tables) {
    for (let after = 0n;;) {
      const [page] = yield* context.sql.unsafe<{ json: string; last: bigint }>(
        `
        SELECT jsonb_agg(r ORDER BY place)::text AS json, max(place)::bigint AS last
        FROM (SELECT * FROM (${read}) r WHERE place > $2 ORDER BY place LIMIT ${MoveRequests.pageMax}) r HAVING count(*) > 0`,
        [move.former, after]
      )
      if (page === undefined) break
      const bytes = new TextEncoder().encode(yield* Secrets.openRows(context.sql, table, page.json))
      for (let offset = 0; offset < bytes.length; offset += partBytesMax) {
        const end = offset + partBytesMax
        yield* receive.at(context, to, {
          ...move,
          table,
          offset,
          bytes: bytes.subarray(offset, end),
          isLast: end >= bytes.length
        })
      }
      after = page.last
    }
  }
})
