/**
 * Holds the rows of an export in temporary tables, from however many cells they come. It replaces Rookery's ids by the
 * app's, drops what refers to something that the file will not have, and sorts by nothing that an import changes.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { float8s, int8s, texts } from "../db/Statement.ts"
import * as Scratch from "./Scratch.ts"
import { type Kind, kinds, type Staged } from "./Staging.ts"

export interface Collected extends Pick<Staged, "at" | "data" | "id"> {
  readonly account: AccountId
  /** As in `ExportRows.Place`. */
  readonly key: string
  readonly replyTo: string | null
}

export interface Exported
  extends Partial<Pick<Staged, "group" | "id" | "other" | "otherPerson" | "person" | "visibility">>
{
  readonly at: number | null
  readonly data: string
  /** It is a reply, but the file does not have the post above it. */
  readonly isOrphan?: boolean
}

/** A post that may have pictures. */
export interface Pictured extends Exported {
  /** The row's `ctid`, which needs no index. */
  readonly place: string
}

const columns =
  'account bigint, key text COLLATE "C", reply_to text COLLATE "C", id text COLLATE "C", at float8, data text'

const withAuthors = "(collected_post q JOIN collected_person b ON b.account = q.account)"

const hidden = (kind: "block" | "mute"): string => `
  SELECT a.id AS person, b.id AS other, NULL AS at, r.data FROM collected_${kind} r
  JOIN collected_person a USING (account) JOIN collected_person b ON b.account::text = r.key ORDER BY a.id, r.at`

/** Each has the columns of `Exported`. `a` is the person whose row it is. */
const queries: Record<Kind, string> = {
  person: "SELECT id, at, data FROM collected_person ORDER BY at, id",
  follow: `
    SELECT a.id AS person, b.id AS other, r.at, r.data FROM collected_follow r JOIN collected_person a USING (account)
    JOIN collected_person b ON b.account::text = r.key ORDER BY r.at, a.id, b.id`,
  group: "SELECT id, at, data FROM collected_group ORDER BY at, id",
  member: `
    SELECT a.id AS person, g.id AS "group", r.at, r.data FROM collected_member r JOIN collected_person a USING (account)
    JOIN collected_group g ON g.account::text = r.key ORDER BY r.at, a.id, g.id`,
  ban: `
    SELECT b.id AS person, g.id AS "group", NULL AS at, r.data FROM collected_ban r JOIN collected_group g USING (account)
    JOIN collected_person b ON b.account::text = r.key ORDER BY g.id, r.at`,
  feed_follow: `
    SELECT a.id AS person, NULL AS at, r.data FROM collected_feed_follow r JOIN collected_person a USING (account)
    ORDER BY a.id, r.at`,
  post: `
    SELECT r.id, a.id AS person, q.id AS other, b.id AS "otherPerson", r.at, r.data,
      r.reply_to IS NOT NULL AND q.id IS NULL AS "isOrphan"
    FROM collected_post r JOIN collected_person a USING (account) LEFT JOIN ${withAuthors} ON q.key = r.reply_to
    ORDER BY r.at, a.id, r.id`,
  like: `
    SELECT a.id AS person, q.id AS other, b.id AS "otherPerson", NULL AS at, r.data
    FROM collected_like r JOIN collected_person a USING (account) JOIN ${withAuthors} ON q.key = r.key
    ORDER BY a.id, r.at`,
  repost: `
    SELECT a.id AS person, q.id AS other, b.id AS "otherPerson", r.at, r.data
    FROM collected_repost r JOIN collected_person a USING (account) JOIN ${withAuthors} ON q.key = r.key
    ORDER BY r.at, a.id, b.id, q.id`,
  block: hidden("block"),
  mute: hidden("mute")
}

/** Keeps one connection until the scope closes. */
export const make = Effect.fnUntraced(function*(batchSize: number) {
  const sql = yield* SqlClient.SqlClient
  const { batchesOf, run } = yield* Scratch.make(batchSize)
  for (const kind of kinds) yield* run(sql.unsafe(`CREATE TEMP TABLE collected_${kind} (${columns})`))
  return {
    add: (kind: Kind, rows: ReadonlyArray<Collected>) => {
      const text = (key: "key" | "replyTo" | "id" | "data") => texts(rows.map((row) => row[key]))
      return run(sql`
        INSERT INTO ${sql.literal(`collected_${kind}`)} SELECT * FROM unnest(${
          int8s(rows.map(({ account }) => account))
        },
          ${text("key")}, ${text("replyTo")}, ${text("id")}, ${float8s(rows.map(({ at }) => at))}, ${text("data")})`)
    },
    /** Call it between the last `add` and the first `lines`. */
    analyze: run(sql.unsafe(`ANALYZE ${kinds.map((kind) => `collected_${kind}`).join()}`)),
    picturedPosts: batchesOf<Pictured>(sql`
      SELECT r.ctid::text AS place, r.id, a.id AS person, r.at, r.data
      FROM collected_post r JOIN collected_person a USING (account) WHERE r.data LIKE '%"pictures":[{%'`),
    replacePost: ({ place }: Pictured, data: string) =>
      run(sql`UPDATE collected_post SET data = ${data} WHERE ctid = ${place}::tid`),
    removePost: ({ place }: Pictured) => run(sql`DELETE FROM collected_post WHERE ctid = ${place}::tid`),
    lines: (kind: Kind) => batchesOf<Exported>(sql.literal(queries[kind]))
  }
})
