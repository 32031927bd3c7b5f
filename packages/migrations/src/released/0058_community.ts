/** What a server says about itself: rules, documents, logo, announcements and custom emoji. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const tables = [
  // A deleted rule keeps its row, since reports name it.
  `CREATE TABLE rules (
    id bigint PRIMARY KEY DEFAULT global_id(),
    text text NOT NULL,
    hint text NOT NULL,
    position integer NOT NULL,
    deleted boolean NOT NULL DEFAULT false
  )`,
  // `day` is the date from which a version applies, as in 2026-01-31. `html` is made from the Markdown in `text`.
  `CREATE TABLE documents (
    kind text NOT NULL,
    day text NOT NULL,
    text text NOT NULL,
    html text NOT NULL,
    updated_at timestamptz NOT NULL,
    PRIMARY KEY (kind, day)
  )`,
  // Pictures are in their rows, so they are in every backup and every datacenter. `key` is part of their URLs.
  "CREATE TABLE logo_files (name text PRIMARY KEY, key text NOT NULL, bytes bytea NOT NULL)",
  `CREATE TABLE custom_emoji (
    shortcode text PRIMARY KEY,
    key text NOT NULL,
    category text,
    visible_in_picker boolean NOT NULL,
    still bytea NOT NULL,
    animated bytea
  )`,
  `CREATE TABLE announcements (
    id bigint PRIMARY KEY DEFAULT global_id(),
    text text NOT NULL,
    starts_at timestamptz,
    ends_at timestamptz,
    updated_at timestamptz NOT NULL
  )`,
  `CREATE TABLE announcement_reactions (
    announcement bigint NOT NULL,
    account bigint NOT NULL,
    name text NOT NULL,
    created_at timestamptz NOT NULL DEFAULT clock_timestamp(),
    PRIMARY KEY (announcement, account, name)
  )`,
  "CREATE INDEX announcement_reactions_account ON announcement_reactions (account)",
  "CREATE INDEX custom_emoji_key ON custom_emoji (key)",
  // Only the datacenter that owns the account has these.
  `CREATE TABLE announcement_dismissals (
    account bigint NOT NULL REFERENCES accounts (id) ON DELETE CASCADE,
    announcement bigint NOT NULL,
    PRIMARY KEY (account, announcement)
  )`
]

const replicated = ["rules", "documents", "logo_files", "custom_emoji", "announcements", "announcement_reactions"]
  .map((name) => `SELECT replicate_table('${name}')`)

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach([...tables, ...replicated], (text) => sql.unsafe(text), { discard: true })
)
