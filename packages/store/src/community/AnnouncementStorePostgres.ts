/** Announcements in Postgres. */
import {
  type Announcement,
  announcementsMax,
  type Reaction,
  reactionsMax
} from "@rookery/domain/community/Announcements"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as TextLength from "@rookery/domain/text/TextLength"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operation } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { AnnouncementStore, ViewerAction } from "./AnnouncementStore.ts"
import { inTurn } from "./Writes.ts"

/** Characters of an announcement in the moderation log. */
const subjectMax = 100

export const make = Effect.map(SqlClient.SqlClient, (sql): AnnouncementStore["Service"] => {
  const write = inTurn(sql)
  const millis = (column: string) => sql`round(extract(epoch FROM ${sql.literal(column)}) * 1000)::float8`
  const time = (at: number | null) => sql`to_timestamp(${at}::float8 / 1000)`
  const columns = sql`id, text, ${millis("starts_at")} AS "startsAt", ${millis("ends_at")} AS "endsAt",
    ${millis("updated_at")} AS "updatedAt"`

  const logged = (audit: AuditInfo, action: "delete_announcement" | "save_announcement") =>
    Effect.fnUntraced(function*([row]: ReadonlyArray<Announcement>) {
      if (row !== undefined) {
        yield* ModerationLog.record(sql, audit, action, { subject: TextLength.cut(row.text, subjectMax) })
      }
      return row
    })

  const react = Effect.fnUntraced(function*(account: AccountId, id: bigint, name: string) {
    const locked = yield* sql`SELECT 1 FROM announcements WHERE id = ${id} FOR UPDATE`
    if (locked.length === 0) return "NotFound" as const
    const full = yield* sql`
      SELECT 1 FROM announcement_reactions WHERE announcement = ${id}
      HAVING count(DISTINCT name) >= ${reactionsMax} AND NOT bool_or(name = ${name})`
    if (full.length > 0) return "Full" as const
    yield* sql`INSERT INTO announcement_reactions VALUES (${id}, ${account}, ${name}) ON CONFLICT DO NOTHING`
    return "Done" as const
  })

  return {
    all: operation("AnnouncementStore.all", sql<Announcement>`SELECT ${columns} FROM announcements ORDER BY id`),
    reactions: operation(
      "AnnouncementStore.reactions",
      sql<Reaction>`
        SELECT announcement, name, count(*)::int AS count FROM announcement_reactions
        WHERE announcement IN (SELECT id FROM announcements WHERE ends_at IS NULL OR ends_at > now())
        GROUP BY announcement, name ORDER BY min(created_at), name`
    ),
    add: ({ endsAt, startsAt, text }, audit) =>
      write(
        "AnnouncementStore.add",
        Effect.flatMap(
          sql<Announcement>`
          INSERT INTO announcements (text, starts_at, ends_at, updated_at)
          SELECT ${text}, ${time(startsAt)}, ${time(endsAt)}, clock_timestamp() FROM announcements
          HAVING count(*) < ${announcementsMax} RETURNING ${columns}`,
          logged(audit, "save_announcement")
        )
      ),
    change: (id, { endsAt, startsAt, text }, audit) =>
      write(
        "AnnouncementStore.change",
        Effect.flatMap(
          sql<Announcement>`
          UPDATE announcements SET text = ${text}, starts_at = ${time(startsAt)}, ends_at = ${time(endsAt)},
            updated_at = clock_timestamp()
          WHERE id = ${id} RETURNING ${columns}`,
          logged(audit, "save_announcement")
        )
      ),
    remove: (id, audit) =>
      write(
        "AnnouncementStore.remove",
        Effect.gen(function*() {
          const gone = yield* sql<Announcement>`DELETE FROM announcements WHERE id = ${id} RETURNING ${columns}`
          yield* sql`DELETE FROM announcement_reactions WHERE announcement = ${id}`
          return yield* logged(audit, "delete_announcement")(gone)
        })
      ),
    actionsOf: (account) =>
      operation(
        "AnnouncementStore.actionsOf",
        sql<ViewerAction>`
          SELECT announcement, name FROM announcement_reactions WHERE account = ${account}
          UNION ALL SELECT announcement, NULL FROM announcement_dismissals WHERE account = ${account}`
      ),
    // It also forgets the person's dismissals of deleted announcements, which another datacenter may have deleted.
    dismiss: (account, id) =>
      operation(
        "AnnouncementStore.dismiss",
        Effect.asVoid(sql`
        WITH outdated AS (
          DELETE FROM announcement_dismissals WHERE account = ${account} AND announcement NOT IN (SELECT id FROM announcements)
        )
        INSERT INTO announcement_dismissals VALUES (${account}, ${id}) ON CONFLICT DO NOTHING`)
      ),
    react: (account, id, name) => operation("AnnouncementStore.react", sql.withTransaction(react(account, id, name))),
    unreact: (account, id, name) =>
      operation(
        "AnnouncementStore.unreact",
        Effect.asVoid(
          sql`DELETE FROM announcement_reactions WHERE announcement = ${id} AND account = ${account} AND name = ${name}`
        )
      )
  }
})
