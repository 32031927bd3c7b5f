/**
 * Announcements and the reactions to them, which every datacenter has, and who has dismissed which. Each write of the
 * staff adds an entry to the moderation log.
 */
import {
  type Announcement,
  announcementsMax,
  type Reaction,
  reactionsMax
} from "@rookery/domain/community/Announcements"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import * as TextLength from "@rookery/domain/text/TextLength"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operations, type Sql, type Stored } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import { bare } from "../reactions/ReactionSql.ts"
import { inTurn } from "./Writes.ts"

export type AnnouncementDraft = Pick<Announcement, "endsAt" | "isMarkdown" | "startsAt" | "text">

/** A reaction of the viewer, or without a name their dismissal. */
export interface ViewerAction {
  readonly announcement: bigint
  readonly name: string | null
}

/** Characters of an announcement in the moderation log. */
const subjectMax = 100

/**
 * Markdown is stored after a line break. Texts are trimmed, so no plain one begins with it. A release that knows no
 * Markdown trims it too, and shows the rest as plain text.
 */
const storedText = ({ isMarkdown, text }: AnnouncementDraft): string => isMarkdown === true ? `\n${text}` : text

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const write = inTurn(sql)
  const millis = (column: string) => sql`round(extract(epoch FROM ${sql.literal(column)}) * 1000)::float8`
  const time = (at: number | null) => sql`to_timestamp(${at}::float8 / 1000)`
  const columns = sql`id, ltrim(text, chr(10)) AS text, starts_with(text, chr(10)) AS "isMarkdown",
    ${millis("starts_at")} AS "startsAt", ${millis("ends_at")} AS "endsAt",
    ${millis("updated_at")} AS "updatedAt"`

  const logged = (audit: AuditInfo, action: "delete_announcement" | "save_announcement") =>
    Effect.fnUntraced(function*([row]: ReadonlyArray<Announcement>) {
      if (row !== undefined) {
        yield* ModerationLog.record(sql, audit, action, { subject: TextLength.cut(row.text, subjectMax) })
      }
      return row
    })

  const bareName = sql.literal(bare("name"))
  const isNamed = (name: string) => sql.in("name", Reactions.spellingsOf(name))

  const react = Effect.fnUntraced(function*(account: AccountId, id: bigint, name: string) {
    const locked = yield* sql`SELECT 1 FROM announcements WHERE id = ${id} FOR UPDATE`
    if (locked.length === 0) return "NotFound" as const
    const full = yield* sql`
      SELECT 1 FROM announcement_reactions WHERE announcement = ${id}
      HAVING count(DISTINCT ${bareName}) >= ${reactionsMax} AND NOT bool_or(${isNamed(name)})`
    if (full.length > 0) return "Full" as const
    yield* sql`INSERT INTO announcement_reactions VALUES (${id}, ${account}, ${name}) ON CONFLICT DO NOTHING`
    return "Done" as const
  })

  return {
    ...operations("AnnouncementStore", {
      /** Returns the oldest first. */
      all: sql<Announcement>`SELECT ${columns} FROM announcements ORDER BY id`,
      /** Counts the reactions, in the order of their first use. */
      reactions: sql<Reaction>`
        SELECT announcement, min(name) AS name, count(DISTINCT account)::int AS count FROM announcement_reactions
        GROUP BY announcement, ${bareName} ORDER BY min(created_at), 2`,
      /** A dismissal counts for the text that was dismissed. One that 0.10 has stored has no hash, and counts for all. */
      actionsOf: (account: AccountId) => sql<ViewerAction>`
        SELECT announcement, name FROM announcement_reactions WHERE account = ${account}
        UNION ALL SELECT announcement, NULL FROM announcement_dismissals JOIN announcements a ON a.id = announcement
        WHERE account = ${account} AND coalesce(text_hash = md5(a.text), true)`,
      // It also forgets the person's dismissals of deleted announcements, which another datacenter may have deleted.
      dismiss: (account: AccountId, id: bigint) =>
        Effect.asVoid(sql`
        WITH outdated AS (
          DELETE FROM announcement_dismissals WHERE account = ${account} AND announcement NOT IN (SELECT id FROM announcements)
        )
        INSERT INTO announcement_dismissals SELECT ${account}::bigint, id, md5(text) FROM announcements WHERE id = ${id}
        ON CONFLICT (account, announcement) DO UPDATE SET text_hash = excluded.text_hash`),
      /** `Full`: the announcement has `reactionsMax` other reactions. */
      react: (account: AccountId, id: bigint, name: string): Sql<"Done" | "Full" | "NotFound"> =>
        sql.withTransaction(react(account, id, name)),
      unreact: (account: AccountId, id: bigint, name: string) =>
        Effect.asVoid(
          sql`DELETE FROM announcement_reactions WHERE announcement = ${id} AND account = ${account} AND ${
            isNamed(name)
          }`
        )
    }),
    /** Returns undefined if there are `announcementsMax`. */
    add: (draft: AnnouncementDraft, audit: AuditInfo): Stored<Announcement | undefined> =>
      write(
        "AnnouncementStore.add",
        Effect.flatMap(
          sql<Announcement>`
          INSERT INTO announcements (text, starts_at, ends_at, updated_at)
          SELECT ${storedText(draft)}, ${time(draft.startsAt)}, ${time(draft.endsAt)}, clock_timestamp()
          FROM announcements
          HAVING count(*) < ${announcementsMax} RETURNING ${columns}`,
          logged(audit, "save_announcement")
        )
      ),
    /** Returns undefined if the announcement is no longer `before`. */
    change: (
      before: Announcement,
      draft: AnnouncementDraft,
      audit: AuditInfo
    ): Stored<Announcement | undefined> =>
      write(
        "AnnouncementStore.change",
        Effect.flatMap(
          sql<Announcement>`
          UPDATE announcements SET text = ${storedText(draft)}, starts_at = ${time(draft.startsAt)},
            ends_at = ${time(draft.endsAt)}, updated_at = clock_timestamp()
          WHERE id = ${before.id} AND (text, ${millis("starts_at")}, ${millis("ends_at")})
            IS NOT DISTINCT FROM (${storedText(before)}::text, ${before.startsAt}::float8, ${before.endsAt}::float8)
          RETURNING ${columns}`,
          logged(audit, "save_announcement")
        )
      ),
    /** Returns undefined if there is no such announcement. */
    remove: (id: bigint, audit: AuditInfo): Stored<Announcement | undefined> =>
      write(
        "AnnouncementStore.remove",
        Effect.gen(function*() {
          const gone = yield* sql<Announcement>`DELETE FROM announcements WHERE id = ${id} RETURNING ${columns}`
          yield* sql`DELETE FROM announcement_reactions WHERE announcement = ${id}`
          return yield* logged(audit, "delete_announcement")(gone)
        })
      )
  }
})

export class AnnouncementStore
  extends Context.Service<AnnouncementStore>()("rookery/store/AnnouncementStore", { make })
{}
