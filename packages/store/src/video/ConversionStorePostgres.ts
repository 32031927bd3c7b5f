/** The queue of conversions in Postgres. The first of a job's `objects` is its source. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operation, storable, texts } from "../db/Statement.ts"
import { states } from "../media/MediaRows.ts"
import type { Conversion, ConversionStore } from "./ConversionStore.ts"

/** Condition: the attachment `m` waits for its clip. Once it is false, it stays so. */
const waits = `m.state = ${states.pending} AND m.failure IS NULL AND m.expires_at > now()`

const found = (rows: ReadonlyArray<unknown>): boolean => rows.length > 0

export const make = Effect.map(SqlClient.SqlClient, (sql): ConversionStore["Service"] => {
  const after = (millis: number) => sql`now() + ${millis}::int * interval '1 millisecond'`
  const isClaimed = ({ claim, id }: Conversion) => sql`c.id = ${id} AND c.claim = ${claim}::text::uuid`
  /** Updates the attachment of a job that has ended, which no longer has the source. */
  const end = (
    job: Conversion,
    change: ReturnType<typeof after>,
    added: ReadonlyArray<string>
  ) => sql`UPDATE media m SET ${change}, objects = array_remove(m.objects, c.objects[1]) || ${texts(added)}
      FROM media_conversions c WHERE m.id = c.id AND ${isClaimed(job)} AND ${sql.literal(waits)} RETURNING 1`

  /** Only the oldest job of each account can be taken. */
  const claim = (hasFfmpeg: boolean, millis: number) => sql<Conversion>`
      UPDATE media_conversions SET claim = gen_random_uuid(), claimed_until = ${after(millis)}, attempts = attempts + 1
      WHERE id = (
        SELECT id FROM media_conversions c WHERE claimed_until <= now() AND (${hasFfmpeg} OR NOT needs_ffmpeg)
          AND NOT EXISTS (SELECT FROM media_conversions o WHERE o.account = c.account
            AND (o.id < c.id OR o.claimed_until > now()))
        ORDER BY waiting_since, id LIMIT 1 FOR UPDATE SKIP LOCKED
      ) RETURNING id, account, objects[1] AS source, format, claim::text, attempts`

  return {
    waiting: (account) =>
      sql<{ own: number; all: number }>`
        SELECT count(*) FILTER (WHERE account = ${account})::int AS own, count(*)::int AS "all" FROM media_conversions`
        .pipe(Effect.map((rows) => rows[0]!), (read) => operation("ConversionStore.waiting", read)),
    add: ({ account, format, id, needsFfmpeg, source }) =>
      operation(
        "ConversionStore.add",
        Effect.asVoid(sql`
          INSERT INTO media_conversions (id, account, format, needs_ffmpeg, objects)
          VALUES (${id}, ${account}, ${format}, ${needsFfmpeg}, ${texts([source])})`)
      ),
    claim: (hasFfmpeg, millis) =>
      operation("ConversionStore.claim", Effect.map(claim(hasFfmpeg, millis), ([job]) => job)),
    renew: (job, millis) =>
      sql`UPDATE media_conversions c SET claimed_until = ${after(millis)} FROM media m
        WHERE m.id = c.id AND ${isClaimed(job)} AND ${sql.literal(waits)} RETURNING 1`
        .pipe(Effect.map(found), (write) => operation("ConversionStore.renew", write)),
    release: (job, millis) =>
      operation(
        "ConversionStore.release",
        Effect.asVoid(sql`
          UPDATE media_conversions c SET claim = NULL, claimed_until = ${after(millis)}, attempts = attempts - 1
          WHERE ${isClaimed(job)}`)
      ),
    addObject: (job, key) =>
      sql`UPDATE media_conversions c SET objects = objects || ${texts([key])} WHERE ${isClaimed(job)} RETURNING 1`
        .pipe(Effect.map(found), (write) => operation("ConversionStore.addObject", write)),
    finish: (job, clip) => {
      const change = sql`state = ${states.stored}, shown = shown || ${JSON.stringify({ clip })}::jsonb`
      return operation("ConversionStore.finish", Effect.map(end(job, change, [clip.key]), found))
    },
    fail: (job, reason) =>
      operation("ConversionStore.fail", Effect.asVoid(end(job, sql`failure = ${storable(reason)}`, []))),
    leftovers: ({ id }) =>
      sql<{ keys: ReadonlyArray<string> }>`
        SELECT ARRAY(SELECT unnest(c.objects) EXCEPT SELECT unnest(m.objects)) AS keys
        FROM media_conversions c LEFT JOIN media m ON m.id = c.id
        WHERE c.id = ${id} AND (${sql.literal(waits)}) IS NOT TRUE`
        .pipe(Effect.map(([row]) => row?.keys), (read) => operation("ConversionStore.leftovers", read)),
    remove: ({ account, id }) =>
      operation(
        "ConversionStore.remove",
        Effect.asVoid(sql`
          WITH done AS (DELETE FROM media_conversions WHERE id = ${id})
          UPDATE media_conversions SET waiting_since = now() WHERE account = ${account} AND id <> ${id}`)
      )
  }
})
