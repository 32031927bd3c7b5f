/** The server's documents in Postgres. */
import { type Version, versionsMax } from "@rookery/domain/community/Documents"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operation } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { DocumentStore } from "./DocumentStore.ts"
import { inTurn } from "./Writes.ts"

export const make = Effect.map(SqlClient.SqlClient, (sql): DocumentStore["Service"] => {
  const write = inTurn(sql)
  return {
    all: operation(
      "DocumentStore.all",
      sql<Version>`
        SELECT kind, day, text, html, floor(extract(epoch FROM updated_at) * 1000)::float8 AS "updatedAt"
        FROM documents ORDER BY day DESC`
    ),
    save: ({ day, html, kind, text }, audit) =>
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
    remove: (kind, day, audit) =>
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
