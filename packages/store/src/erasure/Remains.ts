/** Finds what this datacenter still has under the id of a post, an account or a group. */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect, Schema } from "effect"
import { SqlClient } from "effect/sql"
import { allTables } from "../backup/Layout.ts"
import * as Catalog from "../catalog/Catalog.ts"
import { type Stored, texts } from "../db/Statement.ts"
import { unusedHours } from "../media/AttachmentStore.ts"
import { states } from "../media/MediaRows.ts"
import type { MediaStore } from "../media/MediaStore.ts"
import { groupOf } from "../posts/AudienceSql.ts"
import { hasContent } from "./PostErasure.ts"

/** Counting stops here. */
export const countMax = 100

export const Remains = Schema.Struct({
  /** `isKept` marks the exceptions of docs/community/deletion.md. */
  found: Schema.Array(
    Schema.Struct({ place: Schema.String, what: Schema.String, count: Schema.Int, isKept: Schema.Boolean })
  ),
  /** In milliseconds since 1970. */
  deletedAt: Schema.NullOr(Schema.Finite)
})
export type Remains = typeof Remains.Type

export interface Stores {
  /** Without it, only the rows of `media` tell of files. A row outlasts its files. */
  readonly objects: MediaStore["Service"] | undefined
  /** How many of these posts the cache of remote posts has. */
  readonly countCopies?: ((ids: ReadonlyArray<PostId>) => Stored<number>) | undefined
}

/** `rows` follows `SELECT FROM`, and has the id as `$1`. */
type Probe = readonly [place: string, what: string, isKept: boolean, rows: string]

const deletedPosts = "posts p WHERE (p.id = $1 OR p.author = $1) AND p.deleted_at IS NOT NULL"
const ofDeletedPosts = (table: string, column = "post_id"): string =>
  `${table} WHERE ${column} IN (SELECT p.id FROM ${deletedPosts})`

/** A deleted post's attachments no longer name it. Their expiry follows from the time of the deletion. */
const media = `(SELECT objects FROM media WHERE account = $1 OR post_id = $1
  UNION ALL SELECT m.objects FROM posts p JOIN media m ON m.account = p.author WHERE p.id = $1 AND (
    m.expires_at = p.deleted_at + interval '${unusedHours} hours'
    OR m.state = ${states.expired} AND m.expires_at BETWEEN p.deleted_at AND p.deleted_at + interval '1 minute')) m`

const written: ReadonlyArray<Probe> = [
  ["accounts", "not deleted, or being erased", false, "accounts WHERE id = $1 AND NOT gone"],
  ["accounts", "tombstone", true, "accounts WHERE id = $1 AND gone"],
  [
    "posts",
    "not deleted",
    false,
    `posts p WHERE (id = $1 OR author = $1 OR ${groupOf("p")} = $1) AND deleted_at IS NULL`
  ],
  ["posts", "content", false, `${deletedPosts} AND ${hasContent}`],
  ["posts", "tombstone", true, `${deletedPosts} AND NOT ${hasContent}`],
  ["post_erasures", "waits for its erasure", false, ofDeletedPosts("post_erasures")],
  [
    "post_erasures",
    "a post of the group waits for its erasure",
    false,
    `post_erasures e JOIN posts p ON p.id = e.post_id WHERE EXISTS (SELECT FROM groups WHERE account = $1) AND ${
      groupOf("p")
    } = $1`
  ],
  ["erasure_backlog", "the group's posts may be in it", false, "erasure_backlog, groups WHERE account = $1"],
  ["post_search", "words", false, ofDeletedPosts("post_search")],
  ["past_chunks", "archived text", false, ofDeletedPosts("past_loose", "id")],
  ["media", "attachment or picture", false, media],
  ["groups", "rules", false, "groups WHERE account = $1 AND rules <> ''"],
  [
    "personal_invitations",
    "address and name",
    false,
    "personal_invitations JOIN invitation_uses USING (invitation) WHERE account = $1"
  ],
  ["gossip_outbox", "not sent yet", false, "gossip_outbox WHERE key = $1"],
  [
    "report_evidence",
    "evidence",
    true,
    "report_evidence WHERE item = $1 OR report IN (SELECT id FROM reports WHERE target = $1)"
  ],
  [
    "write_keys",
    "request key, or an app's id",
    true,
    "write_keys WHERE post_id = $1 AND account = (SELECT author FROM posts WHERE id = $1)"
  ]
]

