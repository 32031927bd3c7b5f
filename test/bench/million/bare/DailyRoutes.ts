/** The further routes that the visits of `day` need. */
import * as Notification from "@rookery/domain/notifications/Notification"
import * as Content from "./Content.ts"
import { pageSize, viewer } from "./HomeQueries.ts"
import type { Route } from "./Routes.ts"

const ofNotifications = Notification.markerTimelines.indexOf("notifications")

const unread = `
  SELECT count(DISTINCT (kind, object))::int AS count FROM ${viewer}, LATERAL (
    SELECT kind, object FROM notifications WHERE account = viewer AND NOT dismissed AND NOT filtered
      AND id > coalesce((SELECT last_read_id FROM markers WHERE account = viewer AND timeline = ${ofNotifications}), 0) LIMIT 1000
  ) n`

const marker = "timeline, last_read_id::text, version, updated_at"
const readMarkers = `SELECT ${marker} FROM ${viewer} JOIN markers ON account = viewer`
const writeMarker = `
  INSERT INTO markers AS m (account, timeline, last_read_id) SELECT viewer, ${ofNotifications}, $2 FROM ${viewer}
  ON CONFLICT (account, timeline) DO UPDATE SET last_read_id = $2, version = m.version + 1, updated_at = now() RETURNING ${marker}`

const markers: Route = async ({ body, query, tokenHash }) => {
  const rows = await (body === ""
    ? query(readMarkers, tokenHash)
    : query(writeMarker, tokenHash, BigInt(JSON.parse(body).notifications.last_read_id)))
  return JSON.stringify(
    Object.fromEntries(rows.map(({ timeline, ...row }) => [Notification.markerTimelines[timeline], row]))
  )
}

const ofAuthor = `
  SELECT viewer, p.* FROM ${viewer}, (
    SELECT id, repost_of AS "repostOf" FROM posts WHERE author = $2 AND deleted_at IS NULL AND visibility <= 1
    ORDER BY id DESC LIMIT ${pageSize}
  ) p WHERE NOT EXISTS (SELECT FROM blocks WHERE account = $2 AND target = viewer)`

const profile: Route = async ({ id, query, tokenHash }) => {
  const page = await query(ofAuthor, tokenHash, id)
  const ids = page.map((entry) => entry.id)
  return (await Content.read(query, page[0]?.viewer, [...ids, ...page.flatMap(({ repostOf }) => repostOf ?? [])]))
    .statuses(ids)
}

/** By the word after the version, or else the last word of the path. */
export const dailyRoutes: Readonly<Record<string, Route>> = {
  accounts: profile,
  markers,
  unread_count: async ({ query, tokenHash }) => JSON.stringify((await query(unread, tokenHash))[0])
}
