/** Reads the records of OwnRecords.ts, page by page. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { categories } from "@rookery/domain/moderation/Moderation"
import type { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { operation } from "../db/Statement.ts"
import { purposes, states } from "../media/MediaRows.ts"
import type { StoreError } from "../StoreError.ts"
import type { OwnRecord, RecordKind, RecordQuery } from "./OwnRecords.ts"

const iso = (column: string): string => `to_char(${column} AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')`

/** Each selects the rows of the account `$1`, with a unique `cursor`. Ids are texts, since JSON numbers lose digits. */
const selections: Readonly<Record<RecordKind, string>> = {
  notes: `
    SELECT n.target AS cursor, a.username AS account, n.note
    FROM account_notes n JOIN accounts a ON a.id = n.target WHERE n.account = $1 AND n.note <> ''`,
  // Votes of an earlier ballot were for options that an edit has replaced.
  votes: `
    SELECT v.post_id AS cursor, v.post_id::text AS post_id, ARRAY(
      SELECT o.title FROM unnest(q.options) WITH ORDINALITY AS o (title, place)
      WHERE (v.choices >> (o.place - 1)::int) & 1 = 1 ORDER BY o.place
    ) AS choices
    FROM poll_votes v JOIN polls q ON q.post_id = v.post_id AND q.ballot = v.ballot WHERE v.account = $1`,
  // This condition fits no partial index, so it reads the person's own likes. With statistics from before the first
  // reaction, Postgres would read everybody's by post.
  reactions: `
    SELECT post_id AS cursor, post_id::text, emoji FROM likes WHERE account = $1 AND coalesce(emoji, '') <> ''
    UNION ALL SELECT post_id, post_id::text, emoji FROM withheld_reactions WHERE account = $1`,
  announcement_reactions: `
    SELECT announcement AS cursor, announcement::text AS announcement_id, array_agg(name ORDER BY name) AS emoji
    FROM announcement_reactions WHERE account = $1 GROUP BY announcement`,
  reports: `
    SELECT r.id AS cursor, a.username AS account, r.comment, r.posts::text[] AS post_ids, r.rules::text[] AS rule_ids,
      ('{${categories.join(",")}}'::text[])[r.category + 1] AS category, ${iso("r.created_at")} AS created_at
    FROM reports r JOIN accounts a ON a.id = r.target WHERE r.reporter = $1`,
  follow_requests: `
    SELECT r.target AS cursor, a.username AS account, r.reblogs, r.notify, r.languages,
      ${iso("r.created_at")} AS created_at
    FROM follow_requests r JOIN accounts a ON a.id = r.target WHERE r.account = $1`,
  groups: `
    SELECT g.account AS cursor, a.username AS account, coalesce(r.role, 'member') AS role, f.reblogs AS home, f.notify,
      m.last_read_id::text AS last_read_id
    FROM follows f JOIN groups g ON g.account = f.followee JOIN accounts a ON a.id = g.account
    LEFT JOIN group_roles r ON r.group_id = g.account AND r.account = $1
    LEFT JOIN group_markers m ON m.group_id = g.account AND m.account = $1
    WHERE f.follower = $1 AND f.active`,
  acknowledged_posts: `
    SELECT k.marking AS cursor, m.post_id::text, ${iso("k.created_at")} AS created_at
    FROM acknowledgements k JOIN important_posts m ON m.id = k.marking WHERE k.account = $1`,
  former_usernames: "SELECT id AS cursor, username, redirects FROM former_usernames WHERE account = $1",
  muted_conversations: `
    SELECT thread AS cursor, thread::text AS post_id, ${iso("created_at")} AS created_at
    FROM conversation_mutes WHERE account = $1`,
  dismissed_suggestions: `
    SELECT d.target AS cursor, a.username AS account
    FROM dismissed_suggestions d JOIN accounts a ON a.id = d.target WHERE d.account = $1`,
  notification_senders: `
    SELECT r.from_account AS cursor, a.username AS account, r.accepted
    FROM notification_requests r JOIN accounts a ON a.id = r.from_account
    WHERE r.account = $1 AND (r.accepted OR r.dismissed)`,
  unposted_pictures: `
    SELECT id AS cursor,
      coalesce(shown->'clip'->>'key', shown->'file'->>'key',
        (shown->>'stem') || '-original.' || (shown->>'extension')) AS file,
      shown->>'description' AS description, shown->'file'->>'name' AS name, shown->'file'->>'format' AS format
    FROM media WHERE account = $1 AND purpose = ${purposes.post} AND state = ${states.stored}
      AND post_id IS NULL AND expires_at > now()`,
  read_announcements: `
    SELECT announcement AS cursor, announcement::text AS announcement_id FROM announcement_dismissals WHERE account = $1`,
  safety_mode: `SELECT account AS cursor, ${iso("ends_at")} AS ends_at FROM safety_modes WHERE account = $1`,
  sign_up: `
    SELECT account AS cursor, reason, locale, ${iso("created_at")} AS created_at
    FROM sign_ups WHERE account = $1`,
  login_methods: `
    SELECT id AS cursor, kind, name, ${iso("created_at")} AS created_at, ${iso("used_at")} AS used_at
    FROM login_methods WHERE account = $1`,
  active_days: `
    SELECT to_char(m.month, 'YYYYMM')::bigint AS cursor, to_char(m.month, 'YYYY-MM') AS month,
      ARRAY(SELECT n FROM generate_series(1, 31) n WHERE (m.bits >> (n - 1)) & 1 = 1) AS days
    FROM (
      SELECT month, bit_or(days) AS bits FROM (
        SELECT month, days FROM active_days WHERE account = $1
        UNION ALL SELECT month, days FROM app_active_days WHERE account = $1
      ) d GROUP BY month
    ) m`
}

export const ownRecords = (
  sql: SqlClient.SqlClient,
  id: AccountId,
  { after, kind, limit }: RecordQuery
): Effect.Effect<ReadonlyArray<OwnRecord>, StoreError> =>
  operation(
    "AccountStore.records",
    sql.unsafe<OwnRecord>(
      `SELECT cursor, to_jsonb(r) - 'cursor' AS "values" FROM (${selections[kind]}) r
     WHERE cursor > $2 ORDER BY cursor LIMIT $3::int`,
      [id, after, limit]
    )
  )