const idColumns = ["account", "author", "follower", "group_id", "owner", "post_id", "reporter", "target"]
const covered = ["groups", "media", "post_erasures", "post_search", "posts"]

/** Every other table in which an index begins with such an id. So a later feature's table is asked too. */
const fromIndexes = (sql: SqlClient.SqlClient) =>
  Effect.map(
    sql<{ table: string; column: string; rows: string; hasText: boolean }>`
      SELECT DISTINCT t.relname::text AS "table", a.attname::text AS "column", format('%I WHERE %I', t.relname, a.attname) AS rows,
        EXISTS (SELECT FROM pg_attribute WHERE attrelid = t.oid
          AND atttypid = ANY('{text,text[],json,jsonb,bytea,tsvector,inet}'::regtype[])) AS "hasText"
      FROM (${sql.literal(allTables)}) t JOIN pg_index i ON i.indrelid = t.oid AND i.indpred IS NULL
      JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = i.indkey[0] AND a.atttypid = 'bigint'::regtype
      WHERE a.attname::text = ANY(${texts(idColumns)}) AND t.relname::text <> ALL(${texts(covered)}) ORDER BY 1, 2`,
    (all) =>
      all.map(({ column, hasText, rows, table }): Probe => {
        const why = hasText ? Catalog.tables[table]?.keptUnder?.[column] : "ids and numbers"
        return [table, why ?? "content", why !== undefined, `${rows} = $1`]
      })
  )

export const of = Effect.fnUntraced(function*(id: bigint, { countCopies, objects }: Stores) {
  const sql = yield* SqlClient.SqlClient
  const probes = [...written, ...yield* fromIndexes(sql)]
  const counts = probes.map(([, , , rows]) => `(SELECT count(*)::int FROM (SELECT FROM ${rows} LIMIT ${countMax}) r)`)
  const [row] = yield* sql.unsafe<
    { counts: Array<number>; keys: Array<string>; posts: Array<PostId>; deletedAt: Date | null }
  >(
    `SELECT ARRAY[${counts.join()}] AS counts, ARRAY(SELECT unnest(objects) FROM ${media} LIMIT ${countMax}) AS keys,
      ARRAY(SELECT $1 UNION (SELECT id FROM ${deletedPosts} ORDER BY deleted_at DESC LIMIT ${countMax - 1})) AS posts,
      greatest((SELECT deleted_at FROM posts WHERE id = $1), (SELECT max(retired_at) FROM retired_usernames WHERE account = $1),
        (SELECT disabled_at FROM accounts WHERE id = $1 AND gone)) AS "deletedAt"`,
    [id]
  )
  const files = objects === undefined ? [] : yield* Effect.filter(
    row!.keys,
    (key) => Effect.map(objects.get(key, { start: 0, end: 0 }), (file) => file?.bytes.destroy() !== undefined),
    { concurrency: 8 }
  )
  const found = [
    ...probes.map(([table, what, isKept], i) => ({
      place: `Postgres, ${table}`,
      what,
      isKept,
      count: row!.counts[i]!
    })),
    { place: "media store", what: "file", isKept: false, count: files.length },
    { place: "Redis", what: "cached post", isKept: false, count: countCopies ? yield* countCopies(row!.posts) : 0 }
  ]
  const remains: Remains = {
    found: found.filter(({ count }) => count > 0),
    deletedAt: row!.deletedAt?.getTime() ?? null
  }
  return remains
})
