/**
 * Copies a person's profile, settings and private data to the successor. Rows travel as JSON that Postgres writes and
 * reads.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { markerTimelines } from "@rookery/domain/notifications/Notification"
import * as Secrets from "@rookery/store/secrets/Secrets"
import { Effect } from "effect"
import * as MoveRequests from "../messages/requests/MoveRequests.ts"
import * as ApplyAccounts from "../postgres/ApplyAccounts.ts"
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

const rowsOf = (table: string): string => `jsonb_populate_recordset(NULL::${table}, $2::text::jsonb) WITH ORDINALITY i`
const listed = (columns: ReadonlyArray<string>, prefix = ""): string =>
  columns.map((column) => `, ${prefix}${column}`).join("")

const plain = (table: string, place: string, columns: ReadonlyArray<string>): Table => ({
  read: `SELECT ${place} AS place ${listed(columns)} FROM ${table} WHERE account = $1`,
  write: `INSERT INTO ${table} (account ${listed(columns)}) SELECT $1 ${listed(columns)} FROM ${
    rowsOf(table)
  } ON CONFLICT DO NOTHING`
})

const bothNumbers = { account_no: "a.no", target_no: "t.no" }

/** Rows about other accounts. `numbers` has the columns with local numbers, which differ in each datacenter. */
const aboutOthers = (
  table: string,
  place: string,
  columns: ReadonlyArray<string>,
  numbers: Readonly<Record<string, string>>
): Table => ({
  read: plain(table, place, ["target", ...columns]).read,
  write: `
    INSERT INTO ${table} (account, target ${listed([...Object.keys(numbers), ...columns])})
    SELECT a.id, t.id ${listed(Object.values(numbers))} ${listed(columns, "i.")}
    FROM ${
      rowsOf(table)
    } JOIN accounts t ON t.id = i.target JOIN accounts a ON a.id = $1 ORDER BY i.ordinality ON CONFLICT DO NOTHING`
})

const profileColumns =
  `password_hash, proven_email, display_name, note, locked, bot, discoverable, fields, default_privacy, default_sensitive, default_language,
  default_quote_policy, custom,
  avatar, header, indexable, hide_collections, show_media, show_media_replies, show_featured, avatar_description, header_description, attribution_domains`

const profile: Table = {
  read: `SELECT 1 AS place, ${profileColumns} FROM accounts WHERE id = $1`,
  write: `UPDATE accounts SET (${profileColumns}) = (SELECT ${profileColumns} FROM ${rowsOf("accounts")}) WHERE id = $1`
}

/** A bookmark may arrive before its post does. Fronts look up no viewer state for a post that they know as untouched. */
const bookmarks: Table = {
  read: plain("bookmarks", "id", ["post_id"]).read,
  write: `
    WITH made AS (${plain("bookmarks", "id", ["post_id"]).write} RETURNING post_id)
    INSERT INTO post_counts AS c (post_id, bookmarks) SELECT post_id, 1 FROM made ORDER BY post_id
    ON CONFLICT (post_id) DO UPDATE SET bookmarks = c.bookmarks + 1
    RETURNING log_cache_change('post', c.post_id::text)::text`
}

/** The ids that apps gave the account's posts. Other request keys last only a day. */
const requestKeys = plain("write_keys", "post_id", ["key", "post_id"])
const externalIds: Table = { ...requestKeys, read: `${requestKeys.read} AND key LIKE 'x:%'` }

/** Notifications stay with the former account, so their marker would mean nothing to the successor. */
const allMarkers = plain("markers", "1", ["timeline", "last_read_id", "version", "updated_at"])
const homeMarker: Table = {
  ...allMarkers,
  read: `${allMarkers.read} AND timeline = ${markerTimelines.indexOf("home")}`
}

const senders = plain("notification_requests", "id", ["from_account", "accepted"])
const acceptedSenders: Table = { ...senders, read: `${senders.read} AND accepted` }

/** All lists are one row, since they get new ids and replace those of an earlier run. */
const lists: Table = {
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
}

/** What moves, by the name of its table. */
export const tables: ReadonlyMap<string, Table> = new Map(Object.entries<Table>({
  accounts: profile,
  login_methods: plain("login_methods", "id", [
    "kind",
    "secret",
    "name",
    "public_key",
    "handle",
    "counter",
    "created_at",
    "used_at"
  ]),
  blocks: aboutOthers("blocks", "id", [], bothNumbers),
  mutes: aboutOthers("mutes", "id", ["notifications", "expires_at"], bothNumbers),
  endorsements: aboutOthers("endorsements", "id", [], bothNumbers),
  account_notes: aboutOthers("account_notes", "target", ["note"], {}),
  dismissed_suggestions: aboutOthers("dismissed_suggestions", "id", [], { target_no: "t.no" }),
  filters: plain("filters", "1", ["version", "list"]),
  followed_tags: plain("followed_tags", "id", ["tag"]),
  featured_tags: plain("featured_tags", "id", ["tag"]),
  conversation_mutes: plain("conversation_mutes", "thread", ["thread", "created_at"]),
  notification_policies: plain("notification_policies", "1", [
    "not_following",
    "not_followers",
    "new_accounts",
    "private_mentions",
    "limited_accounts"
  ]),
  announcement_dismissals: plain("announcement_dismissals", "announcement", ["announcement", "text_hash"]),
  acknowledgements: plain("acknowledgements", "marking", ["marking", "created_at"]),
  for_you_controls: plain("for_you_controls", "1", ["strangers", "languages"]),
  for_you_less: plain("for_you_less", "id", ["post_id", "author", "tags"]),
  mail_choices: plain("mail_choices", "1", ["mentions", "messages", "follow_requests", "groups", "digest", "language"]),
  presence_hidden: plain("presence_hidden", "1", []),
  presence_shown: plain("presence_shown", "1", []),
  safety_modes: plain("safety_modes", "1", ["ends_at"]),
  markers: homeMarker,
  group_markers: plain("group_markers", "group_id", ["group_id", "last_read_id"]),
  notification_requests: acceptedSenders,
  write_keys: externalIds,
  bookmarks,
  lists
}))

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
