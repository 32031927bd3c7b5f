/**
 * The versions of the server's documents. Every datacenter has them. Each write adds an entry to the moderation log.
 */
import { type Kind, type Version, versionsMax } from "@rookery/domain/community/Documents"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operations, type Stored } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import { inTurn } from "./Writes.ts"

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const write = inTurn(sql)
  return {
    ...operations("DocumentStore", {
      /** Returns the newest day first. */
      all: sql<Version>`
        SELECT kind, day, text, html, floor(extract(epoch FROM updated_at) * 1000)::float8 AS "updatedAt"
        FROM documents ORDER BY day DESC`
    }),
    /**
     * Replaces the version of the same day. The about page keeps no other version. Returns false if the document has
     * `versionsMax` others.
     */
    save: ({ day, html, kind, text }: Omit<Version, "updatedAt">, audit: AuditInfo): Stored<boolean> =>
      write(
        "DocumentStore.save",
        Effect.gen(function*() {
          if (kind === "about") yield* sql`DELETE FROM documents WHERE kind = ${kind} AND day <> ${day}`
          const saved = yield* sql`
          INSERT INTO documents SELECT ${kind}, ${day}, ${text}, ${html}, clock_timestamp()
          WHERE (SELECT count(*) FROM documents WHERE kind = ${kind} AND day <> ${day}) < ${versionsMax}
          ON CONFLICT (kind, day) DO UPDATE SET text = excluded.text, html = excluded.html, updated_at = excluded.updated_at
          RETURNING 1`
          if (saved.length > 0) yield* ModerationLog.record(sql, audit, "save_document", { subject: `${kind} ${day}` })
          return saved.length > 0
        })
      ),
    /** Returns false if there is no such version. */
    remove: (kind: Kind, day: string, audit: AuditInfo): Stored<boolean> =>
      write(
        "DocumentStore.remove",
        Effect.gen(function*() {
          const gone = yield* sql`DELETE FROM documents WHERE kind = ${kind} AND day = ${day} RETURNING 1`
          if (gone.length > 0) yield* ModerationLog.record(sql, audit, "delete_document", { subject: `${kind} ${day}` })
          return gone.length > 0
        })
      )
  }
})

export class DocumentStore extends Context.Service<DocumentStore>()("rookery/store/DocumentStore", { make }) {}
