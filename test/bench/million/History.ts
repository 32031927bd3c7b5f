/** Posts, replies, reposts and likes, with their counters and notifications. */
import * as PostText from "@rookery/domain/formatting/PostText"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Notification from "@rookery/domain/notifications/Notification"
import { float8s, int2s, int4s, int8s, texts } from "@rookery/store/db/Statement"
import { notificationKind } from "@rookery/store/notifications/NotificationWrites"
import type { FollowGraph } from "@rookery/testkit/GraphGenerator"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import * as Words from "../archive/Words.ts"
import { usernameOf } from "../cluster/LoadGraph.ts"
import { neighbourOf, pictureOf } from "../feed/RealisticPosts.ts"
import type { DataSet } from "./DataSets.ts"
import type { People } from "./People.ts"

const shares = { text: 0.6, picture: 0.15, reply: 0.15, repost: 0.1 }
/** On average, this share of an author's followers likes a post. */
const likingShare = 0.005
const postsTogether = 20_000
/** Higher than the machine numbers that processes lease. */
export const machine = 900

export interface Community {
  readonly people: People
  readonly ids: BigInt64Array
  readonly follows: FollowGraph
  /** `follows` reversed. */
  readonly followers: FollowGraph
}

interface Target {
  readonly id: bigint
  readonly author: number
  readonly thread: bigint | null
  reposters?: Set<number>
}

interface Post extends Target {
  readonly text: string
  readonly hasPicture: boolean
  readonly parent: Target | undefined
  readonly original: Target | undefined
  readonly likers: ReadonlyArray<number>
}

/** Returns a function that makes the next post at a time. People answer and repost the newest post of somebody whom they follow. */
const postsOf = ({ followers, follows, ids, people }: Community, random: Seeded) => {
  const newest = new Map<number, Target>()
  const likersOf = (author: number): Array<number> => {
    const mean = (followers.starts[author + 1]! - followers.starts[author]!) * likingShare
    const length = Math.floor(-Math.log(1 - random.next()) * mean + random.next())
    return [...new Set(Array.from({ length }, () => neighbourOf(followers, author, random)!))]
  }
  return (millis: number): Post => {
    const [author, kind] = [people.anyActive(random), random.weighted(shares)]
    const id = Snowflake.make(millis, Snowflake.machineOf(ids[author]!), 0)
    const target = kind === "reply" || kind === "repost" ? newest.get(neighbourOf(follows, author, random)!) : undefined
    if (kind === "repost" && target !== undefined && target.reposters?.has(author) !== true) {
      target.reposters = (target.reposters ?? new Set()).add(author)
      return { id, author, thread: null, text: "", hasPicture: false, parent: undefined, original: target, likers: [] }
    }
    const parent = kind === "reply" ? target : undefined
    const thread = parent === undefined ? null : parent.thread ?? parent.id
    newest.set(author, { id, author, thread })
    const text = (parent === undefined ? "" : `@${usernameOf(parent.author)} `) + Words.text(random)
    const hasPicture = kind === "picture"
    return { id, author, thread, text, hasPicture, parent, original: undefined, likers: likersOf(author) }
  }
}

const insertPosts = (sql: SqlClient.SqlClient, ids: BigInt64Array, posts: ReadonlyArray<Post>) => {
  const column = <A>(of: (post: Post) => A): Array<A> => posts.map(of)
  const tags = posts.flatMap(({ author, id, text }) =>
    text.includes("#") ? PostText.tagsOf({ text }).map((tag) => ({ author, id, tag })) : []
  )
  return sql`
    WITH input AS MATERIALIZED (
      SELECT * FROM unnest(${int8s(column(({ id }) => id))}, ${int8s(column(({ author }) => ids[author]!))},
        ${int4s(column(({ author }) => author + 1))}, ${texts(column(({ text }) => text))},
        ${texts(column((post) => post.hasPicture ? pictureOf(post) : null))}, ${int8s(column(({ thread }) => thread))},
        ${int8s(column(({ parent }) => parent?.id ?? null))}, ${int8s(column(({ original }) => original?.id ?? null))},
        ${int8s(column(({ parent }) => parent === undefined ? null : ids[parent.author]!))},
        ${texts(column(({ parent }) => parent === undefined ? null : usernameOf(parent.author)))})
      AS i (id, author, no, text, media, thread, reply_to, repost_of, mentioned, username)
    ), posted AS (
      INSERT INTO posts (id, author, author_no, visibility, text, media, conversation, reply_to, repost_of, reply_to_author, mentions)
      SELECT id, author, no, 0, text, media::jsonb, thread, reply_to, repost_of, mentioned, CASE WHEN mentioned IS NOT NULL
        THEN jsonb_build_array(jsonb_build_object('id', mentioned::text, 'username', username)) END FROM input
    ), reposted AS (
      INSERT INTO reposts (account, post_id, wrapper) SELECT author, repost_of, id FROM input WHERE repost_of IS NOT NULL
    ), mentioning AS (
      INSERT INTO post_mentions (account, post_id) SELECT mentioned, id FROM input WHERE mentioned IS NOT NULL
    )
    INSERT INTO post_tags (post_id, tag, author, visibility)
    SELECT *, 0 FROM unnest(${int8s(tags.map(({ id }) => id))}, ${texts(tags.map(({ tag }) => tag))},
      ${int8s(tags.map(({ author }) => ids[author]!))})`
}

