/**
 * The routes of a visit as pull queries, without caches. They check tokens, blocks, mutes, replies and repeated reposts,
 * and a like writes its counter and notification. There is no outbox, and there are no streams, search, groups or filters.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Notification from "@rookery/domain/notifications/Notification"
import * as TimelineRules from "@rookery/domain/timelines/TimelineRules"
import { idMax } from "@rookery/store/db/Paging"
import * as Content from "./Content.ts"
import { pageSize, viewer } from "./HomeQueries.ts"

export interface Request {
  readonly query: Content.Query
  readonly homeQuery: string
  readonly tokenHash: string
  /** The id in the path. */
  readonly id: bigint
  readonly parameters: URLSearchParams
  readonly body: string
}

export type Route = (request: Request) => Promise<string | undefined>

const groupMillis = Notification.groupHours * 3_600_000
const machine = 901

/** What the bare server has beyond Rookery's schema and the indexes of its query for Home, by name. */
export const indexes: Readonly<Record<string, string>> = {
  bare_notifications:
    "notifications (account, id) INCLUDE (kind, object, from_account, created_at) WHERE NOT dismissed AND NOT filtered"
}

const home: Route = async ({ homeQuery, parameters, query, tokenHash }) => {
  const maxId = BigInt(parameters.get("max_id") ?? Snowflake.floorAt(Date.now() + 60_000))
  const entries = await query(homeQuery, tokenHash, maxId, BigInt(parameters.get("since_id") ?? 0))
  const page = TimelineRules.withoutRepeats(entries, entries.length, (entry) => entry).slice(0, pageSize)
  const ids = page.map(({ id }) => id)
  return (await Content.read(query, page[0]?.viewer, [...ids, ...page.flatMap(({ repostOf }) => repostOf ?? [])]))
    .statuses(ids)
}

const notificationRange = `
  SELECT viewer, n.* FROM ${viewer}, LATERAL (
    SELECT id, kind, object, from_account AS sender, created_at AS at FROM notifications
    WHERE account = viewer AND id < $2 AND NOT dismissed AND NOT filtered ORDER BY id DESC LIMIT $3
  ) n`

const keyOf = ({ at, id, kind, object }: Content.Row): string => {
  const type = Notification.kindOf(kind)!
  return Notification.groupable.includes(type)
    ? `${type}-${object}-${Math.floor(at.getTime() / groupMillis)}`
    : `ungrouped-${id}`
}

const notifications: Route = async ({ query, tokenHash }) => {
  let rows: ReadonlyArray<Content.Row> = []
  let grouped = Map.groupBy(rows, keyOf)
  for (let wanted = 0; rows.length === wanted && grouped.size <= pageSize; grouped = Map.groupBy(rows, keyOf)) {
    wanted = 4 * wanted + 64
    rows = rows.concat(await query(notificationRange, tokenHash, rows.at(-1)?.id ?? idMax, wanted - rows.length))
  }
  const groups = [...grouped].slice(0, pageSize).map(([key, members]) => ({
    group_key: key,
    notifications_count: members.length,
    type: Notification.kindOf(members[0].kind),
    most_recent_notification_id: Number(members[0].id),
    page_min_id: String(members.at(-1).id),
    page_max_id: String(members[0].id),
    latest_page_notification_at: members[0].at,
    sample_account_ids: members.slice(0, 8).map(({ sender }) => String(sender)),
    status_id: String(members[0].object)
  }))
  const ids = Array.from(new Set(groups.map((group) => group.status_id)), BigInt)
  const people = Array.from(new Set(groups.flatMap((group) => group.sample_account_ids)), BigInt)
  const { senders, statuses } = await Content.read(query, rows[0]?.viewer, ids, people)
  return `{"accounts":${senders},"notification_groups":${JSON.stringify(groups)},"statuses":${statuses(ids)}}`
}

const thread = `
  WITH RECURSIVE above (id) AS (SELECT $2::bigint UNION ALL SELECT reply_to FROM above JOIN posts USING (id) WHERE reply_to > 0),
    below (id, path) AS (
      SELECT $2::bigint, '{}'::bigint[] UNION ALL SELECT p.id, path || p.id FROM below JOIN posts p ON reply_to = below.id AND p.id > $2)
  SELECT viewer, ARRAY(SELECT id FROM above WHERE id <> $2 ORDER BY id) AS above,
    ARRAY(SELECT id FROM below WHERE id <> $2 ORDER BY path) AS below FROM ${viewer}`

const context: Route = async ({ id, query, tokenHash }) => {
  const [found] = await query(thread, tokenHash, id)
  const { statuses } = await Content.read(query, found.viewer, [...found.above, ...found.below])
  return `{"ancestors":${statuses(found.above)},"descendants":${statuses(found.below)}}`
}

const countOne = (counter: string, ids: string): string => `
  INSERT INTO post_counts (post_id, ${counter}) SELECT id, 1 FROM ${ids}
  ON CONFLICT (post_id) DO UPDATE SET ${counter} = post_counts.${counter} + 1`

const like = `
  WITH allowed AS (
    SELECT viewer, author FROM ${viewer}, posts
    WHERE id = $2 AND deleted_at IS NULL AND NOT EXISTS (SELECT FROM blocks WHERE account = author AND target = viewer)
  ), added AS (
    INSERT INTO likes (account, post_id) SELECT viewer, $2 FROM allowed ON CONFLICT DO NOTHING RETURNING post_id AS id
  ), counted AS (${countOne("likes", "added")}), notified AS (
    INSERT INTO notifications (account, kind, object, from_account, group_key)
    SELECT author, ${
      Notification.numberOf("favourite")
    }, id, viewer, $3 FROM allowed, added WHERE author <> viewer ON CONFLICT DO NOTHING
  )
  SELECT viewer FROM allowed`

const favourite: Route = async ({ id, query, tokenHash }) => {
  const [found] = await query(like, tokenHash, id, `favourite-${id}-${Math.floor(Date.now() / groupMillis)}`)
  return (await Content.read(query, found.viewer, [id])).status(id)
}

const post = `
  WITH writer AS (
    UPDATE authors SET version = version + 1, statuses = statuses + 1, last_status_at = now()
    FROM ${viewer} WHERE account = viewer RETURNING viewer, no
  ), parent AS (SELECT id, author, conversation FROM posts WHERE id = $4), counted AS (${countOne("replies", "parent")})
  INSERT INTO posts (id, author, author_no, visibility, text, reply_to, reply_to_author, conversation)
  SELECT $2, viewer, no, 0, $3, id, author, coalesce(conversation, id) FROM writer LEFT JOIN parent ON true RETURNING author`

let sequence = 0

const statuses: Route = async ({ body, query, tokenHash }) => {
  const { in_reply_to_id: parent = "0", status } = JSON.parse(body) as Record<string, string>
  const id = Snowflake.make(Date.now(), machine, sequence++ % Snowflake.sequenceMax)
  const [{ author }] = await query(post, tokenHash, id, status, BigInt(parent))
  return (await Content.read(query, author, [id])).status(id)
}

/** By the last word of the path. */
export const routes: Readonly<Record<string, Route>> = { home, notifications, context, favourite, statuses }
