/** Statements that write what an action of many people leaves behind. Arguments are SQL, in which `n` counts from 0. */
import * as Notification from "@rookery/domain/notifications/Notification"
import { notificationKind } from "@rookery/store/notifications/NotificationWrites"
import { isMessage, isMessageOrInPrivateGroup, stored } from "@rookery/store/posts/AudienceSql"
import { pollOptions } from "./Names.ts"

export const times = (count: number): string => `generate_series(0, ${count - 1}) n`

const period = `floor(extract(epoch FROM now()) / ${Notification.groupHours * 3_600})`

/** Old enough for a mail. */
const at = "now() - interval '1 hour'"

/** In microseconds. Runners read the last seconds of the log again and again, which must not have a whole day in them. */
const loggedAt = "(extract(epoch FROM clock_timestamp() - interval '5 minutes') * 1e6)::bigint"

const notify = "INSERT INTO notifications (account, kind, object, from_account, group_key, created_at)"

export const follows = (count: number, follower: string, followee: string, hasBell = "false"): string => `
  WITH made AS (
    INSERT INTO follows (follower, followee, follower_no, followee_no, follower_shard, active, notify)
    SELECT a.id, b.id, a.no, b.no, a.shard, true, ${hasBell}
    FROM ${times(count)} JOIN accounts a ON a.id = ${follower} JOIN accounts b ON b.id = ${followee} RETURNING *
  )
  ${notify} SELECT followee, ${notificationKind.follow}, 0, follower, 'follow-' || ${period}, ${at} FROM made
  WHERE followee NOT IN (SELECT account FROM groups)`

export const likes = (count: number, account: string, post: string, emoji = "NULL"): string => `
  WITH made AS (
    INSERT INTO likes (account, post_id, emoji) SELECT ${account}, ${post}, ${emoji} FROM ${times(count)} RETURNING *
  ), logged AS (INSERT INTO engagements (at, account, post_id, kind) SELECT ${loggedAt}, account, post_id, 1 FROM made)
  ${notify} SELECT p.author, ${notificationKind.favourite}, p.id, account, 'favourite-' || p.id || '-' || ${period}, ${at}
  FROM made JOIN posts p ON p.id = post_id WHERE p.author <> account`

/** All vote for the first option. */
export const pollsWithVotes = (count: number, account: string, post: string): string => `
  WITH made AS (INSERT INTO poll_votes SELECT ${post}, ${account}, 1, 1 FROM ${times(count)} RETURNING post_id)
  INSERT INTO polls (post_id, author, options, multiple, hide_totals, expires_at, votes, voters)
  SELECT id, author, '{${pollOptions.join()}}', false, false, now() + interval '1 day', ARRAY[votes, 0], votes
  FROM (SELECT post_id, count(*) AS votes FROM made GROUP BY 1) v JOIN posts ON id = post_id`

export interface Posts {
  readonly id: string
  readonly author: string
  readonly text?: string
  readonly isPrivate?: boolean
  readonly tag?: string
  readonly activityType?: string
  readonly media?: string
  readonly group?: string
  readonly repostOf?: string
  readonly quoteOf?: string
  readonly replyTo?: string
  /** By default, a reply mentions the author of its parent. */
  readonly mentions?: string
}

export const posts = (count: number, given: Posts): string => {
  const { group = "NULL", quoteOf = "NULL", replyTo = "NULL", repostOf = "NULL", tag = "NULL", text = "''" } = given
  const { activityType = "NULL", media = "NULL" } = given
  return `
    WITH input AS MATERIALIZED (
      SELECT n, ${given.id} AS id, ${given.author} AS author, ${text} AS text, (${tag})::text AS tag,
        ${given.isPrivate === true ? stored.narrowest : stored.public} AS visibility, (${group})::bigint AS group_id,
        (${replyTo})::bigint AS reply_to, (${repostOf})::bigint AS repost_of, (${quoteOf})::bigint AS quoted
      FROM ${times(count)}
    ), joined AS MATERIALIZED (
      SELECT i.*, o.author AS other, coalesce(o.conversation, o.id) AS thread, m.id AS mentioned, m.username
      FROM input i LEFT JOIN LATERAL (
        SELECT * FROM posts WHERE id = coalesce(i.reply_to, i.repost_of, i.quoted) OFFSET 0
      ) o ON true
      LEFT JOIN accounts m ON m.id = ${given.mentions ?? "o.author AND i.reply_to IS NOT NULL"}
    ), posted AS (
      INSERT INTO posts (id, author, author_no, visibility, text, reply_to, reply_to_author, conversation, repost_of, mentions, media, parts)
      SELECT id, author, (SELECT no FROM accounts WHERE id = author), visibility, concat_ws(' ', '@' || username, text, '#' || tag),
        reply_to, CASE WHEN reply_to IS NOT NULL THEN other END, CASE WHEN reply_to IS NOT NULL THEN thread END, repost_of,
        CASE WHEN mentioned IS NOT NULL THEN jsonb_build_array(jsonb_build_object('id', mentioned::text, 'username', username)) END,
        (${media})::jsonb, nullif(jsonb_strip_nulls(jsonb_build_object(
          'group', group_id::text, 'quote', quoted::text, 'activityType', (${activityType})::text)), '{}')
      FROM joined
    ), tagged AS (INSERT INTO post_tags SELECT id, tag, author, visibility FROM joined WHERE tag IS NOT NULL),
    mentioning AS (INSERT INTO post_mentions SELECT mentioned, id FROM joined WHERE mentioned IS NOT NULL),
    reposted AS (INSERT INTO reposts SELECT author, repost_of, id FROM joined WHERE repost_of IS NOT NULL),
    quoting AS (INSERT INTO quotes SELECT id, quoted, true FROM joined WHERE quoted IS NOT NULL),
    logged AS (
      INSERT INTO engagements (at, account, post_id, kind)
      SELECT ${loggedAt}, author, coalesce(repost_of, reply_to), CASE WHEN repost_of IS NULL THEN 3 ELSE 2 END FROM joined
      WHERE coalesce(repost_of, reply_to) IS NOT NULL AND NOT ${isMessageOrInPrivateGroup()}
    )
    ${notify} SELECT coalesce(mentioned, other), CASE WHEN mentioned IS NOT NULL THEN ${notificationKind.mention}
        WHEN quoted IS NOT NULL THEN ${notificationKind.quote} ELSE ${notificationKind.reblog} END,
      coalesce(repost_of, id), author, 'reblog-' || repost_of || '-' || ${period}, ${at}
    FROM joined WHERE coalesce(mentioned, other) IS NOT NULL`
}

/** The conversations of both parties, for the direct messages with ids from `first` to `last`. */
export const conversations = (first: string, last: string): string => `
  WITH messages AS MATERIALIZED (
    SELECT p.id, coalesce(conversation, p.id) AS thread, party.* FROM posts p JOIN post_mentions m ON m.post_id = p.id,
      LATERAL (VALUES (p.author, m.account), (m.account, p.author)) party (account, other)
    WHERE p.id BETWEEN ${first} AND ${last} AND ${isMessage("p")}
  ), made AS (
    INSERT INTO conversations (account, thread, people, last_post, unread)
    SELECT account, thread, ARRAY[other], max(id), false FROM messages GROUP BY 1, 2, 3 RETURNING *
  )
  INSERT INTO conversation_posts SELECT made.id, messages.id FROM messages JOIN made USING (account, thread)`