/** What a post causes. Its likes come at once. */
const eventsOf = ({ author, id, likers, original, parent }: Post) => {
  const at = Snowflake.millisOf(id)
  const event = (kind: number, to: number, from: number, object: bigint) => ({ kind, to, from, object, at })
  return [
    ...parent === undefined ? [] : [event(notificationKind.mention, parent.author, author, id)],
    ...original === undefined ? [] : [event(notificationKind.reblog, original.author, author, original.id)],
    ...likers.map((liker) => event(notificationKind.favourite, author, liker, id))
  ]
}

const insertEvents = (sql: SqlClient.SqlClient, ids: BigInt64Array, posts: ReadonlyArray<Post>) => {
  const events = posts.flatMap(eventsOf)
  const { favourite, reblog } = notificationKind
  return sql`
    WITH input AS MATERIALIZED (
      SELECT * FROM unnest(${int8s(events.map(({ to }) => ids[to]!))}, ${int2s(events.map(({ kind }) => kind))},
        ${int8s(events.map(({ object }) => object))}, ${int8s(events.map(({ from }) => ids[from]!))},
        ${float8s(events.map(({ at }) => at / 1_000))}) AS i (account, kind, object, sender, at)
    ), liked AS (
      INSERT INTO likes (account, post_id) SELECT sender, object FROM input WHERE kind = ${favourite}::int
    )
    INSERT INTO notifications (account, kind, object, from_account, created_at, group_key)
    SELECT account, kind, object, sender, to_timestamp(at),
      CASE kind WHEN ${favourite}::int THEN 'favourite-' WHEN ${reblog}::int THEN 'reblog-' END
        || object || '-' || floor(at / ${Notification.groupHours * 3_600}::int)
    FROM input`
}

/** Inserts the history up to `now`. Returns each person's number of posts, and the time of the last one or 0. */
export const insert = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, community: Community, set: DataSet, now: number, random: Seeded) {
    const { ids } = community
    const [count, historyMillis] = [ids.length * set.postsPerPerson, set.historyDays * 86_400_000]
    const next = postsOf(community, random)
    const [statuses, lastAt] = [new Uint32Array(ids.length), new Float64Array(ids.length)]
    for (let from = 0; from < count; from += postsTogether) {
      const posts = Array.from(
        { length: Math.min(postsTogether, count - from) },
        (_, i) => next(now - Math.ceil(historyMillis * (1 - (from + i) / count)))
      )
      for (const { author, id } of posts) {
        statuses[author]!++
        lastAt[author] = Snowflake.millisOf(id)
      }
      yield* insertPosts(sql, ids, posts)
      yield* insertEvents(sql, ids, posts)
    }
    yield* sql`
      INSERT INTO post_counts (post_id, likes, reposts, replies)
      SELECT post_id, sum(likes), sum(reposts), sum(replies) FROM (
        SELECT post_id, 1 AS likes, 0 AS reposts, 0 AS replies FROM likes
        UNION ALL SELECT post_id, 0, 1, 0 FROM reposts
        UNION ALL SELECT reply_to, 0, 0, 1 FROM posts WHERE reply_to IS NOT NULL
      ) changes GROUP BY post_id ORDER BY post_id`
    return { statuses, lastAt }
  }
)
