/**
 * The queue of clips that wait for their conversion. The attachment stays pending (AttachmentStore.ts) until its job
 * finishes. Each account has one job running at most, and accounts are served round-robin. The first of a job's
 * `objects` is its source.
 */
import type { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import type { Clip } from "@rookery/domain/media/Media"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Claims from "../db/Claims.ts"
import { operation, operations, type Sql, storable, type Stored, texts } from "../db/Statement.ts"
import { states } from "../media/MediaRows.ts"

export interface NewConversion {
  readonly id: MediaId
  readonly account: AccountId
  /** The key of the uploaded file. */
  readonly source: string
  /** The container, as the front has recognised it. */
  readonly format: string
  readonly needsFfmpeg: boolean
}

export interface Conversion extends Omit<NewConversion, "needsFfmpeg"> {
  /** Names this attempt. Its writes are refused once another attempt has the job. */
  readonly claim: string
  /** Attempts so far, with this one. Released ones do not count. */
  readonly attempts: number
}

/** Condition: the attachment `m` waits for its clip. Once it is false, it stays so. */
const waits = `m.state = ${states.pending} AND m.failure IS NULL AND m.expires_at > now()`

const found = (rows: ReadonlyArray<unknown>): boolean => rows.length > 0

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const after = (millis: number) => Claims.after(sql, millis)
  const isClaimed = ({ claim, id }: Conversion) => sql`c.id = ${id} AND c.claim = ${claim}::text::uuid`
  /** Updates the attachment of a job that has ended, which no longer has the source. */
  const end = (
    job: Conversion,
    change: ReturnType<typeof after>,
    added: ReadonlyArray<string>
  ) => sql`UPDATE media m SET ${change}, objects = array_remove(m.objects, c.objects[1]) || ${texts(added)}
      FROM media_conversions c WHERE m.id = c.id AND ${isClaimed(job)} AND ${sql.literal(waits)} RETURNING 1`

  /** Only the oldest job of each account can be taken. */
  const claim = (hasFfmpeg: boolean, millis: number) => Claims.claim<Conversion>(sql, {
    table: "media_conversions",
    key: "id",
    due: "claimed_until",
    limit: 1,
    millis,
    where: sql`(${hasFfmpeg} OR NOT needs_ffmpeg) AND NOT EXISTS (
        SELECT FROM media_conversions o WHERE o.account = q.account AND (o.id < q.id OR o.claimed_until > now()))`,
    order: "waiting_since, id",
    set: "claim = gen_random_uuid(), attempts = attempts + 1",
    returning: "id, account, objects[1] AS source, format, claim::text, attempts"
  })

  return {
    ...operations("ConversionStore", {
      add: ({ account, format, id, needsFfmpeg, source }: NewConversion) =>
        Effect.asVoid(sql`
          INSERT INTO media_conversions (id, account, format, needs_ffmpeg, objects)
          VALUES (${id}, ${account}, ${format}, ${needsFfmpeg}, ${texts([source])})`),
      /** Takes the next job for `millis`. After that time anybody may take it again. */
      claim: (hasFfmpeg: boolean, millis: number): Sql<Conversion | undefined> =>
        Effect.map(claim(hasFfmpeg, millis), ([job]) => job),
      /** Gives the job back without counting the attempt. It can be taken again after `millis`. */
      release: (job: Conversion, millis: number) =>
        Effect.asVoid(sql`
          UPDATE media_conversions c SET claim = NULL, claimed_until = ${after(millis)}, attempts = attempts - 1
          WHERE ${isClaimed(job)}`),
      fail: (job: Conversion, reason: string) =>
        Effect.asVoid(end(job, sql`failure = ${storable(reason)}, bytes = NULL`, [])),
      /** Deletes the job, after its leftovers. The account's other jobs go to the end of the queue. */
      remove: ({ account, id }: Conversion) =>
        Effect.asVoid(sql`
          WITH done AS (DELETE FROM media_conversions WHERE id = ${id})
          UPDATE media_conversions SET waiting_since = now() WHERE account = ${account} AND id <> ${id}`)
    }),
    /** Counts the jobs of an account, and of all. */
    waiting: (account: AccountId): Stored<{ readonly own: number; readonly all: number }> =>
      sql<{ own: number; all: number }>`
        SELECT count(*) FILTER (WHERE account = ${account})::int AS own, count(*)::int AS "all" FROM media_conversions`
        .pipe(Effect.map((rows) => rows[0]!), (read) => operation("ConversionStore.waiting", read)),
    /** Keeps the job for `millis` from now. Returns false if another attempt has it, or nobody waits for its result. */
    renew: (job: Conversion, millis: number): Stored<boolean> =>
      sql`UPDATE media_conversions c SET claimed_until = ${after(millis)} FROM media m
        WHERE m.id = c.id AND ${isClaimed(job)} AND ${sql.literal(waits)} RETURNING 1`
        .pipe(Effect.map(found), (write) => operation("ConversionStore.renew", write)),
    /** Records an object before it is stored. Returns false if another attempt has the job. */
    addObject: (job: Conversion, key: string): Stored<boolean> =>
      sql`UPDATE media_conversions c SET objects = objects || ${texts([key])} WHERE ${isClaimed(job)} RETURNING 1`
        .pipe(Effect.map(found), (write) => operation("ConversionStore.addObject", write)),
    /**
     * Makes the attachment ready for posts. Returns false if it does not get this clip. The clip has `grownBytes` more
     * than the source.
     */
    finish: (job: Conversion, clip: Clip, grownBytes: number = 0): Stored<boolean> => {
      const change = sql`state = ${states.stored}, bytes = bytes + ${grownBytes}::bigint,
        shown = shown || ${JSON.stringify({ clip })}::jsonb`
      return operation("ConversionStore.finish", Effect.map(end(job, change, [clip.key]), found))
    },
    /** Returns the job's objects that the attachment does not have. Undefined while it waits for its clip. */
    leftovers: ({ id }: Conversion): Stored<ReadonlyArray<string> | undefined> =>
      sql<{ keys: ReadonlyArray<string> }>`
        SELECT ARRAY(SELECT unnest(c.objects) EXCEPT SELECT unnest(m.objects)) AS keys
        FROM media_conversions c LEFT JOIN media m ON m.id = c.id
        WHERE c.id = ${id} AND (${sql.literal(waits)}) IS NOT TRUE`
        .pipe(Effect.map(([row]) => row?.keys), (read) => operation("ConversionStore.leftovers", read))
  }
})

export class ConversionStore extends Context.Service<ConversionStore>()("rookery/store/ConversionStore", { make }) {}
